import { phraseText } from "@sensocto/protocol";
import type { Recipe, ScaleConversion, SensorRecipe } from "@sensocto/protocol/schemas";
import { ApiError } from "../../../api/api-error.ts";
import { recipeApi } from "../../../api/recipe-api.ts";
import type { Preview } from "../../../features/recipes/preview.ts";
import { isSameRecipe } from "../../../features/recipes/recipe-edits.ts";
import { timeCorrectionText } from "../../../features/recipes/time-correction-text.ts";
import { session } from "../../../stores/session.svelte.ts";
import { word } from "../../../text/word.ts";

const textOf = ({ message, phrase }: SensorRecipe["misfits"][number]): string =>
	phrase ? phraseText(phrase, word) : message;

/** The edited recipe of a device. If it uses HTTP or MQTT, there is a preview of its last messages. */
export class LiveRecipe {
	readonly #id: string;
	/** The stored recipe on which the edits are based. */
	#base: Recipe = { version: 1 };
	/** Sequence number of the latest preview. Older results are discarded. */
	#latest = 0;
	recipe = $state.raw<Recipe>({ version: 1 });
	preview = $state.raw<Preview>();
	/** The parts of messages that did not fit the recipe. */
	misfits = $state.raw<readonly string[]>([]);
	/** The recipes of the owner's other devices of the same kind. */
	offers = $state.raw<SensorRecipe["offers"]>([]);
	/** Why the preview failed; empty if it succeeded. */
	problem = $state("");

	constructor(sensorId: string) {
		this.#id = sensorId;
	}

	/** Whether the recipe reads the lines that a board prints. */
	get isBoard(): boolean {
		return Object.values(this.recipe.columns ?? {}).some(({ pattern }) => pattern !== undefined);
	}

	change(recipe: Recipe): Promise<void> {
		this.recipe = recipe;
		return this.refresh();
	}

	/** Reads the last messages with the edited recipe. */
	async refresh(): Promise<void> {
		const turn = ++this.#latest;
		try {
			const { messages, misfits, offers } = await this.#load();
			if (this.isBoard) {
				this.problem = "";
				return;
			}
			const read = await recipeApi.preview(this.#id, this.recipe);
			const { check } = await import("@sensocto/formats/preview");
			if (turn !== this.#latest) return;
			const earlier = isSameRecipe(this.recipe, this.#base) ? misfits : [];
			const all = [...read.misfits, ...earlier];
			const problems = all.map(textOf);
			const dropped = new Map(all.flatMap((each) => (each.is_dropped ? [[each.field!, textOf(each)]] : [])));
			const corrections = (read.time_corrections ?? []).map(timeCorrectionText);
			this.problem = "";
			this.misfits = problems;
			this.offers = offers;
			this.preview = {
				table: {
					fields: read.fields,
					paths: read.paths,
					lines: messages.map(({ text, topic }) => [topic, text].join(" ")).reverse(),
				},
				signals: read.signals.map((signal) => ({ ...signal, sensor: signal.sensor_id })),
				findings: check(read.signals, session.serverNow()),
				notes: [...all.filter(({ is_dropped }) => !is_dropped).map(textOf), ...corrections],
				dropped: Array.from(dropped, ([field, text]) => ({ field, text })),
			};
		} catch (error) {
			if (turn === this.#latest) this.problem = ApiError.from(error).message;
		}
	}

	/** @returns the signals whose scale or unit has changed */
	async save(): Promise<ScaleConversion[]> {
		await this.#load();
		if (isSameRecipe(this.recipe, this.#base)) return [];
		const { conversions, inherited_conversions } = await recipeApi.save(this.#id, this.recipe);
		return [...conversions, ...inherited_conversions];
	}

	/** Fetches the stored recipe, and adopts the columns that messages have added to it. */
	async #load(): ReturnType<typeof recipeApi.show> {
		const stored = await recipeApi.show(this.#id);
		const next = stored.recipe ?? this.#base;
		const added = Object.entries(next.columns ?? {}).filter(
			([field]) => !Object.hasOwn(this.#base.columns ?? {}, field),
		);
		if (isSameRecipe(this.recipe, this.#base)) this.recipe = next;
		else if (added.length > 0)
			this.recipe = { ...this.recipe, columns: { ...Object.fromEntries(added), ...this.recipe.columns } };
		this.#base = next;
		return stored;
	}
}
