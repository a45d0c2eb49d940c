import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Observer } from "../harness/observer.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch();
});
afterAll(() => server?.stop());

const post = (id: string, body: string | Uint8Array<ArrayBuffer>, headers: Record<string, string> = {}) =>
	server.request(`/api/sensors/${encodeURIComponent(id)}/data`, { method: "POST", body, headers });

describe("POST /api/sensors/:id/data", () => {
	it("creates an ordinary live sensor, and returns the requested interval", async () => {
		const observer = await Observer.open(server.url, "hd1", ["hd/1"]);
		const first = await post("hd/1", '{"temp": 23.5}');
		expect(first).toMatchObject({ status: 200, body: { accepted: 1 } });
		expect((await observer.until("hd/1", "temp", 1))[0]).toMatchObject({ value: 23.5 });
		const { body } = await post("hd/1", '[{"temp": 24}, {"temp": 25}]', {
			"content-type": "application/json",
		});
		expect(body).toMatchObject({
			accepted: 2,
			backpressure_config: { attention_level: "high", recommended_batch_window: 100, paused: false },
		});
		expect((await observer.until("hd/1", "temp", 3)).map(({ value }) => value)).toEqual([23.5, 24, 25]);
		expect(await server.sensor("hd/1")).toMatchObject({ status: "online", provenance: "real" });
		await observer.close();
	});

	it("counts duplicates and rejected values separately", async () => {
		const start = Date.now() - 60_000;
		const rows = (...levels: unknown[]) =>
			JSON.stringify(levels.map((level, n) => ({ time: start + n, level })));
		expect((await post("counted", rows(1, 2, 3))).body).not.toHaveProperty("duplicates");
		expect((await post("counted", rows(1, 2, 3, 4))).body).toMatchObject({ accepted: 4, duplicates: 3 });
		expect((await post("counted", rows(1, 2, 3, 4, "warm", 6))).body).toMatchObject({
			details: { failed_count: 1, duplicates: 4 },
		});
	});

	it("accepts values in the query, but no GET that a web page may have caused", async () => {
		const url = "/api/sensors/tracker/data?sensor_name=Bike&lat=47.05&lon=8.31&speed=12";
		expect(await server.request(url)).toMatchObject({ status: 200, body: { accepted: 2 } });
		expect(await server.request(url, { method: "POST" })).toMatchObject({ body: { accepted: 2 } });
		expect(await server.sensor("tracker")).toMatchObject({
			sensor_name: "Bike",
			attributes: expect.arrayContaining([expect.objectContaining({ attribute_id: "speed", unit: null })]),
		});
		expect(await server.request(url, { method: "POST", body: "a=1" })).toMatchObject({
			body: { accepted: 1, skipped: ["?lat", "?lon", "?speed"] },
		});
		for (const headers of [{ "user-agent": "Mozilla/5.0" }, { "sec-fetch-site": "cross-site" }])
			expect((await server.request(url, { headers })).status).toBe(403);
		expect((await server.request("/api/sensors/polled/data?provenance=real")).status).toBe(422);
		expect(JSON.stringify((await server.request("/api/unrecognised-messages")).body)).not.toContain("polled");
	});

	it("keeps a table's timestamps and the device's metadata", async () => {
		const { status } = await server.request("/api/sensors/hd2/data?sensor_name=Attic&provenance=replayed", {
			method: "POST",
			body: "time,temp\n2026-01-01T00:00:00Z,3\n2026-01-01T01:00:00Z,4\n",
		});
		expect(status).toBe(200);
		expect(await server.sensor("hd2")).toMatchObject({
			sensor_name: "Attic",
			provenance: "replayed",
			attributes: [{ last_value: { payload: 4, timestamp: Date.UTC(2026, 0, 1, 1) } }],
		});
	});

	it("rejects only the invalid value, identifies it, and returns the id that a name maps to", async () => {
		expect(await post("hd4", '{"Wind speed": 3}')).toMatchObject({
			body: { accepted: 1, attributes: { "Wind speed": "Wind_speed" } },
		});
		const refused = await post("hd4", "temp,humidity\n20,60\nwarm,61");
		expect(refused).toMatchObject({
			status: 422,
			body: { details: { failed_count: 1, attribute_id: "temp" } },
		});
		const values = (await server.sensor("hd4"))!.attributes.map(({ last_value }) => last_value?.payload);
		expect(values).toEqual([3, 20, 61]);
	});

	it("unpacks a nested backlog, keeps its times, and reports what it left out", async () => {
		const time = Date.now() - 3 * 86_400_000;
		const metrics = [
			{ name: "heart_rate", units: "count/min", data: [{ date: time, qty: 61, source: "Watch" }] },
		];
		const { body } = await post("hd5", gzipSync(JSON.stringify({ data: { metrics }, api_key: "k" })), {
			"content-encoding": "gzip",
		});
		expect(body).toMatchObject({ accepted: 1, skipped: ["$.api_key", "$.data.metrics[0].data[0].source"] });
		expect((await server.sensor("hd5"))!.attributes).toMatchObject([
			{ attribute_type: "heartrate", last_value: { payload: 61, timestamp: time } },
		]);
	});

	it("gives a second device its own sensor, and keeps a label as text", async () => {
		await post("hd6", '{"device": "a", "band": "868M", "supply": "5V"}');
		expect(await post("hd6", '{"device": "b", "temp": 2}')).toMatchObject({ body: { sensors: ["hd6/b"] } });
		const values = (await server.sensor("hd6"))!.attributes.map(({ last_value }) => last_value?.payload);
		expect(values).toEqual(["a", "868M", 5]);
		expect((await server.sensor("hd6"))!.attributes.map(({ unit }) => unit)).toEqual([null, null, "V"]);
		expect(await server.sensor("hd6/b")).toMatchObject({ sensor_name: "b" });
	});

	it.each(["/write", "/api/v2/write"])("has a sibling for line protocol at %s", async (path) => {
		const write = (body: string) => fetch(`${server.url}${path}?db=x&precision=s`, { method: "POST", body });
		const [id, seconds] = [`hd7-${path.length}`, Math.floor(Date.now() / 1_000) - 5];
		expect((await write(`${id},room=lab co2=612i ${seconds}`)).status).toBe(204);
		const partial = await write(`${id},room=lab voc=3\nbroken`);
		expect([partial.status, await partial.text()]).toEqual([400, expect.stringContaining("line 2")]);
		expect((await server.sensor(`${id}/lab`))!.attributes).toMatchObject([
			{ attribute_id: "co2", last_value: { payload: 612, timestamp: seconds * 1_000 } },
			{ attribute_id: "voc" },
		]);
	});

	it("accepts Telegraf's CREATE DATABASE, and no other query", async () => {
		const query = (q: string) =>
			server.request("/query", { method: "POST", body: new URLSearchParams({ q }) });
		expect(await query('CREATE DATABASE "telegraf"')).toEqual({
			status: 200,
			body: { results: [{ statement_id: 0 }] },
		});
		expect((await query("CREATE DATABASE a; DROP DATABASE b")).status).toBe(400);
	});

	it.each(["", "json", "text/plain;;"])("ignores the invalid content type %j", async (type) => {
		const [id, headers] = [`hd-type-${type.length}`, { "content-type": type }];
		// InfluxDB's Go client also sends every parameter that is not set.
		const url = `${server.url}/write?consistency=&db=lab&precision=&rp=`;
		expect((await fetch(url, { method: "POST", body: `${id} level=20.5`, headers })).status).toBe(204);
		expect(await post(id, '{"depth": 31.5}', headers)).toMatchObject({ status: 200 });
		const values = (await server.sensor(id))!.attributes.map(({ last_value }) => last_value?.payload);
		expect(values.toSorted()).toEqual([20.5, 31.5]);
	});

	it.each([
		["bytes", `hd-large note="${"x".repeat(1_000)}"\n`.repeat(5_000)],
		["lines", "hd-large a=1\n".repeat(250_001)],
		["sensors", Array.from({ length: 1_001 }, (_, n) => `hd-large${n || ""} a=1`).join("\n")],
	])("responds with 413 to a compressed batch with too many %s, and stores nothing", async (limit, lines) => {
		const response = await fetch(`${server.url}/api/v2/write`, { method: "POST", body: gzipSync(lines) });
		expect(response.status).toBe(413);
		expect(await response.json()).toMatchObject({
			error: "data_too_large",
			message: expect.stringContaining(limit),
		});
		expect((await server.request("/api/sensors/hd-large")).status).toBe(404);
		if (limit === "bytes") expect(await post("hd-large", gzipSync(lines))).toMatchObject({ status: 413 });
	});

	it("passes the connection checks of InfluxDB clients", async () => {
		for (const method of ["GET", "HEAD"]) {
			const { headers, status } = await fetch(`${server.url}/ping`, { method });
			expect([status, headers.get("x-influxdb-version")]).toEqual([204, "1.8.0"]);
		}
		expect(await server.request("/ping?verbose=true")).toEqual({ status: 200, body: { version: "1.8.0" } });
		expect(await server.request("/health")).toMatchObject({ status: 200, body: { status: "pass" } });
	});

	it("rejects a malformed body or a foreign origin, with the reason", async () => {
		expect(await post("hd3", "23.5")).toMatchObject({ status: 422, body: { error: "unreadable_data" } });
		const page = { origin: "https://elsewhere.example", "sec-fetch-site": "cross-site" };
		const foreign = await post("hd3", '{"a":1}', page);
		expect(foreign).toMatchObject({ status: 403, body: { error: "origin_not_allowed" } });
		expect(await server.sensor("hd3")).toBeUndefined();
		await server.process.waitForOutput(/Origin is not allowed/);
	});

	it("stays open after a script's request with a foreign origin", async () => {
		const headers = { origin: "https://script.example" };
		expect((await server.request("/api/sensors", { headers })).status).toBe(200);
		expect((await post("hd8", '{"a":1}')).status).toBe(200);
	});
});
