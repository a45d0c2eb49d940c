<script lang="ts">
import ReadingStatus from "../../../charts/dashboard/reading-status.svelte";
import { unknownReason } from "../../../charts/readout/unknown-reason.ts";
import { fieldText } from "../../../charts/readout/value-text.ts";
import { missingInputText } from "../../../charts/trend/data/missing-inputs.ts";
import { person } from "../../../stores/account/me.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { duration } from "../../../text/duration.ts";
import { readableName } from "../../../text/readable-name.ts";
import { word } from "../../../text/word.ts";
import AlertTag from "../../../tiles/alert-tag.svelte";
import StateMark from "../../../tiles/state-mark.svelte";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

const { viewer, signal }: { viewer: ViewerState; signal: ViewerSignal } = $props();

/** A value of this age shows it, even if the signal is expected to be that slow. */
const OLD_MS = 60_000;

const reader = $derived(viewer.readers.get(signal.key));
const facts = $derived(viewer.axis.live ? reader?.facts : undefined);

/** The inputs for lack of which a formula has no value at the cursor. */
const missingInputs = $derived.by(() => {
	if (!signal.sensor.formula_id || !reader?.samples || reader.isBusy || reader.hasValue) return [];
	return reader.samples.missingInputsAt(reader.timeMs);
});

/** The reason why a formula or a connected sensor has no value. */
const reason = $derived.by(() => {
	if (missingInputs.length > 0) return missingInputText(missingInputs);
	if (facts?.value.text !== "—" || facts.state === "unavailable") return undefined;
	return unknownReason(signal.attribute) ?? (facts.state === "unknown" ? facts.note : undefined);
});

/** The components of a vector that are states, such as whether a battery is charging. */
const states = $derived(
	signal.type.fields.flatMap((field, index) => {
		if (field.states === undefined || !reader?.samples || signal.filter !== null) return [];
		const { text } = fieldText(signal.type, index, reader.reading?.values[index] ?? Number.NaN, null);
		return text === "—" ? [] : `${word(readableName(field.name))}: ${text}`;
	}),
);
</script>

<span class="signal-status cluster gap-x-1.5 text-caption" data-testid="signal-status">
	{#if reason}
		<span>{reason}</span>
	{:else if viewer.isDashboard}
		{#if reader?.lastKnown?.isOverdue}
			<ReadingStatus reading={{ ...reader.lastKnown, value: Number.NaN, decimals: 0, unit: "" }} />
		{/if}
	{:else if facts && (facts.state !== "live" || (facts.ageMs ?? 0) > OLD_MS)}
		<StateMark state={facts.state} text={session.state === "open" ? undefined : "no connection"} />
		{#if facts.ageMs !== undefined}
			<span class:text-warn={viewer.isWall && facts.state !== "live"}>{duration(facts.ageMs)} old</span>
		{/if}
	{:else if facts?.reduced && person.maintains(signal.sensor)}
		<span class="truncate">{facts.note}</span>
	{/if}
	{#each states as text (text)}
		<span>{text}</span>
	{/each}
	<AlertTag sensorId={signal.sensorId} attributeId={signal.attributeId} />
</span>
