<script lang="ts">
import { attributeLabel } from "../../charts/readout/primary-attribute.ts";
import { lineIntervalMs, plotSummary, type TileFacts } from "../../charts/readout/tile-facts.ts";
import { sampleText } from "../../charts/readout/value-text.ts";
import Sweep from "../../charts/sweep/sweep.svelte";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import type { LiveSignal } from "../../tiles/live-signal.svelte.ts";

interface Props {
	signal: LiveSignal;
	/** Colour token of the person. */
	token: string;
	height: number;
}

const { signal, token, height }: Props = $props();

/** How long a frame may take from the device to the browser before its absence is shown as a gap. */
const TRANSIT_MS = 750;
/** Ticks between updates of the summary. Every two seconds is enough for screen readers. */
const SUMMARY_TICKS = 8;

const subject = $derived(signal.subject);
const buffer = $derived(subject?.buffer);
const slow = $derived(Math.floor(pulse.tick / SUMMARY_TICKS));
let facts: TileFacts | undefined;
$effect.pre(() => {
	facts = signal.facts;
});
const summary = $derived.by(() => {
	void slow;
	return subject && facts
		? plotSummary(subject, facts, attributeLabel(subject.attribute), viewClock.windowMs, viewClock.end())
		: "";
});

function readout(timeMs: number): string {
	if (subject?.buffer === undefined) return "";
	const { attribute, buffer: samples, type } = subject;
	const { text, unit } = sampleText(type, (index) => samples.valueAt(timeMs, index), attribute.unit);
	return `${text} ${unit}`;
}
</script>

{#if subject && buffer}
	<Sweep
		{buffer}
		fields={[0]}
		tokens={[token]}
		intervalMs={lineIntervalMs(subject)}
		transitMs={subject.sensor.window_ms + (subject.deliveryMs ?? 0) + TRANSIT_MS}
		silence={session.state !== "open" || subject.sensor.status !== "online"
			? "connection lost"
			: "no data received"}
		{summary}
		{readout}
		unit={subject.attribute.unit}
		{height}
	/>
{:else}
	<div style:height="{height}px"></div>
{/if}
