import { z } from "zod";
import { timeSchema } from "./response.ts";

/** An entry in the list of tables. */
export const resourceEntrySchema = z.object({
	name: z.string(),
	title: z.string(),
	about: z.string(),
	rows: z.number().describe("Estimated number of rows."),
});

const columnSchema = z.object({
	name: z.string(),
	kind: z.enum(["text", "number", "boolean", "time", "json", "other"]),
	type: z.string().describe("Database type of the column."),
	refersTo: z.object({ table: z.string(), column: z.string() }).nullable().describe("The referenced row."),
});

const rowSchema = z.object({ id: z.string(), values: z.record(z.string(), z.unknown()) });

const labelsSchema = z
	.record(z.string(), z.record(z.string(), z.string()))
	.describe("Labels of referenced rows, by column and value.");

/** One page of a table's rows. */
export const resourceListSchema = z.object({
	title: z.string(),
	about: z.string(),
	label: z.string().describe("Column used as a row's label."),
	columns: z.array(columnSchema).readonly(),
	rows: z.array(rowSchema),
	labels: labelsSchema,
	is_more: z.boolean(),
	creatable: z
		.record(z.string(), z.unknown())
		.describe("JSON Schema of the fields of a new row; empty if the table does not allow new rows."),
});

/** One row with its related data. */
export const resourceDetailSchema = rowSchema.extend({
	title: z.string(),
	label: z.string(),
	columns: z.array(columnSchema).readonly(),
	labels: labelsSchema,
	editable: z.record(z.string(), z.unknown()).describe("JSON Schema of the editable fields."),
	can_remove: z.boolean(),
	related: z.array(
		z.object({
			resource: z.string(),
			title: z.string(),
			column: z.string(),
			is: z.string(),
			count: z.int(),
		}),
	),
	trail: z
		.array(z.object({ at: timeSchema, actor: z.string(), action: z.string(), changes: z.custom<object>() }))
		.describe("Audit log entries for the row, newest first."),
});
