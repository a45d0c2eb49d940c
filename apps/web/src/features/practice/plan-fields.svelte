<script lang="ts">
import { FEEDBACK_PRESETS } from "@sensocto/protocol";
import type { PracticePlan, Rhythm } from "@sensocto/protocol/schemas";
import { counted } from "../../text/counted.ts";
import RhythmEditor from "../rooms/surfaces/pacer/rhythm-editor.svelte";
import FeedbackFields from "../sessions/feedback-fields.svelte";

interface Props {
	plan: PracticePlan;
	change: (plan: PracticePlan) => void;
	/** The label of the switch for the resonance rate. */
	resonanceLabel: string;
	/** The rhythm that the editor starts with when the switch is turned off. */
	fixedRhythm: Rhythm;
}

/** The fields of a plan, for hosts and participants. */
const { plan, change, resonanceLabel, fixedRhythm }: Props = $props();

const MINUTES = [3, 5, 10, 15, 20, 30];
const DAYS = [1, 2, 3, 4, 5, 6, 7];

/** A plan from the API can have any length. */
const lengths = $derived([...new Set([...MINUTES, plan.minutes])].sort((a, b) => a - b));
const usesResonance = $derived(plan.rhythm === null);

function setFeedback(isOn: boolean): void {
	const { feedback: _, ...paced } = plan;
	change(isOn ? { ...paced, feedback: FEEDBACK_PRESETS.alpha } : paced);
}
</script>

<div class="grid grid-cols-2 gap-2 text-sm text-soft">
	<label class="vstack gap-1">
		<span>Length</span>
		<select
			class="select w-full text-strong"
			bind:value={() => plan.minutes, (minutes) => change({ ...plan, minutes })}
		>
			{#each lengths as each (each)}
				<option value={each}>{counted(each, "minute")}</option>
			{/each}
		</select>
	</label>
	<label class="vstack gap-1">
		<span>Days per week</span>
		<select
			class="select w-full text-strong"
			bind:value={() => plan.days_per_week, (days_per_week) => change({ ...plan, days_per_week })}
		>
			<option value={null}>No goal</option>
			{#each DAYS as each (each)}
				<option value={each}>{counted(each, "day")}</option>
			{/each}
		</select>
	</label>
</div>
<label class="vstack gap-1 text-sm text-soft">
	<span>Exercise</span>
	<select class="select w-full text-strong" bind:value={() => plan.feedback !== undefined, setFeedback}>
		<option value={false}>Paced breathing</option>
		<option value={true}>Feedback</option>
	</select>
</label>
{#if plan.feedback}
	<div class="text-sm">
		<FeedbackFields
			feedback={plan.feedback}
			change={(feedback) => change({ ...plan, feedback })}
			hasVideo={false}
		/>
	</div>
{:else}
	<div>
		<label class="hstack touch-target gap-2.5 text-sm">
			<input
				type="checkbox"
				role="switch"
				class="toggle toggle-sm toggle-primary flex-none"
				aria-checked={usesResonance}
				checked={usesResonance}
				onchange={() => change({ ...plan, rhythm: usesResonance ? fixedRhythm : null })}
			>
			{resonanceLabel}
		</label>
		{#if plan.rhythm === null}
			<p class="text-caption">The rate is 6 breaths per minute until a resonance test has found one.</p>
		{:else}
			<RhythmEditor rhythm={plan.rhythm} change={(rhythm) => change({ ...plan, rhythm })} isOpen />
		{/if}
	</div>
{/if}
