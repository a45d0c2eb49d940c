import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { SyncState } from "@sensocto/peer";
import { DAY_MS } from "@sensocto/protocol";
import { afterAll, describe, expect, it } from "vitest";
import { readConfig } from "../../../config.ts";
import { createAuthority } from "../../share/certificates/authority.ts";
import type { Observations } from "./finding.ts";
import { runChecks } from "./run-checks.ts";

const now = Date.UTC(2026, 4, 20);
const folder = mkdtempSync(path.join(tmpdir(), "checks-"));
afterAll(() => rmSync(folder, { recursive: true }));
const expired = path.join(folder, "expired.pem");
writeFileSync(expired, createAuthority("old", now - 40 * 365 * DAY_MS));

const PUBLIC = { PUBLIC_URL: "https://sensocto.test", AUTH_MODE: "required", SMTP_URL: "smtp://mail.test" };
const backups = (ageDays: number) => ({ backups: [{ name: "b", at: now - ageDays * DAY_MS, bytes: 1 }] });
const job = (error: string | null) => ({
	name: "Delete expired history",
	running: false,
	last: { at: now, took_ms: 1, done: null, error },
	next_at: null,
});
const certificate = (from: number, to: number) => ({
	publicCertificate: { validFrom: now + from * DAY_MS, validTo: now + to * DAY_MS },
});
const exposure = { origin: "http://sensors.example", file: path.join(folder, "exposed.json") };
const runtimes = (published: string) => ({ runtimes: () => [{ name: "Node 26.1.0", published }] });
const remote = (state: SyncState, forMs = 60_000) => ({ remoteRooms: [{ name: "Choir", state, forMs }] });

async function check(env: Record<string, string>, observed: Partial<Observations> = {}) {
	const config = readConfig({ DATA_DIR: folder, ...env });
	const checks = await runChecks({
		config,
		now,
		backups: backups(0),
		runtimes: () => [],
		storage: { state: "ok", lost: 0 },
		jobs: [job(null)],
		remoteRooms: [],
		...observed,
	});
	// The result for the disk depends on the machine. `full-disk.extended.test.ts` covers it.
	return checks.filter(({ id }) => id !== "disk");
}

describe("the checks", () => {
	it("find no problem in the default set-up", async () => {
		expect((await check({})).filter(({ status }) => status !== "ok").map(({ id }) => id)).toEqual(["email"]);
	});

	it.each<[string, string, Record<string, string>, Partial<Observations>]>([
		["storage", "error", {}, { storage: { state: "delayed", lost: 0 } }],
		["storage", "warning", {}, { storage: { state: "ok", lost: 5 } }],
		["storage", "warning", {}, { otherDatabases: ["/srv/pg18"] }],
		["backup", "error", {}, { backups: { ...backups(0), error: "EACCES" } }],
		["backup", "warning", {}, { backups: backups(3), storage: undefined }],
		["backup", "error", {}, { backups: { backups: [], folder_error: "No disk is mounted at /mnt." } }],
		["backup", "warning", {}, { backups: { ...backups(0), missing: backups(1).backups[0]! } }],
		["backup", "warning", {}, { upgradedAt: now - DAY_MS }],
		["backup", "ok", { BACKUP_ENABLED: "true" }, { upgradedAt: now - DAY_MS }],
		["backup", "notice", { BACKUP_ENABLED: "false" }, {}],
		["jobs", "warning", {}, { jobs: [job(null), job("lock timeout")] }],
		["jobs", "notice", {}, { jobs: undefined }],
		["certificate", "error", { SHARE_ENABLED: "true", SHARE_CERTIFICATE: expired }, {}],
		["certificate", "warning", { SHARE_ENABLED: "true", SHARE_CERTIFICATE: `${expired}.missing` }, {}],
		["certificate", "warning", { PUBLIC_URL: "http://sensocto.test" }, {}],
		["certificate", "warning", PUBLIC, certificate(-80, 10)],
		["certificate", "ok", PUBLIC, certificate(-3, 3)],
		["calls", "warning", PUBLIC, {}],
		["calls", "notice", { ...PUBLIC, CALL_HOST: "0.0.0.0" }, {}],
		["calls", "warning", { ...PUBLIC, CALL_HOST: "0.0.0.0" }, { isRelayDown: true }],
		["email", "warning", PUBLIC, { mailFailure: "535 authentication failed" }],
		["clock", "warning", {}, { lastRunAt: now + 365 * DAY_MS }],
		["clock", "warning", {}, { clockSkewMs: -5_000 }],
		["exposure", "error", { ...PUBLIC, AUTH_MODE: "open" }, {}],
		["exposure", "notice", { HOST: "0.0.0.0" }, {}],
		["exposure", "ok", { HOST: "0.0.0.0", SHARE_ENABLED: "true" }, {}],
		["exposure", "warning", {}, { exposure }],
		["exposure", "ok", { AUTH_MODE: "required" }, { exposure }],
		["runtimes", "ok", {}, { ...runtimes("2026-01-21"), storage: undefined }],
		["runtimes", "warning", {}, { ...runtimes("2026-01-19"), storage: undefined }],
		["runtimes", "notice", {}, runtimes("2026-01-19")],
		["rooms", "ok", {}, remote("connected")],
		["rooms", "notice", {}, remote("away")],
		["rooms", "notice", {}, remote("refused", 1_000)],
		["rooms", "warning", {}, remote("refused")],
		["rooms", "warning", {}, remote("expired", 0)],
		["rooms", "warning", {}, remote("stalled")],
	])("report %s as %s with %j and %j", async (id, status, env, observed) => {
		const found = (await check(env, observed)).find((each) => each.id === id)!;
		expect(found.status, found.message).toBe(status);
		expect(found.advice === null).toBe(status === "ok");
	});
});
