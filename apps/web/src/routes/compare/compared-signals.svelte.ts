import type { AttributeSummary, SensorSummary } from "@sensocto/protocol";
import { type SignalId, signalKey } from "../../charts/compare/compare-query.ts";
import { attributeLabel } from "../../charts/readout/primary-attribute.ts";
import { AttributeTrack } from "../../charts/trend/data/attribute-track.svelte.ts";
import { sentenceCase } from "../../text/readable-name.ts";
import { groupColors } from "../../tiles/group-colors.ts";

/** A signal that exists on this server. */
export interface KnownSignal {
	readonly sensor: SensorSummary;
	readonly attribute: AttributeSummary;
	/** The heart rate that is shown instead of an ECG. */
	readonly heartRate: AttributeSummary | undefined;
}

/** A displayed signal with its samples. */
export interface ComparedSignal extends SignalId {
	readonly key: string;
	/** Id of the attribute in `track`. It differs from `attributeId` if a heart rate is shown instead of an ECG. */
	readonly shownId: string;
	/** Sensor name. */
	readonly name: string;
	/** Attribute label. */
	readonly label: string;
	readonly unit: string | null;
	/** Colour token, one per sensor. */
	readonly token: string;
	readonly track: AttributeTrack;
}

/** The signals being compared. Each signal's samples stay loaded while it is displayed. */
export class ComparedSignals {
	#signals = $state.raw<readonly ComparedSignal[]>([]);

	/** The signals in selection order. The array is replaced only when a signal is added, removed or changed. */
	get all(): readonly ComparedSignal[] {
		return this.#signals;
	}

	/** Replaces the displayed signals and applies their current directory metadata. */
	show(known: readonly KnownSignal[], windowMs: number): void {
		const colors = groupColors(
			[...new Set(known.map(({ sensor }) => sensor.sensor_id))],
			(id) => known.find(({ sensor }) => sensor.sensor_id === id)?.sensor.color,
		);
		const before = new Map(this.#signals.map((signal) => [signal.key, signal]));
		const signals = known.map(({ attribute: chosen, heartRate, sensor }): ComparedSignal => {
			const id = { sensorId: sensor.sensor_id, attributeId: chosen.attribute_id };
			const attribute = heartRate ?? chosen;
			const shownId = attribute.attribute_id;
			const key = signalKey(id);
			const old = before.get(key);
			const track = old?.shownId === shownId ? old.track : new AttributeTrack(sensor, attribute, windowMs);
			track.update(sensor, attribute);
			const label = sentenceCase(attributeLabel(attribute));
			const token = colors.get(sensor.sensor_id) ?? "--s1";
			return { ...id, key, shownId, label, name: sensor.sensor_name, token, track, unit: attribute.unit };
		});
		const inUse = new Set(signals.map(({ track }) => track));
		for (const { track } of this.#signals) if (!inUse.has(track)) track.close();
		if (JSON.stringify(signals, withoutTrack) !== JSON.stringify(this.#signals, withoutTrack))
			this.#signals = signals;
	}

	/** Closes all tracks. */
	close(): void {
		for (const { track } of this.#signals) track.close();
		this.#signals = [];
	}
}

const withoutTrack = (name: string, value: unknown): unknown => (name === "track" ? undefined : value);
