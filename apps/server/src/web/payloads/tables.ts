import type { Recipe } from "@sensocto/formats";
import type { StoredRecipe } from "@sensocto/formats/messages";
import type { Stamped } from "../../infrastructure/database/schema.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		message_mappings: MessageMappingsTable;
		announcements: AnnouncementsTable;
		sensor_recipes: { sensor_id: string; recipe: Recipe } & Required<
			Pick<StoredRecipe, "chosen" | "sources" | "successors">
		>;
	}
}

/** Assignments of a field in a topic's messages to a signal. */
export interface MessageMappingsTable extends Stamped {
	id: string;
	/** Null for senders without an account: operator tokens, and everyone in open mode. */
	owner_id: string | null;
	topic: string;
	path: string;
	/** The sensor's id as a device would send it, which may have placeholders. */
	sensor_id: string;
	attribute_id: string;
	unit: string | null;
	scale: number;
	offset: number;
}

/** The entities of one discovery topic, as JSON. The id is a hash of the owner (a user or guest) and the topic. */
export interface AnnouncementsTable {
	id: string;
	owner: string | null;
	sensor_id: string;
	entities: string;
	/** Set if the row instead reserves a signal for the state topic with this hash. Its id is then derived from the signal. */
	source: string | null;
}
