import { type Scope, systemClock } from "@sensocto/supervision";
import { pino } from "pino";
import { afterAll, beforeAll, expect, it } from "vitest";
import { runningServer, ServerLease } from "./server-lease.ts";
import { startTemporaryDatabase, type TemporaryDatabase } from "./temporary-database.ts";

let database: TemporaryDatabase;
beforeAll(async () => {
	database = await startTemporaryDatabase();
});
afterAll(() => database?.stop());

const holder = () => runningServer(database.get().kysely, "public");

/** Starts a lease whose next renewal runs when the test calls `renew`. */
async function startLease() {
	const lease = new ServerLease({
		database,
		log: pino({ enabled: false }),
		address: "first",
		waitMs: 0,
		isCluster: false,
		gate: { isOpen: true },
		onLost: (error) => expect.unreachable(error.message),
	});
	const renewals: (() => Promise<void>)[] = [];
	const after = (_: number, renew: () => Promise<void>) => renewals.push(renew);
	await lease.start({ after, clock: systemClock, signal: new AbortController().signal } as unknown as Scope);
	expect(await holder()).toBe("first");
	return { lease, renew: () => renewals.pop()!() };
}

it("stays released if a renewal is due while the server stops", async () => {
	const { lease, renew } = await startLease();
	await lease.stop();
	await renew();
	expect(await holder()).toBeUndefined();
});

it("stays released if a slow renewal began before the stop", async () => {
	const { lease, renew } = await startLease();
	await database.get().pool.query(`
		create function slow() returns trigger language plpgsql as 'begin perform pg_sleep(0.2); return new; end';
		create trigger slow before insert on server_lease for each row execute function slow()`);
	await Promise.all([renew(), lease.stop()]);
	expect(await holder()).toBeUndefined();
});
