import type {
	GuidedSession,
	MessageMapping,
	Threshold as ThresholdAnswer,
	UnrecognisedMessage,
} from "@sensocto/protocol/schemas";
import { chosenSeed } from "@sensocto/testkit";
import fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, mailsTo, push } from "./harness/access-fixture.ts";
import { AccessModel } from "./harness/access-model.ts";
import type { Answer } from "./harness/browser-session.ts";
import { type Deployment, oneServer, twoNodes } from "./harness/deployments.ts";
import { MqttSubscriber, SampleStream } from "./harness/live-clients.ts";

/** `npm run fuzz` takes more steps. Each run has another seed. */
const STEPS = Number(process.env.ACCESS_STEPS ?? 22);
const NAMES = ["host", "ann", "bob", "gil"];
const GUEST = "gil";
const WITHIN = { timeout: 20_000, interval: 100 };

const model = new AccessModel(NAMES);
const callers = new Map<string, Caller>();
const rooms: { id: string; code: string; path: string }[] = [];
/** The steps in which each sensor got a sample, whose value is the step's number. */
const fed = new Map(NAMES.map((name) => [name, [] as number[]]));
const thresholds = new Set<string>();
const log: string[] = [];
let rig: Deployment;
let operator: Caller;
let step = 0;
let session: GuidedSession;
let sessionStep = 0;

const as = (name: string) => callers.get(name)!;
const isActive = (name: string) => !model.people.get(name)!.isBanned;

beforeAll(async () => {
	rig = await (process.env.ACCESS_CLUSTER ? twoNodes : oneServer)({ ...AUTH_REQUIRED, MQTT_PORT: "0" });
	operator = await Caller.operator(rig.server);
	for (const name of NAMES)
		callers.set(name, await Caller[name === GUEST ? "guest" : "user"](rig.server, name));
	await as(GUEST).ok("POST", "/api/me/remember");
	for (const caller of [operator, ...NAMES.filter((name) => name !== GUEST).map(as)])
		await caller.ok("POST", "/api/message-mappings", {
			topic: "/api/sensors/unread/data",
			path: "$",
			sensor_id: `mapped-${caller.id}`,
			attribute_id: "value",
		});
	for (const _ of model.rooms) {
		const room = await as("host").room();
		rooms.push(room);
		for (const audience of ["room", "hosts", "author"])
			await as("host").ok("POST", `${room.path}/annotations`, { at: 1, audience, data: { text: audience } });
	}
});
afterAll(() => rig?.dispose());

interface Choice {
	name: string;
	index: number;
	pick: number;
}

/** A request, whether the model allows it, and its effect on the model. Undefined if it does not apply now. */
type Plan =
	| { by: Caller; request: [string, string, object?]; allowed?: boolean; apply: (body: never) => unknown }
	| undefined;

function planOf(kind: string, { index, name, pick }: Choice): Plan {
	const [room, real, person, by, host] = [
		model.rooms[index]!,
		rooms[index]!,
		model.people.get(name)!,
		as(name),
		as("host"),
	];
	const oneOf = <T>(...values: T[]): T => values[pick % values.length]!;
	const isOther = name !== "host" && room.roles.has(name);
	const account = `/api/admin/resources/users/${by.id}`;
	const hasAccount = name !== "host" && name !== GUEST;
	const settings = (body: object, change: object): Plan => ({
		by: host,
		request: ["PATCH", real.path, body],
		apply: () => {
			const wasPublic = room.isPublic;
			Object.assign(room, change);
			if (wasPublic && !room.isPublic) room.revokeTickets();
			if (!room.isPublic) room.uninvited.clear();
			// The host's own sensor follows a setting that asks for more than the host agreed to.
			const own = room.shares.get("host");
			const order = ["hosts", "members", "public"];
			if (
				own &&
				(["live", "history"] as const).some(
					(what) => order.indexOf(own[what]) < order.indexOf(room.terms[what]),
				)
			)
				Object.assign(own, room.terms);
		},
	});
	const share = room.shares.get(name);
	const sharing = `/api/sensors/${name}/rooms/${real.id}`;
	const reveal = () => {
		if (person.visibility === "private") person.visibility = "room";
	};
	const ticket = room.tickets.at(-1);
	if (!isActive(name))
		return {
			by: operator,
			request: ["PATCH", account, { banned: false }],
			apply: () => (person.isBanned = false),
		};
	switch (kind) {
		case "join":
			return {
				by,
				request: ["POST", "/api/rooms/join", { code: real.code }],
				allowed: room.mayJoin(name, true),
				apply: () => room.join(name, true, "member"),
			};
		case "join without a code":
			return {
				by,
				request: ["POST", `${real.path}/join`],
				allowed: model.seesRoom(name, room) && room.mayJoin(name, false),
				apply: () => room.join(name, false, "member"),
			};
		case "join by ticket":
			return (
				ticket && {
					by,
					request: ["POST", "/api/rooms/join-ticket", { ticket: ticket.text }],
					allowed: ticket.isValid && room.mayJoin(name, false),
					apply: () => room.join(name, false, "viewer"),
				}
			);
		case "issue a ticket":
			return {
				by,
				request: ["GET", `${real.path}/ticket`],
				allowed: model.seesRoom(name, room),
				apply: ({ encoded }) =>
					(room.tickets = [...room.tickets.slice(-2), { issuer: name, text: encoded, isValid: true }]),
			};
		case "leave":
			return isOther
				? { by, request: ["POST", `${real.path}/leave`], apply: () => room.leave(name) }
				: undefined;
		case "remove":
			return isOther
				? {
						by: host,
						request: ["DELETE", `${real.path}/members/${by.id}`],
						apply: () => [room.leave(name), room.removedAt.set(name, room.codeVersion), room.revokeTickets()],
					}
				: undefined;
		case "change role": {
			const role = oneOf("viewer" as const, "member" as const, "admin" as const);
			return isOther
				? {
						by: host,
						request: ["PUT", `${real.path}/members/${by.id}`, { role }],
						apply: () => room.roles.set(name, role),
					}
				: undefined;
		}
		case "renew the code":
			return {
				by: host,
				request: ["POST", `${real.path}/code`],
				apply: ({ join_code }) => {
					real.code = join_code;
					room.codeVersion++;
					room.revokeTickets();
				},
			};
		case "public or private":
			return settings({ is_public: !room.isPublic }, { isPublic: !room.isPublic });
		case "audiences": {
			const [live, history] = oneOf(
				["everyone", "everyone"],
				["everyone", "hosts"],
				["hosts", "everyone"],
				["everyone", "everyone"],
			);
			return settings({ live_audience: live, history_audience: history }, { live, history });
		}
		case "add the sensor":
			return {
				by,
				request: ["POST", `${real.path}/sensors/${name}`],
				allowed: person.isAdmin || (room.roles.get(name) ?? "viewer") !== "viewer",
				apply: () => [reveal(), room.shares.set(name, share ?? { ...room.terms, from: step })],
			};
		case "take the sensor out":
			return { by, request: ["DELETE", sharing], apply: () => room.shares.delete(name) };
		case "agree":
			return {
				by,
				request: ["PATCH", sharing, { agree: true }],
				allowed: share !== undefined,
				apply: () => [reveal(), Object.assign(share!, room.terms)],
			};
		case "share all history":
			return {
				by,
				request: ["PATCH", sharing, { history: "all" }],
				allowed: share !== undefined,
				apply: () => (share!.from = 0),
			};
		case "visibility": {
			const visibility = oneOf("private" as const, "room" as const, "public" as const, "room" as const);
			return {
				by,
				request: ["PATCH", `/api/sensors/${name}`, { visibility }],
				apply: () => (person.visibility = visibility),
			};
		}
		case "ban":
			return hasAccount
				? {
						by: operator,
						request: ["PATCH", account, { banned: true }],
						apply: () => (person.isBanned = true),
					}
				: undefined;
		case "promote or demote":
			return hasAccount
				? {
						by: operator,
						request: ["PATCH", account, { role: person.isAdmin ? "user" : "admin" }],
						apply: () => (person.isAdmin = !person.isAdmin),
					}
				: undefined;
		default:
			throw new Error(kind);
	}
}

const KINDS = [
	"join",
	"join",
	"join without a code",
	"join by ticket",
	"issue a ticket",
	"leave",
	"remove",
	"change role",
	"renew the code",
	"public or private",
	"audiences",
	"add the sensor",
	"add the sensor",
	"take the sensor out",
	"agree",
	"share all history",
	"visibility",
	"ban",
	"promote or demote",
];

async function perform(plan: NonNullable<Plan>, isOutage: boolean): Promise<void> {
	const recover = isOutage ? await rig.killDatabase() : undefined;
	const { body, status } = await plan.by.send(...plan.request);
	if (isOutage) {
		await recover!();
		await expect.poll(() => operator.status(`${rooms[0]!.path}/members`), WITHIN).toBe(200);
	}
	if (!isOutage || status !== 503) expect(status < 300, JSON.stringify(body)).toBe(plan.allowed ?? true);
	if (status < 300) plan.apply(body as never);
	model.settle();
}

async function restart(isKill: boolean): Promise<void> {
	await rig.restart(isKill);
	reconnect();
}

/** In a cluster, each caller gets a random node. */
function reconnect(): void {
	for (const caller of [operator, ...callers.values()]) caller.server = rig.server;
}

/** A revoked token must lose both REST access and its open socket. */
async function revokeToken(name: string): Promise<void> {
	if (name === GUEST || !isActive(name)) return;
	const { id, token } = await as(name).ok("POST", "/api/me/tokens", { name: "device" });
	const device = new Caller(rig.server, token);
	const socket = await device.socket();
	await as(name).ok("DELETE", `/api/me/tokens/${id}`);
	expect(await device.status(`/api/sensors/${name}`)).toBe(401);
	await socket.closed;
}

/** Feeds every sensor, which also raises an alarm on each threshold. */
async function feed(): Promise<void> {
	for (const owner of NAMES.filter(isActive)) {
		await as(owner).feed(owner, { count: step, level: 0, respiration: 1 });
		fed.get(owner)!.push(step);
	}
	for (const name of NAMES.filter((each) => each !== GUEST))
		for (const owner of NAMES.filter(
			(each) => model.sees(name, each) && !thresholds.has(`${name} ${each}`),
		)) {
			await as(name).ok("POST", "/api/me/thresholds", {
				sensor_id: owner,
				attribute_id: "level",
				above: 1,
				mail: true,
				offline: false,
				pause_s: 1,
			});
			thresholds.add(`${name} ${owner}`);
		}
	// A threshold whose owner has just regained access starts at the latest value, so its old alarm must end first.
	for (const name of NAMES.filter((each) => each !== GUEST && isActive(each))) {
		const ongoing = async () =>
			((await as(name).ok("GET", "/api/me/thresholds")).thresholds as ThresholdAnswer[]).filter(
				({ alarm, sensor_id }) =>
					alarm?.ended_at === null && isActive(sensor_id) && model.sees(name, sensor_id),
			);
		await expect.poll(ongoing, WITHIN).toEqual([]);
	}
	// An export waits until all samples are stored.
	await operator.ok("GET", `/api/export?sensors=${NAMES}`);
	for (const owner of NAMES.filter(isActive)) await as(owner).feed(owner, { level: 100 + step });
}

const idsOf = (sensors: { sensor_id: string }[]) =>
	sensors
		.map(({ sensor_id }) => sensor_id)
		.filter((id) => NAMES.includes(id))
		.sort();

async function checkRest(name: string, visible: string[]): Promise<void> {
	const caller = as(name);
	expect(idsOf((await caller.ok("GET", "/api/sensors")).sensors), "list").toEqual(visible);
	for (const owner of NAMES) {
		const [sees, from] = [visible.includes(owner), model.historyFrom(name, owner)];
		const readable = fed.get(owner)!.filter((each) => each >= from);
		const history = await caller.send("GET", `/api/sensors/${owner}/attributes/count/history?from=0`);
		expect(history.body.v ?? history.status, `history of ${owner}`).toEqual(sees ? readable : 404);
		const file = await caller.send("GET", `/api/export?sensors=${owner}&attributes=count`);
		const values =
			file.status === 200
				? (file.body as string)
						.split(/\r?\n/)
						.filter((line) => line.startsWith("20"))
						.map((line) => Number(line.split(",").at(-1)))
				: [];
		expect(values, `export of ${owner}`).toEqual(readable);
		const hrv = await caller.send("GET", `/api/sensors/${owner}/analysis/hrv?attribute=count`);
		// 422 says that the signal is no ECG, which only a caller who may read it is told.
		expect(hrv.status, `analysis of ${owner}`).toBe(
			sees ? (from === Number.POSITIVE_INFINITY ? 403 : 422) : 404,
		);
		if (owner !== name) {
			const synchrony = await caller.status(`/api/analysis/synchrony?sensors=${name},${owner}&from=0&to=1`);
			expect(synchrony, `synchrony with ${owner}`).toBe(hrv.status === 422 ? 200 : hrv.status);
		}
		const found = JSON.stringify(await caller.ok("GET", `/api/search?q=${owner}`));
		expect(found.includes(`/sensors/${owner}"`), `search for ${owner}`).toBe(sees);
	}
	for (const [index, room] of model.rooms.entries()) {
		const { body } = await caller.send("GET", `${rooms[index]!.path}/annotations?to=1000`);
		const seesAll = name === "host" || model.people.get(name)!.isAdmin;
		const expected = seesAll ? ["author", "hosts", "room"] : room.isHost(name) ? ["hosts", "room"] : ["room"];
		expect(
			body.annotations?.map(({ data }: { data: { text: string } }) => data.text).sort(),
			"notes",
		).toEqual(model.seesRoom(name, room) ? expected : undefined);
		const annotated = await caller.send("GET", `${rooms[index]!.path}/annotated-sensors?at=${Date.now()}`);
		expect(annotated.status, "annotated sensors").toBe(model.seesRoom(name, room) ? 200 : 404);
		for (const owner of annotated.body.sensors ?? [])
			expect(model.historyFrom(name, owner), `annotated ${owner}`).toBeLessThan(Number.POSITIVE_INFINITY);
	}
}

/** A session lists only the sensors whose history the caller may read. */
async function checkSession(name: string): Promise<void> {
	const { body, status } = await as(name).send("GET", `/api/sessions/${session.id}`);
	const recorded = sensorsOf(session);
	expect(status, "session").toBe(
		model.seesRoom(name, model.rooms[0]!) || recorded.includes(name) ? 200 : 404,
	);
	if (status !== 200) return;
	// A sensor whose shared history starts after the session is not listed.
	expect(sensorsOf(body.session), "participants").toEqual(
		recorded.filter((owner) => model.historyFrom(name, owner) <= sessionStep),
	);
}

/** A report has all readable participants for a host, and only the caller for anyone else. */
async function checkReport(name: string): Promise<void> {
	const path = `/api/reports/${session.id}`;
	const recorded = sensorsOf(session);
	const { body, status } = await as(name).send("GET", path);
	expect(status, "report").toBe(model.seesRoom(name, model.rooms[0]!) || recorded.includes(name) ? 200 : 404);
	if (status !== 200) return;
	const readable = recorded.filter((owner) => model.historyFrom(name, owner) <= sessionStep);
	const isHost = model.people.get(name)!.isAdmin || model.rooms[0]!.isHost(name);
	const shown = readable.filter((owner) => isHost || owner === name);
	expect(body.report.sensors.sort(), "people in the report").toEqual(shown);
	expect(body.report.synchrony.length, "group in the report").toBe(readable.length > 1 ? 1 : 0);
	for (const owner of recorded.filter((each) => !shown.includes(each)))
		for (const part of ["/csv", "/comparison"])
			expect(await as(name).status(`${path}${part}?person=${as(owner).id}`), `${part} of ${owner}`).toBe(404);
}

const sensorsOf = ({ participants }: GuidedSession): string[] =>
	participants.flatMap(({ sensors }) => sensors).sort();

/** Records a session of the first room with everyone's sensor. */
async function recordSession(): Promise<void> {
	const path = `${rooms[0]!.path}/sessions`;
	const { id } = (await as("host").ok("POST", path, { name: "Session", plan: [{ name: "phase" }] })).session;
	const read = async () => sensorsOf((await operator.ok("GET", `/api/sessions/${id}`)).session);
	await expect.poll(read, WITHIN).toEqual(NAMES.toSorted());
	session = (await as("host").ok("PATCH", `${path}/${id}`, { ended: true })).session;
	sessionStep = step;
}

/** Unrecognised messages and mappings are visible to their owner. Those of the server are visible to admins. */
async function checkMessages(name: string): Promise<void> {
	const caller = as(name);
	const { isAdmin } = model.people.get(name)!;
	const { mappings } = await caller.ok("GET", "/api/message-mappings");
	expect(
		mappings.map(({ sensor_id }: MessageMapping) => sensor_id),
		"mappings",
	).toEqual([...(isAdmin ? ["mapped-"] : []), ...(name === GUEST ? [] : [`mapped-${caller.id}`])]);
	for (const sender of [operator, caller])
		await sender.send("POST", "/api/sensors/stray/data", `from ${sender.id}.`);
	const { messages } = await caller.ok("GET", "/api/unrecognised-messages");
	expect(new Set(messages.map(({ fields }: UnrecognisedMessage) => fields[0]!.sample)), "messages").toEqual(
		new Set([`from ${caller.id}.`, ...(isAdmin ? ["from ."] : [])]),
	);
	if (isAdmin) return;
	const [foreign] = (await operator.ok("GET", "/api/message-mappings")).mappings;
	expect((await caller.send("DELETE", `/api/message-mappings/${foreign.id}`)).status).toBe(
		name === GUEST ? 403 : 404,
	);
	expect(
		(await caller.send("POST", "/api/message-mappings", { ...foreign, attribute_id: "other" })).status,
	).toBe(403);
}

/** A link signs its holder in as the guest, so its creator must already see all that the guest has. */
async function checkDeviceLink(name: string): Promise<void> {
	const { isAdmin } = model.people.get(name)!;
	const joined = model.rooms.filter(({ roles }) => roles.has(GUEST));
	const readsAll = model.historyFrom(name, GUEST) <= fed.get(GUEST)![0]!;
	const seesAll = isAdmin || (readsAll && joined.every((room) => room.isHost(name)));
	for (const [index, room] of model.rooms.entries()) {
		const { status } = await as(name).send(
			"POST",
			`${rooms[index]!.path}/members/${as(GUEST).id}/device-link`,
		);
		if (!seesAll || !joined.includes(room)) expect([403, 404], "device link").toContain(status);
		else if (isAdmin) expect(status, "device link").toBe(200);
	}
}

async function checkReplay(name: string, owner: string): Promise<void> {
	const first = fed.get(owner)!.find((each) => each >= model.historyFrom(name, owner));
	const { body, status } = await as(name).send("POST", "/api/replays", { sensors: [owner], speed: 1 });
	expect(status === 200, `replay of ${owner}`).toBe(first !== undefined);
	if (first === undefined) return;
	await as(name).ok("DELETE", `/api/replays/${body.replay.id}`);
	const { dt, t0, v } = await operator.ok("GET", `/api/sensors/${owner}/attributes/count/history?from=0`);
	expect(
		Math.abs(Date.parse(body.replay.from) - t0 - dt[v.indexOf(first)]),
		"start of the replay",
	).toBeLessThan(5);
}

async function checkChannels(name: string, visible: string[]): Promise<void> {
	const socket = await as(name).socket();
	const payloads = (event: string) =>
		socket.received.all
			.filter((message) => message.event === event)
			.map(({ payload }) => payload as Answer["body"]);
	for (const [index, room] of model.rooms.entries())
		for (const topic of ["doc", "room"])
			expect("ok" in (await push(socket, `${topic}:${rooms[index]!.id}`, "phx_join")), topic).toBe(
				model.seesRoom(name, room),
			);
	for (const [index, room] of model.rooms.entries())
		expect("ok" in (await push(socket, `call:${rooms[index]!.id}`, "phx_join")), "call").toBe(
			model.people.get(name)!.isAdmin || (room.roles.get(name) ?? "viewer") !== "viewer",
		);
	await push(socket, "viewer:model", "phx_join", { encoding: "columns" });
	await push(socket, "viewer:model", "subscribe", {
		subscriptions: NAMES.map((sensor_id) => ({ sensor_id, attribute_id: "count" })),
		seed_ms: 600_000,
	});
	await push(socket, "viewer:model", "synchrony", { kinds: ["respiration"] });
	const received = () => Object.assign({}, ...payloads("sensor_batch").map(({ columns }) => columns));
	// The seed of a sensor on another node follows the reply.
	await expect
		.poll(() => Object.keys(received()), WITHIN)
		.toEqual(expect.arrayContaining(visible.filter(isActive)));
	const seeds = received();
	expect(
		Object.keys(seeds).filter((id) => !visible.includes(id)),
		"streams",
	).toEqual([]);
	for (const owner of visible.filter(isActive)) {
		// The newest sample counts as live.
		const from = Math.min(step, model.historyFrom(name, owner));
		expect(seeds[owner].count.v.at(-1), `stream of ${owner}`).toBe(step);
		expect(seeds[owner].count.v[0], `seed of ${owner}`).toBeGreaterThanOrEqual(from);
	}
	await expect
		.poll(() => idsOf(payloads("synchrony").at(-1)?.members ?? []).filter(isActive), WITHIN)
		.toEqual(visible.filter(isActive));
	await socket.close();
}

/** The last values that `GET /api/stream` and an MQTT wildcard deliver. */
async function checkLiveValues(name: string, visible: string[]): Promise<void> {
	const { server, token } = as(name);
	const subscriber = await MqttSubscriber.open(
		`ws://127.0.0.1:${server.port}/mqtt`,
		["sensocto/+/count"],
		token,
	);
	for (const owner of NAMES) {
		const stream = await SampleStream.open(server, `sensors=${owner}&attributes=count`, token);
		expect(stream.status, `stream of ${owner}`).toBe(visible.includes(owner) ? 200 : 404);
		if (stream.status === 200 && isActive(owner)) {
			await expect.poll(() => stream.values.at(-1), WITHIN).toBe(step);
			expect(stream.values, `streamed past of ${owner}`).toEqual([step]);
			await expect.poll(() => subscriber.values(`sensocto/${owner}/count`), WITHIN).toEqual([step]);
		}
		stream.close();
	}
	await subscriber.close();
	const owners = subscriber.messages.map(({ topic }) => topic.split("/")[1]!);
	expect(
		owners.filter((id) => NAMES.includes(id) && !visible.includes(id)),
		"MQTT",
	).toEqual([]);
}

async function checkMail(): Promise<void> {
	const delivered = async () => {
		const pairs: string[] = [];
		for (const name of NAMES.filter((each) => each !== GUEST))
			for (const mail of await mailsTo(rig.server, as(name).email))
				if (mail.includes(` is ${100 + step},`)) pairs.push(`${name} ${mail.split(":")[0]}`);
		return [...new Set(pairs)].sort();
	};
	const expected = [...thresholds].filter(
		(pair) => model.sees(...(pair.split(" ") as [string, string])) && isActive(pair.split(" ")[1]!),
	);
	await expect.poll(delivered, WITHIN).toEqual(expected.sort());
}

async function checkAll({ name: replayer, pick }: Choice): Promise<void> {
	await Promise.all(
		NAMES.map(async (name) => {
			if (!isActive(name)) return expect(await as(name).status("/api/sensors")).toBe(401);
			const visible = NAMES.filter((owner) => model.sees(name, owner)).sort();
			await Promise.all([
				checkRest(name, visible),
				checkChannels(name, visible),
				checkLiveValues(name, visible),
				checkMessages(name),
				checkDeviceLink(name),
				checkSession(name),
				checkReport(name),
			]).catch((error: Error) => {
				error.message = `as ${name}: ${error.message}`;
				throw error;
			});
		}),
	);
	await checkMail();
	if (replayer !== GUEST && isActive(replayer)) await checkReplay(replayer, NAMES[pick % NAMES.length]!);
	for (const { isValid, text } of model.rooms.flatMap(({ tickets }) => tickets))
		expect((await operator.ok("POST", "/api/rooms/verify-ticket", { ticket: text })).valid, "ticket").toBe(
			isValid,
		);
}

it(
	"agrees with the reference model on every way of reading, after each of a series of random operations",
	async () => {
		const operation = fc.record({
			kind: fc.constantFrom(...KINDS),
			name: fc.constantFrom(...NAMES),
			index: fc.constantFrom(0, 0, 0, 1),
			pick: fc.nat(1_000),
			fault: fc.nat(24),
		});
		const seed = chosenSeed(undefined);
		// Random operations on an empty room would mostly be rejected.
		const opening = NAMES.flatMap((name) =>
			["join", "add the sensor"].map((kind) => ({ kind, name, index: 0, pick: 0, fault: 24 })),
		);
		await feed();
		for (const [number, choice] of [
			...opening,
			...fc.sample(operation, { seed, numRuns: 3 * STEPS, unbiased: true }),
		].entries()) {
			const plan = planOf(choice.kind, choice);
			if (plan === undefined) continue;
			if (++step > STEPS) break;
			const fault = ["outage", "restart", "kill", "revocation"][choice.fault];
			log.push(
				`${step}: ${choice.name}: ${plan.request[0]} ${plan.request[1]} ${JSON.stringify(plan.request[2] ?? {})} ${fault ?? ""}`,
			);
			try {
				await perform(plan, fault === "outage");
				if (fault === "restart" || fault === "kill") await restart(fault === "kill");
				if (fault === "revocation") await revokeToken(choice.name);
				reconnect();
				await feed();
				reconnect();
				if (number === opening.length - 1) await recordSession();
				if (number >= opening.length - 1) await checkAll(choice);
			} catch (error) {
				(error as Error).message += `\nseed ${seed}, after:\n${log.join("\n")}`;
				throw error;
			}
		}
	},
	60_000 + STEPS * 30_000,
);
