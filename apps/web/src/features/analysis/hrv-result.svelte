<script lang="ts">
import type { HrvAnalysis } from "@sensocto/signals";
import { duration } from "../../text/duration.ts";
import { numberText, roundedText } from "../../text/number-text.ts";
import HrvPlots from "./hrv-plots.svelte";

const { analysis }: { analysis: HrvAnalysis } = $props();

const { abnormal_share, corrected_share, duration_s, gaps, hrv, intervals, problem } = $derived(analysis);
const corrected = $derived(numberText(100 * (corrected_share ?? 0), 1));
const abnormal = $derived(numberText(100 * (abnormal_share ?? 0), 1));
</script>

{#snippet row(name: string, value: number | null, digits: number, unit = "")}
	<div>
		<dt>{name}</dt>
		<dd>{value === null ? "—" : `${numberText(value, digits)} ${unit}`}</dd>
	</div>
{/snippet}

{#if hrv !== null}
	<dl data-testid="hrv">
		{@render row("Heart rate", hrv.mean_hr, 0, "bpm")}
		{@render row("Mean interval", hrv.mean_rr, 0, "ms")}
		{@render row("RMSSD", hrv.rmssd, 1, "ms")}
		{@render row("SDNN", hrv.sdnn, 1, "ms")}
		{@render row("pNN50", hrv.pnn50, 1, "%")}
		{@render row("DFA α1", hrv.dfa_alpha1, 2)}
		{@render row("SD1", hrv.sd1, 1, "ms")}
		{@render row("SD2", hrv.sd2, 1, "ms")}
		{@render row("VLF", hrv.vlf, 0, "ms²")}
		{@render row("LF", hrv.lf, 0, "ms²")}
		{@render row("HF", hrv.hf, 0, "ms²")}
		{@render row("LF/HF", hrv.lf_hf, 2)}
	</dl>
	<HrvPlots {analysis} />
	<p>
		<span>Based on {roundedText(intervals)} intervals ({duration(duration_s * 1_000)}).</span>
		{#if corrected_share !== null}
			<span>{corrected} % of the beats were left out.</span>
		{/if}
		{#if gaps > 0}
			<span>Gaps or noisy parts left out: {gaps}.</span>
		{/if}
		{#if hrv.lf_hf !== null}
			<span
				>LF/HF has no usual meaning at fewer than 9 breaths per minute, because the breathing then lies in the
				LF band.</span
			>
		{/if}
		{#if hrv.vlf === null}
			<span>LF and HF need 2 minutes without a gap, and VLF needs 5 minutes.</span>
		{/if}
	</p>
{:else if problem === "too_many_artefacts"}
	<p role="status">
		No result: {corrected} % of the beats are unusable, and {abnormal} % are early, missed or extra. The
		limits are 20 % and 4 %. Choose a time range with a cleaner signal.
	</p>
{:else if problem === "irregular_rhythm"}
	<p role="status">
		No result: the rhythm is too irregular for these measures. {abnormal} % of the beats are early, missed or
		extra.
	</p>
{:else if problem === "implausible_intervals"}
	<p role="status">
		No result: the intervals are computed from a heart rate, or add up to more than the elapsed time. Use a
		sensor that measures each beat.
	</p>
{:else if problem === "no_heartbeat"}
	<p role="status">No result: the signal has no clear heartbeat. Check the sensor's contact with the skin.</p>
{:else}
	<p role="status">
		No result: this range has only {roundedText(duration_s)} s of clear heartbeats, and 30 s are needed.
		Choose a longer time range or one with less noise.
	</p>
{/if}

<style>
dl {
	display: grid;
	grid-template-columns: repeat(auto-fill, minmax(96px, 1fr));
	gap: 10px;
}

dt {
	color: var(--text-1);
	font-size: 12px;
}

dd {
	font-weight: 600;
}
</style>
