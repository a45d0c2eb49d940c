import { HOUR_MS } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

const DAY = "from=2025-10-26&to=2025-10-26";

let server: TestServer;
let owner: Caller;
const read = (query: string, signal = "total", caller = owner) =>
	caller.send("GET", `/api/sensors/meter/attributes/${signal}/statistics?${query}`);

beforeAll(async () => {
	server = await TestServer.launch({ AUTH_MODE: "required", TRUSTED_PROXIES: "127.0.0.1" });
	owner = await Caller.user(server);
	const start = Date.parse("2025-10-25T22:00Z");
	const rows = Array.from({ length: 30 }, (_, total) => ({
		time: start + total * HOUR_MS,
		total,
		firmware: "beta",
	}));
	await owner.ok("POST", "/api/sensors/meter/data", rows);
	// An export waits until the samples are stored.
	await owner.send("GET", "/api/export?sensors=meter");
});
afterAll(() => server?.stop());

it("uses the profile's time zone, or else UTC", async () => {
	expect((await read(DAY)).body).toMatchObject({ zone: "UTC", periods: [{ count: 24 }] });
	await owner.ok("PATCH", "/api/me", { time_zone: "Europe/Berlin" });
	expect((await read(DAY)).body).toMatchObject({ zone: "Europe/Berlin", periods: [{ count: 25 }] });
});

it("writes CSV", async () => {
	const { body } = await read(`${DAY}&zone=Europe/Berlin&meter=lifetime&format=csv`);
	expect(body.trim().split("\r\n")).toEqual([
		"from,to,count,min,max,mean,sum,integral,coverage,increase,resets,uncertain,unit",
		"2025-10-26T00:00:00+02:00,2025-10-27T00:00:00+01:00,25,0,24,12,300,300,1,25,0,false,",
	]);
});

it.each(["from=1970-01-01&to=1971-02-04", "from=9998-12-31&to=9998-12-31"])("accepts %s", async (range) => {
	expect((await read(`${range}&every=hour&meter=lifetime&max_gap_s=3456000`)).status).toBe(200);
});

it.each([
	["from=2025-02-02&to=2025-02-01", "total", "first day is after the last"],
	["from=2025-01-01&to=2026-02-05", "total", "at most 400 days"],
	["from=2025-02-30&to=2025-03-01", "total", "expected a date"],
	[`${DAY}&zone=Mars`, "total", "Mars"],
	[`${DAY}&field=x`, "total", "one of value"],
	[DAY, "firmware", "statistics need numbers"],
])("rejects %s for %s, and names the cause", async (query, signal, cause) => {
	expect(await read(query, signal)).toMatchObject({
		status: 422,
		body: { message: expect.stringContaining(cause) },
	});
});

it("uses the owner's type and unit, like the history and an export", async () => {
	await owner.ok("POST", "/api/sensors/probe/data", [{ time: Date.parse("2025-10-26T12:00Z"), level: 7 }]);
	await owner.ok("PATCH", "/api/sensors/probe/attributes/level", { type: "heartrate", unit: "1/min" });
	const file = await owner.send("GET", "/api/export?sensors=probe");
	const path = "/api/sensors/probe/attributes/level";

	expect(file.body).toContain("1/min");
	expect(await owner.ok("GET", `${path}/statistics?${DAY}`)).toMatchObject({
		unit: "1/min",
		max_gap_s: 7_200,
	});
	expect(await owner.ok("GET", `${path}/history?from=0&neighbours=true`)).toMatchObject({
		attribute_type: "heartrate",
		unit: "1/min",
		v: [7],
	});
});

it("finds neither an unknown signal nor another user's sensor", async () => {
	expect((await read(DAY, "other")).body.error).toBe("attribute_not_found");
	expect((await read(DAY, "total", await Caller.user(server))).body.error).toBe("sensor_not_found");
});
