import type { ColumnType } from "kysely";
import type { Stamped } from "../../infrastructure/database/schema.ts";
import type { SavedInput } from "./saved-formula.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		formulas: FormulasTable;
	}
}

/** The definitions of users' formulas. */
export interface FormulasTable extends Stamped {
	id: string;
	owner_id: string;
	name: string;
	expression: string;
	unit: string | null;
	every_ms: number | null;
	/** An array, because the order decides which of two equally fast inputs leads. */
	inputs: ColumnType<SavedInput[], string, string>;
}
