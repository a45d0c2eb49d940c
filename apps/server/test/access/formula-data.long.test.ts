import { rmSync } from "node:fs";
import path from "node:path";
import { CLI_PROGRAM, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { columnsWith } from "../harness/find-marker.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

let server: TestServer;

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
});
afterAll(() => server?.stop());

/** Saves a formula that doubles a sensor's level. */
async function double(author: Caller, sensor_id: string, name: string) {
	const body = { name, expression: "2 * x", inputs: { x: { sensor_id, attribute_id: "level" } } };
	return (await author.ok("POST", "/api/formulas", body)).formula;
}

it("lists a formula in its author's data only, and hides an input that is no longer shared", async () => {
	const [ann, ben] = [await Caller.user(server), await Caller.user(server)];
	await ben.feed("bens-tank", { level: 1 });
	await ben.ok("PATCH", "/api/sensors/bens-tank", { visibility: "public" });
	const { id, inputs } = await double(ann, "bens-tank", "Twice");
	expect((await ann.ok("GET", "/api/me/data")).sensors).toEqual([]);
	expect((await ann.ok("GET", "/api/me/export")).formulas).toMatchObject([
		{ id, expression: "2 * x", inputs },
	]);
	expect((await ben.ok("GET", "/api/me/export")).formulas).toEqual([]);

	await ben.ok("PATCH", "/api/sensors/bens-tank", { visibility: "private" });
	const download = await ann.ok("GET", "/api/me/export");
	expect(download.formulas).toMatchObject([{ id, expression: "2 * x" }]);
	expect(JSON.stringify(download)).not.toContain("bens-tank");
});

it("restores a formula and its alarm from a backup", { timeout: 180_000 }, async () => {
	const ann = await Caller.user(server);
	await ann.feed("tank", { level: 21 });
	const { attribute_id, id, inputs, sensor_id } = await double(ann, "tank", "Twice");
	await ann.ok("POST", "/api/me/thresholds", { sensor_id, attribute_id, above: 100 });
	const results = `/api/export?format=ndjson&sensors=${sensor_id}`;
	// An export waits until the samples are stored.
	await ann.ok("GET", "/api/export?sensors=tank");

	const folder = temporaryDirectory();
	const file = path.join(folder, "backup");
	const DATA_DIR = path.join(folder, "restored");
	let restored: TestServer | undefined;
	onTestFinished(async () => {
		await restored?.stop();
		rmSync(folder, { recursive: true, force: true });
	});
	await server.cli("backup", file);
	const restore = await launchProcess(process.execPath, [CLI_PROGRAM, "restore", file], {
		env: { DATA_DIR },
	});
	expect((await restore.exited).code, restore.output).toBe(0);
	restored = await TestServer.launch({ ...AUTH_REQUIRED, DATA_DIR });
	ann.server = restored;

	expect((await ann.ok("GET", "/api/formulas")).formulas).toMatchObject([{ id, sensor_id, inputs }]);
	expect(await ann.ok("GET", results)).toContain('"payload":42');
	expect((await ann.ok("GET", "/api/me/thresholds")).thresholds).toMatchObject([{ sensor_id, above: 100 }]);
});

it("erases a deleted account's formulas from the database and from memory", async () => {
	const [zoe, operator] = [await Caller.user(server), await Caller.operator(server)];
	await zoe.feed("well", { level: 1 });
	const { attribute_id, id, sensor_id } = await double(zoe, "well", "Zqzq first");
	await zoe.ok("PATCH", `/api/formulas/${id}`, { name: "Zqzq renamed", expression: "zqzq = x; zqzq" });
	await zoe.ok("POST", "/api/me/thresholds", { sensor_id, attribute_id, above: 0 });
	await zoe.ok("GET", `/api/export?sensors=${sensor_id}`);
	const traces = () => columnsWith((text) => queryDatabase(server.dataDir, text), /zqzq/i);
	expect(await traces()).toEqual(expect.arrayContaining(["formulas.name", "formulas.expression"]));

	await zoe.ok("DELETE", "/api/me");
	await expect.poll(traces, { timeout: 30_000 }).toEqual([]);
	for (const url of ["/api/sensors", "/api/admin/overview", "/api/search?q=zq"])
		expect(JSON.stringify(await operator.ok("GET", url)), url).not.toMatch(/zqzq/i);
});
