import { isDeepStrictEqual } from "node:util";
import type { Recipe } from "@sensocto/formats";
import { factsOf, NEW_SENSOR, withoutFacts } from "@sensocto/formats/messages";
import { SensoctoError } from "@sensocto/protocol";
import {
	recipePreviewSchema,
	recipeSchema,
	type SensorRecipe,
	savedRecipeSchema,
	sensorRecipeSchema,
} from "@sensocto/protocol/schemas";
import type { Ref } from "@sensocto/supervision";
import { z } from "zod";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import type { SensorsStateAgent } from "../../domain/sensors/listing/sensors-state-agent.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { type Identity, OPEN } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import { chosenParts } from "../../web/payloads/chosen-parts.ts";
import { knownAttributes } from "../../web/payloads/known-attributes.ts";
import type { MessageReader } from "../../web/payloads/message-reader.ts";
import type { RecentInput, RecentMessages } from "../../web/payloads/recent-messages.ts";
import { changedLabels, type Labels, previewRecipe, textOf } from "../../web/payloads/recipe-preview.ts";
import type { Recipes } from "../../web/payloads/recipes.ts";
import { redact } from "../../web/payloads/redact.ts";
import type { SignalScales } from "../../web/payloads/signal-scales.ts";
import { adoptedRecipe, type TopicRecipe } from "../../web/payloads/similar-recipes.ts";
import { sensorParams } from "../sensors/sensor-routes.ts";
import { conversionView } from "./conversion-view.ts";
import { ownersFor } from "./mapping-routes.ts";

interface RecipeRoutesContext
	extends Pick<SensorIndexPart, "given" | "idResolver" | "ownership" | "registry"> {
	readonly directory: Ref<SensorsStateAgent>;
	readonly reader: MessageReader;
	readonly recent: RecentMessages;
	readonly recipes: Recipes;
	readonly scales: Pick<SignalScales, "changeSensor">;
}

const tags = ["sensors"];

/** Number of other devices whose recipes are compared with a sensor's, and that are offered. */
const MAX_COMPARED = 200;
const MAX_OFFERS = 3;

const body = z
	.object({ recipe: recipeSchema })
	.meta({ examples: [{ recipe: { version: 1, columns: { temp: { unit: "°F", missing: [-99] } } } }] });

/** Registers the routes with which an owner sees and changes how a sensor's messages are read. */
export async function recipeRoutes(app: TypedApp, context: RecipeRoutesContext): Promise<void> {
	const { directory, given, ownership, reader, recent, recipes, registry, scales } = context;

	function recordOf(sensorId: string) {
		const record = registry.lookup(sensorId);
		if (record === undefined) throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
		return record;
	}

	/** A message can contain more than this sensor's values, so only the owner of its sender may see it. */
	function inputFor(who: Identity, sensorId: string): RecentInput | undefined {
		const input = recent.get(sensorId);
		return input !== undefined && ownersFor(who, "see").includes(input.owner) ? input : undefined;
	}

	function topicRecipe(sensorId: string): TopicRecipe | undefined {
		const topic = recent.get(sensorId)?.messages.at(-1)?.topic;
		const recipe = recipes.get(sensorId);
		return topic === undefined || recipe === undefined ? undefined : { topic, recipe: withoutFacts(recipe) };
	}

	function offersFor(who: Identity, sensorId: string, { owner }: RecentInput): SensorRecipe["offers"] {
		const own = topicRecipe(sensorId);
		const offers: SensorRecipe["offers"] = [];
		for (const id of recent.sensorsOf(owner).slice(0, MAX_COMPARED)) {
			const other = topicRecipe(id);
			const recipe = own && other && adoptedRecipe(own, other);
			if (recipe === undefined || offers.some((offer) => isDeepStrictEqual(offer.recipe, recipe))) continue;
			if (registry.lookup(id) === undefined || !may(who, "change", ownership.resource(id))) continue;
			offers.push({ sensor_id: id, sensor_name: directory.get().show(id).sensor_name, recipe });
			if (offers.length === MAX_OFFERS) break;
		}
		return offers;
	}

	function view(who: Identity, sensorId: string): SensorRecipe {
		const recipe = recipes.get(sensorId);
		const input = inputFor(who, sensorId);
		return {
			recipe: recipe?.columns === undefined ? null : withoutFacts(recipe),
			messages: (input?.messages ?? []).map((message) => ({
				topic: message.topic,
				at: new Date(message.at).toISOString(),
				text: redact(textOf(message)),
			})),
			misfits: [...(input?.misfits.values() ?? [])],
			chosen: [...(recipe?.chosen ?? [])],
			successors: { ...recipe?.successors },
			offers: input === undefined ? [] : offersFor(who, sensorId, input),
		};
	}

	/** Completes a requested recipe, and compares it with the stored one. */
	function change(sensorId: string, requested: Recipe) {
		const record = recordOf(sensorId);
		const before = recipes.get(sensorId) ?? NEW_SENSOR.recipe;
		const recipe = {
			columns: {},
			...withoutFacts(requested),
			...factsOf(before),
			chosen: chosenParts(before, requested),
		};
		const { attributes } = directory.get().show(sensorId);
		return { attributes, recipe, record, labels: changedLabels(before, recipe, attributes) };
	}

	app.get(
		"/api/sensors/:id/recipe",
		{
			config: { permission: "sensor:change", audit: { exempt: "own data" } },
			schema: {
				summary: "Get a sensor's recipe and its last messages",
				tags,
				params: sensorParams,
				response: { 200: sensorRecipeSchema },
			},
		},
		async ({ identity, params }) => view(identity, recordOf(params.id).id),
	);

	app.put(
		"/api/sensors/:id/recipe",
		{
			config: { permission: "sensor:change", audit: "change a recipe" },
			schema: {
				summary: "Replace a sensor's recipe",
				description:
					"It applies from the next message on. Stored samples are not changed. After a new factor or unit, the alarm limits of a signal in `conversions` or `inherited_conversions` are not checked until they are set again.",
				tags,
				params: sensorParams,
				body,
				response: { 200: savedRecipeSchema },
			},
		},
		async ({ body, identity, params }) => {
			const { labels, recipe, record } = change(params.id, body.recipe);
			const offers = await scales.changeSensor({ sensorId: record.id, recipe, labels }, async () => {
				for (const [attributeId, changed] of labels) await given.update(record.id, attributeId, changed);
				await recipes.replace(record.id, recipe);
				given.apply(record);
				directory.get().changed(record, "state");
			});
			recent.clearMisfits(record.id);
			const own = offers.filter(({ sensorId }) => sensorId === record.id).map(conversionView);
			const inherited = offers.filter(({ sensorId }) => sensorId !== record.id).map(conversionView);
			const heirsOf = (attributeId: string): string[] =>
				inherited.filter((each) => each.attribute_id === attributeId).map(({ sensor_id }) => sensor_id);
			return {
				...view(identity, record.id),
				conversions: own.map((each) => ({
					...each,
					...(inherited.length > 0 && { inherited_by: heirsOf(each.attribute_id) }),
				})),
				inherited_conversions: inherited,
			};
		},
	);

	app.post(
		"/api/sensors/:id/recipe/preview",
		{
			config: { permission: "sensor:change", audit: { exempt: "own data" }, changesNoCache: true },
			schema: {
				summary: "Read a sensor's last messages with a recipe, without storing anything",
				tags,
				params: sensorParams,
				body,
				response: { 200: recipePreviewSchema },
			},
		},
		async ({ body, identity, params }) => {
			const { attributes, labels, recipe, record } = change(params.id, body.recipe);
			const input = inputFor(identity, record.id);
			if (input === undefined) return { signals: [], fields: [], paths: [], misfits: [] };
			const sender = input.owner === null ? OPEN : identity;
			const known = knownAttributes(context, sender);
			const setup = { recipe, given: new Map<string, Labels>(record.given?.attributes) };
			for (const [id, changed] of labels) setup.given.set(id, { ...setup.given.get(id), ...changed });
			return previewRecipe(input, {
				...setup,
				attributes: attributes.map((each) => {
					const stored = known(input.sentId, each.attribute_id);
					return stored === undefined
						? each
						: { ...each, attribute_type: stored.type.type, unit: stored.unit };
				}),
				clockOffsetMs: record.uncorrectedOffsetMs,
				read: (message) => reader.reread(message, sender, input.sentId, setup),
			});
		},
	);
}
