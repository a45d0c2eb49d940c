import type { Generated } from "kysely";
import type { Stamped } from "../../infrastructure/database/schema.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		given_names: GivenNamesTable;
	}
}

/** User overrides of how a sensor or attribute is displayed. */
export interface GivenNamesTable extends Stamped {
	/** The sensor's id as used in the protocol and the API. */
	sensor_id: string;
	/** Empty for the sensor itself. */
	attribute_id: Generated<string>;
	name: string | null;
	/** `#rrggbb` */
	color: string | null;
	unit: string | null;
	attribute_type: string | null;
	min_value: number | null;
	max_value: number | null;
	/** Hidden from lists. */
	is_hidden: Generated<boolean>;
}
