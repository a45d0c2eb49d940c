import type { ExportedSignal } from "@sensocto/formats";
import { HOUR_MS, phrase, SensoctoError, SYNCHRONY_KINDS, type SynchronyKind } from "@sensocto/protocol";
import type { Comparison, Report } from "@sensocto/protocol/schemas";
import { hasSamples, rangeOf, withheld } from "@sensocto/results";
import type { Work } from "../../infrastructure/heavy-work.ts";
import type { Identity } from "../../policy/identity.ts";
import type { SynchronyAnalyser } from "../analysis/synchrony-analyser.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import { COMPARED_TYPES } from "../synchrony/phase-input.ts";
import { groupResults, partsOf } from "./group-results.ts";
import { memberSignals, type Reader, readerOf } from "./member-signals.ts";
import { type Analysed, type ResultOptions, stepOf } from "./person-results.ts";
import type { ReportAccess } from "./report-access.ts";
import { analyseUncached, getAll, type SessionResults } from "./session-results.ts";
import { type Attendance, findMember, type Member, SENSOR_PREFIX, type Subject } from "./subjects.ts";

/** Returns the maximum length of a report of this many sensors, in hours. */
export const maxHours = (sensors: number): number => Math.min(24, 500 / sensors);
/** Maximum number of sessions in a comparison. */
const MAX_COMPARED = 12;
/** Maximum number of steps in the timeline of a report, and of a comparison, which prints them as a table. */
const MAX_STEPS = { report: 120, comparison: 8 };
/** Longer reports have one point of synchrony per window of the index. */
const COARSE = { aboveMs: 20 * 60_000, stepMs: 30_000 };

/** Dependencies of {@link Reports}. */
export interface ReportsContext {
	readonly access: ReportAccess;
	readonly opener: SignalOpener;
	/** A script that scores reports of synthetic people has no database, and so no stored results. */
	readonly results?: Pick<SessionResults, "lookUp">;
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

/** Assembles reports. People's results come from {@link SessionResults}; the group's are computed on each request. */
export class Reports {
	readonly #context: ReportsContext;

	constructor(context: ReportsContext) {
		this.#context = context;
	}

	/**
	 * Returns the report of a session or recording, or one person's part of it.
	 * @throws SensoctoError `session_not_found`, `participant_not_found`, `cannot_analyse`, `too_many_analyses`
	 */
	async report(
		who: Identity,
		id: string,
		{ detrend, only, person: personId }: ReportQuery,
		work: Work,
	): Promise<Report> {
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

		const reader = readerOf(this.#context.opener, who, work);
		const step_ms = stepOf(to - from, MAX_STEPS.report);
		const measured = (only === "synchrony" ? [] : shown).map((member) => ({ subject, member }));
		const compared = only === "people" ? [] : this.#synchrony(reader, group, subject);
		const [synchrony, analysed] = await Promise.all([
			compared,
			this.#analyse(reader, measured, { detrend, step_ms }),
		]);
		// A participant without data stays in the report, but a weather station does not.
		const people = analysed.filter(
			({ hasSignals }, index) => hasSignals || !shown[index]!.id.startsWith(SENSOR_PREFIX),
		);
		return {
			...outline,
			room_id: roomId,
			detrend,
			step_ms,
			sensors: shown.flatMap(({ sensors }) => sensors),
			people: people.map(({ results }) => results),
			synchrony,
			notes: await access.notes(who, subject, part),
		};
	}

	/** Returns a person's results in a session and in the sessions before it. @throws the errors of {@link report} */
	async comparison(
		who: Identity,
		id: string,
		{ detrend, person: personId = "" }: ReportQuery,
		work: Work,
	): Promise<Comparison> {
		const { access } = this.#context;
		const latest = await access.open(who, id);
		const person = findMember(access.shown(who, latest), personId);
		if (latest.roomId === null) throw new SensoctoError("session_not_found", { id });
		const subjects = [latest, ...(await access.earlier(who, person, latest, MAX_COMPARED - 1))].reverse();
		const lengths = subjects.map(({ outline }) => Date.parse(outline.to) - Date.parse(outline.from));
		const step_ms = stepOf(Math.max(...lengths), MAX_STEPS.comparison);
		const attendances = subjects.map((subject) => ({
			subject,
			member: findMember(subject.members, personId),
		}));
		const analysed = await this.#analyse(readerOf(this.#context.opener, who, work), attendances, {
			detrend,
			step_ms,
		});
		return {
			step_ms,
			sessions: analysed.map(({ results }, index) => ({ ...subjects[index]!.outline, results })),
		};
	}

	async #analyse(
		reader: Reader,
		attendances: readonly Attendance[],
		options: ResultOptions,
	): Promise<Analysed[]> {
		const { access, opener, results } = this.#context;
		if (results !== undefined) return getAll(await results.lookUp(reader, attendances, options));
		const all: Analysed[] = [];
		for (const attendance of attendances) {
			const clockOffsets = await access.clockOffsets(attendance.subject);
			const signals = await memberSignals(opener, reader, attendance, clockOffsets);
			all.push(await analyseUncached(reader, attendance, signals, options));
		}
		return all;
	}

	/** Compares one sensor per person, because two sensors on one body are always in sync. */
	async #synchrony(reader: Reader, group: readonly Member[], subject: Subject): Promise<Report["synchrony"]> {
		const { outline } = subject;
		const range = rangeOf(outline);
		const stepMs = range.to - range.from > COARSE.aboveMs ? COARSE.stepMs : undefined;
		const { access, opener } = this.#context;
		const clockOffsets = await access.clockOffsets(subject);
		const members: ExportedSignal[][] = [];
		if (group.length > 1)
			for (const member of group)
				members.push(await memberSignals(opener, reader, { subject, member }, clockOffsets));
		const compare = async (kind: SynchronyKind): Promise<Report["synchrony"]> => {
			const sensorIds: string[] = [];
			for (const signals of members) {
				const signal = await firstWithSamples(
					signals.filter((each) => each.attributeType === COMPARED_TYPES[kind]),
				);
				if (signal !== undefined) sensorIds.push(signal.sensorId);
			}
			if (sensorIds.length < 2) return [];
			try {
				const stored = await this.#context.synchrony.analyse(
					reader.who,
					{
						kind,
						sensorIds,
						range,
						stepMs,
						parts: partsOf(outline),
						clockOffsets,
					},
					reader.work,
				);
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
