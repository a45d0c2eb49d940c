<script lang="ts">
import ChevronDown from "@lucide/svelte/icons/chevron-down";
import { DELIVERY_CHOICES } from "@sensocto/protocol";
import { delivery } from "../../stores/streams/delivery.svelte.ts";
import { CHOICE_LABELS } from "../../stores/streams/delivery-text.ts";
import { word } from "../../text/word.ts";

/** Minimum distance to the edge of the screen, in pixels. */
const EDGE = 10;

let button: HTMLButtonElement | undefined = $state();
let sheet: HTMLDivElement | undefined = $state();
let open = $state(false);

/** Positions the popover below the badge's current position. */
function place(): void {
	if (button === undefined || sheet === undefined) return;
	const { bottom, left } = button.getBoundingClientRect();
	const room = document.documentElement.clientWidth - sheet.offsetWidth - EDGE;
	sheet.style.top = `${bottom + 6}px`;
	sheet.style.left = `${Math.max(EDGE, Math.min(left, room))}px`;
}

function toggled(event: ToggleEvent): void {
	open = event.newState === "open";
	if (!open) return;
	place();
	sheet?.querySelector<HTMLInputElement>("input:checked")?.focus();
}
</script>

<svelte:window onresize={place} onscroll={() => sheet?.hidePopover()} />

<button
	bind:this={button}
	type="button"
	class="pill phone:touch-target phone:text-left"
	class:slowed={delivery.slowed}
	popovertarget="delivery-sheet"
	aria-haspopup="dialog"
	aria-expanded={open}
>
	<span data-testid="delivered">{delivery.badge}</span>
	<ChevronDown size={14} strokeWidth={1.7} aria-hidden="true" />
</button>

<div
	bind:this={sheet}
	id="delivery-sheet"
	class="sheet"
	popover="auto"
	role="dialog"
	aria-label="Delivery"
	ontoggle={toggled}
>
	<p role="status" data-testid="delivery-reason">{delivery.reason}</p>
	<fieldset class="mt-2.5">
		<legend class="mb-1 text-caption">Update rate</legend>
		{#each DELIVERY_CHOICES as choice (choice)}
			<label class="min-h-9 phone:touch-target">
				<input
					type="radio"
					name="delivery"
					value={choice}
					checked={delivery.chosen === choice}
					onchange={() => delivery.choose(choice)}
				>
				<b class="font-semibold">{word(CHOICE_LABELS[choice].name)}</b>
				<small class="text-muted text-note">{word(CHOICE_LABELS[choice].meaning)}</small>
			</label>
		{/each}
	</fieldset>
</div>

<style>
button.pill :global(svg) {
	flex: none;
}

button.pill:hover {
	color: var(--text-0);
}

.slowed {
	border-color: var(--warn);
}

.sheet {
	position: fixed;
	inset: auto;
	margin: 0;
	width: min(320px, calc(100vw - 20px));
	padding: 14px;
	border: 1px solid var(--line);
	border-radius: 12px;
	background: var(--surface-1);
	color: var(--text-1);
	box-shadow: 0 12px 32px rgb(0 0 0 / 0.35);
}

label {
	display: grid;
	grid-template-columns: 28px 84px 1fr;
	align-items: center;
	cursor: pointer;
}

label:hover b {
	color: var(--text-0);
}

input {
	accent-color: var(--accent);
}
</style>
