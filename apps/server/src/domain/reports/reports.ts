import type { ExportedSignal } from "@sensocto/formats";
import { HOUR_MS, phrase, SensoctoError, SYNCHRONY_KINDS, type SynchronyKind } from "@sensocto/protocol";
import type { Comparison, Progress, Report, Resonance } from "@sensocto/protocol/schemas";
import type { Identity } from "../../policy/identity.ts";
import { withListedIds } from "../../policy/identity.ts";
import { hasSamples } from "../analysis/read-beats.ts";
import type { SynchronyAnalyser } from "../analysis/synchrony-analyser.ts";
import type { Exports } from "../exports/exports.ts";
import type { SignalCatalogue } from "../exports/signal-catalogue.ts";
import { COMPARED_TYPES } from "../synchrony/phase-input.ts";
import { groupResults, partsOf } from "./group-results.ts";
import { withheld } from "./measures.ts";
import { analysePerson, type ResultOptions, stepOf } from "./person-results.ts";
import type { ReportAccess } from "./report-access.ts";
import { isResonanceTest, MIN_TESTED_RATES } from "./resonance.ts";
import { findMember, type Member, rangeOf, type Subject } from "./subjects.ts";

/** Returns the maximum length of a report of this many sensors, in hours. */
export const maxHours = (sensors: number): number => Math.min(24, 500 / sensors);
/** Maximum number of sessions in a comparison. */
const MAX_COMPARED = 12;
/** Maximum number of resonance tests that are analysed to find one that names a rate. */
const MAX_TESTS = 5;
/** Options for results of which only the summary is used. */
const SUMMARY: ResultOptions = { detrend: "none", step_ms: null };
/** Maximum number of steps in the timeline of a report, and of a comparison, which prints them as a table. */
const MAX_STEPS = { report: 120, comparison: 8 };
/** Longer reports have one point of synchrony per window of the index. */
const COARSE = { aboveMs: 20 * 60_000, stepMs: 30_000 };
/** Signal that is read before the start, so that the detectors are ready in the first phase, in ms. */
export const LEAD_IN_MS = 45_000;

/** Dependencies of {@link Reports}. */
export interface ReportsContext {
	readonly access: ReportAccess;
	/** Without a catalogue, each read makes its own lookups. */
	readonly exports: Pick<Exports, "read"> & Partial<Pick<Exports, "catalogue">>;
	readonly synchrony: Pick<SynchronyAnalyser, "analyse">;
}

/** Options of a report. */
export interface ReportQuery {
	/** Limits the report to this person. */
	readonly person?: string | undefined;
	/** Computes only this list, and leaves the other empty. */
	readonly only?: "people" | "synchrony" | undefined;
	readonly detrend: Report["detrend"];
}

/** The caller of a request, and the lookups that its reads share. */
interface Reader {
	readonly who: Identity;
	readonly catalogue: SignalCatalogue | undefined;
}

/** The stored signals of a member, by sensor. */
type Signals = readonly (readonly ExportedSignal[])[];

/** Computes reports from the history on each request. Nothing is stored, so withdrawn data leaves no trace in them. */
export class Reports {
	readonly #context: ReportsContext;

	constructor(context: ReportsContext) {
		this.#context = context;
	}

	/**
	 * Returns the report of a session or recording, or one person's part of it.
	 * @throws SensoctoError `session_not_found`, `participant_not_found`, `cannot_analyse`, `too_many_analyses`
	 */
	async report(who: Identity, id: string, { detrend, only, person: personId }: ReportQuery): Promise<Report> {
		const { access } = this.#context;
		const subject = await access.open(who, id);
		const { outline, roomId } = subject;
		const visible = access.shown(who, subject);
		const part = personId === undefined ? undefined : findMember(visible, personId);
		const shown = part === undefined ? visible : [part];
		const group = part === undefined ? subject.members : access.groupOf(part, subject);
		const { from, to } = rangeOf(outline);
		const hours = maxHours(subject.members.flatMap(({ sensors }) => sensors).length);
		if (to - from > hours * HOUR_MS)
			throw new SensoctoError("cannot_analyse", {
				received: phrase`A report of these sensors can cover at most ${Math.floor(hours * 60)} minutes`,
			});

		const reader = this.#readerOf(who);
		const step_ms = stepOf(to - from, MAX_STEPS.report);
		const people: (Report["people"][number] | undefined)[] = [];
		const waiting = (only === "synchrony" ? [] : shown).entries();
		const measurePeople = async (): Promise<void> => {
			for (const [index, member] of waiting) {
				const { hasSignals, results } = await this.#analyse(reader, member, subject, { detrend, step_ms });
				// A participant without data stays in the report, but a weather station does not.
				if (hasSignals || member.userId !== null) people[index] = results;
			}
		};
		const compared = only === "people" ? [] : this.#synchrony(reader, group, subject);
		// With two people at a time, one is analysed while the other's samples are read.
		const [synchrony] = await Promise.all([compared, measurePeople(), measurePeople()]);
		return {
			...outline,
			room_id: roomId,
			detrend,
			step_ms,
			sensors: shown.flatMap(({ sensors }) => sensors),
			people: people.filter((results) => results !== undefined),
			synchrony,
			notes: await access.notes(who, subject, part),
		};
	}

	/** Returns a person's results in a session and in the sessions before it. @throws the errors of {@link report} */
	async comparison(
		who: Identity,
		id: string,
		{ detrend, person: personId = "" }: ReportQuery,
	): Promise<Comparison> {
		const { access } = this.#context;
		const latest = await access.open(who, id);
		const person = findMember(access.shown(who, latest), personId);
		if (latest.roomId === null) throw new SensoctoError("session_not_found", { id });
		const subjects = [latest, ...(await access.earlier(who, person, latest, MAX_COMPARED - 1))].reverse();
		const lengths = subjects.map(({ outline }) => Date.parse(outline.to) - Date.parse(outline.from));
		const step_ms = stepOf(Math.max(...lengths), MAX_STEPS.comparison);
		const reader = this.#readerOf(who);
		const sessions: Comparison["sessions"] = [];
		for (const subject of subjects) {
			const member = findMember(subject.members, personId);
			const { results } = await this.#analyse(reader, member, subject, { detrend, step_ms });
			sessions.push({ ...subject.outline, results });
		}
		return { step_ms, sessions };
	}

	/**
	 * Returns one page of a person's results in their finished paced sessions. It is empty for an unknown person.
	 * @throws SensoctoError `too_many_analyses`
	 */
	async progress(
		who: Identity,
		personId: string,
		{ before, limit }: { before?: string | undefined; limit: number },
	): Promise<Progress> {
		const reader = this.#readerOf(who);
		const sessions: Progress["sessions"] = [];
		const filter = { before: before === undefined ? undefined : new Date(before) };
		for await (const [subject, member] of this.#context.access.attendedBy(who, personId, filter)) {
			const { from, id, is_practice, is_running, name, phases } = subject.outline;
			if (is_running || !phases.some(({ paced }) => paced)) continue;
			if (sessions.length === limit) return { sessions, has_more: true };
			const { results } = await this.#analyse(reader, member, subject, SUMMARY);
			const summary = { results: results.paced!, pacing: results.pacing! };
			sessions.push({ id, name, from, is_practice, person_name: member.name, ...summary });
		}
		return { sessions, has_more: false };
	}

	/** Returns the resonance rate that a person's reports have named last, with the ratio at which it was tested. */
	async resonance(who: Identity, personId: string): Promise<Resonance> {
		const reader = this.#readerOf(who);
		let tests = 0;
		const filter = { minPacerRates: MIN_TESTED_RATES };
		for await (const [subject, member] of this.#context.access.attendedBy(who, personId, filter)) {
			if (!isResonanceTest(subject.outline)) continue;
			const { results } = await this.#analyse(reader, member, subject, SUMMARY);
			const rate = results.resonance?.rate ?? null;
			if (rate !== null) {
				const ratio = subject.plan.find(({ paced, rhythm }) => paced && rhythm?.rate === rate)?.rhythm?.ratio;
				return { rate, ...(ratio && { ratio }) };
			}
			if (++tests === MAX_TESTS) break;
		}
		return { rate: null };
	}

	#readerOf(who: Identity): Reader {
		return { who, catalogue: this.#context.exports.catalogue?.() };
	}

	#analyse(reader: Reader, member: Member, subject: Subject, options: ResultOptions) {
		const read = async () => (await this.#signals(reader, member, subject)).flat();
		return analysePerson(reader.who, member, read, subject.outline, options);
	}

	/** Leaves out a sensor that has been deleted, has stored nothing or is no longer shared. */
	async #signals({ catalogue, who }: Reader, { sensors }: Member, subject: Subject): Promise<Signals> {
		const { from, to } = rangeOf(subject.outline);
		const offsets = await this.#context.access.clockOffsets(subject);
		const range = { from: from - LEAD_IN_MS, to };
		const read = (id: string) =>
			this.#context.exports.read(withListedIds(who), id, undefined, range, {
				catalogue,
				clock: "server",
				clockOffsets: offsets,
			});
		return Promise.all(sensors.map((id) => read(id).catch(unlessMissing)));
	}

	/** Compares one sensor per person, because two sensors on one body are always in sync. */
	async #synchrony(reader: Reader, group: readonly Member[], subject: Subject): Promise<Report["synchrony"]> {
		const { outline } = subject;
		const range = rangeOf(outline);
		const stepMs = range.to - range.from > COARSE.aboveMs ? COARSE.stepMs : undefined;
		const clockOffsets = await this.#context.access.clockOffsets(subject);
		const members: Signals[] = [];
		if (group.length > 1)
			for (const member of group) members.push(await this.#signals(reader, member, subject));
		const compare = async (kind: SynchronyKind): Promise<Report["synchrony"]> => {
			const sensorIds: string[] = [];
			for (const signals of members) {
				const signal = await firstWithSamples(
					signals.flat().filter((each) => each.attributeType === COMPARED_TYPES[kind]),
				);
				if (signal !== undefined) sensorIds.push(signal.sensorId);
			}
			if (sensorIds.length < 2) return [];
			try {
				const stored = await this.#context.synchrony.analyse(reader.who, {
					kind,
					sensorIds,
					range,
					stepMs,
					parts: partsOf(outline),
					clockOffsets,
				});
				return [groupResults(stored, outline)];
			} catch (error) {
				if (!(error instanceof SensoctoError && error.code === "cannot_analyse")) throw error;
				const missing = withheld("too_large");
				const phases = outline.phases.map(() => ({ index: missing, minutes_in_sync: missing }));
				return [{ kind, people: sensorIds.length, points: [], phases }];
			}
		};
		return (await Promise.all(SYNCHRONY_KINDS.map(compare))).flat();
	}
}

/** A phone still lists the signals that it shared in earlier weeks. A single candidate is not worth a read. */
async function firstWithSamples(signals: readonly ExportedSignal[]): Promise<ExportedSignal | undefined> {
	if (signals.length > 1) for (const signal of signals) if (await hasSamples(signal)) return signal;
	return signals[0];
}

/** Treats a sensor whose history the caller cannot read as one without signals, and throws any other error. */
export function unlessMissing(error: unknown): never[] {
	if (["sensor_not_found", "history_not_shared"].includes((error as SensoctoError).code)) return [];
	throw error;
}
