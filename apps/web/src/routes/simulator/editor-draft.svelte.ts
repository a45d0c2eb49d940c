import { ApiError, type ScenarioProblem } from "../../api/api-error.ts";
import { type ScenarioSummary, type SimulatorApi, simulatorApi } from "../../api/simulator-api.ts";

/**
 * A scenario being edited: its name, its text and the server's validation result.
 *
 * Changing the text clears the validation result.
 */
export class EditorDraft {
	readonly #api: SimulatorApi;
	name = $state("");
	#text = $state("");
	#saved = $state("");
	#problems = $state.raw<readonly ScenarioProblem[]>([]);
	#summary = $state.raw<ScenarioSummary | undefined>(undefined);

	constructor(name: string, text: string, api: SimulatorApi = simulatorApi) {
		this.#api = api;
		this.name = name;
		this.#text = text;
		this.#saved = text;
	}

	/** The current YAML text. */
	get text(): string {
		return this.#text;
	}

	/** Whether there are unsaved changes. */
	get dirty(): boolean {
		return this.#text !== this.#saved;
	}

	/** Summary of what the scenario would create, available after successful validation. */
	get summary(): ScenarioSummary | undefined {
		return this.#summary;
	}

	/** Validation problems of the current text, with line numbers. */
	get problems(): readonly ScenarioProblem[] {
		return this.#problems;
	}

	/** Replaces the text. */
	write(text: string): void {
		if (text === this.#text) return;
		this.#text = text;
		this.#problems = [];
		this.#summary = undefined;
	}

	/** Reverts to the last saved text. */
	revert(): void {
		this.write(this.#saved);
	}

	/** Validates the text on the server. */
	async validate(): Promise<void> {
		this.#summary = await this.#noteProblems(this.#api.validate(this.#text));
	}

	/** Saves the text under the draft's name. */
	async save(): Promise<void> {
		const text = this.#text;
		await this.#noteProblems(this.#api.save(this.name, text));
		this.#saved = text;
	}

	async #noteProblems<T>(request: Promise<T>): Promise<T> {
		this.#problems = [];
		try {
			return await request;
		} catch (thrown) {
			this.#problems = ApiError.from(thrown).problems;
			this.#summary = undefined;
			throw thrown;
		}
	}
}
