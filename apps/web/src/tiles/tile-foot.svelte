<script lang="ts">
import BatteryLow from "@lucide/svelte/icons/battery-low";
import type { Snippet } from "svelte";
import { storedUnit } from "../charts/readout/field-unit.ts";
import { batteryLevel } from "../charts/readout/primary-attribute.ts";
import type { TileFacts, TileSubject } from "../charts/readout/tile-facts.ts";
import { shownFields } from "../charts/readout/value-text.ts";
import { person } from "../stores/account/me.svelte.ts";
import { viewClock } from "../stores/clock/view-clock.svelte.ts";
import { word } from "../text/word.ts";
import AlertTag from "./alert-tag.svelte";
import { LOW_BATTERY } from "./attention-list.ts";
import PinToggle from "./pin-toggle.svelte";
import StateMark from "./state-mark.svelte";
import { limitViolationText, viewLimits } from "./view-limits.ts";

interface Props {
	subject: TileSubject;
	facts: TileFacts;
	/** The drag handle, in views where tiles can be rearranged. */
	handle: Snippet | undefined;
}

const { subject, facts, handle }: Props = $props();

const battery = $derived(subject.type.tile === "battery" ? undefined : batteryLevel(subject.sensor));
const origins = $derived(
	[...new Set([subject.sensor.provenance, subject.attribute.provenance])].filter(
		(origin) => origin !== "real",
	),
);
const text = $derived(
	facts.state === "unavailable" && subject.connected === false ? "no connection" : undefined,
);
const limitsOf = viewLimits();
/** Describes the limit that the current value violates, if any. */
const beyond = $derived.by(() => {
	const { attribute, buffer, sensor, type } = subject;
	const limits = facts.state === "live" ? limitsOf(sensor.sensor_id, attribute.attribute_id) : undefined;
	if (limits === undefined || buffer === undefined || buffer.length === 0) return undefined;
	const [field = 0] = shownFields(type);
	const unit = storedUnit(type, field, attribute.unit) || null;
	const at = viewClock.mode === "live" ? buffer.lastTime : viewClock.end();
	return limitViolationText(buffer.valueAt(at, field), unit, limits);
});
/** The note of a fast signal that is live has only its rate and delay. */
const hasNote = $derived(facts.state !== "live" || subject.isSlow || person.maintains(subject.sensor));
const reduced = $derived(hasNote && facts.reduced && facts.state === "live");
</script>

<div class="foot hstack relative gap-2.5 min-h-5.5 min-w-0 text-caption">
	<StateMark state={facts.state} {text} held={viewClock.mode === "frozen" && facts.state === "live"} />
	{#each origins as origin (origin)}
		<span class="tag origin" title={word(origin)}>{word(origin)}</span>
	{/each}
	{#if beyond}
		<span class="tag low" data-testid="beyond">{beyond}</span>
	{/if}
	<AlertTag sensorId={subject.sensor.sensor_id} />
	{#if battery !== undefined && battery <= LOW_BATTERY}
		<span class="tag low" title="Battery">
			<BatteryLow size={14} aria-hidden="true" /><span class="hint">battery</span>{Math.round(battery)}
			%
		</span>
	{/if}
	<PinToggle sensorId={subject.sensor.sensor_id} name={subject.sensor.sensor_name} compact />
	{@render handle?.()}
	<span
		class="note flex-1 text-right"
		class:reduced
		title={reduced ? "Reduced sample rate because attention is low or the server is busy" : undefined}
	>
		{hasNote ? facts.note : ""}
	</span>
</div>

<style>
/* Tiles have a fixed height, so the row cannot wrap. The note shrinks first, then the origins, then the warnings. */
.note,
.foot > :global(.tag) {
	overflow: hidden;
	text-overflow: ellipsis;
	white-space: nowrap;
}

.origin {
	margin-right: -4px;
	flex-shrink: 100;
	min-width: 36px;
}

.note.reduced {
	color: var(--warn);
}

.low {
	display: inline-flex;
	align-items: center;
	gap: 3px;
	color: var(--crit);
}
</style>
