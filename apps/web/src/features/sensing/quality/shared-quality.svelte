<script lang="ts">
import { attend } from "../../../stores/attention/attention.ts";
import { session } from "../../../stores/session.svelte.ts";
import { type BodySource, qualityOf, type SharedSource } from "../../../stores/source-quality.ts";
import { word } from "../../../text/word.ts";
import { LiveSignal } from "../../../tiles/live-signal.svelte.ts";
import QualityBadge from "./quality-badge.svelte";
import { REASON_TEXTS } from "./reason-texts.ts";

interface Props {
	shared: SharedSource;
	/** Without it, the advice is only a tooltip. */
	hasAdvice?: boolean;
	/** Whether to show nothing while the signal is good. */
	hidesGood?: boolean;
}

/** The live quality of a source on another device. */
const { shared, hasAdvice = false, hidesGood = false }: Props = $props();

const ADVICE: Readonly<Record<BodySource, string>> = {
	breath: "Ask them to lie still with the phone on their belly.",
	pulse: "Ask them to rest a fingertip lightly on the rear camera.",
	belt: "Ask them to moisten the strap and stay near their device.",
};

const signal = new LiveSignal(
	() => shared,
	() => true,
);
const sensorId = $derived(shared.sensorId);
const { quality, reason } = $derived.by(() => {
	const { facts, subject } = signal;
	// A silent device keeps the reason that it sent last, unless that reason does not silence a device.
	if (facts?.state !== "live" && facts?.state !== "late") {
		const isExplained = shared.reason === "hidden" || shared.reason === "interrupted";
		const isLoading = facts === undefined || !subject?.buffer?.length;
		return {
			quality: "none" as const,
			reason: isExplained || isLoading ? shared.reason : ("offline" as const),
		};
	}
	const latest = subject?.buffer?.length ? qualityOf(subject.buffer.latest()) : shared.quality;
	const hasReason = latest !== "good" || shared.reason === "rate_only";
	return { quality: latest, reason: hasReason ? shared.reason : undefined };
});
const advice = $derived.by(() => {
	if (reason !== undefined) return word(REASON_TEXTS[reason].advice);
	return quality === "good" ? "" : word(ADVICE[shared.source]);
});
</script>

<div title={hasAdvice || session.announced ? undefined : advice} {@attach attend({ sensorId })}>
	<!-- Without this page's own connection, every other device looks offline. -->
	{#if !session.announced && (!hidesGood || quality !== "good")}
		<QualityBadge {quality} {reason} source={shared.source} />
	{/if}
	{#if !session.announced && hasAdvice && advice}
		<small class="block text-xs text-soft">{advice}</small>
	{/if}
</div>
