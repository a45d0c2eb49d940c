import { createHash } from "node:crypto";
import { isFeedbackSignal } from "@sensocto/protocol";
import { isReported, rangeOf } from "@sensocto/results";
import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { ownCodeHash } from "../../infrastructure/own-code.ts";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import { version } from "../../infrastructure/version.ts";
import type { Excerpt } from "../reading/excerpt.ts";
import type { Revision } from "../reading/signal-catalogue.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import type { RecordingRows } from "../recordings/recording-rows.ts";
import { isFeelingSignal } from "../recordings/sessions/feeling-signals.ts";
import { LEAD_IN_MS, memberSignals, type Reader } from "./member-signals.ts";
import { type Analysed, analysePerson, type ResultOptions, withoutSamples } from "./person-results.ts";
import type { Attendance } from "./subjects.ts";

/** Dependencies of {@link SessionResults}. */
export interface SessionResultsContext {
	readonly database: DatabaseRef;
	readonly opener: SignalOpener;
	readonly log: { debug(fields: object, message: string): void };
	readonly rows: Pick<RecordingRows, "clockOffsets">;
}

/** A person's results in one session, which may still need an analysis. */
export interface Lookup {
	/** Whether `get` reads no samples. */
	readonly isReady: boolean;
	/** False if the reader gets no samples of the session, so that it has no values. */
	readonly hasSamples: boolean;
	/** @throws SensoctoError `too_many_analyses`, and the errors of the history */
	get(): Promise<Analysed>;
}

/** The sources of a reader's results. */
interface Sources extends Attendance {
	readonly signals: readonly Excerpt[];
	readonly seriesIds: readonly number[];
	readonly hours: Revision["hours"];
}

/** The columns that identify stored results. */
interface Key {
	readonly session_id: string;
	readonly variant: string;
	readonly fingerprint: string;
}

/**
 * Analyses people's sessions, and stores the results of finished ones.
 *
 * 1. Each lookup opens the signals as an analysis would, so the permissions and the audit log apply as without the cache.
 * 2. A stored result is used only if its fingerprint equals that of the reader's sources: the server's code, the phases,
 *    the signals with their corrections and readable times, and the revisions of their samples. No event invalidates it,
 *    so all nodes agree.
 * 3. The fingerprint is taken before the samples are read. A change in between leaves a row that never matches.
 * 4. Stored results contain no names.
 */
export class SessionResults {
	readonly #context: SessionResultsContext;
	#build: string | undefined;

	constructor(context: SessionResultsContext) {
		this.#context = context;
	}

	/** Looks up several results with a fixed number of queries. */
	async lookUp(
		reader: Reader,
		attendances: readonly Attendance[],
		options: ResultOptions,
	): Promise<Lookup[]> {
		if (attendances.length === 0) return [];
		const all = await this.#sourcesOf(reader, attendances);
		const keys: (Key | undefined)[] = [];
		for (const sources of all) {
			keys.push(this.#keyOf(sources, options));
			await yieldIfBusy();
		}
		const stored = await this.#read(keys.filter((key) => key !== undefined));
		return all.map((sources, index): Lookup => {
			const { hours, signals, subject } = sources;
			const key = keys[index];
			const found = key && stored.get(key.fingerprint);
			const analyse = async (): Promise<Analysed> => {
				if (hours.length === 0) {
					await yieldIfBusy();
					return withoutSamples(signals, subject.outline, options);
				}
				const analysed = await analysePerson(reader.work, signals, subject.outline, options);
				if (key !== undefined) await this.#store(key, hours, analysed);
				return analysed;
			};
			return {
				isReady: found !== undefined || hours.length === 0,
				hasSamples: hours.length > 0,
				get: async () => named(found ?? (await analyse()), sources),
			};
		});
	}

	async #sourcesOf(reader: Reader, attendances: readonly Attendance[]): Promise<Sources[]> {
		const { opener, rows } = this.#context;
		const offsets = await rows.clockOffsets(attendances.map(({ subject }) => subject.outline.id));
		await reader.catalogue.preload(attendances.flatMap(({ member }) => member.sensors));
		const opened: Excerpt[][] = [];
		for (const attendance of attendances) {
			const signals = await memberSignals(
				opener,
				reader,
				attendance,
				offsets.get(attendance.subject.outline.id),
			);
			opened.push(signals.filter(isAnalysed));
			await yieldIfBusy();
		}
		const revisions = await reader.catalogue.revisions(opened.flat());
		return attendances.map((attendance, index) => {
			const signals = opened[index]!;
			const own = signals.map((signal) => revisions.get(signal)!);
			const seriesIds = own.map(({ seriesId }) => seriesId);
			return { ...attendance, seriesIds, signals, hours: own.flatMap(({ hours }) => hours) };
		});
	}

	/** Returns undefined if the results are not worth storing. */
	#keyOf(
		{ hours, seriesIds, signals, subject: { outline } }: Sources,
		options: ResultOptions,
	): Key | undefined {
		if (outline.is_running || hours.length === 0) return undefined;
		this.#build ??= `${version()} ${ownCodeHash()}`;
		const { from, to } = rangeOf(outline);
		// Readers of a part share one row, which keeps them from replacing the results that everyone else gets.
		const isWhole = signals.every(
			({ ranges: [first] }) => first && first.to - first.from === LEAD_IN_MS + to - from,
		);
		const described = signals.map(({ displayName: _, sensorName: __, ...signal }) => signal);
		return {
			session_id: outline.id,
			variant: hashOf([options, seriesIds, isWhole]),
			fingerprint: hashOf([
				this.#build,
				options,
				outline.id,
				from,
				to,
				outline.phases,
				described,
				seriesIds,
				hours,
			]),
		};
	}

	/** Returns the valid results, by fingerprint. */
	async #read(keys: readonly Key[]): Promise<Map<string, Analysed>> {
		if (keys.length === 0) return new Map();
		const rows = await this.#context.database
			.get()
			.kysely.selectFrom("session_results")
			.select(["fingerprint", "results"])
			.where(sql<boolean>`session_id = any(${keys.map(({ session_id }) => session_id)}::uuid[])`)
			.where(sql<boolean>`fingerprint = any(${keys.map(({ fingerprint }) => fingerprint)}::text[])`)
			.execute();
		return new Map(rows.map(({ fingerprint, results }) => [fingerprint, results]));
	}

	async #store(key: Key, hours: Revision["hours"], analysed: Analysed): Promise<void> {
		const { database, log } = this.#context;
		const source_hours = hours.map(({ hour, seriesId }) => `${seriesId} ${hour / 1_000}`);
		const row = { ...key, source_hours, results: JSON.stringify(analysed) };
		try {
			await database
				.get()
				.kysely.insertInto("session_results")
				.values(row)
				.onConflict((conflict) => conflict.columns(["session_id", "variant"]).doUpdateSet(row))
				.execute();
		} catch (error) {
			// The session has just been deleted, or the database refuses writes. The reader still gets the results.
			log.debug({ err: error, session: key.session_id }, "failed to store the results of a session");
		}
	}
}

const isAnalysed = (signal: Excerpt): boolean =>
	isReported(signal) || isFeelingSignal(signal) || isFeedbackSignal(signal.attributeId);

/** Analyses a person's signals without looking up or storing the results. */
export async function analyseUncached(
	{ work }: Reader,
	{ member, subject }: Attendance,
	opened: readonly Excerpt[],
	options: ResultOptions,
): Promise<Analysed> {
	const signals = opened.filter(isAnalysed);
	return named(await analysePerson(work, signals, subject.outline, options), { member, signals });
}

const hashOf = (value: unknown): string =>
	createHash("sha256").update(JSON.stringify(value)).digest("base64url");

/** Adds the current names of the person and the sensors. */
function named(
	{ hasSignals, results }: Analysed,
	{ member, signals }: Pick<Sources, "member" | "signals">,
): Analysed {
	const names = results.sources.map((id) => signals.find(({ sensorId }) => sensorId === id)!.sensorName);
	return {
		hasSignals,
		results: { ...results, id: member.id, name: member.name, sources: [...new Set(names)] },
	};
}

/** Returns the results of several lookups in order. With two at a time, one is analysed while the other's samples are read. */
export async function getAll(lookups: readonly Lookup[]): Promise<Analysed[]> {
	const all: Analysed[] = [];
	const waiting = lookups.entries();
	const work = async (): Promise<void> => {
		for (const [index, lookup] of waiting) all[index] = await lookup.get();
	};
	await Promise.all([work(), work()]);
	return all;
}
