import { HOUR_MS } from "@sensocto/protocol";
import type { Threshold } from "@sensocto/protocol/schemas";
import { afterAll, beforeAll, expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let owner: Caller;
let host: Caller;
beforeAll(async () => {
	server = await TestServer.launch({ AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" });
	owner = await Caller.user(server);
	host = await Caller.user(server);
});
afterAll(() => server?.stop());

const values = async (reader: Caller, id: string) =>
	(await reader.send("GET", `/api/sensors/${id}/attributes/level/history?from=0&to=${Date.now() + HOUR_MS}`))
		.body.v;

async function store(id: string, level: number) {
	await owner.feed(id, { level });
	// The history route serves a new attribute from memory. An export has only stored samples.
	const exported = async () => (await owner.send("GET", `/api/export?sensors=${id}&format=ndjson`)).body;
	await expect.poll(exported, { interval: 200 }).toContain(`"payload":${level}`);
}

it.each(["room", "public"])("keeps the same samples shared (%s) after a shift and its undo", async (id) => {
	const path = `/api/sensors/${id}`;
	const share = (visibility: string) => owner.ok("PATCH", path, { visibility });
	await store(id, 1);
	if (id === "room") await owner.ok("POST", `${(await host.room(owner)).path}/sensors/${id}`, {});
	await share(id);
	await store(id, 2);
	await share("private");
	await store(id, 3);
	await share(id);
	await store(id, 4);
	const shared = id === "room" ? [2, 4] : [1, 2, 4];
	expect(await values(host, id)).toEqual(shared);

	const shift = `${path}/samples/shift`;
	expect((await host.send("POST", shift, { by_ms: -HOUR_MS })).status).toBe(403);
	expect((await owner.send("POST", shift, { by_ms: 600_000 })).body.message).toContain("into the future");
	const { samples, undo } = await owner.ok("POST", shift, { by_ms: -HOUR_MS });
	expect([samples, await values(host, id)]).toEqual([4, shared]);
	await owner.ok("POST", shift, undo);
	await store(id, 5);
	expect(await values(host, id)).toEqual([...shared, 5]);
	expect(await values(owner, id)).toEqual([1, 2, 3, 4, 5]);
});

it("marks a code as missing, and names the cause if it cannot", async () => {
	for (const level of [-999.9, 7]) await store("tank", level);
	const mark = async (body: object) =>
		(await owner.send("POST", "/api/sensors/tank/samples/missing", { attribute: "level", ...body })).body;
	expect((await mark({})).message).toContain("expected min, max or both");
	expect((await mark({ min: 8 })).message).toContain("no sample in the time range");
	expect((await mark({ min: 8, attribute: "other" })).error).toBe("attribute_not_found");
	const { removal, samples } = await mark({ min: -999.9, max: -999.9 });
	expect([samples, await values(owner, "tank")]).toEqual([1, [7]]);
	await owner.ok("POST", `/api/sensors/tank/edits/${removal.id}/undo`);
	expect(await values(owner, "tank")).toEqual([-999.9, 7]);
});

it("restores a sensor with the repairs and deletions from before its deletion", async () => {
	const path = "/api/sensors/probe";
	await store("probe", 100);
	const to = Date.now() + 1;
	await expect.poll(Date.now).toBeGreaterThan(to);
	for (const level of [200, -999, 220]) await store("probe", level);
	await owner.ok("DELETE", `${path}/samples?to=${to}`);
	await owner.ok("POST", `${path}/samples/missing`, { attribute: "level", max: -999 });
	await owner.ok("POST", `${path}/samples/rescale`, { attribute: "level", factor: 0.5 });
	await owner.ok("DELETE", path);
	await owner.ok("POST", `${path}/restore`);
	expect(await values(owner, "probe")).toEqual([100, 110]);
	await owner.ok("POST", `${path}/restore`);
	expect(await values(owner, "probe")).toEqual([50, 100, -499.5, 110]);
});

it("keeps earlier markings in force when a sensor is restored after a shift", async () => {
	const path = "/api/sensors/gauge";
	for (const level of [-999, 1]) await store("gauge", level);
	await owner.ok("POST", `${path}/samples/missing`, { attribute: "level", max: -999 });
	await owner.ok("DELETE", path);
	await store("gauge", 2);
	await owner.ok("POST", `${path}/samples/shift`, { by_ms: -HOUR_MS });
	await owner.ok("POST", `${path}/restore`);
	expect(await values(owner, "gauge")).toEqual([1, 2]);
});

it("removes only the marked values from alarms", async () => {
	await store("well", -999.9);
	for (const limit of [{ below: 0 }, { above: 50 }])
		await owner.ok("POST", "/api/me/thresholds", { sensor_id: "well", attribute_id: "level", ...limit });
	const from = Date.now() + 1;
	await expect.poll(Date.now).toBeGreaterThan(from);
	for (const level of [70, -888.8]) await store("well", level);
	await owner.ok("POST", "/api/sensors/well/samples/missing", { attribute: "level", max: -888.8 });
	await expect
		.poll(async () => (await owner.ok("GET", "/api/me/thresholds")).thresholds)
		.toMatchObject([{ status: { reason: "no_value" }, alarm: { value: null } }, { alarm: { value: 70 } }]);

	const states = async () =>
		(await owner.ok("GET", "/api/me/thresholds")).thresholds.map(({ status }: Threshold) => status.state);
	await owner.ok("POST", "/api/sensors/well/restore");
	expect(await states()).toEqual(["firing", "ok"]);
	await owner.ok("POST", "/api/sensors/well/samples/rescale", { attribute: "level", factor: -1, from });
	expect(await states()).toEqual(["ok", "firing"]);
});

it("keeps the last value of a sensor's first connection", async () => {
	for (const level of [-999.9, 3]) await store("barrel", level);
	await owner.ok("POST", "/api/sensors/barrel/samples/missing", { attribute: "level", max: -999 });
	expect((await owner.ok("GET", "/api/sensors/barrel")).sensor.attributes[0].last_value?.payload).toBe(3);
});

it("keeps the newest value as the last one, and not that of an earlier connection", async () => {
	await store("cistern", 1);
	server = await server.restart();
	owner = new Caller(server, owner.token);
	for (const level of [-999.9, 3]) await store("cistern", level);
	const path = "/api/sensors/cistern";
	const lastAfterMarking = async (max: number) => {
		await owner.ok("POST", `${path}/samples/missing`, { attribute: "level", min: max, max });
		return (await owner.ok("GET", path)).sensor.attributes[0].last_value?.payload;
	};
	expect(await lastAfterMarking(-999.9)).toBe(3);
	expect(await lastAfterMarking(3)).toBeUndefined();

	// After a restart, the last value is the newest one that remains.
	server = await server.restart();
	owner = new Caller(server, owner.token);
	const { sensor } = await owner.ok("POST", `${path}/restore`);
	expect(sensor.attributes[0].last_value.payload).toBe(3);
});

it("lists the restored signals of a deleted sensor that has sent again", async () => {
	const path = "/api/sensors/barrel";
	await owner.feed("barrel", { level: 1, flow: 7 });
	await owner.ok("DELETE", path);
	await store("barrel", 2);
	const { sensor } = await owner.ok("POST", `${path}/restore`);
	expect(sensor.attributes).toMatchObject([
		{ attribute_id: "level", last_value: { payload: 2 } },
		{ attribute_id: "flow", last_value: { payload: 7 } },
	]);
	await owner.ok("DELETE", `${path}/samples?attribute=flow`);
});
