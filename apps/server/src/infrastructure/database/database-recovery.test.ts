import { systemClock } from "@sensocto/supervision";
import { expect, it, onTestFinished } from "vitest";
import { Database } from "./database.ts";
import { databaseBreaker } from "./database-breaker.ts";
import { silentLogger as logger, startTemporaryDatabase, temporaryScope } from "./temporary-database.ts";

it("closes the open breaker after three probes, without a request or a health check from outside", async () => {
	const { dataDir, stop } = await startTemporaryDatabase();
	onTestFinished(stop);
	const breaker = databaseBreaker({ clock: systemClock, random: () => 0.5, logger });
	const database = new Database({ dataDir, clock: systemClock, logger, breaker, stopServer: false });
	const ticks: (() => unknown)[] = [];
	await database.start(temporaryScope(ticks));
	onTestFinished(() => database.stop());
	const query = () => database.kysely.selectFrom("sensors").select("id").execute();

	for (let failure = 0; failure < 5; failure++) breaker.observe(false);
	await expect(query()).rejects.toMatchObject({ code: "storage_unavailable" });
	for (let probe = 0; probe < 3; probe++) for (const tick of ticks) await tick();
	expect(await query()).toEqual([]);
});
