<script lang="ts">
import ChevronRight from "@lucide/svelte/icons/chevron-right";
import type { Snippet } from "svelte";
import { attributeLabel, catalogued, secondaryAttribute } from "../../charts/readout/primary-attribute.ts";
import { attend } from "../../stores/attention/attention.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { word } from "../../text/word.ts";
import Avatar from "../avatar.svelte";
import type { LensEntry } from "../lens-entry.ts";
import { LiveSignal } from "../live-signal.svelte.ts";
import StateMark from "../state-mark.svelte";

interface Props {
	entry: LensEntry;
	/** Expands the tile. */
	open: (event: MouseEvent) => void;
	handle: Snippet;
}

const { entry, open, handle }: Props = $props();

let isVisible = $state(false);
const sensorId = $derived(entry.sensorId);
/** For a waveform, shows a summary value (the heart rate of an ECG), which is more useful than the newest sample. */
const attributeId = $derived.by(() => {
	const sensor = directory.get(sensorId);
	const attribute = sensor?.attributes.find(({ attribute_id }) => attribute_id === entry.attributeId);
	const showsOwnValue = attribute === undefined || catalogued(attribute).type === "heartrate";
	const secondary = showsOwnValue ? undefined : secondaryAttribute(sensor!, attribute);
	return secondary?.attribute_id ?? entry.attributeId;
});
const signal = new LiveSignal(
	() => ({ sensorId, attributeId }),
	() => isVisible,
);
const { facts, subject } = $derived(signal);
const origins = $derived(
	subject === undefined
		? []
		: [...new Set([subject.sensor.provenance, subject.attribute.provenance])].filter(
				(origin) => origin !== "real",
			),
);
</script>

<article
	class="tile line card-surface hstack"
	data-testid="collapsed-tile"
	data-sensor={sensorId}
	data-state={facts?.state}
	{@attach attend({ sensorId, attributeId, onVisible: (seen) => (isVisible = seen) })}
>
	{#if subject && facts}
		<ChevronRight size={16} aria-hidden="true" />
		<Avatar id={sensorId} name={subject.sensor.sensor_name} />
		<div class="who">
			<button
				type="button"
				class="truncate text-left"
				aria-expanded="false"
				title="Expand tile"
				onclick={open}
			>
				{subject.sensor.sensor_name}
			</button>
			<small class="truncate text-xs text-left">
				{#if facts.state !== "live"}
					<StateMark state={facts.state} />
					·
				{/if}
				{#if subject.isSlow}
					{facts.note}
					·
				{/if}
				{[attributeLabel(subject.attribute), ...origins.map(word)].join(" · ")}
			</small>
		</div>
		{@render handle()}
		{#if subject.type.shape !== "structured" || subject.isSlow}
			<span class="value whitespace-nowrap"
				><b class="text-strong text-xl font-heading">{facts.value.text}</b
				><small class="text-xs">{facts.value.unit}</small></span
			>
		{/if}
	{/if}
</article>

<style>
.line {
	position: relative;
	gap: 8px;
	height: 100%;
	min-width: 0;
	padding: 0 14px 0 8px;
	color: var(--text-2);
}

@media (hover: hover) {
	.line:hover {
		border-color: var(--text-2);
	}
}

.line:focus-within {
	border-color: var(--accent);
}

.line > :global(svg) {
	flex: none;
}

.who {
	flex: 1;
	min-width: 0;
	display: grid;
	line-height: 1.25;
}

.who button {
	color: var(--text-0);
	font-weight: 600;
	outline: none;
}

/* Clicking anywhere on the row except the handle expands the tile. */
.who button::after {
	content: "";
	position: absolute;
	inset: 0;
}

.value small {
	margin-left: 3px;
}
</style>
