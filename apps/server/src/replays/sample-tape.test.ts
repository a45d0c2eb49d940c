import type { SamplePage } from "@sensocto/formats";
import { expect, it } from "vitest";
import { roundsOf, SampleTape } from "./sample-tape.ts";

const page = (...times: number[]): SamplePage => ({
	times: Float64Array.from(times),
	values: Float64Array.from(times),
});

/** Creates a tape whose pages load only when `give` is called, and a function that takes the due samples. */
function slowTape(pages: readonly SamplePage[]) {
	const waiting: (() => void)[] = [];
	let reads = 0;
	async function* read() {
		for (const each of pages) {
			reads++;
			await new Promise<void>((done) => waiting.push(done));
			yield each;
		}
	}
	const failures: unknown[] = [];
	const tape = new SampleTape(roundsOf(read, false), (work) => {
		(work as Promise<unknown>).then(undefined, (error) => failures.push(error));
	});
	const give = async (): Promise<void> => {
		waiting.shift()?.();
		await new Promise((done) => setImmediate(done));
	};
	const until = (now: number, most = 99): number[] => {
		const times: number[] = [];
		tape.take(
			now,
			(_, recorded) => recorded,
			(time) => times.push(time) < most,
		);
		return times;
	};
	return { failures, give, reads: () => reads, tape, until };
}

it("prefetches one page, and delivers samples late if they were not read in time", async () => {
	const { failures, give, reads, tape, until } = slowTape([page(1, 2), page(3, 4), page(5), page(6)]);
	expect(until(10)).toEqual([]);
	await give();
	expect([until(1), reads()]).toEqual([[1], 2]);
	await give();
	expect([until(1), reads()]).toEqual([[], 2]);
	expect([until(9, 2), until(9), reads()]).toEqual([[2, 3], [4], 3]);
	await give();
	await give();
	expect([until(9), tape.isOver]).toEqual([[5], false]);
	await give();
	expect(until(9)).toEqual([6]);
	await give();
	expect(tape.isOver).toBe(true);
	expect(failures).toEqual([]);
});

it("reads a single-page recording once for all rounds, and a longer one in every round", async () => {
	const rounds = async (pages: readonly SamplePage[]) => {
		let reads = 0;
		async function* read() {
			reads++;
			yield* pages;
		}
		const played: [number, number][] = [];
		for await (const { round, times } of roundsOf(read, true)) {
			played.push([round, times[0]!]);
			if (played.length === 4) break;
		}
		return { played, reads };
	};
	expect(await rounds([page(1)])).toEqual({ played: [0, 1, 2, 3].map((round) => [round, 1]), reads: 1 });
	const long = await rounds([page(1), page(2)]);
	expect(long).toEqual({
		played: [
			[0, 1],
			[0, 2],
			[1, 1],
			[1, 2],
		],
		reads: 2,
	});
	expect((await rounds([])).played).toEqual([]);
});
