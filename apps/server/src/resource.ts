import type { Selectable } from "kysely";
import type { z } from "zod";
import type { Schema } from "./infrastructure/database/schema.ts";
import type { Identity } from "./policy/identity.ts";

/** A column name of `Table`. If `Table` is a union, a column name of any of its tables. */
type Column<Table extends keyof Schema> = Table extends unknown ? keyof Schema[Table] & string : never;
type RowOf<Table extends keyof Schema> = Readonly<Selectable<Schema[Table]>>;

/** How a row is added on the admin pages. */
export interface Creation {
	readonly fields: z.ZodObject;
	/** Adds the row, and returns the values of columns that identify it. */
	insert(values: unknown): Promise<Readonly<Record<string, string>>>;
}

/** Declares the fields of a new row, and the function that receives their parsed values. */
export function creation<Fields extends z.ZodObject>(
	fields: Fields,
	insert: (values: z.output<Fields>) => ReturnType<Creation["insert"]>,
): Creation {
	return { fields, insert };
}

/**
 * Describes how the admin pages show a table. Columns, keys and relations come from the database.
 *
 * Only operators can view and edit it there. A table that no part declares is not shown.
 */
export interface AdminResource<Table extends keyof Schema = keyof Schema> {
	/** Plural display name. */
	readonly title: string;
	/** One-line description of a row. */
	readonly about: string;
	/** Column that identifies a row in the UI. */
	readonly label: Column<Table>;
	/** Columns that contain credentials. */
	readonly secret?: readonly Column<Table>[];
	/** Columns of other tables that refer to a row by its label, without a foreign key. */
	readonly namedIn?: readonly { readonly table: keyof Schema; readonly column: string }[];
	/** Lets operators add rows; see {@link creation}. */
	readonly create?: Creation;
	/** The editable fields, picked from the schema that the entity's own routes use, so that each is declared once. */
	readonly edit?: z.ZodObject;
	/** Applies a change that has effects beyond the row, or rejects it for this caller. */
	change?(row: RowOf<Table>, change: Partial<RowOf<Table>>, who: Identity): Promise<void>;
	readonly canRemove?: boolean;
	/** Deletes a row whose deletion has effects beyond the row. */
	remove?(row: RowOf<Table>): Promise<void>;
	/** Column that identifies a row in the audit log. Default: the key. */
	readonly audited?: Column<Table>;
}

/** A part's admin resources, by table. */
export type AdminResources = { readonly [Table in keyof Schema]?: AdminResource<Table> };
