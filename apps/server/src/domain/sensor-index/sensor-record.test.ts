import { describe, expect, it } from "vitest";
import { summarise } from "../sensors/listing/summarise.ts";
import { at, liveSensors, TestDevice } from "../sensors/testing/live-sensors.ts";

/** Creates a connection with the given join and last-message times. */
const connection = (joinedAt: number, lastFrameAt: number) =>
	Object.assign(new TestDevice(), { joinedAt, lastFrameAt });
const calm = { level: () => "none" as const };

describe("a sensor's summary", () => {
	it("counts the connections that feed it, excluding dead ones", async () => {
		const { join, sensors } = await liveSensors();
		const first = connection(1_000, 2_000);
		const second = connection(5_000, 6_000);
		const record = await join("s", first);
		await join("s", second);
		record.lastSeenAt = 6_000;
		expect(summarise(record, calm)).not.toHaveProperty("connections");
		first.lastFrameAt = 6_500;
		expect(summarise(record, calm).connections).toBe(2);
		record.lastSeenAt = second.lastFrameAt = 200_000;
		expect(summarise(record, calm).connections).toBe(1);
		sensors.get().detach(record, second);
		expect(summarise(record, calm).connections).toBe(1);
	});

	it("contains the last rejection, and is published immediately for the first one after a quiet period", async () => {
		const { changed, clock, join, sensors } = await liveSensors();
		const record = await join("s", new TestDevice());
		record.sensor!.ingest([at("temp", 20, 1)], 1);
		expect(summarise(record, calm)).not.toHaveProperty("refusal");
		changed.length = 0;
		sensors.get().refused(record, { message: "temp takes a number" });
		sensors.get().refused(record, { message: "soil takes a number" });
		expect(summarise(record, calm).refusal).toEqual({ at: clock.now(), message: "soil takes a number" });
		expect(changed).toEqual(["s", "s"]);
	});
});
