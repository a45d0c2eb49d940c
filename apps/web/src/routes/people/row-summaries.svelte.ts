import { MAX_SUMMARIES } from "@sensocto/protocol";
import type { HostedPerson } from "@sensocto/protocol/schemas";
import { SvelteMap } from "svelte/reactivity";
import { ApiError } from "../../api/api-error.ts";
import { practiceApi } from "../../features/practice/practice-api.ts";
import { type PersonSummary, summarise } from "./person-summary.ts";

/** Number of people in the first request: the rows on a laptop's screen. */
const FIRST_ROWS = 10;

/** Loads the summaries of a list, from the top. No row waits for a trend that needs many analyses. */
export class RowSummaries {
	/** A summary or an error message, by person id. */
	readonly #results = new SvelteMap<string, PersonSummary | string>();
	readonly #requested = new Set<string>();
	/** The people whose rows still lack their trends. */
	readonly #withoutTrends = new Set<string>();
	#rows: readonly HostedPerson[] = [];
	#isLoading = false;

	/** Returns a summary or an error message. Undefined until it has been loaded. */
	of(person: HostedPerson): PersonSummary | string | undefined {
		return person.last_session === null
			? summarise(person, { sessions: [], trends: [] })
			: this.#results.get(person.id);
	}

	/** Loads what these rows lack, and stops loading any others. A row that has failed tries again. */
	load(rows: readonly HostedPerson[]): void {
		this.#rows = rows.filter(({ last_session }) => last_session !== null);
		for (const [id, result] of this.#results) if (typeof result === "string") this.#requested.delete(id);
		if (!this.#isLoading) void this.#loadAll();
	}

	/** Loads these rows again. Their summaries stay until the new ones have arrived. */
	reload(rows: readonly HostedPerson[]): void {
		this.#requested.clear();
		this.load(rows);
	}

	async #loadAll(): Promise<void> {
		this.#isLoading = true;
		for (let count = FIRST_ROWS; ; count = MAX_SUMMARIES) {
			const next = this.#rows.filter(({ id }) => !this.#requested.has(id)).slice(0, count);
			const analysed = this.#rows.find(({ id }) => this.#withoutTrends.has(id));
			if (next.length > 0) await this.#request(next, "if_ready");
			else if (analysed !== undefined) await this.#request([analysed], "wait");
			else break;
		}
		this.#isLoading = false;
	}

	async #request(people: readonly HostedPerson[], trends: "wait" | "if_ready"): Promise<void> {
		const ids = people.map(({ id }) => id);
		for (const id of ids) {
			this.#requested.add(id);
			this.#withoutTrends.delete(id);
		}
		try {
			const { summaries } = await practiceApi.summaries(ids, { trends });
			for (const [index, person] of people.entries()) {
				const summary = summaries[index]!;
				this.#results.set(person.id, summarise(person, summary));
				if (summary.trends === undefined) this.#withoutTrends.add(person.id);
			}
		} catch (error) {
			for (const id of ids) this.#results.set(id, ApiError.from(error).message);
		}
	}
}
