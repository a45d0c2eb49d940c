import { readSignalKey, type SignalId, signalKey } from "@sensocto/protocol";

/** Maximum number of compared signals. More cannot be distinguished by colour. */
export const MAX_SIGNALS = 10;

/** Parses the signals of a URL parameter, skipping duplicates and invalid entries. */
export function readSignals(text: string | null): SignalId[] {
	const keys = new Set((text ?? "").split(","));
	return [...keys].flatMap((key) => readSignalKey(key) ?? []).slice(0, MAX_SIGNALS);
}

/** Encodes signals in the format that {@link readSignals} parses. */
export function writeSignals(signals: readonly SignalId[]): string {
	return signals.map(signalKey).join(",");
}

/** Returns the URL of the page that compares these signals. */
export function compareHref(signals: readonly SignalId[]): string {
	return `/compare?signals=${encodeURIComponent(writeSignals(signals))}`;
}
