import { SensoctoError } from "@sensocto/protocol";
import {
	doneSchema,
	resourceDetailSchema,
	resourceEntrySchema,
	resourceListSchema,
} from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import type { ResourceStore, Row, ShownRow } from "../../web/admin/resources/resource-store.ts";

interface ResourceRoutesContext {
	readonly store: ResourceStore;
	readonly audit: AuditLog;
}

const tags = ["operations"];
const ofTable = z.object({ resource: z.string().max(64) });
const ofRow = ofTable.extend({ row: z.string().max(1_024) });
const query = z.object({
	column: z.string().max(64).optional().describe("Column to filter by."),
	contains: z.string().max(200).optional().describe("Text that the column must contain."),
	is: z.string().max(1_024).optional().describe("Value that the column must equal."),
	sort: z.string().max(65).optional().describe("Column to sort by. Prefix it with `-` for descending order."),
	offset: z.coerce.number().int().min(0).max(100_000).default(0),
	limit: z.coerce.number().int().min(1).max(200).default(50),
});

const shownAnswer = { 200: resourceDetailSchema };

type Described = Awaited<ReturnType<ResourceStore["describe"]>>;

const fieldsOf = (schema: z.ZodObject | undefined) => (schema && z.toJSONSchema(schema).properties) ?? {};

/** @throws SensoctoError `bad_request` that names each invalid field */
function parseFields(schema: z.ZodObject, body: unknown): Row {
	const parsed = schema.strict().safeParse(body);
	if (!parsed.success) throw new SensoctoError("bad_request", { received: z.prettifyError(parsed.error) });
	return parsed.data;
}

/** Admin routes for browsing all tables, and for creating, editing or deleting rows where the resource allows it. */
export async function resourceRoutes(app: TypedApp, { audit, store }: ResourceRoutesContext): Promise<void> {
	const auditedAs = ({ resource }: Described, { id, values }: ShownRow): string =>
		resource.audited === undefined ? id : String(values[resource.audited]);
	const shown = async (of: Described, row: ShownRow) => ({
		title: of.resource.title,
		label: String(row.values[of.resource.label] ?? row.id),
		columns: of.columns,
		...row,
		labels: await store.labels(of, [row]),
		editable: fieldsOf(of.resource.edit),
		can_remove: of.resource.canRemove === true,
		related: await store.related(of, row),
		trail: await audit.of(of.name, auditedAs(of, row)),
	});
	const note = (who: Identity, of: Described, row: ShownRow, action: string, changes: Row = {}): void =>
		audit.record(who, { action, entity: of.name, entityId: auditedAs(of, row), changes });

	app.get(
		"/api/admin/resources",
		{
			config: { permission: "operations:see", audit: { exempt: "no personal data" } },
			schema: {
				summary: "List the tables",
				tags,
				response: { 200: z.object({ resources: z.array(resourceEntrySchema) }) },
			},
		},
		async () => ({ resources: await store.list() }),
	);

	app.get(
		"/api/admin/resources/:resource",
		{
			config: { permission: "operations:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List rows of a table",
				tags,
				params: ofTable,
				querystring: query,
				response: { 200: resourceListSchema },
			},
		},
		async (request) => {
			const of = await store.describe(request.params.resource);
			const { isMore, rows } = await store.rows(of, request.query);
			const { about, label, title } = of.resource;
			return {
				title,
				about,
				label,
				columns: of.columns,
				rows,
				labels: await store.labels(of, rows),
				is_more: isMore,
				creatable: fieldsOf(of.resource.create?.fields),
			};
		},
	);

	app.post(
		"/api/admin/resources/:resource",
		{
			config: { permission: "operations:change", audit: { inHandler: "create" } },
			schema: {
				summary: "Create a row, if its table allows it",
				tags,
				params: ofTable,
				body: z.record(z.string(), z.unknown()),
				response: { 201: resourceDetailSchema },
			},
		},
		async ({ body, identity, params }, reply) => {
			const of = await store.describe(params.resource);
			const { create, title } = of.resource;
			if (create === undefined)
				throw new SensoctoError("bad_request", { received: `${title} cannot be created here` });
			const values = parseFields(create.fields, body);
			const row = await store.create(of, create, values);
			note(identity, of, row, "create", values);
			reply.code(201);
			return shown(of, row);
		},
	);

	app.get(
		"/api/admin/resources/:resource/:row",
		{
			config: { permission: "operations:see", audit: { exempt: "no past samples" } },
			schema: { summary: "Get a row and its related rows", tags, params: ofRow, response: shownAnswer },
		},
		async ({ params }) => {
			const of = await store.describe(params.resource);
			return shown(of, await store.row(of, params.row));
		},
	);

	app.patch(
		"/api/admin/resources/:resource/:row",
		{
			config: { permission: "operations:change", audit: { inHandler: "change" } },
			schema: {
				summary: "Update the editable columns of a row",
				tags,
				params: ofRow,
				body: z.record(z.string(), z.unknown()),
				response: shownAnswer,
			},
		},
		async ({ body, identity, params }) => {
			const of = await store.describe(params.resource);
			const row = await store.row(of, params.row);
			const { edit, title } = of.resource;
			if (edit === undefined)
				throw new SensoctoError("bad_request", { received: `${title} cannot be changed here` });
			const change = parseFields(edit, body);
			await store.change(of, row, change, identity);
			note(identity, of, row, "change", change);
			return shown(of, await store.row(of, params.row));
		},
	);

	app.delete(
		"/api/admin/resources/:resource/:row",
		{
			config: { permission: "operations:change", audit: { inHandler: "remove" } },
			schema: {
				summary: "Delete a row, if its table allows it",
				tags,
				params: ofRow,
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params }) => {
			const of = await store.describe(params.resource);
			const row = await store.row(of, params.row);
			if (of.resource.canRemove !== true)
				throw new SensoctoError("bad_request", {
					received: `${of.resource.title} cannot be removed here`,
				});
			await store.remove(of, row);
			note(identity, of, row, "remove");
			return { ok: true };
		},
	);
}
