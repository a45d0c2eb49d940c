import { DAY_MS, SensoctoError } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { Retries } from "../infrastructure/retries.ts";
import { Originals } from "./originals.ts";

it("resumes reading when the database is back, and stops once the replay has ended", async () => {
	const clock = new FakeClock();
	const answers = [new SensoctoError("storage_unavailable"), []];
	let lookups = 0;
	const retries = new Retries({ warn: () => {} });
	const root = new Supervisor("root", { strategy: "one_for_one", clock }, [
		{ id: "Retries", create: () => retries },
	]);
	await root.start();
	onTestFinished(() => root.stop());
	const originals = new Originals({ retries });
	const opened = {
		async *pages() {
			const answer = answers[lookups++ % 2];
			if (answer instanceof Error) throw answer;
			yield* answer;
		},
	};
	const reading = new AbortController();
	const next = () =>
		originals.read({ opened, sensorId: "belt" }, [{ from: 0, to: DAY_MS }], reading.signal).next();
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
