import { type CallJoin, type CallState, SensoctoError } from "@sensocto/protocol";
import { Ref, Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import * as fc from "fast-check";
import { pino } from "pino";
import { afterEach, beforeEach, expect, it } from "vitest";
import { LocalBus } from "../../infrastructure/cluster/local-bus.ts";
import { LocalOwners } from "../../infrastructure/cluster/local-owners.ts";
import { worker } from "../../part.ts";
import type { Room, RoomListener } from "../rooms/room.ts";
import { CallHandle } from "./call-handle.ts";
import { CallRegistry } from "./call-registry.ts";
import { type CallServer, IDLE_MS, RECONNECT_MS } from "./call-server.ts";
import { JanusProcess } from "./janus/janus-process.ts";
import { readCallRequest } from "./read-call-request.ts";

const topic = "call:room";
const calls = new Ref<Supervisor>("calls");
const running = new Set<CallServer>();
let clock: FakeClock;
let root: Supervisor;
let cluster: { bus: LocalBus; owners: LocalOwners };
let roomChanged: RoomListener;
let links = 0;

beforeEach(async () => {
	clock = new FakeClock();
	cluster = { bus: new LocalBus(), owners: new LocalOwners() };
	const store = {
		onChange: (listener: RoomListener) => {
			roomChanged = listener;
			return () => {};
		},
	};
	// It is never started, as on a server without CALL_SERVER.
	const janus = new JanusProcess({
		hosts: [],
		log: pino({ level: "silent" }),
		ports: "",
		publicIp: undefined,
	});
	root = new Supervisor("root", { strategy: "one_for_one", clock }, [
		worker("calls", () => new Supervisor("calls", { strategy: "one_for_one" }), calls),
		worker("registry", () => new CallRegistry({ ...cluster, janus, running, store }, calls)),
	]);
	await root.start();
});
afterEach(() => root.stop());

function client(personId: string, isShared = false) {
	const pushes: [event: string, payload: object][] = [];
	const handle = new CallHandle(
		{ ...cluster, topic, link: `link${++links}` },
		{ push: (event, payload) => pushes.push([event, payload]), lost: () => pushes.push(["lost", {}]) },
	);
	const caller = { personId, name: personId, isShared };
	const of = (wanted: string) => pushes.filter(([event]) => event === wanted).map(([, payload]) => payload);
	const state = () => of("call_state").at(-1) as CallState;
	const join = (fields: CallJoin = {}) =>
		handle.request({ kind: "join", caller, join: { endpoint_id: personId, ...fields } });
	return { caller, handle, join, of, state, ids: () => state().people.map(({ user_id }) => user_id) };
}

it("runs a server only while someone is in the call", async () => {
	const [watcher, ann] = [client("watcher"), client("ann")];
	expect(await watcher.handle.request({ kind: "participants" })).toEqual({ participants: {} });
	expect(running.size).toBe(0);
	await ann.join();
	await clock.advance(2 * IDLE_MS);
	expect(watcher.ids()).toEqual(["ann"]);
	await ann.handle.request({ kind: "leave" });
	await clock.advance(IDLE_MS);
	expect([running.size, watcher.ids(), watcher.of("lost"), ann.of("lost")]).toEqual([0, [], [], []]);
	await ann.join();
	expect(watcher.ids()).toEqual(["ann"]);
});

it("keeps the place of a participant who reconnects in time, and removes one who does not", async () => {
	const [ann, ben, returned] = [client("ann"), client("ben"), client("ben")];
	await ann.join();
	await ben.join();
	ben.handle.close({ kind: "disconnect" });
	await clock.advance(RECONNECT_MS - 1);
	expect(ann.state().people[1]).toMatchObject({ user_id: "ben", connected: false });
	await returned.join();
	await clock.advance(RECONNECT_MS);
	expect([ann.of("participant_left"), ann.of("participant_joined").length]).toEqual([[], 2]);
	returned.handle.close({ kind: "disconnect" });
	await clock.advance(0);
	await clock.advance(RECONNECT_MS);
	expect(ann.of("participant_left")).toEqual([{ user_id: "ben", crashed: true }]);
});

it("mutes everyone but the host, also a participant who is reconnecting", async () => {
	const [host, ann, ben, returned] = [client("host"), client("ann"), client("ben"), client("ben")];
	for (const each of [host, ann, ben]) await each.join({ audio_enabled: true });
	await ben.handle.request({ kind: "disconnect" });
	await host.handle.request({ kind: "mute" });
	await returned.join({ audio_enabled: true });
	await returned.join({ audio_enabled: true });
	const muted = [{ by: "host" }];
	expect([host, ann, returned].map((each) => each.of("muted"))).toEqual([[], muted, muted]);
});

it("removes a disconnected participant as soon as their membership changes", async () => {
	const [ann, ben] = [client("ann"), client("ben")];
	await ann.join();
	await ben.join();
	await ben.handle.request({ kind: "disconnect" });
	roomChanged({ id: "room" } as Room, { kind: "kicked", personId: "ben" });
	expect(ann.ids()).toEqual(["ann"]);
});

it("lets a second join replace the first, unless all clients share one identity", async () => {
	const [first, second] = [client("ann"), client("ann")];
	await first.join();
	await second.join({ endpoint_id: "phone", sensor_id: "not hers" });
	expect(first.of("call_ended")).toEqual([{ reason: "replaced" }]);
	expect(await first.handle.request({ kind: "speaking", speaking: true })).toMatchObject({
		code: "not_in_call",
	});
	for (const endpoint_id of ["a", "b"])
		await client("local", true).join({ endpoint_id, sensor_id: endpoint_id });
	expect(second.state().people.map(({ sensor_id, user_id }) => [user_id, sensor_id])).toEqual([
		["ann", undefined],
		["local:a", "a"],
		["local:b", "b"],
	]);
});

it("makes participants rejoin when its server stops, and adopts their generation", async () => {
	const ann = client("ann");
	await ann.join();
	const { generation } = ann.state();
	await clock.advance(5_000);
	await calls.get().stopChild("room");
	expect(ann.of("lost")).toHaveLength(1);
	const [returned, ben] = [client("ann"), client("ben")];
	await returned.join({ topology: "mesh", generation });
	await ben.join({ topology: "mesh", generation: 7 });
	expect(ben.state()).toMatchObject({ generation, people: [{ user_id: "ann" }, { user_id: "ben" }] });
});

it("answers any sequence of events without crashing, and never exceeds its limit", async () => {
	const id = fc.constantFrom("p0", "p1", "p2", "__proto__");
	const junk = <T>(valid: fc.Arbitrary<T>) =>
		fc.oneof({ arbitrary: valid, weight: 8 }, { arbitrary: fc.jsonValue(), weight: 1 });
	const data = fc.record({
		kind: junk(fc.constantFrom("signal", "publish", "answer", "want", "arrived", "unreachable")),
		to: junk(id),
		of: junk(id),
		signal: junk(fc.constant({})),
		sdp: junk(fc.constant("v=0")),
		quality: junk(fc.constant("low")),
	});
	const step = fc.record({
		who: fc.nat(11),
		event: fc.constantFrom(
			"join_call",
			"join_call",
			"leave_call",
			"media_event",
			"media_event",
			"toggle_audio",
			"speaking_state",
			"mute_participant",
			"mute_all",
			"other",
		),
		payload: fc.record({
			data,
			enabled: junk(fc.boolean()),
			speaking: junk(fc.boolean()),
			user_id: junk(id),
			endpoint_id: junk(id),
		}),
	});
	const clients = Array.from({ length: 12 }, (_, index) => client(`p${index}`, index === 11));
	await clients[0]!.join();
	const [server] = running;
	await fc.assert(
		fc.property(step, async ({ event, payload, who }) => {
			const { caller, handle, state } = clients[who]!;
			const request = readCallRequest(
				event,
				{ ...payload, data: { ...payload.data, generation: state().generation } },
				caller,
			);
			if (!(request instanceof SensoctoError)) await handle.request(request);
			expect([...running]).toEqual([server]);
			expect(server!.size).toBeLessThanOrEqual(8);
			expect(clients.filter((each) => each.handle.userId !== undefined)).toHaveLength(server!.size);
		}),
		{ numRuns: 400 },
	);
});

it("gives the place of the newest listener to a sender, but not the place of anyone who has sent", async () => {
	const listeners = Array.from({ length: 8 }, (_, index) => client(`listener${index}`));
	for (const listener of listeners) await listener.join({ listen_only: true });
	expect(await client("ninth").join({ listen_only: true })).toMatchObject({ code: "call_full" });

	for (const enabled of [true, false])
		await listeners[7]!.handle.request({ kind: "toggle", source: "microphone", enabled });
	const host = client("host");
	await host.join({ audio_enabled: true, listen_only: false });
	expect(listeners[6]!.of("call_ended")).toEqual([{ reason: "call_full" }]);
	expect(host.state().people.map(({ listen_only }) => listen_only)).toEqual([
		...Array(6).fill(true),
		false,
		false,
	]);
});
