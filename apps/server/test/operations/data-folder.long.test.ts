import {
	chmodSync,
	cpSync,
	mkdirSync,
	readdirSync,
	rmdirSync,
	rmSync,
	statSync,
	writeFileSync,
} from "node:fs";
import path from "node:path";
import { DAY_MS } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const WAIT = { timeoutMs: 60_000 };
const JSON_BODY = { "content-type": "application/json" };
let folder: string;
let original: string;
let guest: Record<string, string>;

async function withServer(settings: Record<string, string>, work: (server: TestServer) => Promise<unknown>) {
	const server = await TestServer.launch(settings);
	await work(server).finally(() => server.process.stop(60_000));
}

beforeAll(async () => {
	folder = temporaryDirectory();
	original = path.join(folder, "original");
	await withServer({ DATA_DIR: original }, async (server) => {
		await server.request("/api/sensors/strap/data", { method: "POST", body: '{"level": 7}' });
		await server.request("/api/rooms", { method: "POST", headers: JSON_BODY, body: '{"name": "Tuesday"}' });
		const { body } = await server.request("/api/auth/guest", {
			method: "POST",
			headers: JSON_BODY,
			body: "{}",
		});
		guest = { authorization: `Bearer ${(body as { token: string }).token}` };
		await server.request("/api/me/remember", { method: "POST", headers: guest });
	});
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Drops modes, empty files and empty folders, and adds the files of file managers. */
function mishandle(file: string): void {
	const stats = statSync(file);
	if (!stats.isDirectory()) return stats.size === 0 ? rmSync(file) : chmodSync(file, 0o644);
	chmodSync(file, 0o755);
	for (const name of readdirSync(file)) mishandle(path.join(file, name));
	if (readdirSync(file).length === 0 && !file.endsWith("pg_tblspc")) return rmdirSync(file);
	for (const name of [".DS_Store", "Thumbs.db", "desktop.ini", "a (conflicted copy).spill"])
		writeFileSync(path.join(file, name), "x");
}

describe("a data folder", () => {
	it("opens after a copy through a memory stick and a file manager", async () => {
		const copy = path.join(folder, "copy");
		cpSync(original, copy, { recursive: true, verbatimSymlinks: true });
		for (const name of ["spill/earlier/0/a", "blobs/ab/a", "alarm-queue/a", "documents/a"]) {
			mkdirSync(path.dirname(path.join(copy, name)), { recursive: true });
			writeFileSync(path.join(copy, `${name} (1)`), "x");
		}
		mishandle(copy);
		await withServer({ DATA_DIR: copy }, async (server) => {
			expect((await server.history("strap", "level"))?.v).toEqual([7]);
			expect(statSync(path.join(copy, "secret")).mode & 0o777).toBe(0o600);
			// A backup reads every table, including the empty ones.
			expect(await server.cli("backup", path.join(folder, "backup"))).toMatch(/^Backed up/);
		});
	}, 180_000);

	it("loses nothing in a start with the clock a year ahead, and expires the audit log by its setting", async () => {
		const clock = path.join(folder, "next-year.cjs");
		writeFileSync(clock, `const real = Date.now; Date.now = () => real() + ${365 * DAY_MS};`);
		const settings = { DATA_DIR: original, RETENTION_AUDIT_DAYS: "30" };
		const actions = async () =>
			(await queryDatabase(original, "select action from audit_log")).map(({ action }) => action);
		const hasExpired = (server: TestServer) => async () =>
			/expired audit entries","running":false,"last":\{/.test(
				JSON.stringify(await server.request("/api/admin/overview")),
			);
		let before: unknown[] = [];
		await withServer({ ...settings, NODE_OPTIONS: `--require ${clock}` }, async (server) => {
			await waitUntil(hasExpired(server), WAIT);
			expect(await server.cli("doctor")).toMatch(
				/warning +clock +The clock shows .* but the server last ran/,
			);
			before = await actions();
			expect(before).not.toEqual([]);
			await queryDatabase(
				original,
				"insert into audit_log (id, at, actor, action, entity) values (gen_random_uuid(), now() - interval '31 days', 'a', 'old', 'rooms')",
			);
		});
		await withServer(settings, async (server) => {
			expect((await server.request("/api/me", { headers: guest })).body).toMatchObject({
				user: { is_remembered: true },
			});
			await waitUntil(hasExpired(server), WAIT);
			expect(await actions()).toEqual(before);
		});
	}, 180_000);
});
