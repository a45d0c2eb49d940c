<script lang="ts">
import type { Component, Snippet } from "svelte";
import { on } from "svelte/events";

interface Props {
	/** Accessible name of the button. */
	label: string;
	icon: Component<{ size: number }>;
	/** Label shown next to the icon if there is space. */
	text?: string;
	testid: string;
	/** Replaces the small button, whose text is hidden on a phone. */
	buttonClass?: string | undefined;
	/** Lets the parent open the dialog too. */
	isOpen?: boolean;
	/** Dialog content, which receives a close function. Recreated each time the dialog opens. */
	children: Snippet<[close: () => void]>;
}

let {
	label,
	icon: Icon,
	text = "",
	testid,
	buttonClass = "btn btn-sm phone:touch-square",
	isOpen = $bindable(false),
	children,
}: Props = $props();

let button = $state<HTMLButtonElement>();
let dialog = $state<HTMLDialogElement>();

$effect(() => {
	if (!isOpen || dialog === undefined) return;
	const { right, top } = button!.getBoundingClientRect();
	dialog.style.setProperty("--button-right", `${right}px`);
	dialog.style.setProperty("--button-top", `${top}px`);
	dialog.showModal();
});

/** A menu closes on a click outside it. A form does not, because its input would be lost. */
function closeMenu({ target }: Event): void {
	if (target === dialog && dialog.querySelector(".side-menu") !== null) close();
}

function close(): void {
	dialog?.close();
	isOpen = false;
}

/** Handles the `close` event. It is asynchronous, so it is ignored if a newer dialog has opened in the meantime. */
function closed({ currentTarget }: Event): void {
	if (currentTarget === dialog) isOpen = false;
}
</script>

<button
	bind:this={button}
	type="button"
	class={[buttonClass, text === "" && "btn-ghost"]}
	aria-label={label}
	data-testid={testid}
	onclick={() => (isOpen = true)}
>
	<Icon size={15} />
	<span>{text}</span>
</button>
{#if isOpen}
	<dialog
		class="modal"
		bind:this={dialog}
		aria-label={label}
		onclose={closed}
		{@attach (element) => on(element, "click", closeMenu)}
	>
		<div class="modal-box box grid gap-4 bg-surface-1 border border-line text-left">
			{@render children(close)}
		</div>
	</dialog>
{/if}

<style>
.box:has(:global(.wide-dialog)) {
	width: calc(100% - 16px);
	max-width: 1280px;
	max-height: calc(100dvh - 16px);
	scroll-padding-bottom: 140px;
}

/* A menu lies to the left of its button, and leaves the rest of the page undimmed. */
.modal:has(:global(.side-menu)) {
	display: flex;
	flex-direction: column;
	align-items: start;
	padding: 8px 8px 8px max(8px, var(--button-right) - 300px);
	background: none;
	transition: none;
}

/* This space shrinks if the menu would not fit below the button's top. */
.modal:has(:global(.side-menu))::before {
	content: "";
	flex: 0 1 calc(var(--button-top) - 8px);
}

.box:has(:global(.side-menu)) {
	flex: none;
	gap: 8px;
	width: 300px;
	max-height: calc(100dvh - 16px);
	padding: 12px;
	transition: none;
}

.box :global(form) {
	display: grid;
	gap: 14px;
}

.box :global(.field) {
	display: grid;
	gap: 4px;
}

.box :global(:is(.input, .select)) {
	width: 100%;
	min-height: var(--touch);
}

.box :global(.btn) {
	min-height: var(--touch);
}

.box :global(p) {
	color: var(--text-1);
	font-size: 13px;
	font-weight: 400;
}

.box :global(.problem) {
	color: var(--crit);
}

.box :global(summary) {
	min-height: var(--touch);
	padding: 10px 0;
	cursor: pointer;
}

@media (max-width: 760px) {
	.modal:has(:global(.side-menu)) {
		justify-content: end;
		padding-left: 8px;
	}

	.box:has(:global(.side-menu)) {
		width: 100%;
		max-width: none;
		max-height: 60dvh;
	}

	/* Show only the icon where space is tight. */
	.btn-sm span {
		display: none;
	}
}
</style>
