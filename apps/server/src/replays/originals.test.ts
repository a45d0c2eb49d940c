import { DAY_MS, SensoctoError } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { Retries } from "../infrastructure/retries.ts";
import { PUBLIC } from "../policy/resources.ts";
import type { StoredSignal } from "../storage/history/read/stored-signals.ts";
import { Originals, type OriginalsContext } from "./originals.ts";

const SIGNAL = { attribute_id: "ecg", sensor_id: "belt", series_id: 1 } as StoredSignal;

it("resumes reading when the database is back, and stops once the replay has ended", async () => {
	const clock = new FakeClock();
	const answers = [new SensoctoError("storage_unavailable"), { ranges: () => [] }];
	let lookups = 0;
	const retries = new Retries({ warn: () => {} });
	const root = new Supervisor("root", { strategy: "one_for_one", clock }, [
		{ id: "Retries", create: () => retries },
	]);
	await root.start();
	onTestFinished(() => root.stop());
	const originals = new Originals({
		retries,
		reader: {
			runQueued: async () => {
				const answer = answers[lookups++ % 2];
				if (answer instanceof Error) throw answer;
				return answer;
			},
		} as unknown as OriginalsContext["reader"],
		ownership: { resource: (id) => ({ ...PUBLIC, id }) },
		idResolver: { resolveVisible: (_who, id) => id },
		registry: { lookup: () => undefined },
		removals: { stored: async () => [] },
	});
	const reading = new AbortController();
	const next = () => originals.read(SIGNAL, [{ from: 0, to: DAY_MS }], reading.signal).next();
	const first = next();
	await clock.advance(499);
	expect([lookups, retries.view().value]).toEqual([1, 1]);
	await clock.advance(1);
	expect([(await first).done, lookups]).toEqual([true, 2]);

	const second = next();
	await clock.flush();
	reading.abort();
	await clock.advance(60_000);
	expect([(await second).done, lookups]).toEqual([true, 3]);
});
