import { unitSymbol } from "@sensocto/protocol";
import { readHistory } from "../../../api/history-api.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";

type Described = Pick<ViewerSignal, "attribute" | "type">;

/** A slower signal in µV is no EEG, but a thermocouple, for example. */
const MAX_EEG_INTERVAL_MS = 20;

const unitOf = ({ attribute }: Described): string => unitSymbol(attribute.unit ?? "");

/** Whether a signal is an EEG channel. Amplifiers such as OpenBCI's state only the unit. */
export function isEeg(signal: Described): boolean {
	const { attribute, type } = signal;
	if (type.type === "eeg") return true;
	if (["ecg", "emg", "eog"].includes(type.type) || type.shape !== "scalar") return false;
	return unitOf(signal) === "µV" && attribute.interval_ms <= MAX_EEG_INTERVAL_MS;
}

/** Returns a text that is equal for signals that suit the same filter: those of one kind, unit and rate. */
export function likenessOf(signal: Described): string {
	const kind = isEeg(signal) ? "eeg" : signal.type.type;
	return [kind, unitOf(signal), signal.attribute.interval_ms.toPrecision(2)].join();
}

/** Returns the sampling with which the server filters a signal. The declared rate may be only a default. */
export async function readSampling({
	attributeId,
	sensorId,
}: ViewerSignal): Promise<{ maxGapS: number; rateHz: number | null }> {
	const { filter } = await readHistory({
		sensorId,
		attributeId,
		fromMs: 0,
		toMs: 0,
		maxPoints: 200,
		filter: "x",
	});
	return { maxGapS: filter!.max_gap_s, rateHz: filter!.rate_hz };
}
