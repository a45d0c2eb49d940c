<script lang="ts">
import Hand from "@lucide/svelte/icons/hand";
import Mic from "@lucide/svelte/icons/mic";
import { session } from "../../stores/session.svelte.ts";
import { type SharedSource, sharedSources } from "../../stores/source-quality.ts";
import { numberText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import ShortName from "../../ui/short-name.svelte";
import { originOf, type RoomPerson } from "../meeting/room-people.ts";
import QualityBadge from "../sensing/quality/quality-badge.svelte";
import { REASON_TEXTS } from "../sensing/quality/reason-texts.ts";
import SharedQuality from "../sensing/quality/shared-quality.svelte";
import BodyWave from "./body-wave.svelte";
import CoherenceRing from "./coherence-ring.svelte";
import { LiveBody } from "./live-body.svelte.ts";
import { COHERENCE_SPAN_MS } from "./live-coherence.ts";
import type { PacerHistory } from "./pacer-history.svelte.ts";

interface Props {
	person: RoomPerson;
	/** Colour token of the person. */
	token: string;
	/** The path of the pacer's wave, and the server time at its right edge in ms. */
	pacer: string;
	now: number;
	pacerHistory: PacerHistory;
	needsPause: boolean;
	/** Returns whether the room still lists a sensor. It drops a sensor whose sharing is paused. */
	isInRoom: (sensorId: string) => boolean;
	/** Mutes the person; undefined unless their microphone is on. */
	mute: (() => void) | undefined;
}

/** A person's wave and values for the host, or what is wrong with their signal. */
const { person, token, pacer, pacerHistory, now, needsPause, isInRoom, mute }: Props = $props();

const body = new LiveBody(
	() => person,
	COHERENCE_SPAN_MS,
	(time) => pacerHistory.rateAt(time),
);
const { breathingRate, coherence, pulse } = $derived(body);
const sources = $derived(person.body?.sensors.flatMap(sharedSources) ?? []);
const origin = $derived(originOf(person));
/** The sources of the person's last body. An offline or paused sensor is part of no body. */
let lastSources = $state.raw<readonly SharedSource[]>([]);
$effect(() => {
	if (person.body !== undefined) lastSources = sources;
});
const absence = $derived.by(() => {
	if (person.body !== undefined || lastSources.length === 0) return undefined;
	const { sensorId, reason } = lastSources[0]!;
	if (!isInRoom(sensorId)) return "paused";
	return reason === "hidden" || reason === "interrupted" ? reason : "offline";
});
let row = $state<HTMLElement>();

/** The Mute button disappears when it is used, which would send the keyboard focus to the top of the page. */
function muteAndKeepFocus(): void {
	row?.focus();
	mute?.();
}
</script>

{#snippet problems(hasAdvice: boolean)}
	{#each sources as shared (shared.sensorId + shared.source)}
		<SharedQuality {shared} {hasAdvice} hidesGood />
	{/each}
{/snippet}

<!-- The row takes the focus, so that a tap or the keyboard reveals its button. -->
<tr tabindex={mute ? 0 : -1} style:--colour="var({token})" data-testid="person-row" bind:this={row}>
	<th scope="row">
		<div class="hstack gap-2">
			<span class="size-2.5 flex-none rounded-full bg-(--colour)"></span>
			<span class="min-w-0 flex-1">
				<span
					class={["wrap-anywhere max-[420px]:text-[13px]", origin ? "line-clamp-1" : "line-clamp-2"]}
					data-testid="row-name"
					><ShortName name={person.name} />{person.isMe ? word(" (you)") : ""}</span
				>
				{#if origin}
					<small class="block text-[11px] text-muted">{word(origin)}</small>
				{/if}
			</span>
			{#if needsPause}
				<Hand size={15} class="flex-none text-warn" role="img" aria-label="Needs a pause" />
			{/if}
			{#if mute}
				<span class="mute">
					<Mic size={15} role="img" aria-label="Microphone on" />
					<button
						type="button"
						aria-label="Mute {person.name}"
						title="Mute {person.name}"
						onclick={muteAndKeepFocus}
					></button>
				</span>
			{/if}
		</div>
	</th>
	{#if body.hasSignal}
		<td>
			<div class="wave">
				<BodyWave {body} {pacer} {now} />
				<div class="problems">{@render problems(false)}</div>
			</div>
		</td>
		<td class="text-right" data-testid="row-pulse">{pulse === undefined ? "" : numberText(pulse, 0)}</td>
		<td class="text-right" data-testid={breathingRate && "breathing-rate"}>
			{#if breathingRate?.isEstimated}
				<span class="text-soft" title="Estimated from the heartbeat"
					>≈{numberText(breathingRate.value, 1)}</span
				>
			{:else if breathingRate}
				{numberText(breathingRate.value, 1)}
			{/if}
		</td>
		<td>
			{#if body.wave === "heart" && coherence.isOtherPace}
				<span class="block pl-2 text-xs text-warn max-[420px]:pl-1 max-[420px]:text-[10px]"
					>{coherence.text}</span
				>
			{:else if body.wave === "heart"}
				<span class="hstack gap-1.5 pl-2 text-sm" title={coherence.text}>
					<CoherenceRing level={coherence.level} />
					<span class={coherence.hasResult ? "max-[420px]:sr-only" : "sr-only"}>{coherence.text}</span>
				</span>
			{/if}
		</td>
	{:else}
		<td colspan="4" class="text-sm">
			{@render problems(true)}
			{#if session.announced}
				<span class="text-muted">Unknown until you are connected again</span>
			{:else if absence}
				<QualityBadge quality="none" reason={absence} />
				<small class="block text-xs text-soft">{word(REASON_TEXTS[absence].advice)}</small>
			{:else if sources.length === 0}
				<span class={person.body ? "text-warn" : "text-muted"}>
					{person.body ? "No signal" : "Not sharing pulse or breathing"}
				</span>
			{/if}
		</td>
	{/if}
</tr>

<style>
tr {
	height: var(--row);
	border-top: 1px solid var(--line);
	outline-offset: -2px;
}

th,
td {
	position: relative;
	padding: 0 6px;
	line-height: 1.15;
}

@media (max-width: 420px) {
	th,
	td {
		padding: 0 3px;
	}
}

th {
	font-weight: 500;
	text-align: left;
}

.wave {
	position: relative;
	height: calc(var(--row) - 8px);
}

.problems {
	position: absolute;
	bottom: 0;
	left: 0;
	background: var(--surface-1);
	font-size: 11px;
	white-space: nowrap;
}

.mute {
	position: relative;
	flex: none;
	color: var(--text-1);
}

.mute button {
	position: absolute;
	inset: -8px;
	border: 1px solid var(--text-2);
	border-radius: 50%;
	cursor: pointer;
}

tr:not(:hover, :focus-within) button {
	visibility: hidden;
}
</style>
