<script lang="ts">
import type { AttributeSummary, AttributeType, SensorSummary } from "@sensocto/protocol";
import type { TileFacts } from "../../charts/readout/tile-facts.ts";
import { unknownReason } from "../../charts/readout/unknown-reason.ts";
import { fieldText } from "../../charts/readout/value-text.ts";
import type { AttributeTrack } from "../../charts/trend/data/attribute-track.svelte.ts";
import { nearestSample } from "../../charts/trend/nearest-sample.ts";
import { instantText } from "../../charts/trend/time-text.ts";
import type { TrendAxis } from "../../charts/trend/trend-axis.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { sentenceCase } from "../../text/readable-name.ts";
import { shownUnit } from "../../text/shown-unit.ts";
import { word } from "../../text/word.ts";
import AlertTag from "../../tiles/alert-tag.svelte";
import StateMark from "../../tiles/state-mark.svelte";
import AttributeSettings from "./edit/attribute-settings.svelte";
import PanelValue from "./panel-value.svelte";

interface Props {
	sensor: SensorSummary;
	attribute: AttributeSummary;
	type: AttributeType;
	track: AttributeTrack;
	axis: TrendAxis;
	facts: TileFacts;
	label: string;
}

const { sensor, attribute, type, track, axis, facts, label }: Props = $props();

const connected = $derived(session.state === "open");
/** A state such as "pressed" needs no unit, so it is not labelled "no unit". */
const isNumber = $derived(type.shape === "scalar" && type.tile !== "event" && !type.fields[0]?.states);
const unit = $derived(shownUnit(attribute.unit ?? type.unit ?? "").unit || (isNumber ? "no unit" : ""));
/** A structured value is shown below the header, as a tree. */
const isTree = $derived(type.shape === "structured" && /^[{[]/.test(facts.value.text));

/** Reason why a derived attribute has no value: its source signal is currently unsuitable. */
const unknown = $derived.by(() => {
	const old = facts.state !== "live" && facts.state !== "late";
	if (sensor.status !== "online" || !connected) return undefined;
	if (!old && facts.value.text !== "—") return undefined;
	return unknownReason(attribute);
});

/** The value under the crosshair, shown instead of the latest value. */
const pointed = $derived.by(() => {
	if (axis.cursorMs === undefined || type.shape === "structured") return undefined;
	const sample = nearestSample(track.segments(), axis.cursorMs);
	const at = instantText(sample?.timeMs ?? axis.cursorMs, session.serverNow());
	if (!sample) return { at, values: undefined };
	const values = type.fields
		.map((field, index) => ({
			label: field.name,
			...fieldText(type, index, sample.values[index] ?? Number.NaN, attribute.unit),
		}))
		.filter((value) => value.text !== "—");
	return { at, values };
});
</script>

<header class="cluster gap-y-1.5 gap-x-4.5 touch-target">
	<div class="cluster gap-x-1 min-w-0">
		<h2 id="title-{attribute.attribute_id}">{sentenceCase(label)}</h2>
		<AttributeSettings sensorId={sensor.sensor_id} {attribute} {label} />
		<small class="basis-full text-caption"
			>{unit ? `${attribute.attribute_id} · ${unit}` : attribute.attribute_id}</small
		>
	</div>
	<span class="cluster gap-y-1 gap-x-3 text-caption">
		<StateMark
			state={facts.state}
			text={!connected && facts.state === "unavailable" ? "no connection" : undefined}
		/>
		{#if attribute.provenance !== "real"}
			<span class="tag">
				{attribute.derived_from
					? `${word(attribute.provenance)} from ${attribute.derived_from}`
					: word(attribute.provenance)}
			</span>
		{/if}
		<AlertTag sensorId={sensor.sensor_id} attributeId={attribute.attribute_id} />
		<span>{facts.note}</span>
	</span>
	{#if !isTree}
		<PanelValue {facts} {pointed} {unknown} />
	{/if}
</header>

<style>
h2::first-letter {
	text-transform: uppercase;
}
</style>
