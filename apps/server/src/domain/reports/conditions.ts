import type { ExportedSignal } from "@sensocto/formats";
import { HOUR_MS } from "@sensocto/protocol";
import type { ConditionReport } from "@sensocto/protocol/schemas";
import { beatSourceOf, found, measure, readTracks, withheld } from "@sensocto/results";
import type { TimeRange } from "@sensocto/signals";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { Threads } from "../../infrastructure/threads.ts";
import { type Identity, withListedIds } from "../../policy/identity.ts";
import { type PageCalls, type SignalInfo, servePages, withPages } from "../exports/signal-pages.ts";
import type { ImportStore } from "../imports/import-store.ts";
import { openExcerpts } from "../reading/excerpt.ts";
import type { Annotations } from "../rooms/annotations/annotations.ts";
import { hasEvents, MAX_EVENTS, type NamedEvent, phasesOf, readEvents } from "./event-phases.ts";
import { LEAD_IN_MS, unlessMissing } from "./member-signals.ts";
import { UNITS } from "./report-csv.ts";
import { maxHours, type ReportQuery, type ReportsContext } from "./reports.ts";

/** Maximum number of conditions per sensor. */
const MAX_CONDITIONS = 200;
/** The measures that only this kind of report has, with their units. */
const MORE = { pnn50: "%", lf: "ms2", hf: "ms2", lf_hf: "", sd1: "ms", sd2: "ms", dfa_alpha1: "" };

/** Options of a report by condition. The route describes them. */
interface ConditionQuery extends Pick<ReportQuery, "detrend"> {
	readonly sensors: readonly string[];
	readonly markers?: readonly string[] | undefined;
	readonly attribute?: string | undefined;
	readonly event?: string | readonly string[] | undefined;
	readonly length_s?: number | undefined;
}

type Job = ConditionQuery & { readonly infos: SignalInfo[]; readonly notes: NamedEvent[] };
/** `open` replaces the signals that `page` reads by those of the measured sensor. */
type Calls = PageCalls & { readonly open: (from: number, to: number) => Promise<SignalInfo[]> };
type Result = { events: string[]; rows: Omit<ConditionReport["rows"][number], "sensor" | "sensor_id">[] };

const threads = new Threads<Job, Calls, Result>(import.meta.url, "analyses", async (job, calls) => {
	const { detrend, event, infos, length_s, notes: all, sensors } = job;
	for (const info of infos) all.push(...(await readEvents(withPages(info, calls))));
	all.sort((a, b) => a.from - b.from);
	const events = [...new Set(all.map(({ name }) => name))].slice(0, MAX_CONDITIONS);
	const chosen = all.filter(({ name }) => event === undefined || [event].flat().includes(name));
	if (all.length > MAX_EVENTS || chosen.length > MAX_CONDITIONS)
		return { events, rows: [withheld("too_many_events")] };
	const phases = phasesOf(chosen, length_s);
	if (phases.length === 0) return { events, rows: [withheld("no_events")] };
	const limit = phases[0]!.from + HOUR_MS * maxHours(sensors.length);
	if (phases.some(({ from, to = from }) => to > limit))
		return { events, rows: [withheld("too_many_events")] };

	const signals = calls.open(phases[0]!.from, Math.max(...phases.map(({ to }) => to ?? limit)));
	const tracks = await readTracks(
		signals.map((info) => withPages(info, calls)),
		true,
	);
	const endMs = Math.max(...tracks.map(({ recorded }) => recorded.at(-1)!.to));
	const rows = phases.flatMap(({ from, name, to = Math.max(from, endMs) }, index) => {
		const { hrv, isPulse, measures } = measure(tracks, { from, to }, { detrend: detrend !== "none" });
		const beat_source = isPulse ? "ppg" : beatSourceOf(tracks);
		const phase = { phase_number: index + 1, phase: name, from: iso(from), to: iso(to) };
		return Object.entries({ ...UNITS, ...MORE }).map(([measure, unit]) => {
			const value = hrv?.[measure as keyof typeof MORE] ?? null;
			const more = value === null ? withheld(measures.rmssd.problem ?? "too_short") : found(value, 3);
			const result = measures[measure as keyof typeof UNITS] ?? more;
			return { ...phase, measure, unit, ...result, beat_source, detrend };
		});
	});
	return { events, rows };
});

const iso = (ms: number): string => new Date(ms).toISOString();

/** Dependencies of {@link conditionReport}. */
export interface ConditionsContext extends Pick<ReportsContext, "opener"> {
	readonly annotations: Pick<Annotations, "ofSensor">;
	readonly imports: Pick<ImportStore, "sensorsOfSameFile">;
}

/** Measures sensors in the phases that events mark. The caller must be allowed to export the sensors and the events. */
export async function conditionReport(
	{ annotations, imports, opener }: ConditionsContext,
	who: Identity,
	query: ConditionQuery,
	range: TimeRange,
	work: Work,
): Promise<ConditionReport> {
	const { attribute, markers = [], sensors } = query;
	const read = (id: string, within = range) =>
		openExcerpts(opener, withListedIds(who), id, within, { clock: "server", work });
	const eventsOf = (signals: ExportedSignal[]) => signals.filter((each) => hasEvents(each, attribute));
	const report: ConditionReport = { events: [], rows: [] };
	for (const [index, id] of sensors.entries()) {
		const [own, markerId] = [await read(id), markers[index] ?? markers[0]];
		const source = markerId === undefined ? own : await read(markerId);
		const [signals, sourceId] = [eventsOf(source), source[0]?.sensorId ?? ""];
		// An XDF file becomes one sensor per stream, and its markers are a stream of their own.
		for (const other of signals.length > 0 ? [] : await imports.sensorsOfSameFile(sourceId))
			signals.push(...eventsOf(await read(other).catch(unlessMissing)));
		const all = await annotations.ofSensor(who, sourceId, { ...range, from: Math.max(0, range.from) });
		const notes = all.flatMap(({ at, data }) =>
			data.text ? { name: data.text, from: at, to: data.until } : [],
		);
		let [infos, pages] = servePages(signals);
		const open = async (from: number, to: number) => {
			const within = { from: Math.floor(from) - LEAD_IN_MS, to: Math.ceil(to) + LEAD_IN_MS };
			[infos, pages] = servePages(await read(id, within));
			return infos;
		};
		const calls: Calls = { open, page: (number, isFirst) => pages.page(number, isFirst) };
		const { events, rows } = await threads.run({ ...query, infos, notes }, calls, { work });
		report.events = [...new Set([...report.events, ...events])];
		report.rows.push(...rows.map((row) => ({ sensor_id: id, sensor: own[0]?.sensorName ?? id, ...row })));
	}
	return report;
}
