import type { FileSource, Recipe, Survey } from "@sensocto/formats";
import { ApiError } from "../../../api/api-error.ts";
import { type Import, importApi } from "../../../api/import-api.ts";
import type { Preview } from "../../../features/recipes/preview.ts";
import { isSameRecipe, localZone, withPart } from "../../../features/recipes/recipe-edits.ts";
import { saveText } from "../../../ui/save-text.ts";
import { recipeKeyOf, reusable, suggestedRecipe } from "./file-recipes.ts";
import { problemText } from "./problem-text.ts";

/** Polling interval for a running import, in ms. */
const POLL_MS = 400;

const NO_CHOICES: Recipe = { version: 1 };

/** Current step of the dialog. */
export type Step =
	| { readonly kind: "choose" }
	| { readonly kind: "looking" }
	| { readonly kind: "understood"; readonly survey: Survey; readonly preview: Preview }
	| { readonly kind: "sending"; readonly share: number; readonly doing: "Sending" | "Reading" }
	| { readonly kind: "done"; readonly result: Import };

/** State of the import dialog, which uploads local files into the history. */
export class FileImport {
	#step = $state.raw<Step>({ kind: "choose" });
	#problem = $state("");
	#files: readonly File[] = [];
	#abort = new AbortController();
	#id: string | null = null;
	/** Sequence number of the latest survey (local preview of the files). Results of older surveys are discarded. */
	#look = 0;
	#recipe = $state.raw(NO_CHOICES);
	#recipeKey = "";
	#remembered = $state.raw<{ file: string; recipe: Recipe }>();
	#replaced = $state.raw<Import>();

	/** @param replaced an import whose files are read again */
	constructor(replaced?: Import) {
		this.#replaced = replaced;
	}

	get recipe(): Recipe {
		return this.#recipe;
	}

	get replaced(): Import | undefined {
		return this.#replaced;
	}

	/** Whether the files would be read as in the import that they replace. */
	get isUnchanged(): boolean {
		return this.#replaced !== undefined && isSameRecipe(this.#recipe, this.#replaced.recipe ?? NO_CHOICES);
	}

	/** The recipe of the last file with the same header, until it is used. */
	get remembered(): { file: string; recipe: Recipe } | undefined {
		return this.#remembered;
	}

	get step(): Step {
		return this.#step;
	}

	/** Error message of the last attempt. Empty if it succeeded. */
	get problem(): string {
		return this.#problem;
	}

	/** Selects files and previews their content locally, before the upload. */
	async choose(files: readonly File[]): Promise<void> {
		if (files.length === 0) return;
		this.#files = files;
		this.#recipeKey = "";
		this.#remembered = undefined;
		this.#step = { kind: "looking" };
		await this.change(this.#replaced?.recipe ?? NO_CHOICES);
		// The import works without a remembered recipe.
		const [similar] = await importApi.list({ recipe_key: this.#recipeKey }).catch(() => []);
		if (files !== this.#files || !similar?.recipe) return;
		const recipe = reusable(similar.recipe);
		if (!isSameRecipe(recipe, reusable(this.#recipe)))
			this.#remembered = { file: similar.files[0]!.name, recipe };
	}

	/** Sets the recipe, and previews the beginning of the files with it. */
	async change(recipe: Recipe): Promise<void> {
		if (recipe === this.#remembered?.recipe) this.#remembered = undefined;
		this.#recipe = recipe;
		this.#problem = "";
		const look = ++this.#look;
		try {
			// Loaded on demand, with the first file.
			const { check, surveyFiles } = await import("@sensocto/formats/preview");
			const files = this.#files.map(sourceOf);
			const survey = await surveyFiles(files, { recipe }, Date.now());
			const key =
				this.#recipeKey ||
				recipeKeyOf(recipe === NO_CHOICES ? survey : await surveyFiles(files, {}, Date.now()));
			if (look !== this.#look) return;
			this.#recipeKey = key;
			const isLocal = survey.notes.some(({ reason }) => /^(?:zone|start)_assumed$/.test(reason));
			if (isLocal && recipe.time?.zone === undefined && this.#replaced === undefined)
				return await this.change(withPart(recipe, "time", { zone: localZone() }));
			const { notes, signals, table } = survey;
			const preview = { table, signals, findings: check(signals, Date.now()), notes: notes.map(problemText) };
			this.#step = { kind: "understood", survey, preview };
		} catch (error) {
			this.#fail(error);
		}
	}

	/** Confirms the suggested time fields of a table whose rows share a few times. */
	confirmTimes(survey: Survey): Promise<void> {
		return this.change(withPart(this.#recipe, "time", { fields: survey.table.recipe?.time?.fields }));
	}

	/** Returns from a finished import to the editor. The next import replaces it. */
	readAgain(result: Import): Promise<void> {
		this.#replaced = { ...result, recipe: this.#recipe };
		return this.change(this.#recipe);
	}

	/** Downloads the user's choices and the guesses as one recipe. */
	async exportRecipe(survey: Survey): Promise<void> {
		const { mergeRecipes } = await import("@sensocto/formats/preview");
		const recipe = reusable(mergeRecipes(suggestedRecipe(survey), this.#recipe));
		saveText(JSON.stringify(recipe, null, "\t"), "recipe.json", "application/json");
	}

	/** Uploads the files and polls the import's progress. */
	async start(): Promise<void> {
		const { step } = this;
		if (step.kind !== "understood") return;
		this.#problem = "";
		// A preview that is still running must not reopen the editor.
		this.#look++;
		this.#abort = new AbortController();
		const { signal } = this.#abort;
		try {
			this.#step = { kind: "sending", share: 0, doing: "Sending" };
			const sent = (share: number): void => {
				this.#step = { kind: "sending", share, doing: "Sending" };
			};
			let latest = await importApi.send(this.#form(), sent, signal);
			this.#id = latest.id;
			while (latest.state === "waiting" || latest.state === "running") {
				this.#step = { kind: "sending", share: latest.progress, doing: "Reading" };
				await new Promise((resolve) => setTimeout(resolve, POLL_MS));
				latest = await importApi.show(latest.id);
			}
			if (latest.state === "done") this.#step = { kind: "done", result: latest };
			else {
				this.#step = step;
				const [failure] = latest.problems;
				if (latest.state === "failed") this.#problem = failure ? problemText(failure) : "The import failed.";
			}
		} catch (error) {
			this.#step = step;
			if (!signal.aborted) this.#fail(error);
		} finally {
			this.#id = null;
		}
	}

	/** Cancels a running import. None of its data is stored. */
	async cancel(): Promise<void> {
		const id = this.#id;
		if (id === null) this.#abort.abort();
		else await importApi.cancel(id).catch((error: unknown) => this.#fail(error));
	}

	#fail(error: unknown): void {
		this.#problem = ApiError.from(error).message;
		if (this.#step.kind === "looking") this.#step = { kind: "choose" };
	}

	#form(): FormData {
		const form = new FormData();
		// With the zone as an option, the server recognises a file that was imported without a recipe.
		const others = withPart(this.#recipe, "time", { zone: undefined });
		form.append("zone", this.#recipe.time?.zone ?? "");
		if (!isSameRecipe(others, NO_CHOICES)) form.append("recipe", JSON.stringify(others));
		form.append("recipe_key", this.#recipeKey);
		if (this.#replaced) form.append("replace", this.#replaced.id);
		for (const file of this.#files) form.append("file", file, file.name);
		return form;
	}
}

/** Wraps a local file. It uses a reader because some browsers cannot iterate over streams. */
function sourceOf(file: File): FileSource {
	return {
		name: file.name,
		size: file.size,
		open: async function* (range) {
			const reader = file.slice(range?.from, range?.to).stream().getReader();
			try {
				for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
			} finally {
				await reader.cancel();
			}
		},
	};
}
