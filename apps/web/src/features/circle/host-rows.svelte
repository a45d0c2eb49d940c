<script lang="ts">
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import type { RoomPerson } from "../meeting/room-people.ts";
import type { PacerHistory } from "./pacer-history.svelte.ts";
import PersonRow from "./person-row.svelte";
import { pacerPath } from "./wave-path.ts";

interface Props {
	people: readonly RoomPerson[];
	pacerHistory: PacerHistory;
	colorOf: (person: RoomPerson) => string;
	/** The people who have asked for a pause. */
	pausedIds: readonly string[];
	isInRoom: (sensorId: string) => boolean;
	/** Returns a function that mutes a person, if their microphone is on. */
	muteOf: (person: RoomPerson) => (() => void) | undefined;
}

/** The host's table, with one row per person. */
const { people, pacerHistory, colorOf, pausedIds, isInRoom, muteOf }: Props = $props();

/** Maximum number of rows. Each one needs up to eight streams. */
const MAX_ROWS = 60;

/** Interval between two drawings of the waves, in ms. They move by about a pixel in this time. */
const DRAW_MS = 500;

const now = $derived(pulse.poll(() => DRAW_MS * Math.floor(session.serverNow() / DRAW_MS)));
const pacer = $derived(pacerPath(pacerHistory.levelAt, now));
</script>

<div class="rows" style:--count={people.length}>
	<!-- The keyboard must be able to scroll a long table. -->
	<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
	<section
		class="card-surface"
		tabindex={people.length > 0 ? 0 : undefined}
		aria-label="Signals by person"
		data-testid="host-rows"
	>
		<table>
			<thead>
				<tr>
					<th scope="col" class="w-[25%] max-[900px]:w-[33%]"><span class="sr-only">Name</span></th>
					<th scope="col" class="truncate">Last minute</th>
					<th scope="col" class="w-12 text-right! max-[420px]:w-9" aria-label="Heart rate" title="Heart rate">
						bpm
					</th>
					<th scope="col" class="w-17 text-right! max-[420px]:w-14">Breaths</th>
					<th scope="col" class="w-25 pl-3.5! max-[420px]:w-18 max-[420px]:pl-2!">Coherence</th>
				</tr>
			</thead>
			<tbody>
				{#each people.slice(0, MAX_ROWS) as person (person.id)}
					<PersonRow
						{person}
						token={colorOf(person)}
						{pacer}
						{pacerHistory}
						{now}
						needsPause={pausedIds.includes(person.id)}
						{isInRoom}
						mute={muteOf(person)}
					/>
				{/each}
			</tbody>
		</table>
		{#if people.length > MAX_ROWS}
			<p class="p-2 text-caption">{people.length - MAX_ROWS} more people are here</p>
		{/if}
	</section>
</div>

<style>
.rows {
	display: flex;
	flex: 1;
	flex-direction: column;
	justify-content: center;
	min-height: 0;
	container-type: size;
}

section {
	/* Rows shrink until they are hard to read. Then the table scrolls. */
	--row: clamp(34px, (100cqh - 40px) / var(--count), 60px);
	position: relative;
	padding-inline: 8px;
	overflow-y: auto;
}

table {
	width: 100%;
	table-layout: fixed;
	font-variant-numeric: tabular-nums;
}

thead th {
	position: sticky;
	top: 0;
	z-index: 1;
	height: 32px;
	padding: 0 6px;
	background: var(--surface-1);
	color: var(--text-2);
	font-size: 12px;
	font-weight: 500;
	text-align: left;
}

@media (max-width: 420px) {
	thead th {
		padding: 0 3px;
		font-size: 11px;
	}
}
</style>
