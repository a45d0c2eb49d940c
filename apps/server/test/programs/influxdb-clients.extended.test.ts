import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";
import { describeWith, installedPath, requireInstalled } from "./installed-programs.ts";

const START_MS = Date.UTC(2025, 0, 1);

/** Enough points for the clients to compress their request. */
const POINTS = Array.from({ length: 200 }, (_, n) => ({
	time: new Date(START_MS + 1_000 * n),
	co2: 600 + n,
}));

describeWith(installedPath("node_modules/@influxdata/influxdb-client"), "InfluxDB clients", () => {
	let server: TestServer;
	let ann: Caller;
	let token: string;
	beforeAll(async () => {
		server = await TestServer.launch(AUTH_REQUIRED);
		ann = await Caller.user(server);
		({ token } = await ann.ok("POST", "/api/me/tokens", { name: "InfluxDB client" }));
	});
	afterAll(() => server?.stop());

	async function expectStored(sensorId: string): Promise<void> {
		const query = new URLSearchParams({ sensors: sensorId, attributes: "co2", format: "ndjson" });
		const lines: string[] = (await ann.ok("GET", `/api/export?${query}`)).trim().split("\n");
		const samples = lines.slice(1).map((line) => JSON.parse(line));
		expect(samples.map(({ payload, timestamp }) => ({ time: new Date(timestamp), co2: payload }))).toEqual(
			POINTS,
		);
	}

	it("the official client for InfluxDB 2 checks the connection and writes points", async () => {
		const { InfluxDB, Point } = requireInstalled("@influxdata/influxdb-client");
		const { HealthAPI, PingAPI } = requireInstalled("@influxdata/influxdb-client-apis");
		const client = new InfluxDB({ url: server.url, token });
		await new PingAPI(client).getPing();
		expect(await new HealthAPI(client).getHealth()).toMatchObject({ status: "pass" });

		const writer = client.getWriteApi("org", "bucket", "ns", { maxRetries: 0 });
		for (const { co2, time } of POINTS)
			writer.writePoint(new Point("two").tag("room", "lab 1").intField("co2", co2).timestamp(time));
		await writer.close();
		await expectStored("two/lab 1");
	});

	it("the official client for InfluxDB 2 reports a wrong token", async () => {
		const { InfluxDB, setLogger } = requireInstalled("@influxdata/influxdb-client");
		setLogger({ error: () => {}, warn: () => {} });
		const writer = new InfluxDB({ url: server.url, token: "wrong" }).getWriteApi("org", "bucket");
		writer.writeRecord("refused co2=1i");
		await expect(writer.close()).rejects.toMatchObject({ statusCode: 401, json: { error: "unauthorized" } });
	});

	it("the official client for InfluxDB 3 checks the connection and writes points", async () => {
		const { InfluxDBClient, Point } = requireInstalled("@influxdata/influxdb3-client");
		const client = new InfluxDBClient({ host: server.url, token, database: "db" });
		expect(await client.getServerVersion()).toBe("1.8.0");
		await client.write(
			POINTS.map(({ co2, time }) =>
				Point.measurement("three").setIntegerField("co2", co2).setTimestamp(time),
			),
		);
		await client.close();
		await expectStored("three");
	});

	it("node-influx, a client for InfluxDB 1, checks the connection and writes points", async () => {
		const { InfluxDB } = requireInstalled("influx");
		const credentials = { username: "any", password: token };
		const client = new InfluxDB({ host: "127.0.0.1", port: server.port, database: "db", ...credentials });
		expect(await client.ping(30_000)).toMatchObject([{ online: true, version: "1.8.0" }]);
		await client.writePoints(
			POINTS.map(({ co2, time }) => ({ measurement: "one", fields: { co2 }, timestamp: time })),
		);
		await expectStored("one");
	});
});
