import { type ClockPeriod, HOUR_MS, LOBBY_ROOM_ID, MINUTE_MS } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import type { Answer } from "../harness/browser-session.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let ann: Caller;
let zoe: Caller;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	[ann, zoe] = [await Caller.user(server, "Ann"), await Caller.user(server, "Zoe")];
});
afterAll(() => server?.stop());

const hours = (ms: number): number => Math.round(ms / HOUR_MS) + 0;

/** Lets some ms pass, and returns the time. */
async function nextMs(ms = 1): Promise<number> {
	const now = Date.now();
	await expect.poll(() => Date.now(), { timeout: 10_000 }).toBeGreaterThan(now + ms);
	return Date.now();
}

/** Connects Zoe's device with a clock that is ahead, and sends a send time and a sample. */
async function send(id: string, aheadMs: number, payload: number): Promise<void> {
	// A period starts up to a second before its evidence.
	await nextMs(1_000);
	const socket = await zoe.socket();
	await push(socket, `sensor:${id}`, "phx_join", { session: crypto.randomUUID() });
	const timestamp = (await nextMs()) + aheadMs;
	const measurements = [{ attribute_id: "level", payload, timestamp }];
	await push(socket, `sensor:${id}`, "measurements_batch", { seq: 1, sent_at: timestamp, measurements });
	await socket.close();
	await expect
		.poll(async () => (await zoe.ok("GET", `/api/sensors/${id}`)).sensor.status)
		.toBe("disconnected");
}

/** Returns the offsets in hours that a caller gets with the sensor, and in the list. */
async function offsets(caller: Caller, id: string): Promise<string[]> {
	const { sensors } = await caller.ok("GET", "/api/sensors");
	const listed = sensors.find(({ sensor_id }: Answer["body"]) => sensor_id === id);
	return [(await caller.ok("GET", `/api/sensors/${id}`)).sensor, listed].map(({ clock_periods = [] }) =>
		clock_periods.map(({ offset_ms }: ClockPeriod) => hours(offset_ms)).join(),
	);
}

it("reveals no clock period from before the sharing, before joining, or from a pause", async () => {
	const [id, room] = ["set", await ann.room(zoe)];
	const path = `/api/sensors/${id}`;
	await send(id, HOUR_MS, 1);
	await send(id, 2 * HOUR_MS, 2);
	await zoe.ok("POST", `${room.path}/sensors/${id}`);
	await send(id, 3 * HOUR_MS, 3);
	expect([await offsets(zoe, id), await offsets(ann, id)]).toEqual([
		["-1,-2,-3", "-1,-2,-3"],
		["-2,-3", "-2,-3"],
	]);
	const kim = await Caller.user(server, "Kim");
	await kim.ok("POST", "/api/rooms/join", { code: room.code });
	expect(await offsets(kim, id)).toEqual(["-3", "-3"]);

	await zoe.ok("PATCH", `${path}/rooms/${room.id}`, { paused: true });
	await send(id, 4 * HOUR_MS, 4);
	const { body } = await ann.send("GET", `/api/export?sensors=${id}&format=ndjson`);
	const [head, ...rows] = String(body)
		.trim()
		.split("\n")
		.map((line) => JSON.parse(line));
	expect(hours(head.signals[0].clock_offset_ms)).toBe(-3);
	expect(rows.flatMap(({ payload }) => payload ?? [])).toEqual([3]);

	// A time of the pause would get the hidden offset.
	const at = await nextMs();
	await nextMs(2_000);
	await zoe.ok("PATCH", `${path}/rooms/${room.id}`, { paused: false });
	await ann.ok("POST", `${room.path}/annotations`, { at, sensor_id: id, data: { text: "Probe" } });
	const shownAt = async (caller: Caller): Promise<number> =>
		(await caller.ok("GET", `${path}/annotations?clock=device`)).annotations[0].at;
	expect(hours((await shownAt(zoe)) - (await shownAt(ann)))).toBe(1);
});

it("keeps a note on a hidden sample from the room, although an inferred offset plots it at a shared time", async () => {
	const [id, room] = ["ahead", await ann.room(zoe)];
	const hiddenMs = (await nextMs()) + HOUR_MS;
	await zoe.feed(id, { time: hiddenMs, level: 1 });
	const note = (at: number, text: string) =>
		zoe.ok("POST", `/api/rooms/${LOBBY_ROOM_ID}/annotations`, {
			at,
			sensor_id: id,
			data: { text, follows_samples: true },
		});
	await note(hiddenMs - MINUTE_MS, "Hidden");
	await nextMs();
	await zoe.ok("POST", `${room.path}/sensors/${id}`);
	await note(hiddenMs + MINUTE_MS, "Shared");
	const { annotations } = await ann.ok("GET", `/api/sensors/${id}/annotations`);
	expect(annotations.map(({ data }: Answer["body"]) => data.text)).toEqual(["Shared"]);
});

it("applies a recording's offset to the grants only within the recording", async () => {
	const [id, room] = ["buffered", await ann.room(zoe)];
	const startMs = await nextMs();
	await zoe.feed(id, { time: startMs - HOUR_MS, level: 1 });
	await zoe.ok("POST", `${room.path}/sensors/${id}`);
	await zoe.feed(id, { time: startMs - 20 * MINUTE_MS, level: 777 });
	const from = new Date(await nextMs()).toISOString();
	await zoe.feed(id, { time: await nextMs(), level: 2 });
	const span = { from, to: new Date(await nextMs()).toISOString() };
	const { recording } = await ann.ok("POST", "/api/recordings", { name: "Short", sensors: [id], ...span });
	// A backlog can make a clock seem this slow.
	await queryDatabase(
		server.dataDir,
		`update recordings set clock_offsets = '{"${id}": ${30 * MINUTE_MS}}' where id = '${recording.id}'`,
	);
	const { body } = await ann.send("GET", `/api/export?sensors=${id}&recording=${recording.id}&format=edf`);
	const firstMs = Date.parse(/between (\S+) and/.exec(JSON.stringify(body))![1]!);
	expect(Math.round((firstMs - startMs) / (10 * MINUTE_MS))).toBe(3);
});
