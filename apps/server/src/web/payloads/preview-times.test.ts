import { DAY_MS } from "@sensocto/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { ChannelRig } from "../devices/testing/channel-rig.ts";
import { DryRun } from "./dry-run.ts";
import { PreviewTimes } from "./preview-times.ts";
import { NOW } from "./testing.ts";

const device = fc.record({
	start: fc.constantFrom(NOW, NOW - 3 * DAY_MS, NOW + 3 * DAY_MS, NOW / 1_000, 5_000),
	paceMs: fc.constantFrom(0, 1_000),
	frames: fc.array(fc.array(fc.constantFrom(0, 0.25, 1, 1_000, -3_000), { minLength: 1, maxLength: 3 }), {
		minLength: 1,
		maxLength: 6,
	}),
});

it("previews the times and corrections that a live sensor gets (property)", async () => {
	await fc.assert(
		fc.property(device, async ({ frames, paceMs, start }) => {
			const rig = await ChannelRig.start();
			const times = new PreviewTimes();
			const run = new DryRun([], times);
			let timestamp = start + 60_000;
			for (const steps of frames) {
				const payload = steps.map((stepMs) => {
					timestamp += stepMs;
					return { attribute_id: "level", payload: stepMs, timestamp };
				});
				run.take({ event: "measurements_batch", payload }, rig.now, "stream");
				await rig.send("measurements_batch", payload);
				rig.wait(paceMs);
			}
			expect(run.samples.get("level")!.times.map((time) => time - NOW)).toEqual(rig.times);
			expect(times.corrections).toEqual(rig.summary.time_corrections ?? []);
		}),
	);
});
