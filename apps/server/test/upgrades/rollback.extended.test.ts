import { readdirSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { metric } from "../harness/cluster-rig.ts";
import { hasCommit, installRelease, PREVIOUS_RELEASE } from "../harness/previous-release.ts";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 180_000, interval: 500 };

const send = (server: TestServer, level: number) =>
	server.request("/api/sensors/strap/data", { method: "POST", body: JSON.stringify({ level }) });

it.skipIf(!hasCommit(PREVIOUS_RELEASE))(
	"leaves the slow signals of an import and of a journal readable for the previous release",
	{ timeout: 900_000 },
	async () => {
		const previous = (await installRelease(PREVIOUS_RELEASE)).command;
		const before = await TestServer.launch({}, previous);
		await send(before, 7);
		await before.process.stop(60_000);

		const DATA_DIR = before.dataDir;
		const held = await TestServer.launch({ DATA_DIR, UPGRADE_GATE: "hold" });
		const start = Date.UTC(2024, 0, 1);
		const rows = Array.from({ length: 120 }, (_, level) => ({ time: start + level * 60_000, level }));
		const form = new FormData();
		const lines = rows.map(({ level, time }) => `${time},${level}\n`);
		form.append("file", new Blob(["time,level\n", ...lines]), "house.csv");
		await held.request("/api/imports?wait=60&sensor=imported", { method: "POST", body: form });
		await held.request("/api/sensors/posted/data", { method: "POST", body: JSON.stringify(rows) });
		held.process.kill();
		await held.process.exited;

		const rolledBack = await TestServer.launch({ DATA_DIR }, previous);
		onTestFinished(async () => void (await rolledBack.stop()));
		const range = `from=${rows[30]!.time}&to=${rows[32]!.time}`;
		for (const sensor of ["imported", "posted"]) {
			const read = () => rolledBack.request(`/api/sensors/${sensor}/attributes/level/history?${range}`);
			await expect.poll(read, WITHIN).toMatchObject({ body: { v: [30, 31, 32] } });
		}
	},
);

it.skipIf(!hasCommit(PREVIOUS_RELEASE))(
	"returns to the previous release with the backup from before the upgrade gate",
	{ timeout: 900_000 },
	async () => {
		const previous = (await installRelease(PREVIOUS_RELEASE)).command;
		const before = await TestServer.launch({}, previous);
		await send(before, 7);
		await before.process.stop(60_000);

		const DATA_DIR = before.dataDir;
		const upgraded = await TestServer.launch({ DATA_DIR, BACKUP_ENABLED: "true" });
		await expect.poll(() => metric(upgraded, "sensocto_upgrade_gate_open"), WITHIN).toBe(1);
		await send(upgraded, 8);
		await upgraded.process.stop(60_000);
		await expect(TestServer.launch({ DATA_DIR }, previous)).rejects.toThrow();

		const backups = path.join(DATA_DIR, "backups");
		const name = readdirSync(backups).find((each) => each.includes(".before-"))!;
		expect(await upgraded.cli("restore", path.join(backups, name), "--replace")).toContain("Restored");
		const rolledBack = await TestServer.launch({ DATA_DIR }, previous);
		onTestFinished(async () => void (await rolledBack.stop()));
		await send(rolledBack, 9);
		await expect.poll(async () => (await rolledBack.history("strap", "level"))?.v, WITHIN).toEqual([7, 9]);
	},
);
