import { EARLIEST_DATE_MS, isRecord, isTimestamp } from "@sensocto/protocol";
import { DeviceClock } from "../../domain/samples/times/device-clock.ts";
import { type ClockEvidence, INFERRED_MS, SETTLING_MS } from "../../domain/samples/times/period-list.ts";
import { ON_TIME_MS } from "../../domain/samples/times/sample-clock.ts";
import { SendTimes } from "../../domain/samples/times/send-times.ts";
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
	readonly #joinedAt: number;
	/** The clock's frame number when the device joined. */
	readonly #firstFrame: number;
	/** Null unless the device's send times fit its samples. */
	#sendTimes: SendTimes | null = null;
	/** The shortest and the latest round trip, in ms. */
	#rttMs: number | null = null;
	#lastRttMs = UNKNOWN_RTT_MS;
	#hasUntimedValues = false;
	/** Server time in ms of the latest frame or send time. */
	#now: number;
	#pings = 0;
	#isPinging = false;
	#nextPing = 0;
	#isWaiting = false;
	#reportedSetAt: number;

	/** Continues the clock of the sensor's previous connection, or else its stored offset. */
	constructor(record: SensorRecord, connection: Pick<ConnectionInfo, "ping">, now: number) {
		this.clock = new DeviceClock(record.clock ?? record.uncorrectedOffsetMs);
		this.clock.onSet = (arrived) => {
			this.#now = arrived;
			this.#report();
			record.sensor?.clockSet();
		};
		this.#joinedAt = now;
		this.#reportedSetAt = this.clock.setAt;
		this.#now = now;
		this.#firstFrame = this.clock.frame;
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
		if (!isRecord(payload) || !isTimestamp(payload.sent_at) || payload.sent_at < EARLIEST_DATE_MS) return;
		const delayMs = arrived - payload.sent_at;
		this.#now = arrived;
		// The clock reports that it was set before this send time can count as a measurement.
		this.#isWaiting = true;
		this.clock.observeSendTime(payload.sent_at, arrived);
		this.#isWaiting = false;
		if (this.#fits(delayMs)) {
			if (this.#sendTimes !== null && this.#fits(this.#sendTimes.ms)) this.#sendTimes.add(delayMs, arrived);
			else this.#sendTimes = new SendTimes(delayMs, arrived, Math.max(this.#joinedAt, this.clock.setAt));
		}
		this.#report();
		// A device that rarely sends frames needs its round trip measured too.
		this.measure(arrived);
	}

	/** Records that the device has sent values without a time. */
	observeArrivalTime(arrived: number): void {
		const isFirst = !this.#hasUntimedValues;
		this.#hasUntimedValues = true;
		this.#now = arrived;
		this.clock.observeArrivalTime(arrived);
		if (isFirst) this.#report();
	}

	/** Measures the round trip if that is due. One ping may be unrepresentative, so call it for each frame. Hot path. */
	measure(now: number): void {
		this.#now = now;
		if (now < this.#nextPing) return;
		this.#report();
		this.#nextPing = now + (this.#pings < FIRST_PINGS ? FIRST_PING_INTERVAL_MS : PING_INTERVAL_MS);
		// Only one ping is outstanding, so callbacks do not accumulate for a device that never replies.
		if (this.#isPinging) return;
		this.#pings++;
		this.#isPinging = true;
		this.#connection.ping((rttMs) => {
			this.#isPinging = false;
			this.#rttMs = Math.min(this.#rttMs ?? rttMs, rttMs);
			this.#lastRttMs = rttMs;
			if (this.#sendTimes !== null) this.#report();
		});
	}

	/** Whether a send time's delay shows the clock that the samples have. */
	#fits(delayMs: number): boolean {
		return this.clock.addedMs === 0 && Math.abs(delayMs - this.clock.offsetMs) < ON_TIME_MS;
	}

	/** Passes the evidence for the clock to the sensor. Of several connections, the latest one counts. */
	#report(): void {
		const record = this.#record;
		if (this.#isWaiting || (record.clock !== this.clock && record.devices.size > 1)) return;
		const evidence = this.#evidence();
		if (evidence !== null) record.sensor?.observeClock(evidence);
	}

	#evidence(): ClockEvidence | null {
		const { clock } = this;
		const at = this.#now;
		const inferred = { at, source: "inferred", uncertaintyMs: INFERRED_MS, maxDelayMs: 0 } as const;
		if (clock.frame === this.#firstFrame)
			return this.#hasUntimedValues ? { ...inferred, offsetMs: 0, since: at - INFERRED_MS } : null;
		if (this.#sendTimes !== null && this.#fits(this.#sendTimes.ms)) return this.#measured(this.#sendTimes);
		if (clock.isBehind) return null;
		const isNew = clock.setAt > this.#reportedSetAt;
		this.#reportedSetAt = clock.setAt;
		// The first sample with a new offset is slightly older than its arrival.
		const since = isNew ? clock.setAt - INFERRED_MS : at;
		return { ...inferred, offsetMs: this.offset!.offsetMs, since };
	}

	#measured(sendTimes: SendTimes): ClockEvidence {
		const { foundAt, isProvisional, lastArrival: at, ms, wasSetBack } = sendTimes;
		const isSettling = this.#now - foundAt < SETTLING_MS;
		const halfMs = (this.#rttMs ?? UNKNOWN_RTT_MS) / 2;
		// Send times can wait behind frames, or for a deferred read. The frames then have the smaller delay.
		const haveWaited = ms > this.clock.offsetMs + SEND_TIME_SLACK_MS && !wasSetBack;
		const isExplained = ms >= -RESOLUTION_MS && ms <= SEND_TIME_SLACK_MS + halfMs;
		// Without a round trip, as with long polling, a slow network looks like a slow clock.
		const mayBeDelayed = isProvisional || this.#rttMs === null;
		const offsetMs = haveWaited ? this.offset!.offsetMs : ms - (this.#rttMs ?? 0) / 2;
		return {
			at,
			source: "measured",
			firstDeviceMs: this.clock.firstTimestamp,
			offsetMs: isExplained ? 0 : offsetMs,
			uncertaintyMs: RESOLUTION_MS + halfMs,
			// A congested network adds its whole delay to the send times.
			maxDelayMs: this.#lastRttMs - 2 * halfMs + (mayBeDelayed ? INFERRED_MS : 0),
			since: isSettling ? sendTimes.since : at,
		};
	}
}
