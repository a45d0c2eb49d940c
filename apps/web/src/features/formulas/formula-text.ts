import type { SensorSummary } from "@sensocto/protocol";
import type { SavedFormula } from "../../api/formula-api.ts";
import { signalLabels } from "../../charts/readout/signal-labels.ts";

/** A signal, or one field of a vector. */
export interface InputSignal {
	readonly sensor_id: string;
	readonly attribute_id: string;
	readonly field: string | null;
}

/** Returns the name of an input's signal. IDs stand in for the names of a sensor that is not listed. */
export function signalText(signal: InputSignal, sensor: SensorSummary | undefined): string {
	const label = signalLabels(sensor?.attributes ?? []).get(signal.attribute_id) ?? signal.attribute_id;
	const parts = [sensor?.sensor_name ?? signal.sensor_id, label, signal.field];
	return parts.filter(Boolean).join(" · ");
}

/** Returns the reason why a formula has no values, and the remedy. */
export function statusText({ status, status_input: input }: SavedFormula): string | undefined {
	switch (status) {
		case "ok":
			return undefined;
		case "input_deleted":
			return `No values: the signal of “${input}” was deleted. Restore it, or choose another.`;
		case "input_not_readable":
			return `No values: the signal of “${input}” is no longer shared with you.`;
		case "unit_changed":
			return `No values: the unit of “${input}” has changed. Check the expression, and save the formula again.`;
		case "rate_changed":
			return `No values: the sampling rate of “${input}” has changed. Check the expression, and save the formula again.`;
	}
}
