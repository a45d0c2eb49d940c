import type { AttributeType } from "@sensocto/protocol";
import type { StoredRecipe } from "./stored-recipe.ts";

/** An attribute that a sensor has declared or stored. */
export interface KnownAttribute {
	readonly type: AttributeType;
	readonly unit: string | null;
	/** The unit that a connected device has declared for its numbers, if it is another. It is empty if it is not known. */
	readonly deviceUnit?: string | undefined;
	readonly last: { readonly payload: unknown; readonly timestamp: number } | null;
}

/** Looks up an attribute by the sensor id and the name that the sender uses. */
export type KnownAttributes = (sensorId: string, name: string) => KnownAttribute | undefined;

/** The settings with which a sensor's messages are read. */
export interface SensorSetup {
	readonly recipe: StoredRecipe;
	/** Whether this is the sensor's first message. */
	readonly isNew?: boolean;
	/** Number of signals that count towards the sensor's limit. */
	readonly signalCount?: number | undefined;
	/** The units that the owner has set, by attribute id. */
	readonly given?: ReadonlyMap<string, { readonly unit?: string | null }> | undefined;
}

/** Looks up a sensor's settings by the id that the sender uses. */
export type SetupOf = (sensorId: string) => SensorSetup;

/** The settings of a sensor that does not exist yet. */
export const NEW_SENSOR: SensorSetup = { recipe: { version: 1 }, isNew: true };
