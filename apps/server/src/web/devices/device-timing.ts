import { isRecord, isTimestamp } from "@sensocto/protocol";
import { DeviceClock } from "../../domain/samples/times/device-clock.ts";
import type { OffsetEstimate, SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import type { ConnectionInfo } from "../socket/channels/channel.ts";

/** The round trip is measured several times in quick succession at first, then at longer intervals (in ms). */
const FIRST_PINGS = 6;
const FIRST_PING_INTERVAL_MS = 20;
const PING_INTERVAL_MS = 10_000;

/** Round-trip time assumed until one has been measured, in ms. */
const UNKNOWN_RTT_MS = 50;

/** Tolerance in ms. Strictly spaced timestamps can be up to this far ahead of the time of measurement. */
const RESOLUTION_MS = 2;

/** How long a send time may wait in the device and in the server, in ms. */
const SEND_TIME_SLACK_MS = 20;

/** The clock of one connection's device, and the round trip that limits how well its offset is known. */
export class DeviceTiming {
	readonly clock: DeviceClock;
	readonly #record: SensorRecord;
	readonly #connection: Pick<ConnectionInfo, "ping">;
	#rttMs: number | null = null;
	#pings = 0;
	#isPinging = false;
	#nextPing = 0;

	/** Continues the clock of the sensor's previous connection, or else its stored offset. */
	constructor(record: SensorRecord, connection: Pick<ConnectionInfo, "ping">) {
		this.clock = new DeviceClock(record.clock ?? record.uncorrectedOffsetMs);
		this.clock.onSet = () => record.sensor?.clockSet();
		this.#record = record;
		this.#connection = connection;
		record.clock = this.clock;
	}

	/** The offset of the stored times, or null before the first timestamp. */
	get offset(): OffsetEstimate | null {
		const { isKnown, offsetAttributeId, offsetMs: delayMs } = this.clock;
		if (!isKnown) return null;
		const halfMs = (this.#rttMs ?? UNKNOWN_RTT_MS) / 2;
		// A device may hold a sample back until its next one is due. If that explains the delay, its clock is correct.
		const slackMs = this.#record.store?.get(offsetAttributeId ?? "")?.intervalMs ?? SEND_TIME_SLACK_MS;
		const isExplained = delayMs >= -RESOLUTION_MS && delayMs <= slackMs + halfMs;
		if (isExplained) return { offsetMs: 0, uncertaintyMs: Math.max(halfMs, Math.abs(delayMs)) };
		return { offsetMs: delayMs - (this.#rttMs ?? 0) / 2, uncertaintyMs: halfMs };
	}

	/** Records the `sent_at` field of a payload, if it has a valid one. */
	observeSendTime(payload: unknown, arrived: number): void {
		if (isRecord(payload) && isTimestamp(payload.sent_at))
			this.clock.observeSendTime(payload.sent_at, arrived);
	}

	/** Measures the round trip if that is due. One ping may be unrepresentative, so call it for each frame. Hot path. */
	measure(now: number): void {
		if (now < this.#nextPing) return;
		this.#nextPing = now + (this.#pings < FIRST_PINGS ? FIRST_PING_INTERVAL_MS : PING_INTERVAL_MS);
		// Only one ping is outstanding, so callbacks do not accumulate for a device that never replies.
		if (this.#isPinging) return;
		this.#pings++;
		this.#isPinging = true;
		this.#connection.ping((rttMs) => {
			this.#isPinging = false;
			this.#rttMs = Math.min(this.#rttMs ?? rttMs, rttMs);
		});
	}
}
