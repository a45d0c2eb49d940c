import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
});
afterAll(() => server?.stop());

it("erases a deleted account's samples, notes and names, and logs the deletion", async () => {
	const [host, zoe] = [await Caller.user(server), await Caller.user(server, "Zoe")];
	const { path } = await host.room(zoe);
	await zoe.feed("pulse");
	await zoe.ok("PATCH", "/api/sensors/pulse", { sensor_name: "Zoe's pulse" });
	await zoe.ok("POST", "/api/imports?wait=60&name=Zoe.csv", "time,hr\n2026-01-01T00:00:00Z,60\n");
	await zoe.ok("POST", `${path}/sensors/pulse`);
	for (const author of [host, zoe]) await author.ok("POST", `${path}/annotations`, { at: 1 });
	expect(await host.status("/api/export?sensors=pulse")).toBe(200);

	await zoe.ok("DELETE", "/api/me");
	expect(await host.status("/api/export?sensors=pulse")).toBe(404);
	expect((await host.ok("GET", `${path}/annotations`)).annotations).toMatchObject([
		{ author: { id: host.id } },
	]);
	const rows = (table: string) => queryDatabase(server.dataDir, `select * from ${table}`);
	await waitUntil(async () =>
		(await rows("audit_log")).some(({ action }) => action === "delete the account"),
	);
	expect(JSON.stringify(await rows("audit_log"))).not.toContain("Zoe");
	expect([await rows("imports"), await rows("sensor_attribute_data")]).toEqual([[], []]);
});
