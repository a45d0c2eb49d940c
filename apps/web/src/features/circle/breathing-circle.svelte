<script lang="ts">
import type { Snippet } from "svelte";
import { audio } from "../../stores/audio.svelte.ts";
import { word } from "../../text/word.ts";
import { originOf, type RoomPerson } from "../meeting/room-people.ts";
import type { RoomClock } from "../rooms/room-clock.ts";
import { circleLayout, type Seat } from "./circle-layout.ts";
import HeartbeatBar from "./heartbeat-bar.svelte";
import PersonRing from "./person-ring.svelte";

interface Props {
	/** Everyone in the room. */
	people: readonly RoomPerson[];
	clock: RoomClock;
	colorOf: (person: RoomPerson) => string;
	microphoneOf: (person: RoomPerson) => "on" | "speaking" | undefined;
	/** The people who have asked for a pause. */
	pausedIds: readonly string[];
	/** Whether the people form a row, because something else is the main view. */
	isRow: boolean;
	/** The pacer. */
	children: Snippet;
}

/** People as rings around the pacer. Selecting a person plays their heartbeat, and the centre plays the group's. */
const { people, clock, colorOf, microphoneOf, pausedIds, isRow, children }: Props = $props();

/** Maximum number of rings. Each one needs up to five streams. */
const MAX_RINGS = 32;
/** The id of the group. No person has an empty id. */
const GROUP = "";
const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

const prefix = $props.id();
let width = $state(0);
let height = $state(0);
let selectedId = $state<string>();
let activeId = $state<string>();

/** The user comes first. If there are too many people, those with signals get the rings. */
const seated = $derived.by(() => {
	const isCrowded = people.length > MAX_RINGS;
	const rank = ({ body, isMe }: RoomPerson): number => (isMe ? 0 : isCrowded && !body ? 2 : 1);
	return people.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_RINGS);
});
const count = $derived(seated.length);
const layout = $derived(circleLayout(count, width, height));
const measured = $derived(seated.filter(({ body }) => body !== undefined));
const hasGroup = $derived(measured.length > 1 && !isRow);
const optionIds = $derived([...seated.map(({ id }) => id), ...(hasGroup ? [GROUP] : [])]);
const activeIndex = $derived(Math.max(0, optionIds.indexOf(activeId ?? optionIds[0]!)));
const selected = $derived(seated.find(({ id }) => id === selectedId));
const origins = $derived(new Set(seated.flatMap((person) => originOf(person) ?? [])));

function select(id: string | undefined): void {
	if (id === undefined) return;
	audio.unlock();
	activeId = id;
	selectedId = id === selectedId ? undefined : id;
}

function clicked({ currentTarget, target }: MouseEvent): void {
	(currentTarget as HTMLElement).focus({ preventScroll: true });
	select((target as Element).closest<HTMLElement>("[data-person]")?.dataset.person);
}

function pressed(event: KeyboardEvent): void {
	const step = STEPS[event.key];
	if (step !== undefined) activeId = optionIds.at((activeIndex + step) % optionIds.length);
	else if (event.key === "Enter" || event.code === "Space") select(optionIds[activeIndex]);
	else return;
	event.preventDefault();
	// With push-to-talk, the space bar would also open the microphone.
	event.stopPropagation();
}

/** Returns the direction from a seat to its name. */
function outward({ x, y }: Seat): Seat {
	const length = Math.hypot(x, y);
	if (isRow || layout.names === "below" || length === 0) return { x: 0, y: 1 };
	// Without space for names, only the user's own ring has one, on its inner side.
	return layout.names === "none" ? { x: 0, y: -1 } : { x: x / length, y: y / length };
}
</script>

<div
	class="circle"
	class:row={isRow}
	class:alone={count <= 1 && !isRow}
	data-names={isRow ? "below" : layout.names}
	data-testid="circle"
	style:--ring="{isRow ? 40 : layout.ring}px"
	style:--pacer-size="{isRow ? 40 : layout.pacer}px"
	style:--name-width="{isRow ? 60 : Math.max(40, layout.nameWidth)}px"
	bind:clientWidth={width}
	bind:clientHeight={height}
>
	{#if count > 1 && !isRow}
		<div class="orbit" style:width="{2 * layout.orbit.x}px" style:height="{2 * layout.orbit.y}px"></div>
	{/if}
	<div class="centre">{@render children()}</div>
	{#if count > 0}
		<div
			class="people"
			role="listbox"
			tabindex="0"
			aria-label="People. Select a person to hear their heartbeat."
			aria-activedescendant="{prefix}-{activeIndex}"
			onclick={clicked}
			onkeydown={pressed}
		>
			{#each seated as person, index (person.id)}
				{@const seat = layout.seats[index]!}
				<div
					class="seat"
					role="none"
					style:--out-x={outward(seat).x.toFixed(3)}
					style:--out-y={outward(seat).y.toFixed(3)}
					style:--colour="var({colorOf(person)})"
					style:translate={isRow ? undefined : `${seat.x.toFixed(1)}px ${seat.y.toFixed(1)}px`}
				>
					<PersonRing
						{person}
						id="{prefix}-{index}"
						isSelected={person.id === selectedId}
						isActive={index === activeIndex}
						microphone={microphoneOf(person)}
						needsPause={pausedIds.includes(person.id)}
					/>
				</div>
			{/each}
			{#if hasGroup}
				<div
					id="{prefix}-{count}"
					class="group"
					class:active={activeIndex === count}
					role="option"
					tabindex="-1"
					aria-selected={selectedId === GROUP}
					aria-label="The group"
					data-person={GROUP}
				></div>
			{/if}
		</div>
	{/if}
</div>
{#if selected || (selectedId === GROUP && measured.length > 1)}
	<HeartbeatBar person={selected} group={measured} {clock} stop={() => (selectedId = undefined)} />
{:else if !isRow && count > 1}
	<p class="caption">
		{#if measured.some(({ isMe }) => !isMe)}
			<span>Tap a person to hear their heartbeat</span>
		{/if}
		{#if people.length > count}
			<span>{people.length - count} more people are here</span>
		{/if}
		{#each origins as origin (origin)}
			<span class="tag">{word(origin)}: {seated.filter((each) => originOf(each) === origin).length}</span>
		{/each}
	</p>
{/if}

<style>
.circle,
.people {
	display: grid;
	grid-template: minmax(0, 1fr) / minmax(0, 1fr);
	place-items: center;
}

.circle {
	flex: 1;
	min-height: 0;
	user-select: none;
	-webkit-user-select: none;
}

.circle > *,
.people > * {
	grid-area: 1 / 1;
}

.people {
	position: relative;
	place-self: stretch;
	outline: none;
}

.orbit {
	border: 1px solid var(--line);
	border-radius: 50%;
}

@media (prefers-reduced-motion: no-preference) {
	.seat {
		transition: translate 0.6s ease-in-out;
	}
}

.group {
	width: calc(var(--pacer-size) * 0.6);
	height: calc(var(--pacer-size) * 0.6);
	border-radius: 50%;
	cursor: pointer;
	-webkit-tap-highlight-color: transparent;
}

.people:focus-visible .group.active {
	outline: 2px solid var(--text-0);
}

@media (min-width: 1000px) and (min-height: 600px) {
	[data-names="below"]:not(.row) {
		--name-size: 13px;
	}
}

/* A single ring lies over the pacer, so that the person can compare the two directly. */
.alone {
	--rest: 1;
	--ring-fill: none;
	--heart-offset: calc(var(--ring) * -0.14);
}

.row {
	display: flex;
	flex: none;
	align-items: start;
	justify-content: center;
	gap: 8px;
}

.row .centre {
	padding-top: 6px;
}

.row .people {
	display: flex;
	min-width: 0;
	overflow-x: auto;
}

.row .seat {
	padding: 6px 12px 20px;
}

.alone .seat,
[data-names="none"] .seat:not(:has(:global(.me))) {
	--name-display: none;
}

.caption {
	display: flex;
	flex-wrap: wrap;
	justify-content: center;
	gap: 0 10px;
	min-height: 20px;
	color: var(--text-2);
	font-size: 12px;
	line-height: 18px;
}
</style>
