import { setTimeout as sleep } from "node:timers/promises";
import { DAY_MS, type SensorSummary } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import mqtt, { ErrorWithReasonCode, type MqttClient } from "mqtt";
import type { TestServer } from "../../launch-server.ts";
import { Caller } from "../access-fixture.ts";
import { deviceOf, type Message, NOW, type Story } from "./story.ts";

/** What a server has stored in a signal. */
export interface StoredSignal {
	readonly sensorId: string;
	readonly attributeId: string;
	readonly unit: string | null;
	/** The known values of each round. */
	readonly values: ReadonlyMap<number, unknown[]>;
	/** The number of samples in its statistics, or the reason why it has none. */
	readonly statistics: number | string;
	/** The state of its alarm after each round, if it has one. */
	readonly alarm: ReadonlyMap<number, string>;
}

/** What a household has done so far. A copy of the data directory continues with a copy of this. */
export interface Progress {
	readonly token: string;
	/** The time at which each round began. */
	readonly starts: number[];
	/** The states of each signal's alarm, by round. */
	readonly alarms: Map<string, Map<number, string>>;
}

interface Sample {
	readonly sensor_id: string;
	readonly attribute_id: string;
	readonly timestamp: number;
	readonly payload: unknown;
}

/** Returns the key of a signal. */
export const keyOf = (sensorId: string, attributeId: string): string => `${sensorId} ${attributeId}`;

/** The time between two rounds. It exceeds the rounding and spacing of timestamps, which thus identify their round. */
const GAP_MS = 100;

/** Only an alarm that disagrees with its signal's value makes a round wait this long. */
const ALARM_TIMEOUT_MS = 15_000;

const WITHIN = { timeoutMs: 60_000, intervalMs: 100 };

/** One account, whose devices live through their stories on a running server. */
export class Household {
	readonly #stories: readonly Story[];
	readonly #progress: Progress;
	readonly #caller: Caller;
	readonly #mqttPort: number;

	constructor(stories: readonly Story[], progress: Progress, server: TestServer, mqttPort: number) {
		this.#stories = stories;
		this.#progress = progress;
		this.#caller = new Caller(server, progress.token);
		this.#mqttPort = mqttPort;
	}

	/** Creates an account with an access token. */
	static async register(server: TestServer): Promise<Progress> {
		const { token } = await (await Caller.user(server)).ok("POST", "/api/me/tokens", { name: "devices" });
		return { token, starts: [], alarms: new Map() };
	}

	/** Sends the messages of these rounds, and records the alarms after each. */
	async play(rounds: readonly number[]): Promise<void> {
		const options = { protocolVersion: 5, reconnectPeriod: 0, username: "devices" } as const;
		const url = `mqtt://127.0.0.1:${this.#mqttPort}`;
		const client = await mqtt.connectAsync(url, { ...options, password: this.#progress.token });
		try {
			for (const round of rounds) {
				this.#progress.starts[round] = Date.now();
				await sleep(GAP_MS);
				for (const { steps } of this.#stories)
					for (const message of steps[round]?.messages ?? []) await this.#send(message, client);
				await this.#recordAlarms(round);
				await sleep(GAP_MS);
			}
		} finally {
			await client.endAsync();
		}
	}

	/** Sets an alarm for each story, at the median of the signal that follows its readings most closely. */
	async setAlarms(): Promise<void> {
		const samples = (await this.#samples()).filter(({ payload }) => typeof payload === "number");
		const byDevice = Map.groupBy(samples, (sample) => deviceOf(sample.sensor_id));
		for (const ofDevice of byDevice.values()) {
			const signals = Map.groupBy(ofDevice, (sample) => keyOf(sample.sensor_id, sample.attribute_id));
			const valuesOf = (signal: Sample[]) => [...new Set(signal.map(({ payload }) => payload as number))];
			const signal = [...signals.values()].sort((a, b) => valuesOf(b).length - valuesOf(a).length)[0]!;
			const values = valuesOf(signal).sort((a, b) => a - b);
			const { attribute_id, sensor_id } = signal[0]!;
			const condition = { above: values[values.length >> 1], margin: 0, offline: false, mail: false };
			// A signal of another kind may reject the limit.
			await this.#caller.send("POST", "/api/me/thresholds", { sensor_id, attribute_id, ...condition });
		}
	}

	/** Returns all signals, by their keys. */
	async signals(): Promise<Map<string, StoredSignal>> {
		const { alarms, starts } = this.#progress;
		const known = (await this.#samples()).filter(({ payload }) => payload !== null);
		const samples = Map.groupBy(known, (sample) => keyOf(sample.sensor_id, sample.attribute_id));
		const signals = new Map<string, StoredSignal>();
		for (const [key, { attribute_id: attributeId, sensorId, unit }] of await this.#listed()) {
			const values = new Map<number, unknown[]>();
			for (const { payload, timestamp } of samples.get(key) ?? []) {
				const round = starts.findLastIndex((start) => start <= timestamp);
				values.set(round, [...(values.get(round) ?? []), payload]);
			}
			const hasNumbers = [...values.values()].flat().some((value) => typeof value === "number");
			const statistics = hasNumbers ? await this.#statistics(sensorId, attributeId) : "no numbers";
			signals.set(key, {
				sensorId,
				attributeId,
				unit,
				values,
				statistics,
				alarm: alarms.get(key) ?? new Map(),
			});
		}
		return signals;
	}

	/** Sends a message, which the server may reject. */
	async #send(message: Message, client: MqttClient): Promise<void> {
		const payload = message.payload.replace(NOW, String(Date.now()));
		if ("path" in message) {
			const { body, status } = await this.#caller.send("POST", message.path, payload);
			if (status >= 500) throw new Error(`${JSON.stringify(message)} got status ${status}: ${body.message}`);
			return;
		}
		await client
			.publishAsync(message.topic, payload, { qos: 1, retain: message.retain === true })
			.catch((error) => {
				if (!(error instanceof ErrorWithReasonCode)) throw error;
			});
	}

	/** Waits until the alarms have evaluated the round's numbers, and records their states. */
	async #recordAlarms(round: number): Promise<void> {
		const { alarms, starts } = this.#progress;
		const deadline = Date.now() + ALARM_TIMEOUT_MS;
		for (let isSettled = false; !isSettled && Date.now() < deadline;) {
			const { thresholds } = await this.#caller.ok("GET", "/api/me/thresholds");
			if (thresholds.length === 0) return;
			const listed = await this.#listed();
			isSettled = true;
			for (const { above, attribute_id, sensor_id, status } of thresholds) {
				const key = keyOf(sensor_id, attribute_id);
				const state = status.reason ?? status.state;
				alarms.set(key, (alarms.get(key) ?? new Map()).set(round, state));
				const last = listed.get(key)?.last_value;
				if (typeof last?.payload !== "number" || last.timestamp < starts[round]!) continue;
				if (state !== "other_unit" && state !== (last.payload > above ? "firing" : "ok")) isSettled = false;
			}
			if (!isSettled) await sleep(WITHIN.intervalMs);
		}
	}

	async #listed() {
		const sensors: SensorSummary[] = (await this.#caller.ok("GET", "/api/sensors")).sensors;
		return new Map(
			sensors.flatMap(({ attributes, sensor_id: sensorId }) =>
				attributes.map((each) => [keyOf(sensorId, each.attribute_id), { ...each, sensorId }] as const),
			),
		);
	}

	/** Returns all samples, once the history has the last value of each signal. */
	async #samples(): Promise<Sample[]> {
		const listed = [...(await this.#listed())];
		const sensorIds = new Set(listed.map(([, { sensorId }]) => sensorId));
		const query = new URLSearchParams([...sensorIds].map((id): [string, string] => ["sensors", id]));
		const read = async (): Promise<Sample[]> => {
			const lines: string = await this.#caller.ok("GET", `/api/export?format=ndjson&${query}`);
			const samples: Sample[] = lines
				.trim()
				.split("\n")
				.slice(1)
				.map((line) => JSON.parse(line));
			const newest = new Map(
				samples.map((each) => [keyOf(each.sensor_id, each.attribute_id), each.timestamp]),
			);
			const late = listed.find(
				([key, { last_value }]) => (newest.get(key) ?? 0) < Math.floor(last_value?.timestamp ?? 0),
			);
			if (late !== undefined) throw new Error(`The export lacks the last value of ${JSON.stringify(late)}`);
			return samples;
		};
		return waitUntil(read, { ...WITHIN, what: "a complete export" });
	}

	async #statistics(sensorId: string, attributeId: string): Promise<StoredSignal["statistics"]> {
		const [from, to] = [-DAY_MS, DAY_MS].map((ms) => new Date(Date.now() + ms).toISOString().slice(0, 10));
		const signal = `/api/sensors/${encodeURIComponent(sensorId)}/attributes/${encodeURIComponent(attributeId)}`;
		const read = async () => {
			const { body } = await this.#caller.send("GET", `${signal}/statistics?zone=UTC&from=${from}&to=${to}`);
			return body.error !== "storage_busy" && body;
		};
		const { error, periods } = await waitUntil(read, { ...WITHIN, what: "statistics" });
		return error ?? periods.reduce((sum: number, { count }: { count: number }) => sum + count, 0);
	}
}
