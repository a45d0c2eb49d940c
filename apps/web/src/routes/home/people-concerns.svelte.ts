import { MAX_SUMMARIES } from "@sensocto/protocol";
import type { HostedPerson, ProgressSummary } from "@sensocto/protocol/schemas";
import { practiceApi } from "../../features/practice/practice-api.ts";
import { isOld } from "../../features/practice/trend-text.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import type { AttentionItem } from "./attention-items.ts";
import { followedPeople, personItems } from "./person-items.ts";

interface Findings {
	readonly hostId: string;
	readonly people: readonly HostedPerson[];
	readonly summaries: readonly ProgressSummary[];
}

/** The people who need the user as their host. The last findings outlive the page, so that Home does not shift on each return. */
class PeopleConcerns {
	#findings = $state.raw<Findings>();
	#hasFailed = $state(false);
	#isComputing = $state(false);

	/** The people in the user's running courses. */
	get people(): readonly HostedPerson[] {
		const findings = this.#findings;
		return findings !== undefined && findings.hostId === person.me?.id ? findings.people : [];
	}

	get items(): AttentionItem[] {
		return personItems(this.people, this.#findings?.summaries ?? [], session.calendarNow());
	}

	/** Whether results are still to come, so that people may be missing. */
	get isComputing(): boolean {
		return this.#isComputing;
	}

	/** Whether the last refresh failed, so that people may be missing. */
	get hasFailed(): boolean {
		return this.#hasFailed;
	}

	/** Reads results only if the list has changed, because people see each reading of their results in their access log. */
	async refreshIfChanged(hostId: string, signal: AbortSignal): Promise<void> {
		const people = await practiceApi.people().then(followedPeople, () => undefined);
		if (signal.aborted || this.#isComputing) return;
		if (this.#hasFailed || JSON.stringify(people) !== JSON.stringify(this.people))
			await this.refresh(hostId, signal);
	}

	/** Reads the list, and then the results of the people who have a current one. */
	async refresh(hostId: string, signal: AbortSignal): Promise<void> {
		this.#hasFailed = false;
		this.#isComputing = true;
		try {
			const people = followedPeople(await practiceApi.people());
			if (signal.aborted) return;
			const earlier = this.#findings?.hostId === hostId ? this.#findings.summaries : [];
			this.#findings = { hostId, people, summaries: earlier };
			const ids = people
				.filter(
					({ last_session }) => last_session !== null && !isOld(last_session.from, session.calendarNow()),
				)
				.map(({ id }) => id);
			const found = new Map<string, ProgressSummary>();
			const read = async (some: readonly string[], trends: "wait" | "if_ready"): Promise<string[]> => {
				const { pending = [], summaries } = await practiceApi.summaries(some, { only: "concerns", trends });
				signal.throwIfAborted();
				for (const summary of summaries) found.set(summary.id, summary);
				return pending;
			};
			const pending: string[] = [];
			for (let from = 0; from < ids.length; from += MAX_SUMMARIES)
				pending.push(...(await read(ids.slice(from, from + MAX_SUMMARIES), "if_ready")));
			this.#findings = { hostId, people, summaries: [...found.values()] };
			for (const id of pending) {
				await read([id], "wait");
				this.#findings = { hostId, people, summaries: [...found.values()] };
			}
		} catch {
			if (signal.aborted) return;
			this.#hasFailed = true;
		}
		this.#isComputing = false;
	}
}

/** The tab's shared instance. */
export const peopleConcerns = new PeopleConcerns();
