import { phrase, SensoctoError } from "@sensocto/protocol";
import type { PackedFiles } from "../archive/zip.ts";
import { eventsOf, type SensorEvent } from "../writing/events.ts";
import type { Exported, ExportedSignal } from "../writing/exported-signals.ts";
import { forSharing } from "../writing/for-sharing.ts";
import { samplingOf } from "../writing/sample-grid.ts";
import { type EventsOrigin, MISSING, type SignalOrigin, timesPathOf } from "./bids-origin.ts";
import { readmeOf } from "./bids-readme.ts";
import { cellKindOf, evenRows, gridFitOf, row, timedRows, writeNumbers } from "./bids-tables.ts";

/** The files of a dataset, and the conversions that they share. */
interface Dataset {
	readonly files: PackedFiles;
	/** Converts a time on the clock of a signal's device to seconds since the first sample. */
	seconds(signal: ExportedSignal, ms: number): number;
	sensorLabel(signal: ExportedSignal): string;
}

/** Writes a BIDS dataset as a ZIP archive, with only what {@link forSharing} allows. @throws SensoctoError `nothing_to_export` */
export async function* writeBids(original: Exported): AsyncGenerator<Uint8Array> {
	const exported = await forSharing(original);
	const serverMs = (signal: ExportedSignal, ms: number): number => ms + (signal.clockOffsetMs ?? 0);
	const starts = new Map<ExportedSignal, number>();
	for (const signal of exported.signals)
		for await (const { times } of signal.read()) if (starts.set(signal, serverMs(signal, times[0]!))) break;
	if (starts.size === 0)
		throw new SensoctoError("nothing_to_export", {
			received:
				exported.omitted.length > 0
					? phrase`Nothing is left without the details that may identify people`
					: phrase`These sensors have no stored data`,
		});
	const zeroMs = Math.min(...starts.values());
	const ids = [...new Set(Array.from(starts.keys(), ({ sensorId }) => sensorId))];
	const subjectOf = (id: string) => `sub-${original.participants?.get(id) ?? padded(ids.indexOf(id) + 1)}`;
	const subjects = Map.groupBy(starts.keys(), ({ sensorId }) => subjectOf(sensorId));
	const events = await eventsOf(exported);
	const files: PackedFiles = new Map([["README", [readmeOf(exported)]]]);
	const dataset: Dataset = {
		files,
		// Seven decimals keep the history's resolution of 1/1024 ms.
		seconds: (signal, ms) => Math.round((serverMs(signal, ms) - zeroMs) * 1e4) / 1e7,
		sensorLabel: ({ sensorId }) => padded(ids.indexOf(sensorId) + 1),
	};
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
	const { files } = dataset;
	const label = padded(number) + signal.attributeId.replace(/[^a-z\d]/gi, "").slice(0, 40);
	const secondsOf = (ms: number): number => dataset.seconds(signal, ms);
	const columns = columnsOf(signal);
	const names = Object.keys(columns);
	const origin: SignalOrigin = {
		attribute_id: signal.attributeId,
		attribute_type: signal.attributeType,
		unit: signal.unit,
		sampling_rate_hz: signal.rateHz,
		fields: signal.fields.map(({ name }) => name),
		cells: await cellKindOf(signal),
	};
	const about = {
		...columns,
		TaskName: "recording",
		SensorID: dataset.sensorLabel(signal),
		Sensocto: origin,
	};
	const sampling = await samplingOf(signal);
	const fit = sampling === null ? "none" : await gridFitOf(sampling);
	if (sampling === null || fit === "none") {
		const path = `${stem}_acq-${label}_beh`;
		describe(files, path, { ...about, time: { Description: "Time", Units: "s" } });
		files.set(`${path}.tsv`, timedRows(signal, names, origin.cells, secondsOf));
		return;
	}
	const path = `${stem}_recording-${label}_physio`;
	const timing = {
		SamplingFrequency: sampling.rateHz,
		StartTime: secondsOf(sampling.firstMs),
		Columns: names,
	};
	describe(files, path, { ...about, ...timing });
	files.set(`${path}.tsv.gz`, evenRows(sampling, names.length, writeNumbers));
	if (fit === "exact") return;
	const times = evenRows(sampling, 1, (out, { index, page }) =>
		out.number(secondsOf(page.times[index]!), 64),
	);
	files.set(`${timesPathOf(`${path}.tsv`)}.gz`, times);
}

/** Adds the annotations and markers of one participant's signals. */
function addEvents(
	{ files, seconds, sensorLabel }: Dataset,
	stem: string,
	signals: readonly ExportedSignal[],
	events: readonly SensorEvent[],
): void {
	const own = events.flatMap((event) => {
		const signal = signals.find(({ sensorId }) => sensorId === event.sensorId);
		return signal ? [{ ...event, onset: seconds(signal, event.atMs) }] : [];
	});
	// An annotation of the whole room applies to each of the participant's sensors, but is listed once.
	const rows = Map.groupBy(
		own.sort((a, b) => a.onset - b.onset),
		({ durationMs, onset, text }) => row([onset, Math.round(durationMs ?? 0) / 1_000, text]),
	);
	if (rows.size === 0) return;
	const origin: EventsOrigin = {
		sensor: sensorLabel(signals[0]!),
		annotation_rows: [...rows.values()].flatMap((same, at) => (same.some(({ isNote }) => isNote) ? at : [])),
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
