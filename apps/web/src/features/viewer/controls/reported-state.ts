import { type CommandValue, type Control, isSwitchedOn, readNumber } from "@sensocto/protocol";
import { payloadNumber } from "../../../charts/readout/tile-facts.ts";
import type { SignalReader } from "../lanes/signal-reader.svelte.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";

/** Returns a signal's last sample, however old it is, or else its sample at the cursor. */
function sampleOf(
	{ attribute, type }: ViewerSignal,
	reader: SignalReader | undefined,
	isPresent: boolean,
): unknown {
	const last = attribute.last_value?.payload;
	if (!isPresent)
		return reader?.samples ? reader.reading?.values[0] : reader?.labels?.valueAt(reader.timeMs)?.value;
	const buffer = reader?.track.buffer;
	if (type.shape === "structured") return buffer?.structured.at(-1)?.value ?? last;
	return buffer?.length ? buffer.latest(0) : payloadNumber(type, last, 0);
}

/** Returns the state that a device has reported, in the form of its control's commands. Undefined if it is unknown. */
export function reportedState(
	control: Control,
	signal: ViewerSignal,
	reader: SignalReader | undefined,
	isPresent: boolean,
): CommandValue | undefined {
	const [sample] = [sampleOf(signal, reader, isPresent)].flat();
	if (sample === undefined || sample === null || Number.isNaN(sample)) return undefined;
	if (control.kind === "number") return readNumber(sample);
	// A signal named `led` has a type whose first component is the index of a state.
	const state = (typeof sample === "number" ? signal.type.fields[0]?.states?.[sample] : undefined) ?? sample;
	if (control.kind === "switch") return isSwitchedOn(state);
	if (control.kind === "choice")
		return control.choices.find((choice) => choice === String(state) || Number(choice) === state);
	return undefined;
}
