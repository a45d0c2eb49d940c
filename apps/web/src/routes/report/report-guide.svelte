<script lang="ts">
import type { Report } from "@sensocto/protocol/schemas";
import { hasBody, hasHeart } from "./body-results.ts";

/** Explains the measures that a report has. */
const { people, hasGroup }: { people: Report["people"]; hasGroup: boolean } = $props();

const hasSwing = $derived(people.some(({ resonance }) => resonance));
</script>

<section class="block">
	<h2>How to read this report</h2>
	<dl
		class="grid grid-cols-[auto_1fr] gap-x-3.5 gap-y-1 not-print:phone:grid-cols-1 [&_dd]:text-soft [&_dt]:font-semibold"
	>
		{#if people.some(({ feedback }) => feedback)}
			<dt>Baseline</dt>
			<dd>The average level in the first 30 s of a feedback. It sets the first target.</dd>
			<dt>Mean level</dt>
			<dd>The average level after the baseline, without artifacts and gaps.</dd>
			<dt>Time on target</dt>
			<dd>
				How much of the time after the baseline earned the reward. It depends on the target, so an easier
				target raises it.
			</dd>
		{/if}
		{#if people.some(hasHeart)}
			<dt>Heart rate</dt>
			<dd>The average number of heartbeats per minute (bpm). It usually falls when you rest.</dd>
			<dt>RMSSD</dt>
			<dd>
				How much the time between heartbeats changes from one beat to the next, in milliseconds. It tends to
				rise with rest and slow breathing.
			</dd>
			<dt>SDNN</dt>
			<dd>
				How much the time between heartbeats varies over the whole phase, in milliseconds. Compare only phases
				of similar length.
			</dd>
			<dt>Coherence</dt>
			<dd>
				How much of the heart rhythm follows one slow wave. It tends to be high during slow, even breathing.
			</dd>
		{/if}
		{#if hasSwing}
			<dt>Heart rate swing</dt>
			<dd>
				How far the heart rate rises and falls with each breath. One session gives only an estimate of the
				rate at which it is largest.
			</dd>
		{/if}
		{#if people.some(hasBody)}
			<dt>Breathing rate</dt>
			<dd>The typical number of breaths per minute.</dd>
			<dt>Signal quality</dt>
			<dd>How much of the phase had a clear signal. It describes the measurement, not your health.</dd>
		{/if}
		{#if hasGroup}
			<dt>Synchrony</dt>
			<dd>
				How closely the group's rhythms rise and fall together: about 0 if unrelated, 1 if exactly together.
			</dd>
			<dt>Time in sync</dt>
			<dd>
				The time in which the group was more in step than chance explains. Each phase is judged by its own
				signals. In a paced phase everyone follows the same guide, so high synchrony is expected. Without a
				pacer, very even rhythms cannot be distinguished from chance.
			</dd>
		{/if}
	</dl>
	<p class="text-soft">
		These values differ widely between people, and change with sleep, posture and time of day. Compare them
		with your own earlier sessions, not with other people.
	</p>
</section>
