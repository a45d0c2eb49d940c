import { rmSync } from "node:fs";
import { join } from "node:path";
import type { SavedView } from "@sensocto/protocol/schemas";
import { CLI_PROGRAM, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { ERASURE_RULES } from "../../src/storage/erasure/erasure-rules.ts";
import { Caller, DEFAULT_MODE, push } from "../harness/access-fixture.ts";
import { columnsWith } from "../harness/find-marker.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

let server: TestServer;
let local: Caller;

beforeAll(async () => {
	server = await TestServer.launch({ ...DEFAULT_MODE, UPGRADE_GATE: "hold" });
	local = await Caller.local(server);
});
afterAll(() => server?.stop());

const signal = (sensor_id: string, attribute_id = "level") => ({ sensor_id, attribute_id });
const viewOf = (name: string, ...lanes: object[]) => ({ name, window_ms: 60_000, lanes });
const save = async (owner: Caller, name: string, ...lanes: object[]) =>
	(await owner.ok("POST", "/api/views", viewOf(name, ...lanes))).view;

it("saves, lists, replaces and deletes the local user's view", async () => {
	const lanes = [{ ...signal("soil"), show: "gauge", width: 1, min: 0, max: 100 }];
	const view = await save(local, "Greenhouse", ...lanes);
	const path = `/api/views/${view.id}`;
	expect(view).toMatchObject(viewOf("Greenhouse", ...lanes));
	expect(await local.ok("GET", "/api/views")).toEqual({ views: [view] });

	await local.ok("PUT", path, { ...view, name: "Shed", at: 1e12 });
	expect((await local.ok("GET", path)).view).toMatchObject({ name: "Shed", at: 1e12, lanes });
	await local.ok("DELETE", path);
	expect(await local.status(path)).toBe(404);
});

it("gives a view only to its owner and their tokens", async () => {
	const [ann, ben] = [await Caller.user(server), await Caller.user(server)];
	const [guest, operator] = [await Caller.guest(server), await Caller.operator(server)];
	const view = await save(ann, "Zqzq", signal("tank"));
	const path = `/api/views/${view.id}`;
	const found = async (caller: Caller) => (await caller.ok("GET", "/api/search?q=zqzq")).results;
	await expect
		.poll(() => found(ann))
		.toEqual([{ kind: "view", id: view.id, title: "Zqzq", path: `/views/${view.id}` }]);
	for (const other of [ben, guest, operator, local]) {
		for (const method of ["GET", "PUT", "DELETE"]) {
			const { status } = await other.send(method, path, method === "PUT" ? view : undefined);
			expect(status).toBe(other === guest && method !== "GET" ? 403 : 404);
		}
		expect(await found(other)).toEqual([]);
	}
	expect((await ben.ok("GET", "/api/views")).views).toEqual([]);
	for (const other of [guest, operator])
		expect((await other.send("POST", "/api/views", view)).status).toBe(403);

	const { token } = await ann.ok("POST", "/api/me/tokens", { name: "Script" });
	const script = new Caller(server, token);
	expect((await script.ok("PUT", path, { ...view, name: "Tank" })).view.name).toBe("Tank");
	await expect.poll(() => found(ann)).toEqual([]);
});

it("names the owner's sensor, if another user has one with the same id", async () => {
	const [ann, ben] = [await Caller.user(server), await Caller.user(server)];
	await ann.feed("well", { level: 1 });
	const early = await save(ben, "Before the first sample", signal("well"));
	await ben.feed("well", { level: 2 });
	await save(ben, "Afterwards", { ...signal("pump"), overlays: [signal("well")] });
	const { sensor_id } = (await ben.ok("GET", "/api/sensors/well")).sensor;
	expect(sensor_id).not.toBe("well");
	expect((await ben.ok("GET", "/api/views")).views).toMatchObject([
		{ id: early.id, lanes: [{ sensor_id }] },
		{ lanes: [{ sensor_id: "pump", overlays: [{ sensor_id }] }] },
	]);
});

it("rejects an invalid filter, too many lanes, a huge view and too many views", async () => {
	const ann = await Caller.user(server);
	const refusal = async (...lanes: object[]) => {
		const { body, status } = await ann.send("POST", "/api/views", viewOf("Tank", ...lanes));
		return `${status} ${JSON.stringify(body)}`;
	};
	const many = (count: number, more = {}) =>
		Array.from({ length: count }, () => ({ ...signal("tank"), ...more }));
	expect(await refusal({ ...signal("tank"), filter: "mean(x," })).toMatch(/^422 .*invalid_expression/);
	expect(await refusal(...many(257))).toMatch(/^422/);
	expect(await refusal(...many(256, { filter: "x".padEnd(1_000) }))).toMatch(/^422 .*larger than 100 kB/);
	const { id } = await save(ann, "Largest", ...many(256));
	await queryDatabase(
		server.dataDir,
		`insert into views select gen_random_uuid(), owner_id, name, definition from views, generate_series(2, 200) where id = '${id}'`,
	);
	expect(await refusal(signal("tank"))).toMatch(/^409 .*too_many_views/);
	await ann.ok("PUT", `/api/views/${id}`, viewOf("Smaller", signal("tank")));
});

it("shows a host's view to each member with their own rights, and notifies open pages", async () => {
	const [ann, ben, gil] = [await Caller.user(server), await Caller.user(server), await Caller.guest(server)];
	const room = await ann.room(ben, gil);
	const path = `${room.path}/view`;
	for (const id of ["porch", "bedroom"]) await ann.feed(id, { level: 1 });
	await ann.ok("POST", `${room.path}/sensors/porch`);
	const both = { ...signal("bedroom"), overlays: [signal("porch")], title: "Bedroom and porch", min: 0 };
	const view = await save(ann, "Bedroom", { ...signal("porch"), title: "Porch" }, both);
	const follow = async (caller: Caller) => {
		const socket = await caller.socket();
		onTestFinished(() => socket.close().then(() => {}));
		await push(socket, "viewer:views", "phx_join");
		await push(socket, "viewer:views", "follow", { rooms: [room.id], views: [view.id] });
		return () => socket.received.all.flatMap(({ event, payload }) => (event === "changed" ? [payload] : []));
	};

	expect((await ben.send("PUT", path, { view_id: (await save(ben, "Own", both)).id })).status).toBe(403);
	await ann.ok("PUT", path, { view_id: view.id });
	expect((await ann.ok("GET", path)).view).toMatchObject({ name: "Bedroom", lanes: view.lanes });
	const lanes = [{ ...signal("porch"), title: "Porch" }, signal("porch")];
	expect(await gil.ok("GET", path)).toEqual({ view: { id: view.id, name: null, window_ms: 60_000, lanes } });

	const [ofAnn, ofBen] = [await follow(ann), await follow(ben)];
	await ann.ok("PUT", `/api/views/${view.id}`, viewOf("Porch", signal("porch")));
	await expect.poll(ofAnn).toContainEqual({ views: [view.id] });
	await expect.poll(ofBen).toEqual([{ rooms: [room.id] }]);
	await ann.ok("DELETE", `/api/views/${view.id}`);
	expect(await ben.ok("GET", path)).toEqual({ view: null });

	await ann.ok("PUT", `${room.path}/members/${ben.id}`, { role: "admin" });
	await ben.ok("PUT", path, { view_id: (await save(ben, "Of a host", signal("porch"))).id });
	expect((await gil.ok("GET", path)).view.name).toBe("Of a host");
	await ann.ok("PUT", `${room.path}/members/${ben.id}`, { role: "member" });
	expect(await gil.ok("GET", path)).toEqual({ view: null });
});

it("exports a user's views, and erases them and the lanes of their sensors", async () => {
	const [ann, zoe] = [await Caller.user(server), await Caller.user(server)];
	await zoe.feed("xqxq", { level: 1 });
	const own = await save(zoe, "Xqxq", signal("xqxq"));
	const { id } = await save(
		ann,
		"Tanks",
		signal("xqxq"),
		{ ...signal("xqxq"), overlays: [signal("b"), signal("c")], title: "Xqxq", min: 1, width: 2 },
		{ ...signal("a"), overlays: [signal("xqxq")], title: "Xqxq and a", min: 1 },
		{ ...signal("a"), title: "A" },
	);
	expect((await zoe.ok("GET", "/api/me/export")).views).toEqual([own]);

	await zoe.ok("DELETE", "/api/me");
	const traces = () => columnsWith((text) => queryDatabase(server.dataDir, text), /xqxq/i);
	await expect.poll(traces, { timeout: 30_000 }).not.toContain("views.name");
	// The purge runs only twice a minute.
	await queryDatabase(
		server.dataDir,
		ERASURE_RULES.sensor["views.definition"].replaceAll("$1", "'{xqxq}'::text[]"),
	);
	expect((await ann.ok("GET", `/api/views/${id}`)).view.lanes).toEqual([
		{ ...signal("b"), overlays: [signal("c")], width: 2 },
		{ ...signal("a"), min: 1 },
		{ ...signal("a"), title: "A" },
	]);
});

it("converts the views in the preferences once, across the gate and a restore", {
	timeout: 180_000,
}, async () => {
	const [ann, ben] = [await Caller.user(server), await Caller.user(server)];
	await ann.feed("shed", { level: 1, temperature: 20 });
	await ben.feed("safe", { secret: 1 });
	const prefer = (ui_state: object) => ann.ok("PATCH", "/api/me/preferences", { ui_state });
	const keys = async () => Object.keys((await ann.ok("GET", "/api/me/preferences")).ui_state).sort();
	const list = async (): Promise<SavedView[]> =>
		(await ann.ok("GET", "/api/views")).views.toSorted((a: SavedView, b: SavedView) =>
			a.name.localeCompare(b.name),
		);
	await prefer({ "view:A": "/sensors/shed", "view:B": "/sensors/safe", theme: "dark" });

	await Promise.all([list(), list()]);
	const [first, second, ...others] = await list();
	expect(first!.lanes).toEqual([signal("shed", "temperature"), signal("shed")]);
	expect([second!.lanes, others]).toEqual([[signal("safe", "value")], []]);
	expect(await keys()).toEqual(expect.arrayContaining(["view:A", "view:B"]));
	await ann.ok("DELETE", `/api/views/${second!.id}`);
	await prefer({ "view:C": "/compare?lanes=shed/level" });
	const room = await local.room();
	const shown = await save(local, "Local", signal("shed"));
	await local.ok("PUT", `${room.path}/view`, { view_id: shown.id });

	const folder = temporaryDirectory();
	const [file, DATA_DIR] = [join(folder, "backup"), join(folder, "restored")];
	await server.cli("backup", file);
	const restore = await launchProcess(process.execPath, [CLI_PROGRAM, "restore", file], {
		env: { DATA_DIR },
	});
	expect((await restore.exited).code, restore.output).toBe(0);
	const restored = await TestServer.launch({ ...DEFAULT_MODE, DATA_DIR, BACKUP_ENABLED: "false" });
	onTestFinished(async () => {
		await restored.stop();
		rmSync(folder, { recursive: true, force: true });
	});
	ann.server = local.server = restored;

	expect(await list()).toMatchObject([first!, { name: "C" }]);
	expect(await keys()).toEqual(["theme"]);
	expect((await local.ok("GET", `/api/views/${shown.id}`)).view).toEqual(shown);
	expect((await local.ok("GET", `${room.path}/view`)).view.id).toBe(shown.id);
});
