import { onTestFinished } from "vitest";
import { type Caller, push } from "./access-fixture.ts";
import type { Answer } from "./browser-session.ts";

/** Saves a formula. Each input is `sensor/attribute`, and `sampling` applies to all of them. */
export async function saveFormula(
	author: Caller,
	expression: string,
	signals: Record<string, string>,
	sampling = {},
) {
	const inputs = Object.entries(signals).map(([name, signal]) => {
		const [sensor_id, attribute_id] = signal.split("/");
		return [name, { sensor_id, attribute_id, ...sampling }];
	});
	const body = { name: "Result", expression, inputs: Object.fromEntries(inputs) };
	const { formula } = await author.ok("POST", "/api/formulas", body);
	return { ...formula, path: `/api/formulas/${formula.id}` };
}

/** Returns the results of a formula from an export, as [time, value]. */
export async function storedResults(reader: Caller, sensorId: string): Promise<[number, number | null][]> {
	const text: string = await reader.ok("GET", `/api/export?format=ndjson&sensors=${sensorId}`);
	const lines = text
		.trim()
		.split("\n")
		.map((line) => JSON.parse(line));
	return lines.filter((line) => "payload" in line).map(({ payload, timestamp }) => [timestamp, payload]);
}

/** Joins a channel until the test ends. Returns the payloads of its events, and a way to push. */
export async function joinChannel(caller: Caller, topic: string, params: object) {
	const socket = await caller.socket();
	onTestFinished(() => socket.close());
	await push(socket, topic, "phx_join", params);
	return {
		close: () => socket.close(),
		events: (name: string): Answer["body"][] =>
			socket.received.all.filter(({ event }) => event === name).map(({ payload }) => payload),
		push: (event: string, payload: object) => push(socket, topic, event, payload),
	};
}

/** Subscribes to a formula. `results` returns what has arrived so far, as [time, value]. */
export async function watchFormula(reader: Caller, sensor_id: string, seed_ms = 0) {
	const channel = await joinChannel(reader, "viewer:formula", { encoding: "columns" });
	await channel.push("subscribe", { subscriptions: [{ sensor_id, attribute_id: "value" }], seed_ms });
	const results = (): [number, number | null][] =>
		channel
			.events("sensor_batch")
			.flatMap(({ columns }) => columns[sensor_id]?.value ?? [])
			.flatMap(({ dt, t0, v }) => dt.map((ms: number, k: number) => [t0 + ms, v[k]]));
	return { ...channel, results, last: () => results().at(-1)?.[1] };
}

/** Returns the caller's alarm on a sensor. */
export async function alarmOn(caller: Caller, sensorId: string): Promise<Answer["body"]> {
	const { thresholds } = await caller.ok("GET", "/api/me/thresholds");
	return thresholds.find(({ sensor_id }: Answer["body"]) => sensor_id === sensorId);
}
