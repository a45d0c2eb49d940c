import type { Recipe } from "@sensocto/formats";
import type { Misfit } from "@sensocto/formats/messages";
import { NEW_SENSOR, type SensorSetup } from "@sensocto/formats/messages";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { RawMessage, RecentMessages } from "./recent-messages.ts";
import type { Recipes } from "./recipes.ts";

/** The recipes of the sensors that one sender may feed, by the ids that it uses. */
export interface SenderRecipes {
	setup(sensorId: string): SensorSetup;
	/** Adds the parts that a message has suggested. */
	extend(sensorId: string, addition: Recipe): void;
	/** Keeps a message for the sensor's owner. */
	record(sensorId: string, message: RawMessage, misfits: readonly Misfit[]): void;
}

/** Dependencies of {@link senderRecipes}. */
export interface SenderRecipesContext extends Pick<SensorIndexPart, "ownership" | "registry" | "idResolver"> {
	readonly recent: RecentMessages;
	readonly recipes: Recipes;
}

/** Returns a sender's access to recipes. */
export function senderRecipes(
	{ ownership, recent, recipes, registry, idResolver }: SenderRecipesContext,
	sender: Identity,
): SenderRecipes {
	const resolve = (sensorId: string) => ownership.resource(idResolver.resolveForFeeding(sender, sensorId));
	return {
		setup(sensorId) {
			const sensor = resolve(sensorId);
			if (sensor.isNew || !may(sender, "feed", sensor)) return NEW_SENSOR;
			const recipe = recipes.get(sensor.id);
			const record = registry.lookup(sensor.id);
			const given = record?.given?.attributes;
			const signalCount = record?.store?.size;
			// A sensor has no recipe yet if a channel or another node has created it.
			return recipe === undefined ? { ...NEW_SENSOR, given, signalCount } : { recipe, given, signalCount };
		},
		extend: (sensorId, addition) => recipes.extend(resolve(sensorId).id, addition),
		record(sensorId, message, misfits) {
			const sensor = resolve(sensorId);
			if (!sensor.isNew && may(sender, "feed", sensor)) recent.add(sensor.id, sensorId, message, misfits);
		},
	};
}
