import {
	badFeelingsOf,
	CURRENT_RESULT_MS,
	currentBadFeelings,
	MAX_SUMMARIES,
	MIN_MEASURED_PERCENT,
} from "@sensocto/protocol";
import type { ProgressEntry, ProgressSummary, Trends } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import type { Work } from "../../../infrastructure/heavy-work.ts";
import type { Identity } from "../../../policy/identity.ts";
import type { SignalOpener } from "../../reading/signal-opener.ts";
import { type Reader, readerOf } from "../../reports/member-signals.ts";
import { RECENT_MS } from "./hosted-people.ts";
import type { PersonProgress } from "./person-progress.ts";

/** Number of people who share their queries. A request has at most two such groups, and one is computed while the other waits. */
const GROUP_SIZE = MAX_SUMMARIES / 2;
/** A summary has at least this many sessions, even if they are not recent. */
const MIN_SESSIONS = 3;

/** Dependencies of {@link ProgressSummaries}. */
export interface ProgressSummariesContext {
	readonly clock: Pick<Clock, "now">;
	readonly opener: SignalOpener;
	readonly progress: Pick<PersonProgress, "recent">;
}

/** Selects summaries. The route describes the fields. */
export interface SummariesQuery {
	readonly people: readonly string[];
	readonly trends: "wait" | "if_ready";
	readonly only?: "concerns" | undefined;
}

/** The response to a {@link SummariesQuery}. */
export interface Summaries {
	readonly summaries: ProgressSummary[];
	/** The people whose trends still need analyses, so that a concern may be missing. */
	readonly pending: string[];
}

/**
 * Summarises the progress of many people.
 *
 * 1. A summary contains only what the reader gets from that person's progress.
 * 2. The audit log records a read of each person whose summary is returned, and of no one else.
 */
export class ProgressSummaries {
	readonly #context: ProgressSummariesContext;

	constructor(context: ProgressSummariesContext) {
		this.#context = context;
	}

	/** Returns the summaries in the order of the query. @throws SensoctoError `too_many_analyses` */
	async list(who: Identity, { only, people, trends }: SummariesQuery, work: Work): Promise<Summaries> {
		const reader = readerOf(this.#context.opener, who, work);
		const all = await this.#read({ ...reader, isAudited: only === undefined }, people, trends);
		const pending = all.filter((summary) => summary.trends === undefined).map(({ id }) => id);
		if (only === undefined) return { summaries: all, pending };
		const concerned = all.filter(({ concerns }) => concerns.length > 0).map(({ id }) => id);
		// The second read is the one that the audit log records.
		return { summaries: await this.#read(reader, concerned, trends), pending };
	}

	async #read(
		reader: Reader,
		ids: readonly string[],
		trends: SummariesQuery["trends"],
	): Promise<ProgressSummary[]> {
		const { clock, progress } = this.#context;
		const nowMs = clock.now();
		const recent = { from: new Date(nowMs - RECENT_MS).toISOString(), atLeast: MIN_SESSIONS, trends };
		const unique = [...new Set(ids)];
		const groups = Map.groupBy(unique, (_, index) => Math.floor(index / GROUP_SIZE));
		const found = await Promise.all(
			[...groups.values()].map((group) => progress.recent(reader, group, recent)),
		);
		return found.flat().map(({ known, ...results }, index) => ({
			id: unique[index]!,
			...results,
			bad_feelings: badFeelingsOf(known).length,
			concerns: concernsOf(known, results.trends?.[0], nowMs),
		}));
	}
}

/** Returns the reasons for concern in a person's newest sessions and in the trends of their main kind of session. */
export function concernsOf(
	sessions: readonly ProgressEntry[],
	trends: Trends | undefined,
	nowMs: number,
): ProgressSummary["concerns"] {
	const isCurrent = (from: string): boolean => nowMs - Date.parse(from) <= CURRENT_RESULT_MS;
	// One session at another rate is a bad day, unless it is the only one that can be judged.
	const judged = sessions.filter(hasVerdict).slice(0, 2);
	const missedPacer = judged.every(({ pacing }) => pacing.following?.verdict === "not_followed");
	const concerns: ProgressSummary["concerns"] = [];
	if (judged[0] !== undefined && isCurrent(judged[0].from) && missedPacer) concerns.push("not_following");
	// A lower heart rate or breathing rate is no reason for concern.
	if (trends?.measures.coherence.verdict === "lower" && isCurrent(trends.to))
		concerns.push("lower_coherence");
	if (currentBadFeelings(sessions, nowMs) > 0) concerns.push("feeling_bad");
	return concerns;
}

const hasVerdict = ({ pacing: { following, measured_percent } }: ProgressEntry): boolean =>
	following !== null && following.verdict !== "unclear" && measured_percent >= MIN_MEASURED_PERCENT;
