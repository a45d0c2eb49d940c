import { roundTo } from "@sensocto/protocol";
import { ecgSignal } from "./ecg-signal.ts";

/** The samples that a kind of device records. */
export interface Signal {
	readonly attributes: readonly string[];
	readonly rateHz: number;
	/** Number of components per sample. */
	readonly stride: number;
	valuesAt(index: number): number[];
}

const ECG = ecgSignal(10_000);

const ecgAt = (index: number): number[] => [roundTo(ECG[index % ECG.length]!, 3)];

/** A phone's motion with all the digits of its sensors, and an ECG in steps of 1 µV. */
export const SIGNALS: Readonly<Record<string, Signal>> = {
	motion: {
		attributes: ["accelerometer", "gyroscope"],
		rateHz: 60,
		stride: 3,
		valuesAt: (index) => [Math.sin(index / 7), Math.cos(index / 11), 9.81 + Math.sin(index / 3)],
	},
	ECG: { attributes: ["ecg"], rateHz: 250, stride: 1, valuesAt: ecgAt },
	// The server derives nothing from an EMG, which has the same unit.
	"ECG without analysis": { attributes: ["emg"], rateHz: 250, stride: 1, valuesAt: ecgAt },
};

/** How a client writes its batches as JSON. */
export interface ClientFormat {
	readonly joinRef: string;
	ref(seq: number): string;
	measurement(id: string, values: readonly number[], time: number): string;
	numbered(seq: number, measurements: string, sentAt: number): string;
}

type Join = (members: string[]) => string;

const inOrder: Join = (members) => `{${members}}`;

/** Swift's dictionaries have no fixed order. */
const inAnyOrder: Join = (members) => {
	const first = Math.floor(Math.random() * members.length);
	return inOrder([...members.slice(first), ...members.slice(0, first)]);
};

function measurement(id: string, values: string[], time: string, join: Join = inOrder): string {
	const payload = values.length === 1 ? values[0] : join(values.map((value, k) => `"${"xyz"[k]}":${value}`));
	return join([`"attribute_id":"${id}"`, `"payload":${payload}`, `"timestamp":${time}`]);
}

const swiftFloat = (value: number): string =>
	value !== 0 && Math.abs(value) < 1e-4 ? value.toExponential().replace(/-(\d)$/, "-0$1") : String(value);

const pythonFloat = (value: number): string => (Number.isInteger(value) ? `${value}.0` : swiftFloat(value));

const measurementsLast: ClientFormat["numbered"] = (seq, measurements, sentAt) =>
	`{"seq":${seq},"receipt":true,"sent_at":${sentAt},"measurements":${measurements}}`;

/** The formats of the web UI and of the packages in `clients/`. */
export const FORMATS: Readonly<Record<string, ClientFormat>> = {
	"web UI": {
		joinRef: "1",
		ref: (seq) => `"${seq + 1}"`,
		measurement: (id, values, time) =>
			measurement(
				id,
				values.map((value) => String(roundTo(value, 3))),
				String(Math.round(time)),
			),
		numbered: (seq, measurements, sentAt) =>
			`{"seq":${seq},"measurements":${measurements},"receipt":true,"sent_at":${sentAt}}`,
	},
	Python: {
		joinRef: "join",
		ref: String,
		measurement: (id, values, time) =>
			measurement(id, values.map(pythonFloat), pythonFloat(roundTo(time, 3))),
		numbered: measurementsLast,
	},
	Swift: {
		joinRef: "join",
		ref: (seq) => `"${seq}"`,
		measurement: (id, values, time) =>
			measurement(id, values.map(swiftFloat), swiftFloat(roundTo(time, 3)), inAnyOrder),
		numbered: measurementsLast,
	},
};

/** Returns the frame of a batch. `seq` is null for one without a number. */
export function batchFrame(
	format: ClientFormat,
	topic: string,
	seq: number | null,
	measurements: readonly string[],
): string {
	const ref = seq === null ? "null" : format.ref(seq);
	const payload = seq === null ? `[${measurements}]` : format.numbered(seq, `[${measurements}]`, Date.now());
	return `["${format.joinRef}",${ref},"${topic}","measurements_batch",${payload}]`;
}
