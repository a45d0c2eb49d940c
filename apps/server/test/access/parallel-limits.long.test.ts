import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { type Answer, BrowserSession, register } from "../harness/browser-session.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

/** Each test sends this many requests in parallel, with room for `FREE` of them. */
const PARALLEL = 12;
const FREE = 3;
const SENSORS = 63;

const dataDir = temporaryDirectory();
let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch({
		...AUTH_REQUIRED,
		DATA_DIR: dataDir,
		GUEST_QUOTA_SENSORS: String(FREE),
		QUOTA_SENSORS: String(SENSORS),
		GUEST_QUOTA_SIGNALS: "10",
	});
});
afterAll(() => server?.stop());

const times = <T>(count: number, task: (n: number) => Promise<T>): Promise<T[]> =>
	Promise.all(Array.from({ length: count }, (_, n) => task(n)));

/** Sends parallel requests, and counts their outcomes by error code. */
async function outcomes(send: (n: number) => Promise<Answer>): Promise<Record<string, number>> {
	const counts: Record<string, number> = {};
	for (const { body } of await times(PARALLEL, send))
		counts[body.error ?? "ok"] = (counts[body.error ?? "ok"] ?? 0) + 1;
	return counts;
}

const limitedBy = (code: string, free = FREE) => ({ ok: free, [code]: PARALLEL - free });

/** Fills a table up to `FREE` rows below its limit. The server has not cached these rows, as if another node wrote them. */
const fill = (limit: number, table: string, values: string) =>
	queryDatabase(dataDir, `insert into ${table} select ${values} from generate_series(1, ${limit - FREE}) n`);

it("limits the rooms that a person creates, restores or receives", async () => {
	const [ann, ben] = [await Caller.user(server), await Caller.user(server)];
	const deleted = await ann.room();
	await ann.ok("DELETE", deleted.path);
	await fill(
		200,
		"rooms (id, owner_id, name, join_code)",
		`gen_random_uuid(), '${ann.id}', 'R', 'code' || n`,
	);
	expect(await outcomes(() => ann.send("POST", "/api/rooms", { name: "R" }))).toEqual(limitedBy("room_full"));
	expect((await ann.send("POST", `${deleted.path}/restore`)).body.error).toBe("room_full");
	const { path } = await ben.room(ann);
	expect((await ben.send("PUT", `${path}/members/${ann.id}`, { role: "owner" })).body.error).toBe(
		"room_full",
	);
});

it("limits recordings and sessions together", async () => {
	const ann = await Caller.user(server);
	await ann.feed("recorded");
	const rooms = await times(PARALLEL / 2, () => ann.room());
	await fill(
		10_000,
		"recordings (id, owner_id, name, sensors, from_at, to_at)",
		`gen_random_uuid(), '${ann.id}', 'R', '[]', now() - interval '2 days', now() - interval '1 day'`,
	);
	const start = (n: number) =>
		n % 2 === 0
			? ann.send("POST", `${rooms[n / 2]!.path}/sessions`, { name: "S", plan: [{ name: "Rest" }] })
			: ann.send("POST", "/api/recordings", { name: "R", sensors: ["recorded"] });
	expect(await outcomes(start)).toEqual(limitedBy("too_many_recordings"));
});

it("limits thresholds", async () => {
	const ann = await Caller.user(server);
	await ann.feed("watched");
	const add = () =>
		ann.send("POST", "/api/me/thresholds", { sensor_id: "watched", attribute_id: "heartrate", above: 100 });
	await times(100 - FREE, add);
	expect(await outcomes(add)).toEqual(limitedBy("too_many_thresholds"));
});

it("limits mappings, and maps a signal only once", async () => {
	const ann = await Caller.user(server);
	const add = (sensor_id: string) =>
		ann.send("POST", "/api/message-mappings", { topic: "t", path: "$.x", sensor_id, attribute_id: "x" });
	expect(await outcomes(() => add("same"))).toEqual(limitedBy("signal_already_mapped", 1));
	await fill(
		1_000 - 1,
		"message_mappings (id, owner_id, topic, path, sensor_id, attribute_id)",
		`gen_random_uuid(), '${ann.id}', 't', '$', 's', 'a' || n`,
	);
	expect(await outcomes((n) => add(`mapped-${n}`))).toEqual(limitedBy("too_many_mappings"));
});

it("limits the links at both ends, and allows replacing one at the limit", async () => {
	const ann = await Caller.user(server);
	await ann.feed("hub");
	await times(50 + PARALLEL, (n) => ann.feed(`spoke-${n}`));
	const link = (n: number, relation = "pair") =>
		ann.send("PUT", `/api/sensors/${n % 2 ? `hub/links/spoke-${n}` : `spoke-${n}/links/hub`}`, { relation });
	await times(50 - FREE, link);
	expect(await outcomes((n) => link(50 + n))).toEqual(limitedBy("conflict"));
	expect((await link(0, "source")).status).toBe(200);
});

it("limits annotations", async () => {
	const ann = await Caller.user(server);
	const { id, path } = await ann.room();
	await fill(
		10_000,
		"room_annotations (id, room_id, author_id, author_name, type, at, audience)",
		`gen_random_uuid(), '${id}', '${ann.id}', 'Ann', 'marker', now(), 'author'`,
	);
	const add = () => ann.send("POST", `${path}/annotations`, { at: Date.now(), audience: "author" });
	expect(await outcomes(add)).toEqual(limitedBy("room_full"));
});

it("limits sensors", async () => {
	const gil = await Caller.guest(server);
	const feed = (n: number) => gil.send("POST", `/api/sensors/new-${n}/data`, { x: 1 });
	expect(await outcomes(feed)).toEqual(limitedBy("quota_exceeded"));
});

it("limits the sensors that a user accepts, and keeps the rejected offers", async () => {
	const [ann, ben] = [await Caller.user(server), await Caller.user(server)];
	await times(SENSORS - FREE, (n) => ben.feed(`own-${n}`));
	await times(PARALLEL, (n) => ann.feed(`offered-${n}`));
	const { sensors } = await ann.ok("GET", "/api/sensors");
	for (const { sensor_id } of sensors)
		await ann.ok("PUT", `/api/sensors/${sensor_id}/offer`, { email: ben.email });
	const accept = (n: number) => ben.send("POST", `/api/me/offers/${sensors[n].sensor_id}`, { take: true });
	expect(await outcomes(accept)).toEqual(limitedBy("quota_exceeded"));
	expect((await ben.ok("GET", "/api/me/offers")).offers).toHaveLength(PARALLEL - FREE);
});

it("limits the sensors that a user gets from guests", async () => {
	const account = await register(server, "merger@example.org");
	const user = new Caller(server, decodeURIComponent(account.cookies.get("sensocto.session_token")!));
	await times(SENSORS - FREE, (n) => user.feed(`merger-${n}`));
	const browsers = await times(PARALLEL, async (n) => {
		const browser = new BrowserSession(server);
		const guest = new Caller(server, (await browser.post("/api/auth/guest", { name: "Gil" })).body.token);
		await guest.feed(`merged-${n}`);
		for (const [name, value] of account.cookies) browser.cookies.set(name, value);
		return browser;
	});
	expect(await outcomes((n) => browsers[n]!.post("/api/me/merge-guest"))).toEqual(
		limitedBy("quota_exceeded"),
	);
});

it("limits access tokens", async () => {
	const ann = await Caller.user(server);
	await fill(
		10_000,
		"tokens (id, token_hash, purpose, subject, owner_id, expires_at)",
		`gen_random_uuid(), sha256(n::text::bytea), 'api', 'T', '${ann.id}', now() + '1 day'`,
	);
	const create = () => ann.send("POST", "/api/me/tokens", { name: "T" });
	expect(await outcomes(create)).toEqual(limitedBy("quota_exceeded"));
});

it("limits the signals that devices declare when they join", async () => {
	const gil = await Caller.guest(server);
	const socket = await gil.socket();
	const attributes = Object.fromEntries([..."abcdef"].map((id) => [id, { attribute_type: "numeric" }]));
	const replies = await times(FREE, (n) => push(socket, `sensor:declared-${n}`, "phx_join", { attributes }));
	expect(replies.map(({ error }) => error?.reason).sort()).toEqual([
		"quota_exceeded",
		"quota_exceeded",
		undefined,
	]);
	await socket.close();
});
