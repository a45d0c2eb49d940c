<script lang="ts">
import ListPlus from "@lucide/svelte/icons/list-plus";
import { FEEDBACK_PRESETS, type Feedback, SESSION_LIMITS } from "@sensocto/protocol";
import type { RunningSession } from "@sensocto/protocol/schemas";
import { sessionApi } from "../../api/session-api.ts";
import { controlAttempt } from "../../stores/control-attempt.svelte.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";
import FeedbackFields from "./feedback-fields.svelte";

const { guided }: { guided: RunningSession } = $props();

const adding = controlAttempt();
let feedback = $state.raw<Feedback>();

function setFeedback(isOn: boolean): void {
	const last = guided.plan.findLast((phase) => phase.feedback)?.feedback;
	feedback = isOn ? (last ?? FEEDBACK_PRESETS.alpha) : undefined;
}

function add(event: SubmitEvent & { currentTarget: HTMLFormElement }, close: () => void): Promise<void> {
	const form = new FormData(event.currentTarget);
	const phase = { name: String(form.get("name")), duration_s: null, paced: form.has("paced"), feedback };
	return adding.run(() => sessionApi.advance(guided, phase).then(close));
}
</script>

<DialogButton label="New phase" icon={ListPlus} text="New phase" testid="new-phase">
	{#snippet children(close)}
		<h2>New phase</h2>
		<form onsubmit={(event) => add(event, close)}>
			<label class="field">
				Name
				<input
					class="input"
					name="name"
					required
					maxlength={SESSION_LIMITS.phaseName}
					value="Phase {guided.phases.length + 1}"
				>
			</label>
			<label class="hstack touch-target gap-2.5"
				><input type="checkbox" class="checkbox" name="paced">
				Run the pacer</label
			>
			<label class="hstack touch-target gap-2.5">
				<input type="checkbox" class="checkbox" bind:checked={() => feedback !== undefined, setFeedback}>
				Give feedback
			</label>
			{#if feedback}
				<FeedbackFields {feedback} change={(next) => (feedback = next)} />
			{/if}
			<p>The phase starts now, and lasts until you start the next one.</p>
			<Problem message={adding.problem} />
			<div class="modal-action">
				<button type="button" class="btn" onclick={close}>Cancel</button>
				<button type="submit" class="btn btn-primary">Start phase</button>
			</div>
		</form>
	{/snippet}
</DialogButton>
