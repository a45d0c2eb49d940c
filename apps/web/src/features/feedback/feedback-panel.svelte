<script lang="ts">
import { FEEDBACK_BASELINE_MS } from "@sensocto/protocol";
import Problem from "../../ui/problem.svelte";
import OutputSwitches from "../rooms/output-switches.svelte";
import FeedbackBar from "./feedback-bar.svelte";
import { feedbackOutputs, isAudible } from "./feedback-outputs.ts";
import type { FeedbackRun } from "./feedback-run.ts";
import { levelUnit, statusText } from "./feedback-text.ts";
import TimeOnTarget from "./time-on-target.svelte";

interface Props {
	run: FeedbackRun;
	/** Whether the person can move the target. */
	mayAdjust?: boolean;
}

/** Shows a training to the person who trains. The caller starts and stops the run. */
const { run, mayAdjust = true }: Props = $props();

const { feedback, source } = $derived(run);
const current = $derived(run.state);
const pausedText = $derived(run.isRunning ? undefined : "Paused");
const hasBaseline = $derived(current?.baselineLeftMs === 0);
</script>

<section
	class="vstack gap-3"
	aria-label="Feedback"
	data-testid="feedback-panel"
	data-status={current?.status}
>
	<Problem message={run.problem} />
	{#if current && run.problem === ""}
		{#if feedback.outputs.includes("bar")}
			<div class="bar vstack">
				<FeedbackBar
					state={run.isRunning ? current : { ...current, level: null }}
					note={pausedText}
					direction={feedback.direction}
					shown={levelUnit(feedback, source.input.unit)}
					ontarget={mayAdjust && hasBaseline ? (target) => run.setTarget(target) : undefined}
				/>
			</div>
		{:else}
			<p class="font-heading text-md">{pausedText ?? statusText(current.status)}</p>
		{/if}
		{#if hasBaseline}
			<div class="cluster justify-between gap-x-4 gap-y-2 min-h-16">
				<TimeOnTarget state={current} />
				{#if mayAdjust}
					<div class="hstack gap-2">
						<button type="button" class="btn touch-target" onclick={() => run.nudge("easier")}>Easier</button>
						<button type="button" class="btn touch-target" onclick={() => run.nudge("harder")}>Harder</button>
					</div>
				{/if}
			</div>
		{:else}
			<label class="grid content-center gap-1.5 min-h-16 tabular-nums">
				<span>Sit still. The baseline needs another {Math.ceil(current.baselineLeftMs / 1_000)} s.</span>
				<progress
					class="level-bar"
					max={FEEDBACK_BASELINE_MS}
					value={FEEDBACK_BASELINE_MS - current.baselineLeftMs}
				></progress>
			</label>
		{/if}
		{#if isAudible(feedback.outputs)}
			<OutputSwitches outputs={feedbackOutputs} hasVolume />
		{/if}
	{/if}
</section>

<style>
.bar {
	--display-height: clamp(11em, 30dvh, 17em);
	font-size: 16px;
}
</style>
