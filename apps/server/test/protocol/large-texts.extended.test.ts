import { setTimeout as sleep } from "node:timers/promises";
import { SensoctoSocket } from "@sensocto/client";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CrashRig } from "../harness/crash-rig.ts";
import { report } from "../harness/report.ts";
import { SteadyStream } from "../harness/steady-stream.ts";

/**
 * Duration of the test. If unset, the device sends more text than the heap can hold, as fast as the server accepts
 * it.
 */
const SECONDS = Number(process.env.LARGE_TEXTS_SECONDS ?? 0);
const HEAP_MB = SECONDS > 0 ? 512 : 128;

const ATTRIBUTES = 75;
const TEXT_LENGTH = 250_000;
const TEXT = "The patient walked to the window and back. ".repeat(6_000).slice(0, TEXT_LENGTH);
const ROUND_BYTES = ATTRIBUTES * TEXT_LENGTH;
const MIN_ROUNDS = Math.ceil((1.1 * HEAP_MB * 1_048_576) / ROUND_BYTES);

/** Interval between two texts of one attribute in a long run, in ms. */
const ROUND_MS = 6_000;

let rig: CrashRig;
beforeAll(async () => {
	rig = await CrashRig.create({ NODE_OPTIONS: `--max-old-space-size=${HEAP_MB}` });
	await rig.start();
});
afterAll(() => rig?.dispose());

/** Repeatedly sends a text for every attribute. Returns the number of rounds. */
async function sendTexts(url: string): Promise<number> {
	const socket = new SensoctoSocket(url);
	socket.connect();
	const channel = socket.channel("sensor:diary", { sensor_id: "diary" });
	await channel.join();
	const startMs = Date.now();
	const endMs = startMs + SECONDS * 1_000;
	let rounds = 0;
	for (; rounds < MIN_ROUNDS || Date.now() < endMs; rounds++) {
		for (let k = 0; k < ATTRIBUTES; k++) {
			const text = { attribute_id: `note-${k}`, payload: TEXT, timestamp: startMs + rounds };
			channel.send("measurement", text);
		}
		await channel.push("ping", {}); // Ensures that the server has processed the earlier messages.
		if (SECONDS > 0) await sleep(Math.max(0, startMs + (rounds + 1) * ROUND_MS - Date.now())); // Paces the device.
	}
	await socket.close();
	return rounds;
}

/** Counts the texts in the history that match `which`. */
async function countTexts(which = ""): Promise<number | undefined> {
	const [row] = await rig.query<{ texts: number }>(
		`select count(*)::int as texts from sensor_attribute_data where attribute_id like 'note-%' ${which}`,
	);
	return row?.texts;
}

describe("large texts", () => {
	it("from one device fill neither the heap nor the history queue, and do not affect other clients", {
		timeout: SECONDS * 2_000 + 180_000,
	}, async () => {
		const steady = await SteadyStream.start(rig.url, "beside");
		const rounds = await sendTexts(rig.url);
		expect(await steady.stop()).toEqual([]);
		expect(rig.server.process.running).toBe(true);
		const listed = await rig.server.request("/api/sensors");
		expect(JSON.stringify(listed.body).length).toBeLessThan(ROUND_BYTES / 10);
		const texts = rounds * ATTRIBUTES;
		const isStored = async () => (await countTexts()) === texts;
		await waitUntil(isStored, { timeoutMs: 120_000, intervalMs: 500, what: `${texts} stored texts` });
		expect(await countTexts(`and length(payload #>> '{}') = ${TEXT_LENGTH}`)).toBe(texts);
		report(`${texts} texts of ${TEXT_LENGTH / 1_000} kB under a heap of ${HEAP_MB} MB`);
	});
});
