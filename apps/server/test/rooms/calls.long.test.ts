import { createHmac } from "node:crypto";
import { CALL_LIMITS, LOBBY_ROOM_ID } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readConfig } from "../../src/config.ts";
import { RECONNECT_MS } from "../../src/domain/calls/call-server.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { CallClient } from "../harness/call-client.ts";
import { TestServer } from "../launch-server.ts";

const TURN = { TURN_URLS: "turn:127.0.0.1:3478", TURN_SECRET: "secret" };

let server: TestServer;
let host: Caller;
let ann: Caller;
let ben: Caller;
beforeAll(async () => {
	// Janus cannot start on loopback, so calls must work without it.
	server = await TestServer.launch({ ...AUTH_REQUIRED, ...TURN, CALL_SERVER: "janus" });
	[host, ann, ben] = [
		await Caller.user(server, "Host"),
		await Caller.guest(server, "Ann"),
		await Caller.guest(server, "Ben"),
	];
});
afterAll(() => server?.stop());

const reason = (reply: { error?: { reason: string } }) => reply.error?.reason;

it("takes the identity from the socket, and gives signals and TURN credentials only to their addressee", async () => {
	const { id } = await host.room(ann, ben);
	const watcher = await CallClient.open(host, id);
	await watcher.push("phx_join");
	const a = await CallClient.join(ann, id, {
		user_id: host.id,
		user_info: { name: "Host" },
		audio_enabled: true,
	});
	const b = await CallClient.join(ben, id);
	expect(b.state).toMatchObject({
		topology: "mesh",
		relay_only: false,
		stun_port: expect.any(Number),
		people: [{ user_id: ann.id, user_info: { name: "Ann" }, audio_enabled: true }, { user_id: ben.id }],
	});
	const [{ credential, urls, username = "" }] = b.state.ice_servers as [
		{ credential: string; urls: string[]; username: string },
	];
	expect([urls, username.split(":")[1]]).toEqual([[TURN.TURN_URLS], ben.id]);
	expect(Number.parseInt(username, 10) - Date.now() / 1_000).toBeCloseTo(12 * 3_600, -3);
	expect(credential).toBe(createHmac("sha1", "secret").update(username).digest("base64"));

	const signal = { candidate: { candidate: "candidate:1" } };
	expect(await a.media({ kind: "signal", to: ben.id, from: host.id, signal })).toEqual({ ok: {} });
	expect(await b.next("media_event")).toEqual({
		data: { kind: "signal", from: ann.id, signal, generation: b.state.generation },
	});
	await a.push("toggle_video", { enabled: true });
	expect(await watcher.next("participant_video_changed")).toEqual({ user_id: ann.id, video_enabled: true });
	expect(watcher.payloads("media_event")).toEqual([]);
	expect(Object.keys(watcher.state).sort()).toEqual(["generation", "people", "topology"]);
	expect(reason(await watcher.media({ kind: "signal", to: ben.id, signal }))).toBe("not_in_call");
});

it("admits only members of a room that has calls enabled", async () => {
	const { id, path } = await host.room(ann);
	const attempt = async (who: Caller, roomId = id) =>
		reason(await (await CallClient.open(who, roomId)).push("phx_join"));
	expect([await attempt(ben), await attempt(ben, "nowhere"), await attempt(ann)]).toEqual([
		"unauthorized",
		"unauthorized",
		undefined,
	]);
	expect(await attempt(host, LOBBY_ROOM_ID)).toBe("calls_disabled");
	await host.ok("PATCH", path, { is_public: true });
	await host.ok("PUT", `${path}/members/${ann.id}`, { role: "viewer" });
	expect([await attempt(ben), await attempt(ann)]).toEqual(["not_room_member", "not_room_member"]);
	await host.ok("PATCH", path, { calls_enabled: false });
	expect(await attempt(host)).toBe("calls_disabled");
});

it.each([
	["removed", "removal", () => ["DELETE", `/members/${ann.id}`]],
	["removed", "demotion", () => ["PUT", `/members/${ann.id}`, { role: "viewer" }]],
	["removed", "deletion of the room", () => ["DELETE", ""]],
	["calls_disabled", "change of the setting", () => ["PATCH", "", { calls_enabled: false }]],
])("ends a participant's call as %s after a %s", async (expected, _, request) => {
	const { id, path } = await host.room(ann);
	const client = await CallClient.join(ann, id);
	const [method, suffix, body] = request() as [string, string, object?];
	await host.ok(method, path + suffix, body);
	expect(await client.next("call_ended")).toEqual({ reason: expected });
	await client.next("phx_error");
	await expect(client.join()).rejects.toThrow();
});

it.each(["open", "closed"])(
	"gives a participant who signs out no time to reconnect, with their socket %s",
	async (state) => {
		const leaving = await Caller.user(server, "Lea");
		const { id } = await host.room(leaving);
		const [staying, client] = [await CallClient.join(host, id), await CallClient.join(leaving, id)];
		const connected = () => staying.state.people.map((person) => person.connected);
		if (state === "closed") await client.socket.close();
		await expect.poll(connected).toEqual([true, state === "open"]);
		await leaving.ok("POST", "/api/auth/leave");
		await expect.poll(connected, { timeout: RECONNECT_MS / 2 }).toEqual([true]);
	},
);

it("lets only hosts mute others", async () => {
	const { id } = await host.room(ann);
	const [h, a] = [await CallClient.join(host, id), await CallClient.join(ann, id)];
	expect(reason(await a.push("mute_participant", { user_id: host.id }))).toBe("forbidden");
	expect(reason(await a.push("mute_all", {}))).toBe("forbidden");
	await h.push("mute_participant", { user_id: ann.id });
	expect(await a.next("muted")).toEqual({ by: "Host" });
	expect(h.payloads("muted")).toEqual([]);
});

it("rejects malformed, stale, oversized and too frequent signals without affecting others", async () => {
	const { id } = await host.room(ann, ben);
	const [h, a, b] = [
		await CallClient.join(host, id),
		await CallClient.join(ann, id),
		await CallClient.join(ben, id),
	];
	const valid = { kind: "signal", to: ben.id, signal: {} };
	for (const [change, expected] of [
		[{ kind: "other" }, "validation_failed"],
		[{ signal: { a: { b: { c: 1 } } } }, "validation_failed"],
		[{ generation: "1" }, "validation_failed"],
		[{ generation: 1 }, "stale_generation"],
		[{ kind: "publish", sdp: "v=0" }, "stale_generation"],
		[{ to: "nobody" }, "not_in_call"],
		[{ signal: { sdp: "x".repeat(CALL_LIMITS.signalLength) } }, "signal_too_large"],
	] as const)
		expect(reason(await a.media({ ...valid, ...change })), JSON.stringify(change).slice(0, 40)).toBe(
			expected,
		);
	const large = { ...valid, to: host.id, signal: { sdp: "x".repeat(120_000) } };
	const replies = await Promise.all(Array.from({ length: 40 }, () => a.media(large)));
	expect(replies.map(reason)).toContain("too_many_signals");
	expect(await h.media(valid)).toEqual({ ok: {} });
	expect((await b.next("media_event")).data.from).toBe(host.id);
});

it("rejects the ninth person, and shows the call to operators", async () => {
	const guests = await Promise.all(Array.from({ length: 9 }, () => Caller.guest(server)));
	const { id } = await host.room(...guests);
	const clients = await Promise.all(guests.slice(1).map((guest) => CallClient.join(guest, id)));
	await expect(CallClient.join(guests[0]!, id)).rejects.toThrow("call_full");
	await clients[0]!.push("leave_call");
	await CallClient.join(guests[0]!, id);

	const operator = await Caller.operator(server);
	const { features, tree } = await operator.ok("GET", "/api/admin/overview");
	expect(JSON.stringify(tree)).toMatch(new RegExp(`StunResponder.*JanusProcess.*CallSupervisor.*${id}`));
	expect(JSON.stringify(features)).toContain("Janus is not running: ");
	expect(await operator.ok("GET", "/metrics")).toMatch(
		/^sensocto_calls\{topology="mesh"\} [1-9][\s\S]*^sensocto_janus_up 0/m,
	);
});

it.each([
	[{ TURN_URLS: "turn:example.org" }, "TURN_URLS: requires TURN_SECRET"],
	[{ ...TURN, TURN_URLS: "https://example.org" }, "expected addresses: turn:HOST:PORT"],
	[{ CALL_RELAY_ONLY: "true" }, "CALL_RELAY_ONLY: requires TURN_URLS"],
	[{ JANUS_PORTS: "20999-20000" }, "expected a range of ports"],
	[{ PUBLIC_IP: "example.org" }, "expected an IP address"],
])("rejects the settings %j", (settings, problem) => {
	expect(() => readConfig(settings)).toThrow(problem);
});
