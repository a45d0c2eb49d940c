<script lang="ts">
import GripHorizontal from "@lucide/svelte/icons/grip-horizontal";
import { tick } from "svelte";
import type { LaneArranging } from "./lane-arranging.svelte.ts";

interface Props {
	arranging: LaneArranging;
	/** The key of the lane's first signal. */
	laneKey: string;
	name: string;
	/** Whether it covers the title of a card. */
	isOnCard: boolean;
	openMenu: () => void;
}

const { arranging, laneKey, name, isOnCard, openMenu }: Props = $props();

const DIRECTIONS: Readonly<Record<string, 1 | -1>> = {
	ArrowLeft: -1,
	ArrowUp: -1,
	ArrowRight: 1,
	ArrowDown: 1,
};

// The lane's props are recreated with each update of a sensor, even during a drag.
const key = $derived(laneKey);

async function onkeydown(event: KeyboardEvent & { currentTarget: HTMLElement }): Promise<void> {
	const { altKey, ctrlKey, currentTarget, metaKey, shiftKey } = event;
	const direction = DIRECTIONS[event.key];
	if (direction === undefined || altKey || ctrlKey || metaKey) return;
	event.preventDefault();
	if (shiftKey) arranging.resize(key, direction);
	else arranging.step(key, direction);
	// Moving an element takes the focus from it.
	await tick();
	currentTarget.focus();
}
</script>

<button
	type="button"
	class:on-card={isOnCard}
	aria-label="Arrange {name}"
	title="Drag or press the arrow keys to move. With Shift, the keys change the width."
	data-testid="lane-handle"
	{@attach arranging.drag.handle(key)}
	{onkeydown}
	onclick={openMenu}
>
	<GripHorizontal size={15} aria-hidden="true" />
</button>

<style>
button {
	position: absolute;
	top: 2px;
	left: calc(var(--head-width) - 2px);
	z-index: 2;
	display: grid;
	place-items: center;
	width: 24px;
	height: 26px;
	border-radius: 6px;
	background: var(--surface-1);
	color: var(--text-2);
	cursor: grab;
	opacity: 0;
	outline-offset: -2px;
	scroll-margin-block: 130px 160px;
	user-select: none;
	-webkit-touch-callout: none;
}

button.on-card {
	inset: 0 var(--touch) auto 0;
	z-index: 1;
	align-items: start;
	width: auto;
	height: var(--touch);
	padding-left: var(--touch);
	border-radius: 1em;
	background: none;
}

/* A phone's row has no room for it. Its menu moves it. */
@media (max-width: 760px) {
	button:not(.on-card) {
		display: none;
	}
}

button:focus-visible,
:global(article:hover) > button {
	opacity: 1;
}
</style>
