import type {
	ResponseBody,
	resourceDetailSchema,
	resourceEntrySchema,
	resourceListSchema,
} from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

/** An entry in the list of tables. */
export type ResourceEntry = ResponseBody<typeof resourceEntrySchema>;

/** One page of a table's rows. */
export type ResourceList = ResponseBody<typeof resourceListSchema> & { creatable: EditableFields };

/** A row with its related data. */
export type ResourceDetail = ResponseBody<typeof resourceDetailSchema> & { editable: EditableFields };

/** One column of a table. */
export type ResourceColumn = ResourceList["columns"][number];

/** Display names of referenced rows, by column and value. */
export type ResourceLabels = ResourceList["labels"];

/** JSON Schema of an editable field. */
export interface EditableField {
	readonly type?: string | readonly string[];
	readonly enum?: readonly string[];
	readonly anyOf?: readonly EditableField[];
	readonly items?: EditableField;
	readonly properties?: EditableFields;
}

/** The fields of a form, by column. */
export type EditableFields = Readonly<Record<string, EditableField>>;

const at = (...parts: string[]): string =>
	["/api/admin/resources", ...parts.map(encodeURIComponent)].join("/");

/** Returns the URL of a table, a single row, or the rows filtered by a column value. */
export function resourceHref(resource: string, row?: string | { column: string; is: string }): string {
	const table = `/admin/resources/${encodeURIComponent(resource)}`;
	if (row === undefined) return table;
	return typeof row === "string"
		? `${table}/${encodeURIComponent(row)}`
		: `${table}?${new URLSearchParams({ column: row.column, is: row.is })}`;
}

/** REST calls for the operators' table browser. */
export const resourceApi = {
	tables: async () => (await rest.request<{ resources: ResourceEntry[] }>(at())).resources,
	rows: (resource: string, query: URLSearchParams, signal: AbortSignal) =>
		rest.request<ResourceList>(`${at(resource)}?${query}`, { signal }),
	row: (resource: string, row: string) => rest.request<ResourceDetail>(at(resource, row)),
	create: (resource: string, body: object) =>
		rest.request<ResourceDetail>(at(resource), { method: "POST", body }),
	change: (resource: string, row: string, body: object) =>
		rest.request<ResourceDetail>(at(resource, row), { method: "PATCH", body }),
	remove: (resource: string, row: string) => rest.request(at(resource, row), { method: "DELETE" }),
};
