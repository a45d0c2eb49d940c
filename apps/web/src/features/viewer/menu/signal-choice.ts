import { type SensorSummary, type SignalId, signalKey } from "@sensocto/protocol";
import { signalLabels } from "../../../charts/readout/signal-labels.ts";
import { sentenceCase } from "../../../text/readable-name.ts";

/** A selectable signal. */
export interface SignalChoice extends SignalId {
	readonly key: string;
	readonly name: string;
	readonly label: string;
	readonly type: string;
}

/**
 * Returns the signals whose names contain every search word.
 *
 * Signals of the `wanted` types come first, because users usually compare the same signal across people.
 */
export function signalChoices(
	sensors: readonly SensorSummary[],
	search: string,
	wanted: ReadonlySet<string>,
): readonly SignalChoice[] {
	const words = search.toLowerCase().split(/\s+/);
	const choices = sensors.flatMap((sensor) => {
		const labels = signalLabels(sensor.attributes);
		return sensor.attributes.map((attribute): SignalChoice => {
			const id = { sensorId: sensor.sensor_id, attributeId: attribute.attribute_id };
			const label = sentenceCase(labels.get(id.attributeId)!);
			return { ...id, key: signalKey(id), name: sensor.sensor_name, label, type: attribute.attribute_type };
		});
	});
	const found = choices.filter(({ attributeId, label, name, sensorId, type }) => {
		const text = `${name} ${label} ${sensorId} ${attributeId} ${type}`.toLowerCase();
		return words.every((word) => text.includes(word));
	});
	return found.toSorted((a, b) => Number(wanted.has(b.type)) - Number(wanted.has(a.type)));
}
