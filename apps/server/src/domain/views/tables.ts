import type { ColumnType } from "kysely";
import type { Stamped } from "../../infrastructure/database/schema.ts";
import type { ViewDefinition } from "./view-store.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		views: ViewsTable;
		room_views: RoomViewsTable;
	}
}

/** Users' saved views. */
export interface ViewsTable extends Stamped {
	id: string;
	owner_id: string;
	name: string;
	definition: ColumnType<ViewDefinition, string, string>;
}

/** The view that each room shows. */
export interface RoomViewsTable {
	room_id: string;
	view_id: string;
}
