import { recipeApi } from "../../../api/recipe-api.ts";
import { type SensorAccess, sensorApi } from "../../../api/sensor-api.ts";

/** The requests that decide which controls a sensor's page shows. Its parts share them. */
export interface SensorPermissions {
	/** Undefined if the request failed. The plots already report a lost connection. */
	readonly access: Promise<SensorAccess | undefined>;
	/** Whether the sensor has a recipe that the user may edit. */
	readonly mayEditRecipe: Promise<boolean>;
}

/** Starts the requests for a sensor. */
export function requestPermissions(id: string): SensorPermissions {
	const access = sensorApi.access(id).catch(() => undefined);
	const mayEditRecipe = access
		.then(async (known) => known?.may_change === true && (await recipeApi.show(id)).recipe !== null)
		.catch(() => false);
	return { access, mayEditRecipe };
}
