import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { DashboardOverview } from "@sensocto/protocol";
import { type LaunchedService, launchPostgres, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { embeddedBinaries } from "../../src/infrastructure/database/embedded/embedded-binaries.ts";
import { runAs } from "../../src/infrastructure/database/embedded/run-as.ts";
import { type LaunchedReplica, launchReplica } from "../../src/infrastructure/testing/launch-replica.ts";
import { register } from "../harness/browser-session.ts";
import { TestServer } from "../launch-server.ts";

const directory = mkdtempSync(path.join(tmpdir(), "sensocto-replica-"));
let primary: LaunchedService;
let replica: LaunchedReplica;
let server: TestServer;

beforeAll(async () => {
	chmodSync(directory, 0o755);
	const binaries = path.dirname(embeddedBinaries(directory, runAs()).postgres);
	primary = await launchPostgres({ binaries, settings: ["wal_keep_size=512MB"] });
	replica = await launchReplica(binaries, primary.url);
	server = await TestServer.launch({ DATABASE_URL: primary.url, DATABASE_REPLICA_URL: replica.url });
});
afterAll(async () => {
	await server?.stop();
	await replica?.stop();
	await primary?.stop();
	rmSync(directory, { recursive: true, force: true });
});

async function metric(name: string): Promise<number> {
	const text = await (await fetch(`${server.url}/metrics`)).text();
	return Number(text.match(new RegExp(`^${name} (.+)$`, "m"))?.[1]);
}

it("shows operators the pools, the replica, sessions, mail and jobs", async () => {
	await waitUntil(async () => (await metric("sensocto_replica_used")) === 1);
	await register(server, "ann@example.org");
	await register(server, "ben@example.org");
	const { body } = await server.request("/api/admin/overview");
	const { features, jobs } = body as DashboardOverview;
	const shown = Object.fromEntries(
		features.map(({ figures, title }) => [
			title,
			Object.fromEntries(figures.map(({ limit, name, value }) => [name, limit ?? value])),
		]),
	);
	expect(shown).toMatchObject({
		Database: { "Connections for writes": 10, Replica: "used", "Replication lag": expect.any(Number) },
		Users: { "Signed in": 2, Sessions: 2, Guests: 0 },
		Email: { Waiting: 0 },
	});
	const name = "Delete expired sessions, tokens, email links and offers";
	expect(jobs).toContainEqual({ name, running: false, last: null, next_at: expect.any(Number) });
});

it("reads history and tables from the replica, and keeps working without it", async () => {
	const send = async (value: number) => {
		const body = JSON.stringify({ temp: value });
		await server.request("/api/sensors/lab/data", { method: "POST", body });
	};
	const values = async () => (await server.history("lab", "temp"))?.v;
	await waitUntil(async () => (await metric("sensocto_replica_used")) === 1);
	await send(1);
	await waitUntil(async () => (await values())?.length === 1);
	const before = await metric("sensocto_replica_reads_total");
	await waitUntil(async () => (await values()) && (await metric("sensocto_replica_reads_total")) > before);
	const tables = await metric("sensocto_replica_reads_total");
	await waitUntil(async () => {
		const { status } = await server.request("/api/admin/resources/sensors");
		return status === 200 && (await metric("sensocto_replica_reads_total")) > tables;
	});

	await replica.kill();
	expect(await values()).toEqual([1]);
	await send(2);
	await waitUntil(async () => (await values())?.length === 2);
	expect(await metric("sensocto_replica_used")).toBe(0);
	// The response status also depends on the machine's load.
	const { body } = await server.request("/health/ready");
	expect(body).toMatchObject({
		checks: { database: { healthy: true }, dependencies: { healthy: true }, supervisors: { healthy: true } },
	});

	await replica.start();
	await waitUntil(async () => (await metric("sensocto_replica_used")) === 1);
	await waitUntil(async () => (await values())?.length === 2);
});
