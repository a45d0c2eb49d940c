import { phrase } from "@sensocto/protocol";
import type { PackedFiles } from "../archive/zip.ts";
import { cannotExport, OTHER_FORMAT } from "../writing/cannot-export.ts";
import { eventsOf, type SensorEvent } from "../writing/events.ts";
import type { Exported, ExportedSignal } from "../writing/exported-signals.ts";
import { forSharing } from "../writing/for-sharing.ts";
import { type FileSampling, type FileTiming, fileTimingOf } from "../writing/nominal-rate.ts";
import { inSlots, onSamples } from "../writing/on-samples.ts";
import { type Grid, type Sampling, samplingOf, WAVEFORM_HZ } from "../writing/sample-grid.ts";
import { type EventsOrigin, MISSING, type SignalOrigin, timesPathOf } from "./bids-origin.ts";
import { readmeOf } from "./bids-readme.ts";
import { cellKindOf, evenRows, gridFitOf, row, timedRows, writeNumbers } from "./bids-tables.ts";

/** A signal that is written with one row per sampling interval. */
interface EvenTable extends Grid {
	readonly sampling: FileSampling;
	readonly isExact: boolean;
}

/** The files of a dataset, and the conversions that they share. */
interface Dataset {
	readonly files: PackedFiles;
	readonly timing: FileTiming;
	readonly evenTables: ReadonlyMap<ExportedSignal, EvenTable>;
	/** Converts a time on the clock of the samples to the dataset's seconds since the first sample. */
	seconds(ms: number): number;
	sensorLabel(signal: ExportedSignal): string;
}

/** Writes a BIDS dataset as a ZIP archive, with only what {@link forSharing} allows. @throws SensoctoError `nothing_to_export` */
export async function* writeBids(original: Exported): AsyncGenerator<Uint8Array> {
	const exported = await forSharing(original);
	const starts = new Map<ExportedSignal, number>();
	for (const signal of exported.signals)
		for await (const { times } of signal.read()) if (starts.set(signal, times[0]!)) break;
	if (starts.size === 0)
		throw exported.omitted.length > 0
			? cannotExport(
					phrase`Nothing is left without the details that may identify people`,
					phrase`Keep these details, or choose other signals.`,
				)
			: cannotExport(phrase`These sensors have no stored data`, OTHER_FORMAT);
	const zeroMs = Math.min(...starts.values());
	const ids = [...new Set(Array.from(starts.keys(), ({ sensorId }) => sensorId))];
	const subjectOf = (id: string) => `sub-${original.participants?.get(id) ?? padded(ids.indexOf(id) + 1)}`;
	const subjects = Map.groupBy(starts.keys(), ({ sensorId }) => subjectOf(sensorId));
	const samplings: Sampling[] = [];
	for (const signal of starts.keys()) {
		const sampling = await samplingOf(signal);
		if (sampling !== null) samplings.push(sampling);
	}
	const timing = fileTimingOf(samplings);
	const files: PackedFiles = new Map([["README", [readmeOf(exported, timing.rates)]]]);
	const dataset: Dataset = {
		files,
		timing,
		evenTables: await evenTablesOf(timing),
		// Seven decimals keep the history's resolution of 1/1024 ms.
		seconds: (ms) => Math.round((ms - zeroMs) * timing.timeScale * 1e4) / 1e7,
		sensorLabel: ({ sensorId }) => padded(ids.indexOf(sensorId) + 1),
	};
	const events = await placedEvents(exported, dataset);
	describe(files, "dataset_description", {
		Name: "Sensocto export",
		BIDSVersion: "1.10.0",
		DatasetType: "raw",
	});
	files.set("participants.tsv", [["participant_id", ...subjects.keys(), ""].join("\n")]);
	for (const [subject, signals] of subjects) {
		const stem = `${subject}/beh/${subject}_task-recording`;
		for (const [index, signal] of signals.entries()) await addSignal(dataset, stem, index + 1, signal);
		addEvents(dataset, stem, signals, events);
	}
	yield* (await import("../archive/zip.ts")).zip(files);
}

async function evenTablesOf({ samplings }: FileTiming): Promise<Map<ExportedSignal, EvenTable>> {
	const tables = new Map<ExportedSignal, EvenTable>();
	for (const sampling of samplings) {
		const fit = await gridFitOf(sampling);
		const grid = { sampling, startMs: sampling.firstMs, stepMs: 1_000 / sampling.rateHz };
		if (fit !== "none") tables.set(sampling.signal, { ...grid, isExact: fit === "exact" });
	}
	return tables;
}

/** Returns the events at the times of their rows. A trigger channel has its own rows, and the others follow the amplifier's. */
async function placedEvents(exported: Exported, { evenTables, timing }: Dataset): Promise<SensorEvent[]> {
	const lead = timing.lead && evenTables.get(timing.lead.signal);
	const isSampled = (signal: ExportedSignal): boolean =>
		(evenTables.get(signal)?.sampling.rateHz ?? 0) >= WAVEFORM_HZ;
	const sampled = exported.signals.filter(isSampled).map((signal) => inSlots(evenTables.get(signal)!));
	const triggers = await eventsOf({ ...exported, notes: [], signals: sampled });
	const others = await eventsOf({
		...exported,
		signals: exported.signals.filter((signal) => !isSampled(signal)),
	});
	return triggers.concat(lead === undefined ? others : await onSamples(others, lead));
}

function timeScaleOf({ timing: { rates, timeScale } }: Dataset): Pick<SignalOrigin, "time_scale"> {
	return rates === undefined ? {} : { time_scale: timeScale };
}

const padded = (count: number): string => String(count).padStart(2, "0");

function describe(files: PackedFiles, path: string, fields: object): void {
	files.set(`${path}.json`, [JSON.stringify(fields, null, 2)]);
}

async function addSignal(
	dataset: Dataset,
	stem: string,
	number: number,
	signal: ExportedSignal,
): Promise<void> {
	const {
		evenTables,
		files,
		seconds: secondsOf,
		timing: { rates },
	} = dataset;
	const label = padded(number) + signal.attributeId.replace(/[^a-z\d]/gi, "").slice(0, 40);
	const columns = columnsOf(signal);
	const names = Object.keys(columns);
	const origin: SignalOrigin = {
		attribute_id: signal.attributeId,
		attribute_type: signal.attributeType,
		unit: signal.unit,
		sampling_rate_hz: signal.rateHz,
		fields: signal.fields.map(({ name }) => name),
		cells: await cellKindOf(signal),
		...timeScaleOf(dataset),
	};
	const about = {
		...columns,
		TaskName: "recording",
		SensorID: dataset.sensorLabel(signal),
		Sensocto: origin,
	};
	const table = evenTables.get(signal);
	if (table === undefined) {
		const path = `${stem}_acq-${label}_beh`;
		describe(files, path, { ...about, time: { Description: "Time", Units: "s" } });
		files.set(`${path}.tsv`, timedRows(signal, names, origin.cells, secondsOf));
		return;
	}
	const { isExact, sampling } = table;
	const path = `${stem}_recording-${label}_physio`;
	const timing = {
		SamplingFrequency: sampling.fileHz,
		...(rates && { MeasuredSamplingFrequency: Number(sampling.measuredHz.toPrecision(9)) }),
		StartTime: secondsOf(sampling.firstMs),
		Columns: names,
	};
	describe(files, path, { ...about, ...timing });
	files.set(`${path}.tsv.gz`, evenRows(sampling, names.length, writeNumbers));
	if (isExact) return;
	const times = evenRows(sampling, 1, (out, { index, page }) =>
		out.number(secondsOf(page.times[index]!), 64),
	);
	files.set(`${timesPathOf(`${path}.tsv`)}.gz`, times);
}

/** Adds the annotations and markers of one participant's signals. */
function addEvents(
	dataset: Dataset,
	stem: string,
	signals: readonly ExportedSignal[],
	events: readonly SensorEvent[],
): void {
	const { files, seconds, sensorLabel, timing } = dataset;
	const own = events.filter((event) => signals.some(({ sensorId }) => sensorId === event.sensorId));
	// An annotation of the whole room applies to each of the participant's sensors, but is listed once.
	const rows = Map.groupBy(
		own.sort((a, b) => a.atMs - b.atMs),
		({ atMs, durationMs, text }) =>
			row([seconds(atMs), Math.round((durationMs ?? 0) * timing.timeScale) / 1_000, text]),
	);
	if (rows.size === 0) return;
	const origin: EventsOrigin = {
		sensor: sensorLabel(signals[0]!),
		annotation_rows: [...rows.values()].flatMap((same, at) => (same.some(({ isNote }) => isNote) ? at : [])),
		...timeScaleOf(dataset),
	};
	describe(files, `${stem}_events`, { Sensocto: origin });
	files.set(`${stem}_events.tsv`, ["onset\tduration\ttrial_type\n", ...rows.keys()]);
}

/** Describes a signal's columns. */
function columnsOf({ attributeId, attributeType, fields, provenance, unit }: ExportedSignal): object {
	const Description = [attributeId, attributeType, provenance].join("; ");
	// The name must differ from the capitalised fields of the sidecar, and from the time columns.
	const name = attributeId.toLowerCase().replace(/^(?:time|onset|duration)$/, "$&_value");
	const columns = fields.length === 0 ? [{ name, unit }] : fields;
	return Object.fromEntries(
		columns.map((each) => [each.name, { Description, Units: each.unit ?? unit ?? MISSING }]),
	);
}
