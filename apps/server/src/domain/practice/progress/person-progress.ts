import { MIN_TESTED_RATES } from "@sensocto/protocol";
import type { Progress, ProgressEntry, Resonance } from "@sensocto/protocol/schemas";
import type { Work } from "../../../infrastructure/heavy-work.ts";
import { yieldIfBusy } from "../../../infrastructure/time-slice.ts";
import type { Identity } from "../../../policy/identity.ts";
import type { SignalOpener } from "../../reading/signal-opener.ts";
import type { SessionFilter } from "../../recordings/sessions/sessions.ts";
import { type Reader, readerOf } from "../../reports/member-signals.ts";
import { type Analysed, SUMMARY } from "../../reports/person-results.ts";
import type { ReportAccess } from "../../reports/report-access.ts";
import { isResonanceTest } from "../../reports/resonance.ts";
import { getAll, type Lookup, type SessionResults } from "../../reports/session-results.ts";
import {
	type Attendance,
	isFeedbackSession,
	isPacedSession,
	isRestingReading,
	type Subject,
} from "../../reports/subjects.ts";
import { isBeforeBreak, trendsOf } from "./trends.ts";

/** Maximum number of resonance tests that are analysed to find one that names a rate. */
const MAX_TESTS = 5;
/** Number of sessions that are looked up together: about ten weeks of daily practice. */
const BATCH = 80;
/** Trends count as ready if at most this many sessions need an analysis. */
const MAX_UNREADY = 12;

/** The kinds of list: the sessions that each has, and the part of a person's results that it shows. */
const KINDS = {
	paced: { has: isPacedSession, partOf: pacedPart },
	resting: { has: isRestingReading, partOf: ({ resting }) => resting! },
	feedback: { has: isFeedbackSession, partOf: ({ feedback }) => feedback! },
	/** The list for a host's overview. */
	training: {
		has: (subject) => isPacedSession(subject) || isFeedbackSession(subject),
		partOf: (results) => (results.paced ? pacedPart(results) : results.feedback!),
	},
} satisfies Record<string, { has(subject: Subject): boolean; partOf(results: Results): Part }>;

type Kind = keyof typeof KINDS;
type Results = Analysed["results"];
type Part = Pick<ProgressEntry, "pacing" | "results">;

function pacedPart({ paced, pacing }: Results): Part {
	return { results: paced!, pacing: pacing! };
}

/** Dependencies of {@link PersonProgress}. */
export interface PersonProgressContext {
	readonly access: Pick<ReportAccess, "attendedBy" | "attendedByEach">;
	readonly opener: SignalOpener;
	readonly results: Pick<SessionResults, "lookUp">;
}

/** Selects a page of a person's results. The route describes the fields. */
export interface ProgressQuery {
	readonly before?: string | undefined;
	readonly kind?: Kind | undefined;
	readonly limit: number;
	readonly trends?: "wait" | "if_ready" | undefined;
}

/** Selects a person's recent sessions with a pacer or a feedback. */
export interface RecentQuery {
	/** All sessions from this time on are selected, in ISO 8601. */
	readonly from: string;
	/** Earlier sessions are added up to this number. */
	readonly atLeast: number;
	readonly trends: "wait" | "if_ready";
}

/** The result of a {@link RecentQuery}. */
export interface Recent extends Omit<Progress, "has_more"> {
	/** The selected sessions, and the earlier ones that were read for the trends. */
	readonly known: readonly ProgressEntry[];
}

/** Whether a response lists the session with this start and position. The listed sessions are the newest ones. */
type IsListed = (from: string, index: number) => boolean;

/** The results of a person's newest sessions. */
interface Newest {
	readonly entries: ProgressEntry[];
	readonly hasMore: boolean;
}

/** Some of a person's sessions, newest first, and the way to the earlier ones. */
interface Batch {
	readonly kind: Kind;
	readonly attendances: readonly Attendance[];
	readonly lookups: readonly Lookup[];
	/** The newest of the earlier sessions. */
	readonly next: Attendance | undefined;
	/** The sessions before `next`. */
	readonly rest: AsyncGenerator<Attendance, void>;
}

/** The sessions of a person that have not been looked up yet. */
type Unread = Pick<Batch, "kind" | "rest"> & Partial<Pick<Batch, "next">>;

/** Reads a person's results over many sessions. An unknown person has none. */
export class PersonProgress {
	readonly #context: PersonProgressContext;

	constructor(context: PersonProgressContext) {
		this.#context = context;
	}

	/** Returns one page of the results in finished sessions of one kind. @throws SensoctoError `too_many_analyses` */
	async page(
		who: Identity,
		personId: string,
		{ before, kind = "paced", limit, trends }: ProgressQuery,
		work: Work,
	): Promise<Progress> {
		const reader = readerOf(this.#context.opener, who, work);
		const filter = {
			before: before === undefined ? undefined : new Date(before),
			isUnpacedPractice: kind === "resting",
			hasFeedback: kind === "feedback",
		};
		const isListed: IsListed = (_, index) => index <= limit;
		const rest = this.#attended(reader, personId, kind, { ...filter, expected: BATCH + 1 });
		const course =
			trends &&
			(await this.#sinceBreak(reader, await this.#nextBatch(reader, { kind, rest }), trends, isListed));
		const hasPage = course !== undefined && (course.entries.length >= limit || !course.hasMore);
		const { entries, hasMore } = hasPage ? course : await this.#newest(reader, personId, kind, filter, limit);
		return {
			sessions: entries.slice(0, limit),
			has_more: hasMore || entries.length > limit,
			...(course && { trends: trendsOf(course.entries) }),
		};
	}

	/**
	 * Returns each person's recent results, and the trends of their main kind. All people share the queries for their
	 * first batch. @throws SensoctoError `too_many_analyses`
	 */
	async recent(reader: Reader, personIds: readonly string[], query: RecentQuery): Promise<Recent[]> {
		const attended = await this.#context.access.attendedByEach(reader.who, personIds, BATCH + 1);
		const unread = attended.map((all): Unread => ({ kind: "training", rest: only(KINDS.training.has, all) }));
		const found: Recent[] = [];
		for (const batch of await this.#nextBatches(reader, unread))
			found.push(await this.#recentOf(reader, batch, query));
		return found;
	}

	async #recentOf(reader: Reader, first: Batch, { atLeast, from, trends }: RecentQuery): Promise<Recent> {
		const isRecent: IsListed = (start, index) => index < atLeast || (start >= from && index < BATCH);
		const course = await this.#sinceBreak(reader, first, trends, isRecent);
		if (course !== undefined) {
			const sessions = course.entries.filter((entry, index) => isRecent(entry.from, index));
			return { sessions, known: course.entries, trends: trendsOf(course.entries).slice(0, 1) };
		}
		const listed = first.attendances.filter(({ subject }, index) => isRecent(subject.outline.from, index));
		const sessions = await entriesOf(first.kind, listed, first.lookups.slice(0, listed.length));
		return { sessions, known: sessions };
	}

	/** Returns the resonance rate that a person's reports have named last, with the ratio at which it was tested. */
	async resonance(who: Identity, personId: string, work: Work): Promise<Resonance> {
		const { access, opener, results } = this.#context;
		const reader = readerOf(opener, who, work);
		let tests = 0;
		for await (const attendance of access.attendedBy(who, personId, { minPacerRates: MIN_TESTED_RATES })) {
			const { outline, plan } = attendance.subject;
			if (!isResonanceTest(outline)) continue;
			const [analysed] = await getAll(await results.lookUp(reader, [attendance], SUMMARY));
			const rate = analysed!.results.resonance?.rate ?? null;
			if (rate !== null) {
				const ratio = plan.find(({ paced, rhythm }) => paced && rhythm?.rate === rate)?.rhythm?.ratio;
				return { rate, ...(ratio && { ratio }) };
			}
			if (++tests === MAX_TESTS) break;
		}
		return { rate: null };
	}

	async #newest(
		reader: Reader,
		personId: string,
		kind: Kind,
		filter: SessionFilter,
		limit: number,
	): Promise<Newest> {
		const found: Attendance[] = [];
		for await (const attendance of this.#attended(reader, personId, kind, filter))
			if (found.push(attendance) > limit) break;
		const page = found.slice(0, limit);
		const lookups = await this.#context.results.lookUp(reader, page, SUMMARY);
		return { entries: await entriesOf(kind, page, lookups), hasMore: found.length > limit };
	}

	/**
	 * Reads back to at least the last long break. With `if_ready`, it returns undefined if that needs many analyses.
	 * A session without samples counts for no trend, so it is left out unless the caller lists it.
	 */
	async #sinceBreak(
		reader: Reader,
		first: Batch,
		trends: RecentQuery["trends"],
		isListed: IsListed,
	): Promise<Newest | undefined> {
		const entries: ProgressEntry[] = [];
		let count = 0;
		let unready = 0;
		for (let batch = first; ; batch = await this.#nextBatch(reader, batch)) {
			await yieldIfBusy();
			const { attendances, lookups, next } = batch;
			unready += lookups.filter(({ isReady }) => !isReady).length;
			if (trends === "if_ready" && unready > MAX_UNREADY) return undefined;
			const isNeeded = attendances.map(
				({ subject }, index) => lookups[index]?.hasSamples || isListed(subject.outline.from, count + index),
			);
			const needed = <Item>(items: readonly Item[]): Item[] => items.filter((_, index) => isNeeded[index]);
			entries.push(...(await entriesOf(batch.kind, needed(attendances), needed(lookups))));
			count += attendances.length;
			if (next === undefined) return { entries, hasMore: false };
			if (isBeforeBreak(next.subject.outline.from, entries)) return { entries, hasMore: true };
		}
	}

	async #nextBatch(reader: Reader, unread: Unread): Promise<Batch> {
		return (await this.#nextBatches(reader, [unread]))[0]!;
	}

	/** Looks up the next sessions of several people together. */
	async #nextBatches(reader: Reader, people: readonly Unread[]): Promise<Batch[]> {
		const batches: Omit<Batch, "lookups">[] = [];
		for (const { kind, next, rest } of people) {
			const taken = next === undefined ? [] : [next];
			while (taken.length <= BATCH) {
				const { done, value } = await rest.next();
				if (done) break;
				taken.push(value);
			}
			batches.push({ kind, attendances: taken.slice(0, BATCH), next: taken[BATCH], rest });
		}
		const all = batches.flatMap(({ attendances }) => attendances);
		const lookups = await this.#context.results.lookUp(reader, all, SUMMARY);
		return batches.map((batch) => ({ ...batch, lookups: lookups.splice(0, batch.attendances.length) }));
	}

	#attended(
		{ who }: Reader,
		personId: string,
		kind: Kind,
		filter: SessionFilter,
	): AsyncGenerator<Attendance, void> {
		return only(KINDS[kind].has, this.#context.access.attendedBy(who, personId, filter));
	}
}

async function* only(
	isWanted: (subject: Subject) => boolean,
	all: AsyncIterable<Attendance>,
): AsyncGenerator<Attendance, void> {
	for await (const attendance of all) if (isWanted(attendance.subject)) yield attendance;
}

async function entriesOf(
	kind: Kind,
	attendances: readonly Attendance[],
	lookups: readonly Lookup[],
): Promise<ProgressEntry[]> {
	return (await getAll(lookups)).map(({ results }, index) => {
		const { from, id, is_practice, name } = attendances[index]!.subject.outline;
		return {
			id,
			name,
			from,
			is_practice,
			person_name: results.name,
			...KINDS[kind].partOf(results),
			...(results.feeling && { feeling: results.feeling }),
		};
	});
}
