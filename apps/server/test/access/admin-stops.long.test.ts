/** The access model covers admins with an account. This is the admin of `npm run share`, who has not signed in. */

import { afterAll, beforeAll, expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { WITHIN } from "../harness/access-model/world.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch({ TRUSTED_PROXIES: "127.0.0.1" });
});
afterAll(() => server?.stop());

it("applies a stop to the admin of open mode, except on the sensor and export routes", async () => {
	const admin = new Caller(server, "");
	const guest = await Caller.guest(server);
	const room = await admin.room(guest);
	await guest.feed("strap", { heartrate: 101 });
	await guest.ok("POST", `${room.path}/sensors/strap`);
	const { session } = await admin.ok("POST", `${room.path}/sessions`, {
		name: "Week 1",
		plan: [{ name: "Rest" }],
	});
	await guest.feed("strap", { heartrate: 102 });
	await guest.ok("POST", "/api/sensors/strap/pause");
	await guest.feed("strap", { heartrate: 103 });

	const exported = async (query = "") =>
		(await admin.ok("GET", `/api/export?sensors=strap${query}`)).match(/(?<=,)10\d$/gm);
	const people = async () => (await admin.ok("GET", `/api/reports/${session.id}`)).report.people;
	const adminReads = async () =>
		(await guest.ok("GET", "/api/me/data")).reads.filter(({ as_admin }: { as_admin?: true }) => as_admin);
	expect(await exported("&shared_only=true")).toEqual(["102"]);
	expect(await admin.status("/api/stream?sensors=strap")).toBe(404);
	expect(await people()).toHaveLength(1);
	expect(await adminReads()).toEqual([]);
	for (const change of [{ paused: false }, { agree: true }, { history: "all" }])
		expect((await admin.send("PATCH", `/api/sensors/strap/rooms/${room.id}`, change)).status).toBe(403);

	await guest.ok("DELETE", `/api/me/rooms/${room.id}/sensors`);
	expect(await people()).toEqual([]);
	expect((await admin.send("POST", `${room.path}/sensors/strap`)).status).toBe(404);

	expect(JSON.stringify(await admin.ok("GET", "/api/sensors"))).toContain("strap");
	await expect.poll(adminReads, WITHIN).toMatchObject([{ action: "read history", reader: "Host" }]);
	expect(await exported()).toEqual(["101", "102", "103"]);
	await expect.poll(adminReads, WITHIN).toMatchObject([{ action: "export" }, { action: "read history" }]);
});

it("lists an admin's changes of a sensor for its owner, without the owner's own", async () => {
	const admin = new Caller(server, "");
	const guest = await Caller.guest(server);
	await guest.feed("scale", { level: 231 });
	await guest.ok("PATCH", "/api/sensors/scale", { name: "Mine" });
	await admin.ok("POST", "/api/sensors/scale/samples/rescale", { attribute: "level", factor: 0.1 });
	await admin.ok("GET", "/api/export?sensors=scale");
	await admin.ok("PATCH", "/api/sensors/scale", { name: "Yours" });
	await expect
		.poll(async () => (await guest.ok("GET", "/api/me/data")).changes, WITHIN)
		.toMatchObject([
			{ action: "change", actor: "Host", sensor_id: "scale" },
			{ action: "rescale samples", actor: "Host", sensor_id: "scale" },
		]);
});
