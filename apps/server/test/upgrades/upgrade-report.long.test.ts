import { readFileSync } from "node:fs";
import path from "node:path";
import type { ReportedChange } from "@sensocto/protocol/schemas";
import pg from "pg";
import { afterAll, beforeAll, expect, it } from "vitest";
import { kyselyOn } from "../../src/infrastructure/database/kysely-on.ts";
import { type Affected, reportUpgrade } from "../../src/infrastructure/upgrades/report-upgrade.ts";
import {
	UPGRADE_CHANGES,
	type UpgradeChangeKind,
} from "../../src/infrastructure/upgrades/upgrade-changes.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { embeddedConnection, queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

const ROUTE = "/api/admin/upgrade-report";
const WITHIN = { timeout: 20_000 };
const [FEW, MANY] = Object.keys(UPGRADE_CHANGES) as [UpgradeChangeKind, UpgradeChangeKind];
const FLEET = Array.from({ length: 10_000 }, (_, index) => `fleet-${String(index).padStart(5, "0")}`);

let server: TestServer;
let tokens: Record<"ann" | "operator", string>;
let thresholdId: string;
const as = (name: keyof typeof tokens) => new Caller(server, tokens[name]);
const changes = async (query = ""): Promise<ReportedChange[]> =>
	(await as("operator").ok("GET", ROUTE + query)).changes;

async function report(kind: UpgradeChangeKind, affected: readonly Affected[]): Promise<void> {
	const client = new pg.Client(embeddedConnection(server.dataDir));
	await client.connect();
	await reportUpgrade(kyselyOn(client) as never, kind, affected).finally(() => client.end());
}

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	tokens = { ann: (await Caller.user(server)).token, operator: (await Caller.operator(server)).token };
});
afterAll(() => server?.stop());

it("is empty on a new server", async () => {
	expect(await changes()).toEqual([]);
	expect(server.process.output + (await server.cli("doctor"))).not.toContain("Upgrade report");
});

it("lists signals, alarms and settings with their step, at the start, in doctor and for admins only", async () => {
	await as("ann").feed("tank", { level: 3 });
	const alarm = { sensor_id: "tank", attribute_id: "level", above: 5 };
	thresholdId = (await as("ann").ok("POST", "/api/me/thresholds", alarm)).threshold.id;
	const signal = { sensorId: "tank", attributeId: "level" };
	const affected = [{ ...signal, detail: "next\u001b[2J" }, { ...signal, thresholdId }, { setting: "PORT" }];
	await report(FEW, affected);
	await report(FEW, [...affected, { sensorId: "unknown" }]);
	server = await server.restart();

	const { step, summary } = UPGRADE_CHANGES[FEW];
	const text = `  ${summary.pattern}\n  ${step.pattern}
    - sensor tank, signal level (next\ufffd[2J)
    - sensor tank, signal level, alarm ${thresholdId}
    - setting PORT\n\n`;
	await expect.poll(() => server.process.output, WITHIN).toContain(text);
	expect(await server.cli("doctor")).toContain(text);
	expect(await changes()).toMatchObject([{ kind: FEW, count: 3, step: step.pattern }]);
	for (const caller of [as("ann"), await Caller.guest(server)]) {
		expect(await caller.status(ROUTE)).toBe(403);
		expect((await caller.send("DELETE", `${ROUTE}/${FEW}`)).status).toBe(403);
	}
});

it("shows 10 000 sensors in pages, also while the server is stopped, until they are marked as done", async () => {
	await queryDatabase(
		server.dataDir,
		`insert into sensors (id, external_id, name, sensor_type, provenance)
		select gen_random_uuid(), id, id, 'meter', 'real' from unnest('{${FLEET}}'::text[]) id`,
	);
	await report(
		MANY,
		FLEET.map((sensorId) => ({ sensorId })),
	);
	const page = async (query: string) => (await changes(query))[1]!.entries.map(({ sensor_id }) => sensor_id);
	expect([await page(""), await page("?offset=9950")]).toEqual([FLEET.slice(0, 100), FLEET.slice(9_950)]);

	await server.process.stop(20_000);
	expect(await server.cli("doctor")).toContain("sensor fleet-00099\n    - and 9900 more\n");
	server = await server.restart();
	await expect
		.poll(() => server.process.output, WITHIN)
		.toContain("sensor fleet-00009\n    - and 9990 more\n");
	await as("operator").ok("DELETE", `${ROUTE}/${MANY}`);
	expect(JSON.parse(await server.cli("doctor", "--json")).upgrade_report).toMatchObject([{ kind: FEW }]);
});

it("loses the entries of a deleted alarm and of an erased person", async () => {
	await as("ann").ok("DELETE", `/api/me/thresholds/${thresholdId}`);
	expect(await changes()).toMatchObject([{ count: 2 }]);
	await as("ann").ok("DELETE", "/api/me");
	await expect.poll(() => changes(), WITHIN).toMatchObject([{ count: 1, entries: [{ setting: "PORT" }] }]);
	await server.process.stop(20_000);
	expect(readFileSync(path.join(server.dataDir, "upgrade-report.json"), "utf8")).not.toContain("tank");
});
