import { MINUTE_MS } from "@sensocto/protocol";
import type { Clock, Scope } from "@sensocto/supervision";
import type { OutcomeMinute, Wires } from "../../../bio/wires.ts";
import { deviceCap } from "../../attention/device-battery.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import type { StreamSource } from "../topics/stream-source.ts";
import { DelayCounts } from "./delay-counts.ts";

/** Older values are ignored: the device buffered them during an outage, so their age is not caused by the server. */
const MAX_AGE_MS = 10_000;

/** Longer event-loop delays are clamped to this value, in ms. */
const MAX_DELAY_MS = 10_000;

/** The fields of a sensor that the meter needs. */
export type MeasuredSensor = Pick<SensorRecord, "clockOffsetMs" | "store">;

/** Dependencies of {@link OutcomeMeter}. */
export interface OutcomeContext {
	readonly clock: Clock;
	readonly wires: Pick<Wires, "acks" | "allocation" | "load" | "outcome">;
	/** Looks up a sensor. */
	readonly sensor: (sensorId: string) => MeasuredSensor | undefined;
}

/**
 * Measures the age of high-attention values when they are sent, and publishes it once a minute with other
 * quality-of-service metrics.
 *
 * The oldest sample of each focused stream's fragment is measured: age = server time − (device time + clock offset).
 * These are excluded:
 * - derived attributes, whose age depends on their algorithm
 * - events, whose age does not reflect a delivery rate
 * - devices slowed by their own battery, and all values during a load override, since the server causes neither delay
 */
export class OutcomeMeter {
	readonly #context: OutcomeContext;
	readonly #ages = new DelayCounts(MAX_AGE_MS);
	readonly #ackDelays = new DelayCounts(MAX_AGE_MS);
	readonly #loopDelays = new DelayCounts(MAX_DELAY_MS);
	readonly #ownLoopDelays = new DelayCounts(MAX_DELAY_MS);
	#limited = false;
	#isOverridden = false;

	constructor(context: OutcomeContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { wires } = this.#context;
		const publish = wires.outcome.produceIn(scope, "LensRouter");
		wires.load.consumeIn(scope, "OutcomeMeter", ({ injected, loopDelays = [] }) => {
			this.#isOverridden = injected;
			for (const { ms, ownMs } of loopDelays) {
				this.#loopDelays.add(ms);
				this.#ownLoopDelays.add(ownMs);
			}
		});
		wires.allocation.consumeIn(scope, "OutcomeMeter", ({ contended }) => {
			this.#limited ||= contended;
		});
		wires.acks.consumeIn(scope, "OutcomeMeter", ({ ackDelayMs }) => this.#ackDelays.add(ackDelayMs));
		scope.every(MINUTE_MS, () => publish(this.minute()));
	}

	/** Records the age of a focused stream's samples, which are being sent from ring position `from`. */
	sending(sensorId: string, { meta, ring, type }: StreamSource, from: number, serverTime: number): void {
		if (meta.provenance === "derived" || type.delivery === "event") return;
		const sensor = this.#context.sensor(sensorId);
		if (
			this.#isOverridden ||
			sensor === undefined ||
			sensor.clockOffsetMs === null ||
			deviceCap(sensor) !== null
		)
			return;
		const age = Math.max(0, serverTime - (ring.timeAt(from) + sensor.clockOffsetMs));
		if (age < MAX_AGE_MS) this.#ages.add(age);
	}

	/** Returns the outcome of the minute that has just ended, and resets the counters. */
	minute(): OutcomeMinute {
		const minute = {
			at: this.#context.clock.now(),
			loopDelayP99Ms: this.#loopDelays.percentile(0.99),
			ownLoopDelayP99Ms: this.#ownLoopDelays.percentile(0.99),
			ageHighP95Ms: this.#ages.percentile(0.95),
			ackDelayP95Ms: this.#ackDelays.percentile(0.95),
			limited: this.#limited,
		};
		this.#ages.clear();
		this.#ackDelays.clear();
		this.#loopDelays.clear();
		this.#ownLoopDelays.clear();
		this.#limited = this.#context.wires.allocation.latest?.contended ?? false;
		return minute;
	}
}
