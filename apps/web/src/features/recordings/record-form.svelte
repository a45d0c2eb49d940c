<script lang="ts">
import type { Assignment } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { SvelteSet } from "svelte/reactivity";
import { Attempt } from "../../api/attempt.svelte.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { word } from "../../text/word.ts";
import Problem from "../../ui/problem.svelte";
import { activeRecording } from "./active-recording.svelte.ts";
import { mayAssign } from "./wearers/may-assign.ts";
import { WearerChoices } from "./wearers/wearer-choices.svelte.ts";
import WearerField from "./wearers/wearer-field.svelte";
import WearerFields from "./wearers/wearer-fields.svelte";
import WearerNote from "./wearers/wearer-note.svelte";

interface Props {
	/** Ids of the page's sensors. */
	sensors: readonly string[];
	roomId: string | undefined;
	name: string;
	close: () => void;
}

const { sensors, roomId, name, close }: Props = $props();

/** Number of sensors that are listed at a time. */
const MAX_LISTED = 100;
/** A longer list gets a filter. */
const FEW = 8;

const attempt = new Attempt();
const isOnline = (id: string): boolean => directory.get(id)?.status === "online";

// A snapshot, so that the list does not move while the user ticks it.
const { offered, suggested } = untrack(() => {
	const others = directory.sensors.filter(({ formula_id }) => !formula_id).map(({ sensor_id }) => sensor_id);
	const online = sensors.filter(isOnline);
	return {
		offered: [...new Set([...online, ...sensors, ...others.filter(isOnline), ...others])],
		// On its own page, a sensor may be about to connect.
		suggested: sensors.length === 1 ? sensors : online,
	};
});
const chosen = new SvelteSet(suggested);
let followsRoom = $state(untrack(() => roomId !== undefined));
let search = $state("");

const nameOf = (id: string): string => directory.get(id)?.sensor_name ?? id;
const matching = $derived(
	offered.filter((id) => nameOf(id).toLowerCase().includes(search.trim().toLowerCase())),
);
/** A recording that follows a room gains each of its sensors that is online. */
const isFixed = (id: string): boolean => followsRoom && sensors.includes(id) && isOnline(id);
const ids = $derived(offered.filter((id) => chosen.has(id) || isFixed(id)));

const choices = untrack(() => new WearerChoices(roomId, attempt));
let participant = $state.raw<Assignment>();
let hasSeveralWearers = $state(false);
const own = $derived(ids.flatMap((id) => directory.get(id) ?? []).filter(mayAssign));
const isSplit = $derived(hasSeveralWearers && own.length > 1);
const wearers = $derived(
	choices.assignments(
		own.map(({ sensor_id }) => sensor_id),
		isSplit ? undefined : (participant ?? {}),
	),
);

function begin(): Promise<void> {
	// Go live so that new annotations fall inside the recording.
	viewClock.goLive();
	const title = `${name}, ${dateTimeText(session.serverNow())}`;
	return attempt.run(() =>
		activeRecording.begin(title, ids, followsRoom ? roomId : undefined, wearers).then(close),
	);
}
</script>

<form onsubmit={begin}>
	<h2>Record sensors</h2>
	{#if roomId !== undefined}
		<label class="hstack touch-target gap-2.5">
			<input type="checkbox" class="checkbox" bind:checked={followsRoom}>
			Every sensor that is online in the room, now or later
		</label>
	{/if}
	{#if offered.length > FEW}
		<input class="input" type="search" aria-label="Filter sensors" placeholder="Filter" bind:value={search}>
	{/if}
	<div class="max-h-[40dvh] overflow-y-auto empty:hidden">
		{#each matching.slice(0, MAX_LISTED) as id (id)}
			<label class="hstack touch-target gap-2.5 wrap-anywhere">
				<input
					type="checkbox"
					class="checkbox"
					disabled={isFixed(id)}
					bind:checked={
						() => chosen.has(id) || isFixed(id),
						(isChosen) => (isChosen ? chosen.add(id) : chosen.delete(id))
					}
				>
				{nameOf(id)}
				{#if !isOnline(id)}
					<span class="tag flex-none">{word("offline")}</span>
				{/if}
			</label>
		{/each}
	</div>
	{#if matching.length > MAX_LISTED}
		<p>Use the filter to find more sensors.</p>
	{/if}
	{#if !followsRoom}
		<div class="hstack justify-between">
			<p role="status">Selected: {counted(chosen.size, "sensor")}</p>
			<button type="button" class="btn btn-sm btn-ghost" onclick={() => chosen.clear()}>Select none</button>
		</div>
	{/if}
	{#if isSplit}
		<WearerFields sensors={own} {choices} />
	{:else if own.length > 0}
		<WearerField
			label={own.length === ids.length ? "Participant" : "Participant who wears your sensors"}
			members={choices.members}
			choice={participant}
			change={(choice) => (participant = choice)}
		/>
	{/if}
	{#if own.length > 1}
		<label class="hstack touch-target gap-2.5">
			<input type="checkbox" class="checkbox" bind:checked={hasSeveralWearers}>
			Choose a wearer for each sensor
		</label>
	{/if}
	{#if wearers.length > 0}
		<WearerNote />
	{/if}
	<Problem message={attempt.problem} />
	<div class="modal-action m-0 flex-wrap">
		<button type="button" class="btn" onclick={close}>Cancel</button>
		<button
			type="submit"
			class="btn btn-primary"
			data-testid="record-start"
			disabled={chosen.size === 0 && !followsRoom}
		>
			Start recording
		</button>
	</div>
</form>
