<script lang="ts">
import X from "@lucide/svelte/icons/x";
import { fieldText, shownFields } from "../../charts/readout/value-text.ts";
import { nearestSample } from "../../charts/trend/nearest-sample.ts";
import type { TrendAxis } from "../../charts/trend/trend-axis.svelte.ts";
import { attend } from "../../stores/attention/attention.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import type { ComparedSignal } from "./compared-signals.svelte.ts";

interface Props {
	signal: ComparedSignal;
	axis: TrendAxis;
	onremove: () => void;
}

const { signal, axis, onremove }: Props = $props();

const watch = $derived(attend({ sensorId: signal.sensorId, attributeId: signal.attributeId }));

/** The value at the cursor, or the latest value in the time range if there is no cursor. */
const value = $derived.by(() => {
	pulse.tick;
	const { track, unit } = signal;
	const sample = nearestSample(track.segments(), axis.cursorMs ?? axis.span().toMs);
	const texts = shownFields(track.type).map((field) =>
		fieldText(track.type, field, sample?.values[field] ?? Number.NaN, unit),
	);
	return { text: texts.map(({ text }) => text).join(" "), unit: texts[0]?.unit ?? "" };
});
</script>

<li class="card-surface hstack gap-2.5 min-w-0 py-1 pr-0 pl-3.5" data-testid="compared" {@attach watch}>
	<svg viewBox="0 0 18 4" aria-hidden="true">
		<line x1="0" y1="2" x2="18" y2="2" stroke="var({signal.token})" />
	</svg>
	<a class="grid flex-1 content-center touch-target min-w-0 wrap-anywhere" href={sensorHref(signal.sensorId)}
		>{signal.name}<small class="text-caption">{signal.label}</small></a
	>
	<span class="text-right" data-testid="compared-value"
		><b>{value.text}</b> <small class="text-caption">{value.unit}</small></span
	>
	<button
		type="button"
		class="grid place-items-center touch-square text-muted"
		aria-label="Remove {signal.label} of {signal.name}"
		onclick={onremove}
	>
		<X size={15} aria-hidden="true" />
	</button>
</li>

<style>
svg {
	flex: none;
	width: 18px;
	height: 4px;
	stroke-width: 3;
}

b {
	font-size: 17px;
	font-weight: 650;
}
</style>
