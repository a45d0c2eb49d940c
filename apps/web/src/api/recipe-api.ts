import type { Recipe, RecipePreview, SavedRecipe, SensorRecipe } from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

const at = (sensorId: string): string => `/api/sensors/${encodeURIComponent(sensorId)}/recipe`;

/** REST calls for the recipe of a sensor that is fed by HTTP or MQTT. */
export const recipeApi = {
	show: (sensorId: string): Promise<SensorRecipe> => rest.request(at(sensorId)),
	save: (sensorId: string, recipe: Recipe): Promise<SavedRecipe> =>
		rest.request(at(sensorId), { method: "PUT", body: { recipe } }),
	preview: (sensorId: string, recipe: Recipe): Promise<RecipePreview> =>
		rest.request(`${at(sensorId)}/preview`, { method: "POST", body: { recipe } }),
};
