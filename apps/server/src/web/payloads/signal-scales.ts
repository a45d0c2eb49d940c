import { columnOf, type Recipe, type RecipeColumn } from "@sensocto/formats";
import {
	type AttributeSummary,
	alarmScale,
	isIdentityScale,
	readAttributeName,
	typeOfAttribute,
} from "@sensocto/protocol";
import { conversionBetween, effectiveScale, type SignalScale } from "../../domain/repairs/effective-scale.ts";
import type { HistoryConversion, ScaleChanges, Stored } from "../../domain/repairs/scale-changes.ts";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import { plainId } from "../../domain/sensor-index/sensor-id-resolver.ts";
import type { SignalConversion } from "../../domain/thresholds/rescaled-limits.ts";
import { storedUnit } from "../../domain/thresholds/signal-level.ts";
import { type Identity, OPEN } from "../../policy/identity.ts";
import type { BoardSwitches } from "./board-switches.ts";
import { type Mapping, type Mappings, PLACEHOLDER } from "./mappings.ts";
import type { RecentMessages } from "./recent-messages.ts";
import type { Labels } from "./recipe-preview.ts";
import type { Recipes } from "./recipes.ts";
import { matchesFilter } from "./topics/topic-filter.ts";

type MappingFields = Omit<Mapping, "id">;

/** One owner's settings, before or after a change. */
interface Settings {
	readonly mappings: readonly MappingFields[];
	/** The recipes that pass rows on to other sensors, by sensor id. */
	readonly gateways: ReadonlyMap<string, Recipe>;
	/** The recipe and the labels that replace the stored ones of the changed sensor. */
	readonly draft?: SensorDraft;
}

/** A change of one sensor's settings. */
export interface SensorDraft {
	readonly sensorId: string;
	readonly recipe?: Recipe;
	/** By attribute id. */
	readonly labels: ReadonlyMap<string, Labels>;
}

/** Dependencies of {@link SignalScales}. */
export interface SignalScalesContext extends Pick<SensorIndexPart, "idResolver" | "ownership" | "registry"> {
	readonly attributesOf: (sensorId: string) => readonly AttributeSummary[];
	readonly boards: Pick<BoardSwitches, "next">;
	readonly changes: Pick<ScaleChanges, "store">;
	readonly identityOf: (personId: string) => Identity;
	readonly mappings: Pick<Mappings, "add" | "ownedBy" | "remove">;
	readonly recent: Pick<RecentMessages, "get">;
	readonly recipes: Pick<Recipes, "get">;
}

/**
 * Knows each signal's effective scale and unit, from its mapping, its own and its inherited recipe, and its labels.
 *
 * Invariant: every change of these settings passes through this class, which compares the scales of all signals that the
 * change reaches. Each method returns the conversions that their stored samples need.
 */
export class SignalScales {
	readonly #context: SignalScalesContext;

	constructor(context: SignalScalesContext) {
		this.#context = context;
	}

	/** Changes a sensor's recipe or labels with `write`. */
	async changeSensor(draft: SensorDraft, write: () => Promise<unknown>): Promise<HistoryConversion[]> {
		const { recipe, sensorId } = draft;
		const { owner } = this.#context.ownership.resource(sensorId);
		const before = this.#settingsOf(owner);
		const gateways = new Map(before.gateways);
		if (recipe !== undefined) gateways.set(sensorId, recipe);
		const recipes = [before.gateways.get(sensorId), recipe];
		const isHeir = (id: string): boolean => recipes.some((each) => this.#passesOn(sensorId, each, id));
		const reached = [sensorId, ...this.#sensorsOf(owner).filter(isHeir)];
		return (await this.#change(reached, before, { ...before, gateways, draft }, write)).conversions;
	}

	/** Creates a mapping. @throws SensoctoError as {@link Mappings.add} does */
	async addMapping(fields: MappingFields): Promise<{ mapping: Mapping; conversions: HistoryConversion[] }> {
		const before = this.#settingsOf(fields.owner_id);
		const after = { ...before, mappings: [...before.mappings, fields] };
		const add = () => this.#context.mappings.add(fields);
		const { conversions, result } = await this.#change(this.#targetsOf(fields), before, after, add);
		return { conversions, mapping: result };
	}

	/** Deletes a mapping. A field with the signal's name is then stored without the mapping's scale. */
	async removeMapping(mapping: Mapping): Promise<HistoryConversion[]> {
		const before = this.#settingsOf(mapping.owner_id);
		const after = { ...before, mappings: before.mappings.filter((each) => each !== mapping) };
		const remove = () => this.#context.mappings.remove(mapping.id);
		return (await this.#change(this.#targetsOf(mapping), before, after, remove)).conversions;
	}

	async #change<Result>(
		sensorIds: readonly string[],
		before: Settings,
		after: Settings,
		write: () => Promise<Result>,
	): Promise<Stored<Result>> {
		const { attributesOf, boards, changes } = this.#context;
		const conversions: SignalConversion[] = [];
		const structured = new Set<string>();
		for (const sensorId of sensorIds) {
			const [oldScaleOf, newScaleOf] = [this.#scalesOf(before, sensorId), this.#scalesOf(after, sensorId)];
			for (const attribute of attributesOf(sensorId)) {
				const type = typeOfAttribute(attribute);
				const isStructured = type.shape === "structured";
				if (isStructured && alarmScale(type, attribute.last_value?.payload) !== "number") continue;
				const conversion = conversionBetween(oldScaleOf(attribute), newScaleOf(attribute));
				if (conversion !== null)
					conversions.push({ ...conversion, sensorId, attributeId: attribute.attribute_id });
				if (isStructured) structured.add(`${attribute.attribute_id} ${sensorId}`);
			}
		}
		const boardId = after.draft?.recipe && after.draft.sensorId;
		const isRescaled = conversions.some((each) => each.sensorId === boardId && !isIdentityScale(each));
		const switched = isRescaled ? boards.next(boardId!) : undefined;
		const stored = await changes.store(conversions, write, async ({ attributeId, sensorId }) => {
			const sentUntil = (sensorId === boardId && (await switched)) || {};
			return Object.hasOwn(sentUntil, attributeId) ? sentUntil[attributeId] : undefined;
		});
		// The numbers of a structured signal can have limits, but its history cannot be rescaled.
		const offered = stored.conversions.filter(
			(each) => !structured.has(`${each.attributeId} ${each.sensorId}`),
		);
		return { result: stored.result, conversions: offered };
	}

	/** Returns the lookup for the effective scales of a sensor's signals. */
	#scalesOf(settings: Settings, sensorId: string): (attribute: AttributeSummary) => SignalScale {
		const record = this.#context.registry.lookup(sensorId);
		const draft = settings.draft?.sensorId === sensorId ? settings.draft : undefined;
		const own = draft?.recipe ?? this.#context.recipes.get(sensorId);
		const [, inherited] =
			[...settings.gateways].find(([id, recipe]) => this.#passesOn(id, recipe, sensorId)) ?? [];
		const columns = columnsById(own ?? {}, inherited ?? {});
		return ({ attribute_id: id, unit }) => {
			const mapping = settings.mappings.find(
				(each) => idOf(each.attribute_id) === id && this.#feeds(each, sensorId),
			);
			const stored = storedUnit(record, id);
			const label = draft?.labels.get(id)?.unit;
			return effectiveScale({
				mapping: mapping && { factor: mapping.scale, offset: mapping.offset, unit: mapping.unit },
				column: columns.get(id),
				storedUnit: stored,
				shownUnit: label === undefined ? unit : (label ?? stored),
			});
		};
	}

	#settingsOf(owner: string | null): Settings {
		const { mappings, recipes } = this.#context;
		const gateways = new Map<string, Recipe>();
		for (const id of this.#sensorsOf(owner)) {
			const recipe = recipes.get(id);
			if (recipe?.sensor !== undefined) gateways.set(id, recipe);
		}
		return { gateways, mappings: mappings.ownedBy(owner) };
	}

	#sensorsOf(owner: string | null): string[] {
		const { ownership } = this.#context;
		if (owner !== null) return ownership.ownedBy(owner);
		return [...ownership.ids()].filter((id) => ownership.resource(id).owner === null);
	}

	/** Whether a sensor's recipe assigns rows to another sensor, which then inherits its columns. */
	#passesOn(gatewayId: string, recipe: Recipe | undefined, sensorId: string): boolean {
		if (recipe?.sensor === undefined || gatewayId === sensorId) return false;
		const { field, id, topic_level } = recipe.sensor;
		const sentId = plainId(sensorId);
		return sentId === id || (Boolean(field || topic_level) && sentId.startsWith(`${plainId(gatewayId)}/`));
	}

	#targetsOf(mapping: MappingFields): string[] {
		const { idResolver, identityOf } = this.#context;
		const { owner_id, sensor_id } = mapping;
		if (hasPlaceholder(mapping)) return this.#sensorsOf(owner_id).filter((id) => this.#feeds(mapping, id));
		return [idResolver.resolveForFeeding(owner_id === null ? OPEN : identityOf(owner_id), sensor_id)];
	}

	/** With a placeholder, only a message names the sensor. One that fits counts as fed unless its last messages disprove it. */
	#feeds(mapping: MappingFields, sensorId: string): boolean {
		if (!hasPlaceholder(mapping)) return this.#targetsOf(mapping).includes(sensorId);
		const { recent, recipes } = this.#context;
		if (recipes.get(sensorId)?.columns === undefined || !fitsTemplate(mapping.sensor_id, plainId(sensorId)))
			return false;
		const topics = recent.get(sensorId)?.messages.map(({ topic }) => topic) ?? [];
		return (
			topics.length === 0 ||
			topics.some((topic) => topic === mapping.topic || matchesFilter(mapping.topic, topic))
		);
	}
}

function idOf(name: string): string | undefined {
	return readAttributeName(name)?.id;
}

/** Returns a sensor's columns by attribute id. It uses the inherited settings where it has none. */
function columnsById(
	own: Pick<Recipe, "columns">,
	inherited: Pick<Recipe, "columns">,
): Map<string | undefined, RecipeColumn> {
	const fields = Object.keys({ ...inherited.columns, ...own.columns });
	return new Map(
		fields.map((field) => [idOf(field), { ...columnOf(inherited, field), ...columnOf(own, field) }]),
	);
}

function hasPlaceholder({ sensor_id }: MappingFields): boolean {
	return sensor_id.search(PLACEHOLDER) >= 0;
}

/** Whether an id starts and ends with the fixed parts of a template. */
function fitsTemplate(template: string, id: string): boolean {
	const parts = template.split(PLACEHOLDER);
	return id.startsWith(parts[0] ?? "") && id.endsWith(parts.at(-1) ?? "");
}
