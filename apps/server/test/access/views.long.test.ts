import { afterAll, beforeAll, expect, it } from "vitest";
import { Caller, DEFAULT_MODE } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let local: Caller;

beforeAll(async () => {
	server = await TestServer.launch(DEFAULT_MODE);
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
