import { setTimeout as sleep } from "node:timers/promises";
import { BUSY, waitUntil, withSeed } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { LoopbackNetwork, networkProblem } from "../../src/storage/iroh/testing/loopback-network.ts";
import { RoomCopy } from "../harness/shared-room.ts";

/** Time within which the copies must be equal after a partition has healed, in ms. */
const MERGE_MS = 12_000;
/** Duration of a partition, in ms. Peers notice it after 4 s, and then retry less and less often. */
const PARTITION_MS = { min: 2_000, max: 25_000 };
const ROUNDS = 4;

it.skipIf(networkProblem() !== undefined)(
	"five servers under partitions and kills have equal heads 12 s after healing, and lose nothing",
	{ timeout: 900_000 },
	({ annotate }) =>
		withSeed(async (rng) => {
			const network = await LoopbackNetwork.open();
			const copies: RoomCopy[] = [];
			onTestFinished(async () => {
				await Promise.all(copies.map(({ rig }) => rig.dispose()));
				await network.close();
			});
			for (let index = 0; index < 5; index++) {
				copies.push(await RoomCopy.create(network, index));
				await copies[index]!.rig.start();
			}
			const [home, reader, ...others] = copies as [RoomCopy, RoomCopy, ...RoomCopy[]];
			await home.host();
			await reader.join(await home.link("read"));
			for (const copy of others) await copy.join(await home.link());
			for (const copy of [reader, ...others]) await waitUntil(async () => (await copy.peers()) === 3);

			const acknowledged: string[] = [];
			const write = async (copy: RoomCopy): Promise<void> => {
				const text = crypto.randomUUID();
				await copy.note(text);
				acknowledged.push(text);
			};
			const writers = [home, ...others];
			const pairs = copies.flatMap((a, index) =>
				copies.slice(0, index).map((b) => [a.irohPort, b.irohPort] as const),
			);
			for (let round = 0; round < ROUNDS; round++) {
				network.partition(pairs.filter(() => rng.chance(0.25)));
				const partitioned = sleep(rng.int(PARTITION_MS.min, PARTITION_MS.max));
				await Promise.all(writers.map(write));
				await expect(reader.note("by a reader")).rejects.toThrow("looking_only");
				const victim = round === 0 ? home : rng.pick(copies);
				const racing = Promise.allSettled([1, 2, 3].map(() => write(victim)));
				await sleep(rng.int(0, 40)); // Sets the time of the crash; it does not wait for a condition.
				await victim.rig.killServer();
				await racing;
				await Promise.all(writers.filter((copy) => copy !== victim).map(write));
				await victim.rig.start();
				await partitioned;

				network.heal();
				const healedAt = performance.now();
				const areEqual = async () =>
					new Set(await Promise.all(copies.map((copy) => copy.version()))).size === 1;
				await waitUntil(areEqual, { timeoutMs: BUSY * MERGE_MS, intervalMs: 200, what: "equal heads" });
				await annotate(`round ${round}: equal heads after ${Math.round(performance.now() - healedAt)} ms`);
				for (const copy of copies)
					await expect.poll(() => copy.notes()).toEqual(expect.arrayContaining(acknowledged));
			}
		}),
);
