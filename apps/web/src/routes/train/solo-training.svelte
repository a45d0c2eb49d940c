<script lang="ts">
import { FEEDBACK_PRESETS, type Feedback } from "@sensocto/protocol";
import { untrack } from "svelte";
import { deviceStorage } from "../../api/browser-storage.ts";
import FeedbackEditor from "../../features/feedback/feedback-editor.svelte";
import FeedbackPanel from "../../features/feedback/feedback-panel.svelte";
import { FeedbackRun } from "../../features/feedback/feedback-run.ts";
import type { FeedbackSource } from "../../features/feedback/feedback-source.ts";
import { feedbackName } from "../../features/feedback/feedback-text.ts";
import TimeOnTarget from "../../features/feedback/time-on-target.svelte";
import { audio } from "../../stores/audio.svelte.ts";

const { source }: { source: FeedbackSource } = $props();

const { attributeId, sensorId, type } = untrack(() => source);
const storageKey = `sensocto.feedback.${attributeId}/${sensorId}`;
const suggested: Feedback = Object.values(FEEDBACK_PRESETS).find(
	({ signal_type }) => signal_type === type,
) ?? {
	signal_type: type,
	expression: /* @wc-ignore */ "mean(x, 1s)",
	direction: "up",
	outputs: ["bar", "tone"],
};

let feedback = $state.raw(deviceStorage.getJson<Feedback>(storageKey) ?? suggested);
let run = $state.raw<FeedbackRun>();
let isPaused = $state(false);
let result = $state.raw<FeedbackRun["state"]>();

$effect(() => (isPaused ? undefined : run?.start()));

function start(event: SubmitEvent): void {
	event.preventDefault();
	audio.unlock();
	deviceStorage.setJson(storageKey, feedback);
	isPaused = false;
	run = new FeedbackRun(feedback, source);
}

/** The button that was pressed has disappeared. */
const takeFocus = (element: HTMLElement): void => element.focus();

function stop(): void {
	result = run?.state;
	run = undefined;
}
</script>

{#if run}
	<div class="card-surface vstack gap-3 p-4">
		<h2 class="font-heading text-md outline-none" tabindex="-1" {@attach takeFocus}>
			{feedbackName(run.feedback)}
		</h2>
		<FeedbackPanel {run} />
		<div class="hstack gap-2">
			<button type="button" class="btn touch-target" onclick={() => (isPaused = !isPaused)}>
				{isPaused ? "Resume" : "Pause"}
			</button>
			<button type="button" class="btn btn-primary touch-target" onclick={stop}>Stop</button>
		</div>
	</div>
{:else}
	{#if result && result.trainedMs > 0}
		<p class="card-surface p-4 outline-none" tabindex="-1" {@attach takeFocus}>
			<TimeOnTarget state={result} />
		</p>
	{/if}
	<form class="card-surface vstack gap-3 p-4" onsubmit={start}>
		<FeedbackEditor bind:feedback input={source.input} hasVideo={false} />
		<p class="text-soft">
			A baseline of 30 s sets the target. This training is not saved, and is not a medical treatment.
		</p>
		<button type="submit" class="btn btn-primary self-start touch-target">Start</button>
	</form>
{/if}
