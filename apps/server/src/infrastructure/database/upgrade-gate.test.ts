import type { Scope } from "@sensocto/supervision";
import { pino } from "pino";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { startTemporaryDatabase, type TemporaryDatabase } from "./temporary-database.ts";
import { GATE, UpgradeGate, type UpgradeGateOptions } from "./upgrade-gate.ts";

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
