import { SYNCHRONY_KINDS } from "@sensocto/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { DeclaredRoute } from "../../src/web/http/route-declarations.ts";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import type { Answer } from "../harness/browser-session.ts";
import { SampleStream } from "../harness/live-clients.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let operator: Caller;
let host: Caller;
let ann: Caller;
let room: Awaited<ReturnType<Caller["room"]>>;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	[operator, host, ann] = await Promise.all([
		Caller.operator(server),
		Caller.user(server, "Host"),
		Caller.user(server, "Ann"),
	]);
	room = await host.room(ann);
});
afterAll(() => server?.stop());

const entries = async (): Promise<Answer["body"][]> =>
	(await operator.ok("GET", "/api/admin/resources/audit_log?limit=200")).rows.map(
		({ values }: Answer["body"]) => values,
	);

/** Returns the readers of one of Ann's sensors, as My data lists them. */
const readersOf = async (sensorId: string): Promise<string[]> =>
	(await ann.ok("GET", "/api/me/data")).reads
		.filter(({ sensor_id }: Answer["body"]) => sensor_id === sensorId)
		.map(({ action, reader }: Answer["body"]) => `${reader}: ${action}`)
		.sort();

/** Creates a sensor of Ann with three samples, and shares all of its history with the room. */
async function share(sensorId: string, data?: string): Promise<void> {
	const rows = [3, 2, 1].map((ago) => `${Date.now() - 1_000 * ago},${60 + ago}`);
	await ann.feed(sensorId, data ?? `time,heartrate\n${rows.join("\n")}`);
	await ann.ok("POST", `${room.path}/sensors/${sensorId}`, { history: "all" });
}

async function view(caller: Caller, join: object = {}) {
	const socket = await caller.socket();
	await push(socket, "viewer:v", "phx_join", { encoding: "columns", directory: false, ...join });
	return {
		socket,
		send: (event: string, payload: object) => push(socket, "viewer:v", event, payload),
		received: (event: string, text: string) =>
			socket.received.find((m) => m.event === event && JSON.stringify(m.payload).includes(text), text),
	};
}

describe("the audit log", () => {
	it("has an action or a fitting exemption for every changing route", async () => {
		const routes: DeclaredRoute[] = (await operator.ok("GET", "/api/admin/routes")).routes;
		expect(routes).toContainEqual(expect.objectContaining({ url: "/health/live", hidden: true }));
		const unaudited = routes.filter(
			({ audit, method, permission }) =>
				!["GET", "HEAD"].includes(method) &&
				/^(sensor|room|operations):/.test(permission) &&
				typeof audit === "object" &&
				"exempt" in audit,
		);
		expect(unaudited.map(({ method, url }) => `${method} ${url}`).sort()).toEqual([
			"PATCH /api/rooms/:id/annotations/:annotation",
			"POST /api/rooms/:id/annotations",
			// It uses POST for its body, and changes nothing.
			"POST /api/sensors/:id/recipe/preview",
			// It stores only that the caller was there.
			"PUT /api/rooms/:id/sessions/:session/attendance",
		]);
		expect(await ann.status("/api/admin/routes")).toBe(403);
	});

	it("records the deletion of samples, of a signal and of a sensor", async () => {
		await ann.feed("deleted", { heartrate: 60, temperature: 20, humidity: 50 });
		await ann.ok("DELETE", "/api/sensors/deleted/samples?attribute=heartrate&from=1000");
		await ann.ok("DELETE", "/api/sensors/deleted/data?attribute=temperature");
		const actions = async () => (await entries()).filter(({ entity_id }) => entity_id === "deleted");
		for (const changes of [{ attribute: "heartrate", from: 1_000 }, { attribute: "temperature" }])
			await expect.poll(actions).toContainEqual(
				expect.objectContaining({
					actor: "Ann",
					action: "remove samples",
					changes: { ...changes, clock: "device" },
				}),
			);
		await ann.ok("DELETE", "/api/sensors/deleted");
		await expect.poll(actions).toContainEqual(expect.objectContaining({ actor: "Ann", action: "remove" }));
	});

	it("records that a guest deleted their data, without the name", async () => {
		await (await Caller.guest(server, "Zoe")).ok("POST", "/api/me/forget");
		await expect.poll(entries).toContainEqual(expect.objectContaining({ action: "delete the account" }));
		expect(JSON.stringify(await entries())).not.toContain("Zoe");
	});

	it("stores no secrets", async () => {
		await ann.feed("alarmed");
		const webhook = `${server.url}/hooks/s3cret`;
		await ann.ok("POST", "/api/me/thresholds?token=s3cret", {
			sensor_id: "alarmed",
			attribute_id: "heartrate",
			above: 200,
			webhook,
			webhook_body: '{"token": "s3cret"}',
			webhook_headers: { name: "s3cret" },
		});
		await expect
			.poll(async () => (await entries()).find(({ action }) => action === "set a threshold")?.changes)
			.toMatchObject({ sensor_id: "alarmed", above: 200, webhook: "(not logged)" });
		expect(JSON.stringify(await entries())).not.toMatch(new RegExp(`s3cret|${room.code}`));
	});
});

describe("My data", () => {
	it("lists a seed, also an admin's, but not a view of live values", async () => {
		await Promise.all([share("live"), share("seeded")]);
		const stream = await SampleStream.open(server, "sensors=live", host.token);
		await expect.poll(() => stream.values).toEqual([61]);
		for (const caller of [host, operator, ann]) {
			const viewer = await view(caller);
			await viewer.send("subscribe", { subscriptions: [{ sensor_id: "live" }] });
			await viewer.send("subscribe", { subscriptions: [{ sensor_id: "seeded" }], seed_ms: 60_000 });
			await viewer.received("sensor_batch", "63,62,61");
			await viewer.socket.close();
		}
		await expect.poll(() => readersOf("seeded")).toEqual(["Host: read history", "token lab: read history"]);
		expect(await readersOf("live")).toEqual([]);
		stream.close();
	});

	it("lists the samples that a hidden tab catches up on", async () => {
		await share("missed");
		const viewer = await view(host);
		await viewer.send("subscribe", { subscriptions: [{ sensor_id: "missed" }] });
		await viewer.send("attention", { epoch: 0, add: [], remove: [], hidden: true });
		for (const heartrate of [71, 72]) await ann.feed("missed", { heartrate });
		await viewer.send("attention", { epoch: 0, add: [], remove: [], hidden: false });
		await viewer.received("sensor_batch", "71,72");
		await expect.poll(() => readersOf("missed")).toEqual(["Host: read history"]);
		await viewer.socket.close();
	});

	it("lists the viewers of a replay as readers of the original", async () => {
		await share("original");
		const { replay } = await ann.ok("POST", "/api/replays", {
			sensors: ["original"],
			room_id: room.id,
			loop: true,
		});
		const stream = await SampleStream.open(server, `sensors=${replay.sensors[0].sensor_id}`, host.token);
		await expect.poll(() => readersOf("original")).toEqual(["Host: read history"]);
		stream.close();
		await ann.ok("DELETE", `/api/replays/${replay.id}`);
	});

	it("lists the synchrony trend", async () => {
		const now = Date.now();
		const breaths = Array.from({ length: 480 }, (_, n) => `${now - 120_000 + 250 * n},${Math.sin(n / 3)}`);
		const sensors = ["belt-1", "belt-2"];
		for (const sensor of sensors) await share(sensor, `time,respiration\n${breaths.join("\n")}`);
		const viewer = await view(host);
		await viewer.send("synchrony", { kinds: [...SYNCHRONY_KINDS], sensors });
		await viewer.received("synchrony", '"past"');
		for (const sensor of sensors) await expect.poll(() => readersOf(sensor)).toEqual(["Host: read history"]);
		await viewer.socket.close();
	});

	it("lists a request for earlier alerts, but not a page that only loads the directory", async () => {
		await share("unusual");
		// The detector needs plausible values first.
		let count = 0;
		const feed = () => ann.feed("unusual", { heartrate: count++ < 5 ? 61 : 999 });
		const alerts = async (caller: Caller) => (await caller.ok("GET", "/api/alerts?sensor_id=unusual")).alerts;
		await expect
			.poll(() => feed().then(() => alerts(ann)), {
				interval: 600,
				timeout: 20_000,
			})
			.not.toEqual([]);
		const viewer = await view(operator, { directory: true });
		await viewer.received("alert", "unusual");
		await operator.ok("GET", "/api/sensors");
		expect(await alerts(host)).not.toEqual([]);
		await expect.poll(() => readersOf("unusual")).toEqual(["Host: read history"]);
		await viewer.socket.close();
	});

	it("still lists one reader after many later exports by another", async () => {
		await share("popular");
		await operator.ok("GET", "/api/sensors/popular/attributes/heartrate/history");
		for (let count = 0; count < 205; count++) await host.ok("GET", "/api/export?sensors=popular");
		expect(await readersOf("popular")).toContain("token lab: read history");
	});
});
