import { waitUntil } from "@sensocto/testkit";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ANONYMOUS, type Identity } from "../../src/policy/identity.ts";
import { type Action, may, mayRemoveMember } from "../../src/policy/may.ts";
import { PLATFORM, type Resource } from "../../src/policy/resources.ts";
import type { RoomResource } from "../../src/policy/rooms.ts";
import { type ApiOperation, operationsOf } from "../harness/api-description.ts";
import { type Answer, BrowserSession, deviceToken, register } from "../harness/browser-session.ts";
import { outcome, RawSocket } from "../harness/raw-socket.ts";
import { valid } from "../harness/schema-samples.ts";
import { unzipTexts } from "../harness/unzip-texts.ts";
import { TestServer } from "../launch-server.ts";

/** Strings that occur only in hidden data. */
const HIDDEN = /quokka|numbat|wombat|bilby|bandicoot|potoroo/i;

const UNKNOWN_ID = "0192d3f0-0000-7000-8000-000000000000";

let server: TestServer;
let operations: readonly ApiOperation[];
let ann: BrowserSession;
let boss: BrowserSession;
beforeAll(async () => {
	server = await TestServer.launch({ AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" });
	operations = await operationsOf(server);
	const [, token] = await server.process.waitForOutput(/\/first-admin\/(\S+)/);
	boss = new BrowserSession(server);
	const account = { name: "boss", email: "boss@example.org", password: "good password" };
	expect((await boss.post("/api/auth/first-admin", { token, account })).status).toBe(200);
	ann = await person("ann");
});
afterAll(() => server?.stop());

const person = (name: string) => register(server, `${name}@example.org`, undefined, name);
const idOf = async (who: BrowserSession): Promise<string> => (await who.get("/api/me")).body.user.id;

async function guest(): Promise<{ browser: BrowserSession; token: string }> {
	const browser = new BrowserSession(server);
	return { browser, token: (await browser.post("/api/auth/guest", { name: "gil" })).body.token };
}

const feed = (token: string, sensor: string, value: object, query = "") =>
	server.request(`/api/sensors/${sensor}/data${query}`, {
		method: "POST",
		headers: { authorization: `Bearer ${token}` },
		body: JSON.stringify(value),
	});

/** Returns a response without its timestamps and the requested ids. */
function normalise({ body, status }: Answer, ...ids: string[]): string {
	const text = ids.reduce((all, id) => all.replaceAll(id, "ID"), JSON.stringify(body));
	return `${status} ${text.replace(/\d{4}-\d\d-\d\dT[\d:.]+Z|\b1\d{12}\b/g, "TIME")}`;
}

/** Returns the files of a caller's download. The ZIP file itself has the time of its creation. */
async function archiveOf({ cookie }: BrowserSession): Promise<Answer> {
	const response = await fetch(new URL("/api/me/archive", server.url), { headers: { cookie } });
	const body = response.ok ? await unzipTexts(await response.bytes()) : await response.json();
	return { body, status: response.status } as Answer;
}

/** Requests that need no id. */
async function lists(who: BrowserSession): Promise<Record<string, string>> {
	const found: Record<string, string> = {};
	for (const { method, parameters = [], path } of operations) {
		if (method !== "GET" || parameters.some((each) => each.in === "path")) continue;
		if (path === "/api/me/archive") found[path] = normalise(await archiveOf(who));
		else if (path !== "/api/search") found[path] = normalise(await who.get(path));
	}
	for (const word of ["numbat", "wombat", "bandicoot", "potoroo", "ann"])
		found[word] = normalise(await who.get(`/api/search?q=${word}`));
	return found;
}

describe("data that a caller may not see", () => {
	it("affects no route's response, and is indistinguishable from data that does not exist", async () => {
		const eve = await person("eve");
		const outsiders = [new BrowserSession(server), (await guest()).browser, eve];
		const before = await Promise.all(outsiders.map(lists));

		const token = await deviceToken(ann);
		await feed(token, "quokka", { wombat: 60 }, "?sensor_name=Numbat&connector_name=Bilby");
		const made = await ann.post("/api/rooms", { name: "Bandicoot", description: "Potoroo" });
		const { id: room } = made.body.room;
		expect((await ann.post(`/api/rooms/${room}/sensors/quokka`)).status).toBe(200);
		for (const word of ["numbat", "bandicoot"]) {
			const isFound = async () => (await ann.get(`/api/search?q=${word}`)).body.results.length > 0;
			await waitUntil(isFound, { what: `that its owner finds ${word}` });
		}
		const mine = async () => [
			(await ann.get("/api/sensors/quokka")).body.sensor.sensor_name,
			normalise(await ann.get("/api/sensors/quokka/access")),
			normalise(await ann.get("/api/rooms?sensors=false")),
			normalise(await ann.get(`/api/rooms/${room}/members`)),
		];
		const whole = await mine();
		for (const who of outsiders) {
			const exported = async (id: string) => normalise(await who.get(`/api/export?sensors=${id}`), id);
			expect(await exported("quokka")).toBe(await exported("nowhere"));
			const streamed = async (id: string) => normalise(await who.get(`/api/stream?sensors=${id}`), id);
			expect(await streamed("quokka")).toBe(await streamed("nowhere"));
		}
		expect(await Promise.all(outsiders.map(lists))).toEqual(before);

		const own = (await eve.post("/api/rooms", { name: "Eve's" })).body.room.id;
		const annId = await idOf(ann);
		const { connectors } = (await ann.get("/api/connectors")).body;
		const { tokens } = (await ann.get("/api/me/tokens")).body;
		const { sessions } = (await ann.get("/api/me/sessions")).body;
		/** Hidden and nonexistent ids, by the path segment that precedes them. */
		const ids: readonly (readonly [before: RegExp, hidden: string, nothing: string])[] = [
			[/(sensors|favorites|offers|links)\/$/, "quokka", "nowhere"],
			[/sensor-types\/$/, "wombat", "wombat"],
			[/members\/$/, annId, UNKNOWN_ID],
			[/attributes\/$/, "wombat", "wombat"],
			[/(removals|edits)\/$/, UNKNOWN_ID, UNKNOWN_ID],
			[/api\/rooms\/$/, room, UNKNOWN_ID],
			[/connectors\/$/, connectors[0].id, UNKNOWN_ID],
			[/people\/$/, annId, UNKNOWN_ID],
			[/tokens\/$/, tokens[0].id, UNKNOWN_ID],
			[/me\/sessions\/$/, sessions[0].id, UNKNOWN_ID],
		];
		const differences: string[] = [];
		for (const operation of operations) {
			const { method, path, requestBody } = operation;
			const schema = requestBody?.content?.["application/json"]?.schema;
			const body = schema && (await fc.sample(valid(schema), { seed: 1, numRuns: 1 }))[0];
			const fill = (of: 1 | 2, inOwnRoom: boolean) =>
				path.replace(/\{\w+\}/g, (_name, at: number) => {
					const place = path.slice(0, at);
					if (inOwnRoom && place.endsWith("/api/rooms/")) return own;
					return ids.find(([each]) => each.test(place))?.[of] ?? "";
				});
			for (const [index, outsider] of outsiders.entries()) {
				for (const inOwnRoom of outsider === eve ? [false, true] : [false]) {
					const [hidden, nothing] = [fill(1, inOwnRoom), fill(2, inOwnRoom)];
					if (hidden === nothing) continue;
					const probedIds = [hidden, nothing, room, "quokka", "nowhere", annId, UNKNOWN_ID, connectors[0].id];
					const answers = [
						normalise(await outsider.send(method, hidden, body), ...probedIds),
						normalise(await outsider.send(method, nothing, body), ...probedIds),
					];
					if (answers[0] !== answers[1] || HIDDEN.test(answers[0]!.replaceAll("wombat", "")))
						differences.push(`${index} ${method} ${hidden}: ${answers.join(" but ")}`);
				}
			}
		}
		expect(differences).toEqual([]);
		expect(await mine()).toEqual(whole);
	});

	it("appears in no socket frame, whatever the client requests", async () => {
		const token = await deviceToken(ann);
		const eve = await deviceToken(await person("eva"));
		for (const sensor of ["quokka", "lantern"]) await feed(token, sensor, { wombat: 61 });
		let joins = 0;
		const { id: room } = (await ann.post("/api/rooms", { name: "Bandicoot" })).body.room;
		const annId = await idOf(ann);
		for (const shown of [eve, (await guest()).token, undefined]) {
			const query = shown === undefined ? "vsn=2.0.0" : `vsn=2.0.0&token=${encodeURIComponent(shown)}`;
			const socket = await RawSocket.open(server.socketUrl(query), 2);
			let refs = 0;
			const ask = async (topic: string, event: string, payload: unknown = {}, joinRef?: string) => {
				const ref = String(++refs);
				return outcome(await socket.ask({ topic, event, payload, ref, joinRef: joinRef ?? ref }));
			};
			for (const [hidden, nothing] of [
				[`room:${room}`, `room:${UNKNOWN_ID}`],
				[`lobby:${annId}`, `lobby:${UNKNOWN_ID}`],
				["connector:lantern", `connector:nowhere${++joins}`],
				["sensor:lantern", `sensor:nowhere${joins}`],
			] as const)
				for (const params of [{}, { sensor_type: "receiver" }])
					expect(await ask(hidden, "phx_join", params)).toEqual(await ask(nothing, "phx_join", params));
			const joined = await ask("viewer:spy", "phx_join", { directory: true });
			if (shown !== undefined) {
				expect(joined).toHaveProperty("ok");
				const subscriptions = [
					{ sensor_id: "quokka", attribute_id: "*" },
					{ sensor_id: "beacon", attribute_id: "*" },
				];
				const viewerRef = String(refs);
				await ask("viewer:spy", "subscribe", { subscriptions }, viewerRef);
				const focus = [{ sensor_id: "quokka", attribute_id: "wombat" }];
				await ask("viewer:spy", "attention", { focus, pin: focus }, viewerRef);
				await feed(token, "quokka", { wombat: 62 });
				// A later sample has arrived, so the hidden one would have arrived too.
				await feed(token, "beacon", { light: 1 });
				await ann.send("PATCH", "/api/sensors/beacon", { visibility: "public" });
				const isSeen = ({ payload }: { payload: unknown }) => JSON.stringify(payload).includes("beacon");
				await socket.received.find(isSeen, "the sensor that everybody sees");
				await ann.send("PATCH", "/api/sensors/beacon", { visibility: "private" });
			}
			const frames = socket.received.all.map(({ frame }) => JSON.stringify(frame));
			expect(frames.filter((frame) => HIDDEN.test(frame))).toEqual([]);
			await socket.close();
		}
	});
});

it("is counted in metrics only for operators, even on this machine", async () => {
	const operator = /^\S+/.exec(await server.cli("token", "create", "prometheus"))![0];
	const read = async (headers: Record<string, string>) => {
		const response = await fetch(`${server.url}/metrics`, { headers });
		return [response.status, (await response.text()).includes("sensocto_sensors")];
	};
	const elsewhere = { "x-forwarded-for": "198.51.100.9" };
	const headerSets = [{}, elsewhere, { ...elsewhere, authorization: `Bearer ${await deviceToken(ann)}` }];
	expect(await Promise.all(headerSets.map(read))).toEqual([
		[401, false],
		[401, false],
		[401, false],
	]);
	expect(await read({ ...elsewhere, authorization: `Bearer ${operator}` })).toEqual([200, true]);
});

it("includes a sensor in a room if its owner hides it", async () => {
	const member = await person("mia");
	const token = await deviceToken(ann);
	const { id: room, join_code } = (await ann.post("/api/rooms", { name: "Open" })).body.room;
	await member.post("/api/rooms/join", { code: join_code });
	const membersToken = encodeURIComponent(await deviceToken(member));
	const socket = await RawSocket.open(server.socketUrl(`vsn=2.0.0&token=${membersToken}`), 2);
	await socket.ask({ topic: `room:${room}`, event: "phx_join", ref: "1", joinRef: "1" });
	for (const sensor of ["quokka", "lamp"]) {
		await feed(token, sensor, { wombat: 63 });
		await ann.post(`/api/rooms/${room}/sensors/${sensor}`);
	}
	await socket.received.find(({ event, payload }) => event === "sensor_added" && names(payload, "lamp"));
	const count = async (who: BrowserSession) => (await who.get(`/api/rooms/${room}`)).body.room.sensor_count;
	expect([await count(ann), await count(member)]).toEqual([2, 2]);
	await ann.send("PATCH", "/api/sensors/quokka", { visibility: "private" });
	await socket.received.find(({ event, payload }) => event === "sensor_removed" && names(payload, "quokka"));
	const before = socket.received.all.length;
	expect([await count(ann), await count(member)]).toEqual([2, 1]);
	for (const sensor of ["quokka", "lamp"]) await ann.send("DELETE", `/api/rooms/${room}/sensors/${sensor}`);
	await socket.received.find(({ event, payload }) => event === "sensor_removed" && names(payload, "lamp"));
	const since = socket.received.all.slice(before).map(({ frame }) => JSON.stringify(frame));
	expect(since.filter((frame) => HIDDEN.test(frame.replaceAll("wombat", "")))).toEqual([]);
	await socket.close();
});

it("includes a formerly public room, which disappears from non-members' lists", async () => {
	const stranger = await person("ole");
	const { id: room } = (await ann.post("/api/rooms", { name: "Open", is_public: true })).body.room;
	const token = encodeURIComponent(await deviceToken(stranger));
	const socket = await RawSocket.open(server.socketUrl(`vsn=2.0.0&token=${token}`), 2);
	await socket.ask({ topic: `lobby:${await idOf(stranger)}`, event: "phx_join", ref: "1", joinRef: "1" });
	await ann.send("PATCH", `/api/rooms/${room}`, { is_public: false });
	const removed = await socket.received.find(({ event }) => event === "room_removed", "the end of the room");
	expect(removed.payload).toEqual({ room_id: room });
	await ann.send("PATCH", `/api/rooms/${room}`, { name: "Bandicoot" });
	await ann.send("DELETE", `/api/rooms/${room}`);
	await socket.ask({ topic: "phoenix", event: "heartbeat", ref: "2" });
	expect(socket.received.all.filter(({ event }) => event.startsWith("room_"))).toHaveLength(1);
	await socket.close();
});

/** Whether a message names a sensor. */
const names = (payload: unknown, sensor: string): boolean => JSON.stringify(payload).includes(`"${sensor}"`);

/** REST requests for platform administration. `validate` and `start` are jobs. */
const REQUESTS: readonly (readonly [
	resource: Resource,
	action: Action,
	method: string,
	path: string,
	body?: object,
])[] = [
	[PLATFORM, "see", "GET", "/api/sensors"],
	[PLATFORM, "see", "GET", "/api/search?q=a"],
	[PLATFORM, "see", "GET", "/api/simulator"],
	[PLATFORM, "change", "POST", "/api/simulator/validate", { yaml: "a: 1" }],
	[PLATFORM, "change", "POST", "/api/simulator/scenarios/none/start"],
	[{ kind: "operations" }, "see", "GET", "/api/admin/overview"],
	[{ kind: "operations" }, "see", "GET", "/api/admin/nodes"],
	[{ kind: "operations" }, "see", "GET", "/api/admin/resources/rooms"],
	[{ kind: "operations" }, "change", "DELETE", `/api/admin/resources/rooms/${UNKNOWN_ID}`],
	[{ kind: "self" }, "see", "GET", "/api/me/offers"],
	[{ kind: "self" }, "change", "PATCH", "/api/me", {}],
	[{ kind: "self" }, "change", "POST", "/api/imports"],
];

it("includes other users' imports, even of the same file", async () => {
	const stranger = await person("ida");
	const bring = async (token: string): Promise<string> => {
		const { body } = await server.request("/api/imports?wait=60&name=night.csv", {
			method: "POST",
			headers: { authorization: `Bearer ${token}` },
			body: "time,hr\n2024-01-01T00:00:00Z,60\n",
		});
		return (body as { import: { sensors: { sensor_id: string }[] } }).import.sensors[0]!.sensor_id;
	};
	const [hers, other] = [await bring(await deviceToken(ann)), await bring(await deviceToken(stranger))];
	expect(other).not.toBe(hers);
	const shown = (who: BrowserSession) =>
		Promise.all(
			[hers, other].map(async (id) => (await who.get(`/api/sensors/${id}`)).body.sensor?.sensor_id),
		);
	// If two users have the same id, each gets their own sensor.
	expect([await shown(ann), await shown(stranger)]).toEqual([
		[hers, undefined],
		[other, other],
	]);
});

/** The equivalent channel requests. */
const TOPICS: readonly (readonly [resource: Resource, action: Action, topic: string])[] = [
	[PLATFORM, "see", "sensocto:lvntest:1"],
	[{ kind: "view", id: "v" }, "see", "viewer:v"],
	[{ kind: "connector", id: "c", owner: null }, "feed", "connector:c"],
];

it("includes platform administration and jobs, unless `may` allows them", async () => {
	const stranger = await person("noa");
	const operator = /^\S+/.exec(await server.cli("token", "create", "lab"))![0];
	const cast: readonly (readonly [who: Identity, token: string | undefined])[] = [
		[ANONYMOUS, undefined],
		[identityOf("guest", ""), (await guest()).token],
		[identityOf("stranger", ""), await deviceToken(stranger)],
		[identityOf("boss", ""), await deviceToken(boss)],
		[identityOf("operator", ""), operator],
	];
	const found: string[] = [];
	const expected: string[] = [];
	for (const [who, token] of cast) {
		const name = "name" in who ? who.name : who.kind;
		const note = (what: string, is: boolean, resource: Resource, action: Action) => {
			found.push(`${name}: ${what}: ${is}`);
			expected.push(`${name}: ${what}: ${may(who, action, resource)}`);
		};
		const shown: Record<string, string> = token === undefined ? {} : { authorization: `Bearer ${token}` };
		for (const [resource, action, method, path, body] of REQUESTS) {
			const headers = { ...shown, ...(body && { "content-type": "application/json" }) };
			const init = { method, headers, ...(body && { body: JSON.stringify(body) }) };
			const { body: answer, status } = await server.request(path, init);
			const isRefused = status === 401 || (answer as { error?: string }).error === "forbidden";
			note(`${method} ${path}`, !isRefused, resource, action);
		}
		const query = token === undefined ? "vsn=2.0.0" : `vsn=2.0.0&token=${encodeURIComponent(token)}`;
		const socket = await RawSocket.open(server.socketUrl(query), 2);
		for (const [resource, action, topic] of TOPICS) {
			const join = await socket.ask({ topic, event: "phx_join", ref: topic, joinRef: topic });
			note(topic, statusOf(outcome(join)) === "ok", resource, action);
		}
		await socket.close();
	}
	expect(found).toEqual(expected);
});

/** All roles in relation to a room, and their identities for the policy. */
const ROLES = ["owner", "admin", "member", "viewer", "stranger", "guest", "boss", "operator"] as const;

/** REST actions in a room, with the destructive ones last. */
const ROOM_ACTIONS: readonly (readonly [
	action: Action | "send away",
	method: string,
	path: string,
	body?: object,
])[] = [
	["see", "GET", ""],
	["see", "GET", "/members"],
	["change", "PATCH", "", { name: "Other" }],
	["change", "POST", "/code"],
	["promote", "PUT", "/members/VICTIM", { role: "member" }],
	["send away", "DELETE", "/members/VICTIM"],
	["delete", "DELETE", ""],
];

it("includes a room's REST routes and channel, unless `may` allows them", async () => {
	const browsers = new Map<string, BrowserSession>([["boss", boss]]);
	for (const name of ["owner", "admin", "member", "viewer", "stranger"])
		browsers.set(name, await person(name));
	const visitor = await guest();
	browsers.set("guest", visitor.browser);
	const secret = /^\S+/.exec(await server.cli("token", "create", "lab"))![0];
	const ids = new Map<string, string>();
	for (const [name, browser] of browsers) ids.set(name, await idOf(browser));
	const victim = await person("victim");
	const victimId = await idOf(victim);
	const owner = browsers.get("owner")!;

	const found: string[] = [];
	const expected: string[] = [];
	for (const is_public of [true, false]) {
		for (const name of ROLES) {
			const { id, join_code } = (await owner.post("/api/rooms", { name: "Stage", is_public })).body.room;
			const members: RoomResource["members"] = new Map([
				[ids.get("owner")!, "owner"],
				...(["admin", "member", "viewer"] as const).map((role) => [ids.get(role)!, role] as const),
				[victimId, "member"],
			]);
			for (const role of ["admin", "member", "viewer"]) {
				await browsers.get(role)!.post("/api/rooms/join", { code: join_code });
				await owner.send("PUT", `/api/rooms/${id}/members/${ids.get(role)}`, { role });
			}
			await victim.post("/api/rooms/join", { code: join_code });
			const room: RoomResource = { kind: "room", id, isPublic: is_public, members };
			const who = identityOf(name, ids.get(name) ?? "");
			const note = (what: string, is: unknown, should: unknown) => {
				const line = `${is_public ? "public" : "private"}, ${name}: ${what}`;
				found.push(`${line}: ${is}`);
				expected.push(`${line}: ${should}`);
			};

			const browser = browsers.get(name);
			const token =
				browser === undefined ? secret : name === "guest" ? visitor.token : await deviceToken(browser);
			const socket = await RawSocket.open(
				server.socketUrl(`vsn=2.0.0&token=${encodeURIComponent(token)}`),
				2,
			);
			const topic = `room:${id}`;
			const join = outcome(await socket.ask({ topic, event: "phx_join", ref: "1", joinRef: "1" }));
			note("join", statusOf(join), may(who, "see", room) ? "ok" : "error");
			if (statusOf(join) === "ok") {
				const look = { topic, event: "look", payload: { panel: "ecg" }, ref: "2", joinRef: "1" };
				const looked = outcome(await socket.ask(look));
				note("look", statusOf(looked), may(who, "take part", room) ? "ok" : "error");
			}
			await socket.close();

			const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
			for (const [action, method, rest, body] of ROOM_ACTIONS) {
				const path = `/api/rooms/${id}${rest.replace("VICTIM", victimId)}`;
				const init = { method, headers, ...(body && { body: JSON.stringify(body) }) };
				const { status } = await server.request(path, init);
				const isAllowed =
					action === "send away" ? mayRemoveMember(who, victimId, room) : may(who, action, room);
				note(`${method} ${rest}`, status, isAllowed ? 200 : may(who, "see", room) ? 403 : 404);
			}
		}
	}
	expect(found).toEqual(expected);
});

const statusOf = (outcome: unknown): string | undefined => Object.keys(outcome as object)[0];

function identityOf(name: (typeof ROLES)[number], id: string): Identity {
	if (name === "operator") return { kind: "token", name };
	if (name === "guest") return { kind: "guest", id, name };
	return { kind: "token", name, person: { id, role: name === "boss" ? "admin" : "user" } };
}
