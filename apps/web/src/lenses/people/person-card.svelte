<script lang="ts">
import Activity from "@lucide/svelte/icons/activity";
import Battery from "@lucide/svelte/icons/battery";
import Heart from "@lucide/svelte/icons/heart";
import Wind from "@lucide/svelte/icons/wind";
import { heartRates } from "../../charts/readout/primary-attribute.ts";
import { avatarText } from "../../charts/series-color.ts";
import { attend } from "../../stores/attention/attention.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { peopleNames } from "../../stores/people-names.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { word } from "../../text/word.ts";
import { LOW_BATTERY } from "../../tiles/attention-list.ts";
import { cursorKeys } from "../../tiles/cursor-keys.ts";
import { LiveSignal } from "../../tiles/live-signal.svelte.ts";
import StateMark from "../../tiles/state-mark.svelte";
import { movementAt } from "./activity-level.ts";
import type { PersonSignals } from "./people-of.ts";
import PersonTrace from "./person-trace.svelte";

interface Props {
	person: PersonSignals;
	/** Colour token, unique within the group. */
	token: string;
}

const { person, token }: Props = $props();

let isVisible = $state(false);
const isOnScreen = (): boolean => isVisible;
const heart = new LiveSignal(() => person.signals.heart, isOnScreen);
const beats = new LiveSignal(() => person.signals.beats, isOnScreen);
const breaths = new LiveSignal(() => person.signals.breaths, isOnScreen);
const estimatedBreaths = new LiveSignal(() => person.signals.estimatedBreaths, isOnScreen);
const breathing = new LiveSignal(() => person.signals.breathing, isOnScreen);
const motion = new LiveSignal(() => person.signals.motion, isOnScreen);
const battery = new LiveSignal(() => person.signals.battery, isOnScreen);

const leadId = $derived(person.lead.sensorId);
const name = $derived(peopleNames.of(person.ownerId) ?? person.name);
/** Heart rates from the person's other sensors. */
const otherHearts = $derived(
	heartRates(person.sensors).filter(({ sensor }) => sensor.sensor_id !== person.signals.heart?.sensorId),
);
const lead = $derived((person.signals.beats ? beats : breathing).facts);
const movement = $derived.by(() => {
	pulse.tick;
	const buffer = motion.subject?.buffer;
	const state = motion.facts?.state;
	if (buffer === undefined || (state !== "live" && state !== "late")) return undefined;
	return movementAt(buffer, viewClock.end());
});
const charge = $derived(battery.facts?.value.unit === "%" ? Number(battery.facts.value.text) : Number.NaN);
const isLow = $derived(charge <= LOW_BATTERY);
</script>

{#snippet figure(name: string, { facts, subject }: LiveSignal)}
	<span class="figure" data-measure={name}>
		<b class:unknown={facts === undefined || facts.value.text === "—"}>{facts?.value.text || "—"}</b>
		<small class="text-caption">{facts?.value.unit}</small>
		{#if subject?.isSlow}
			<small class="block whitespace-normal text-caption">{facts?.note}</small>
		{/if}
	</span>
{/snippet}

<article
	class="card-surface person"
	data-testid="person-card"
	data-state={lead?.state}
	{@attach attend({ sensorId: leadId, onVisible: (seen) => (isVisible = seen) })}
>
	<header class="hstack relative gap-2.5 touch-target text-soft text-xs">
		<span class="initials flex-none size-8 text-sm" style:background="var({token})" aria-hidden="true"
			>{avatarText(name)}</span
		>
		<a class="truncate" href={sensorHref(leadId)} {...cursorKeys}>{name}</a>
		{#if person.sensors.some(({ provenance }) => provenance === "replayed")}
			<span class="tag">replayed</span>
		{/if}
		{#if lead}
			<StateMark state={lead.state} held={viewClock.mode === "frozen" && lead.state === "live"} />
		{/if}
	</header>
	{#if person.signals.beats}
		<div class="line">
			<span class="name"><Heart size={15} aria-hidden="true" />Heart rate</span>
			<div class="min-w-0"><PersonTrace signal={beats} {token} height={46} /></div>
			{@render figure("heart", heart)}
		</div>
	{/if}
	{#if person.signals.breathing}
		<div class="line">
			<span class="name"><Wind size={15} aria-hidden="true" />Breath</span>
			<div class="min-w-0"><PersonTrace signal={breathing} {token} height={46} /></div>
			{@render figure("breath", breaths)}
		</div>
	{:else if person.signals.estimatedBreaths}
		<div class="line">
			<span class="name"><Wind size={15} aria-hidden="true" />Breath</span>
			<span class="text-caption">Estimated from the heartbeat</span>
			{@render figure("breath", estimatedBreaths)}
		</div>
	{/if}
	<footer class="flex flex-wrap gap-y-1 gap-x-4.5 min-h-5.5 mt-auto">
		{#each otherHearts as { attribute, sensor } (sensor.sensor_id + attribute.attribute_id)}
			{#if sensor.status === "online" && typeof attribute.last_value?.payload === "number"}
				<span class="name" data-measure="other-heart">
					<Heart size={15} aria-hidden="true" />{sensor.sensor_name}:
					{Math.round(attribute.last_value.payload)}
				</span>
			{/if}
		{/each}
		{#if person.signals.motion}
			<span class="name" data-measure="motion">
				<Activity size={15} aria-hidden="true" />{word(movement?.word ?? "motion unknown")}
				<span class="level" aria-hidden="true">
					<i
						class="block h-full"
						style:width="{100 * (movement?.level ?? 0)}%"
						style:background="var({token})"
					></i>
				</span>
			</span>
		{/if}
		{#if person.signals.battery}
			<span class="name ml-auto" class:low={isLow} data-measure="battery">
				<Battery size={15} aria-hidden="true" /><span class="hint">Battery</span>
				{battery.facts?.value.text}
				{battery.facts?.value.unit}
			</span>
		{/if}
	</footer>
</article>

<style>
.person {
	display: flex;
	flex-direction: column;
	gap: 8px;
	min-width: 0;
	padding: 13px 14px 10px;
}

.person:focus-within {
	border-color: var(--accent);
}

header a {
	flex: 1;
	min-width: 0;
	color: var(--text-0);
	font-size: 15px;
	font-weight: 600;
}

/* The entire header links to the sensor, which makes the touch target large enough. */
header a::after {
	content: "";
	position: absolute;
	inset: 0;
}

header a:hover {
	text-decoration: underline;
}

.line {
	display: grid;
	grid-template-columns: 70px minmax(0, 1fr) 74px;
	gap: 10px;
	align-items: center;
}

.name {
	display: inline-flex;
	align-items: center;
	gap: 6px;
	color: var(--text-1);
	font-size: 13px;
	white-space: nowrap;
}

.figure {
	text-align: right;
	white-space: nowrap;
}

.figure b {
	font-size: 22px;
	font-weight: 650;
	letter-spacing: -0.02em;
}

.figure b.unknown {
	color: var(--text-2);
	font-weight: 300;
}

.level {
	width: 56px;
	height: 4px;
	overflow: hidden;
	border-radius: 2px;
	background: var(--surface-3);
}

.low {
	color: var(--crit);
}
</style>
