import { loadAutomerge } from "@sensocto/room-doc";
import { chosenSeed, type SeededRng, waitUntil, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { BusyDocument } from "../harness/busy-document.ts";
import { CrashRig } from "../harness/crash-rig.ts";

/** A long run uses 30. */
const CYCLES = Number(process.env.DOCUMENT_KILL_CYCLES ?? 4);
const SEED = chosenSeed();
const CYCLE_TIMEOUT_MS = 60_000;

describe(`${CYCLES} crashes while browsers and an API client change a room's document (TEST_SEED=${SEED})`, () => {
	let rig: CrashRig;

	beforeAll(async () => {
		await loadAutomerge();
		rig = await CrashRig.create();
		await rig.start();
	});
	afterAll(() => rig.dispose());

	async function crash(document: BusyDocument, isWhole: boolean, rng: SeededRng): Promise<void> {
		document.begin(rng);
		const enough = document.acknowledged + rng.int(1, 40);
		await waitUntil(() => document.acknowledged >= enough, { what: "changes before the crash" });
		if (isWhole) await rig.killDatabase();
		await rig.killServer();
		await document.end();
		await rig.start();
		await rig.healthy();
	}

	it(
		"lose no acknowledged change, and neither duplicate nor invent any",
		{ timeout: CYCLES * CYCLE_TIMEOUT_MS },
		() =>
			withSeed(async (rng) => {
				const document = await BusyDocument.make(rig);
				for (let cycle = 0; cycle < CYCLES; cycle += 1) {
					await crash(document, cycle % 3 === 2, rng);
					expect(await document.verify(), `after crash ${cycle}`).toEqual([]);
				}
			}, SEED),
	);
});
