<script lang="ts">
import { attributeLabel, catalogued, secondaryAttribute } from "../charts/readout/primary-attribute.ts";
import type { TileFacts, TileSubject } from "../charts/readout/tile-facts.ts";
import { sampleText, shownFields } from "../charts/readout/value-text.ts";
import { person } from "../stores/account/me.svelte.ts";
import { viewClock } from "../stores/clock/view-clock.svelte.ts";
import { directory } from "../stores/directory.svelte.ts";
import { sensorHref } from "../stores/navigation/route-match.ts";
import { word } from "../text/word.ts";
import Avatar from "./avatar.svelte";
import { cursorKeys } from "./cursor-keys.ts";
import type { LensEntry } from "./lens-entry.ts";
import { LiveSignal } from "./live-signal.svelte.ts";

interface Props {
	subject: TileSubject;
	facts: TileFacts;
	/** The same measurement from another sensor. */
	also: LensEntry | undefined;
}

const { subject, facts, also }: Props = $props();

const sensor = $derived(subject.sensor);
const label = $derived(attributeLabel(subject.attribute));
const other = $derived(also && directory.get(also.sensorId));
const secondary = $derived(
	secondaryAttribute(sensor, subject.attribute) ??
		other?.attributes.find(({ attribute_id }) => attribute_id === also?.attributeId),
);
/** Prefix that names the source of a second heart rate. */
const source = $derived(
	secondary === undefined || catalogued(secondary).type !== subject.type.type
		? ""
		: !sensor.attributes.includes(secondary)
			? `${other?.sensor_name}: `
			: secondary.derived_from === null
				? word("device: ")
				: `${secondary.derived_from}: `,
);
/** A single ECG sample means nothing to a reader, so the heart rate takes its place. */
const showsHeartRate = $derived(subject.type.type === "ecg" && secondary !== undefined);
const isFrozenOnScreen = $derived(viewClock.mode === "frozen" && subject.buffer !== undefined);
/** A frozen view needs the secondary attribute's samples, because the directory has only its newest value. */
const heldSecondary = new LiveSignal(
	() =>
		secondary &&
		(sensor.attributes.includes(secondary)
			? { sensorId: sensor.sensor_id, attributeId: secondary.attribute_id }
			: also),
	() => isFrozenOnScreen,
);
const secondaryText = $derived.by(() => {
	// If the tile's own source has no value, the second source may still have one.
	const isNow =
		facts.state === "live" ||
		(showsHeartRate && facts.value.text !== "—") ||
		(source !== "" && facts.state === "unknown");
	if (secondary === undefined || !isNow) return undefined;
	if (viewClock.mode === "frozen") return heldSecondary.facts?.value;
	const payload = secondary.last_value?.payload;
	const value = typeof payload === "number" ? payload : Number.NaN;
	return sampleText(catalogued(secondary), () => value, secondary.unit);
});
/** The four numbers of a quaternion mean nothing to a reader, so its tile only draws the device. */
const hasReadableValue = $derived(
	subject.type.type !== "quaternion" && (subject.type.shape !== "structured" || subject.isSlow),
);
const headline = $derived(showsHeartRate ? (secondaryText ?? { text: "—", unit: "" }) : facts.value);
</script>

<div class="relative hstack gap-2.25 h-10 min-w-0">
	<Avatar id={sensor.sensor_id} name={sensor.sensor_name} />
	<div class="who">
		<a class="truncate" href={sensorHref(sensor.sensor_id)} {...cursorKeys}>
			{sensor.sensor_name}
		</a>
		<small class="text-caption truncate">
			{sensor.connector_name === sensor.sensor_name || !person.maintains(sensor)
				? label
				: `${sensor.connector_name} · ${label}`}
		</small>
	</div>
	{#if hasReadableValue}
		<div class="value" class:many={shownFields(subject.type).length > 1} data-testid="tile-value">
			<b class:unknown={headline.text === "—"}>{headline.text}</b
			><small class="ml-0.75 text-caption">{headline.unit}</small>
			{#if secondaryText && !showsHeartRate}
				<span
					class="second"
					title={secondaryText.text === "—" ? "Unknown: the signal is too short or too noisy" : undefined}
				>
					{source}{secondaryText.text} {secondaryText.unit}
				</span>
			{/if}
		</div>
	{/if}
</div>

<style>
.who {
	flex: 1;
	min-width: 0;
	display: grid;
}

.who a {
	font-weight: 600;
	outline: none;
}

/* The entire header links to the sensor, which makes the touch target large enough. */
.who a::after {
	content: "";
	position: absolute;
	inset: -4px 0;
}

.who a:hover {
	text-decoration: underline;
}

.value {
	text-align: right;
	white-space: nowrap;
	line-height: 1.1;
}

.value b {
	font-size: 25px;
	font-weight: 650;
	letter-spacing: -0.02em;
}

.value b.unknown {
	color: var(--text-2);
	font-weight: 300;
}

/* Wrap a vector's components onto two short lines, so that the name is not truncated. */
.value.many {
	max-width: 52%;
	white-space: normal;
	text-wrap: balance;
}

.value.many b {
	font-size: 14px;
	letter-spacing: 0;
}

.second {
	display: block;
	color: var(--text-1);
	font-size: 12px;
}

@media (max-width: 760px) {
	.who a::after {
		inset: -2px 0;
	}
}
</style>
