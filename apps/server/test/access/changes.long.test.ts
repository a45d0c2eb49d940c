import { type Follow, HOUR_MS, MAX_FOLLOWED, MINUTE_MS } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { finishedPractice, pacedBeats } from "../harness/finished-practice.ts";
import { TestServer } from "../launch-server.ts";

const TOPIC = "viewer:changes";

let server: TestServer;
let ann: Caller;
let bob: Caller;
let zoe: Caller;
let serial = 0;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	ann = await Caller.user(server, "Ann");
	bob = await Caller.user(server, "Bob");
	zoe = await Caller.user(server, "Zoe");
});
afterAll(() => server?.stop());

/** Follows some IDs. The result returns those that were pushed since its last call. */
async function follow(caller: Caller, request: Follow): Promise<() => Promise<string[]>> {
	const [socket, last] = await Promise.all([caller.socket(), caller.room()]);
	onTestFinished(() => socket.close().then(() => {}));
	await push(socket, TOPIC, "phx_join");
	await push(socket, TOPIC, "follow", { ...request, rooms: [last.id, ...(request.rooms ?? [])] });
	let seen = 0;
	const pushed = (): string[] =>
		socket.received.all
			.slice(seen)
			.flatMap(({ event, payload }) => (event === "changed" ? Object.values(payload as object).flat() : []));
	return async () => {
		// The event for this rename follows those for all earlier changes.
		await caller.ok("PATCH", last.path, { name: `Room ${++serial}` });
		await expect.poll(pushed, { timeout: 20_000 }).toContain(last.id);
		const ids = new Set(pushed().filter((id) => id !== last.id));
		seen = socket.received.all.length;
		return [...ids].sort();
	};
}

/** Shares a new sensor of Zoe's with a new room of Ann's. Its sample at `hiddenAt` is not shared. */
async function shareWithAnn() {
	const id = `strap-${++serial}`;
	const room = await ann.room(zoe);
	const hiddenAt = Date.now() - HOUR_MS;
	await zoe.feed(id, { heartrate: 59 });
	await zoe.feed(id, { heartrate: 60, timestamp: hiddenAt });
	await zoe.ok("POST", `${room.path}/sensors/${id}`);
	await zoe.feed(id, { heartrate: 61 });
	const path = `/api/sensors/${id}`;
	const rescale = (range = {}) =>
		zoe.ok("POST", `${path}/samples/rescale`, { attribute: "heartrate", factor: 2, ...range });
	return { id, path, room, rescale, hidden: { from: hiddenAt - 1, to: hiddenAt + 1 } };
}

it("reports an edit only to the viewers who read the edited times", async () => {
	const { hidden, id, path, rescale } = await shareWithAnn();
	const viewers = await Promise.all([zoe, ann, bob].map((each) => follow(each, { sensors: [id] })));
	const notified = () => Promise.all(viewers.map((changed) => changed()));

	await rescale(hidden);
	expect(await notified()).toEqual([[id], [], []]);
	await zoe.ok("POST", `${path}/samples/shift`, { ...hidden, by_ms: MINUTE_MS });
	await zoe.ok("DELETE", `${path}/samples?to=${hidden.to + MINUTE_MS}`);
	expect(await notified()).toEqual([[id], [], []]);

	await rescale();
	expect(await notified()).toEqual([[id], [id], []]);
	const { edits } = await zoe.ok("GET", `${path}/edits`);
	await zoe.ok("POST", `${path}/edits/${edits[0].id}/undo`, {});
	expect(await notified()).toEqual([[id], [id], []]);
	await zoe.ok("DELETE", `${path}/samples?attribute=heartrate`);
	expect(await notified()).toEqual([[id], [id], []]);
});

it("reports an edit that a viewer has missed, and the edit of a formula's input", async () => {
	const { id, rescale } = await shareWithAnn();
	const inputs = { x: { sensor_id: id, attribute_id: "heartrate" } };
	const { formula } = await zoe.ok("POST", "/api/formulas", { name: "Twice", expression: "2 * x", inputs });
	const since = Date.now();
	await rescale();
	const sensors = [id, formula.sensor_id].sort();
	const requests = [
		follow(zoe, { sensors, since }),
		follow(zoe, { sensors, since: Date.now() + 1 }),
		follow(ann, { sensors, since }),
		follow(bob, { sensors, since }),
	];
	const notified = await Promise.all(requests.map(async (changed) => (await changed)()));
	expect(notified).toEqual([sensors, [], [id], []]);
});

it("reports a stop of sharing to the host, and nothing about the sensor afterwards", async () => {
	const { id, path, rescale, room } = await shareWithAnn();
	const request = { sensors: [id], rooms: [room.id] };
	const [host, stranger] = await Promise.all([follow(ann, request), follow(bob, request)]);

	await zoe.ok("PATCH", `${path}/rooms/${room.id}`, { paused: true });
	expect(await host()).toEqual([id, room.id].sort());
	await zoe.ok("DELETE", `${path}/rooms/${room.id}`);
	expect(await host()).toEqual([id, room.id].sort());
	await rescale();
	await zoe.ok("PATCH", path, { sensor_name: "Other", visibility: "private" });
	expect(await Promise.all([host(), stranger()])).toEqual([[], []]);
});

it("reports changes of shared practice to the host, and not to other members", async () => {
	const gil = await Caller.guest(server);
	const room = await ann.room(gil, bob);
	const request = { rooms: [room.id] };
	const [host, member] = await Promise.all([follow(ann, request), follow(bob, request)]);
	const practise = (hoursAgo: number) =>
		gil.ok(
			"PUT",
			`/api/practice/${uuidV7(Date.now())}`,
			finishedPractice(gil.id, Date.now() - hoursAgo * HOUR_MS, MINUTE_MS, [pacedBeats(MINUTE_MS)]),
		);

	await practise(2);
	expect(await host()).toEqual([]);
	await gil.ok("PUT", `${room.path}/practice`, {});
	expect(await host()).toEqual([room.id]);
	await gil.ok("DELETE", `${room.path}/practice`);
	expect(await host()).toEqual([room.id]);
	await practise(1);
	expect(await Promise.all([host(), member()])).toEqual([[], []]);
});

it("reports a new name to those who may see it", async () => {
	const gil = await Caller.guest(server);
	const room = await ann.room(gil, zoe);
	const request = { rooms: [room.id], people: [gil.id] };
	const viewers = await Promise.all([ann, zoe, bob].map((each) => follow(each, request)));
	const notified = () => Promise.all(viewers.map((changed) => changed()));

	await gil.ok("PUT", "/api/me/name", { name: "G." });
	expect(await notified()).toEqual([[gil.id, room.id].sort(), [gil.id], []]);
	await ann.ok("PATCH", room.path, { name: "Choir" });
	expect(await notified()).toEqual([[room.id], [room.id], []]);
});

it("rejects an invalid request", async () => {
	const socket = await bob.socket();
	await push(socket, TOPIC, "phx_join");
	const tooMany = Array.from({ length: MAX_FOLLOWED + 1 }, (_, index) => `s${index}`);
	for (const request of [{ sensors: tooMany }, { rooms: "all" }, { people: [1] }, { since: "now" }])
		expect((await push(socket, TOPIC, "follow", request)).error).toMatchObject({ reason: "invalid_payload" });
	await socket.close();
});
