import type { ExportedSignal } from "@sensocto/formats";
import { FeedbackTrainer } from "@sensocto/formulas";
import { FEEDBACK_SIGNALS, type Feedback } from "@sensocto/protocol";
import { measureFeedback, readFeedbackTracks } from "@sensocto/results";
import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { FeedbackSteps } from "./feedback-steps.ts";

const FEEDBACK: Feedback = {
	signal_type: "eda",
	expression: "x",
	inhibit: "x > 50",
	direction: "up",
	outputs: ["bar"],
};
const LENGTH_MS = 150_000;

it.each([
	["a visible tab", 20, 100],
	["a hidden tab", 400, 700],
])("stores what the report needs to match the rewards of %s", async (_, minStepMs, maxStepMs) => {
	const rng = new SeededRng(1);
	const trainer = new FeedbackTrainer(FEEDBACK, { rateHz: null, maxGapS: 1 });
	const stored = new Map<string, { times: number[]; values: unknown[] }>(
		Object.values(FEEDBACK_SIGNALS).map((id) => [id, { times: [], values: [] }]),
	);
	let nowMs = 0;
	const steps = new FeedbackSteps(
		"palm µS",
		(id, value) => {
			stored.get(id)!.times.push(nowMs);
			stored.get(id)!.values.push(value);
		},
		trainer.state,
		nowMs,
	);
	while (nowMs < LENGTH_MS) {
		nowMs += rng.int(minStepMs, maxStepMs);
		const isArtifact = nowMs > 60_000 && nowMs < 70_000;
		const isGap = nowMs > 80_000 && nowMs < 90_000;
		if (nowMs > 120_000) trainer.setTarget(12);
		const value = isArtifact ? 100 : (nowMs < 32_000 ? 8 : 10) + rng.normal();
		steps.take(trainer.step(nowMs, isGap ? undefined : { times: [nowMs], values: [value] }), nowMs);
	}

	const signals = [...stored].map(
		([attributeId, page]) => ({ sensorId: "", attributeId, read: () => [page] }) as unknown as ExportedSignal,
	);
	const [from, to] = [0, nowMs + 1].map((ms) => new Date(ms).toISOString());
	const phase = { name: "", paced: false, from: from!, to: to! };
	const { results, trained } = measureFeedback(await readFeedbackTracks(signals), [phase], FEEDBACK);
	const { baseline, onTargetMs, trainedMs } = trainer.state;
	expect(Math.abs(results.feedback_on_target.value! - (100 * onTargetMs) / trainedMs)).toBeLessThan(0.5);
	expect(results.feedback_baseline.value).toBeCloseTo(baseline!, 3);
	// The artifact would raise the mean to 18.
	expect(results.feedback_mean.value).toBeCloseTo(10, 0);
	expect(trained).toMatchObject({ channel: "palm", unit: "µS" });
});
