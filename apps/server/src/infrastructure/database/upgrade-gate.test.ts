import type { Scope } from "@sensocto/supervision";
import { sql } from "kysely";
import { pino } from "pino";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { GATE } from "../upgrades/gate.ts";
import type { GateStep } from "../upgrades/gate-steps.ts";
import { startTemporaryDatabase, type TemporaryDatabase } from "./temporary-database.ts";
import { UpgradeGate, type UpgradeGateOptions } from "./upgrade-gate.ts";

let database: TemporaryDatabase;
const query = (text: string, ...values: unknown[]) => database.get().pool.query(text, values);

beforeAll(async () => {
	database = await startTemporaryDatabase();
});
afterAll(() => database?.stop());
beforeEach(() => query("update kysely_migration set is_compatible = true where name = $1", GATE.migration));

/** Starts a gate whose next check runs when the test calls `check`. */
async function startGate(options: Partial<UpgradeGateOptions>) {
	const log = pino({ enabled: false });
	const gate = new UpgradeGate({ database, log, isCluster: false, isHeld: false, ...options });
	const checks: (() => Promise<void>)[] = [];
	const after = (_: number, check: () => Promise<void>) => checks.push(check);
	await gate.start({ after, signal: new AbortController().signal } as unknown as Scope);
	return { gate, check: () => checks.pop()!() };
}

it("refuses a gated feature until the last node of the previous release has left", async () => {
	await query(
		`insert into nodes (id, version, address, fingerprint, gate, alive_until)
		values (gen_random_uuid(), '', 'old:4000', '', $1, now())`,
		GATE.previous,
	);
	const { check, gate } = await startGate({ isCluster: true });
	expect(() => gate.require("Example")).toThrow(expect.objectContaining({ code: "upgrade_pending" }));
	expect(gate.statistics).toMatchObject([{ value: "old:4000" }]);

	await query("delete from nodes");
	await check();
	expect(() => gate.require("Example")).not.toThrow();
	expect(gate.statistics).toEqual([]);
});

it("follows another node that opens the gate, even if this one holds it", async () => {
	const { check, gate } = await startGate({ isHeld: true });
	await check();
	expect(gate.statistics).toMatchObject([{ value: "UPGRADE_GATE=auto" }]);

	await startGate({});
	await check();
	expect(gate.isOpen).toBe(true);
});

it("runs its steps once, and stays closed without their changes if one fails", async () => {
	await query("create table steps (n int)");
	const runs = async () => (await query("select from steps")).rowCount;
	const count: GateStep = async (db) => void (await sql`insert into steps values (1)`.execute(db));
	const fail: GateStep = () => Promise.reject(new Error("failed step"));
	const { check, gate } = await startGate({ isHeld: true, steps: [count] });
	await expect(startGate({ steps: [count, fail] })).rejects.toThrow("failed step");
	await check();
	expect([gate.isOpen, await runs()]).toEqual([false, 0]);

	const nodes = await Promise.all([1, 2, 3].map(() => startGate({ steps: [count] })));
	expect(nodes.map((node) => node.gate.isOpen)).toEqual([true, true, true]);
	expect(await runs()).toBe(1);
});
