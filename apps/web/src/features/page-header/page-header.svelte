<script lang="ts">
import ChevronLeft from "@lucide/svelte/icons/chevron-left";
import CircleQuestionMark from "@lucide/svelte/icons/circle-question-mark";
import EllipsisVertical from "@lucide/svelte/icons/ellipsis-vertical";
import type { Snippet } from "svelte";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { helpHref } from "../../stores/navigation/help-href.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import PaletteButton from "./palette-button.svelte";
import ThemeMenu from "./theme-menu.svelte";
import TimeControl from "./time-control.svelte";

interface Props {
	title: string;
	/** One short line beside the title. */
	sub?: string;
	/** Shows the time control; for pages with live plots. */
	time?: boolean;
	/**
	 * The parent page. With it, phones show the header as one row: a link back, the title, `beside`, and a button that
	 * reveals the other controls.
	 */
	back?: { href: string; label: string };
	/** A control that belongs to the title and stays next to it on phones. */
	beside?: Snippet;
	/** More controls at the end of the header. */
	children?: Snippet;
}

const { title, sub, time = false, back, beside, children }: Props = $props();

let isOpen = $state(false);
</script>

<svelte:head><title>{title} · Sensocto</title></svelte:head>

<header
	class="cluster"
	class:compact={back}
	class:collapsed={back && !isOpen}
	class:frozen={viewClock.mode !== "live"}
>
	{#if back}
		<a class="icon" href={back.href}
			><ChevronLeft size={22} aria-hidden="true" /><span class="hint">{back.label}</span></a
		>
	{/if}
	<div class="titles flex items-baseline flex-wrap gap-3.5 min-w-0 phone:flex-1 phone:gap-y-0">
		<h1 class="wrap-anywhere">{title}</h1>
		{#if sub}
			<span class="sub text-muted phone:min-w-0 phone:wrap-anywhere">{sub}</span>
		{/if}
	</div>
	{@render beside?.()}
	<a
		class="btn btn-ghost btn-sm btn-square phone:hidden"
		href={helpHref(router.match?.page)}
		title="Help for this page"
	>
		<CircleQuestionMark size={18} strokeWidth={1.7} aria-hidden="true" />
		<span class="hint">Help for this page</span>
	</a>
	{#if back}
		<button
			type="button"
			class="icon"
			aria-label="Controls"
			aria-expanded={isOpen}
			data-testid="controls"
			onclick={() => (isOpen = !isOpen)}
		>
			<EllipsisVertical size={20} aria-hidden="true" />
		</button>
	{:else}
		{@render general()}
	{/if}
	{#if time || children || back}
		<div class="controls cluster gap-2.5 ml-auto">
			{#if time}
				<TimeControl />
			{/if}
			{@render children?.()}
			{#if back}
				{@render general()}
			{/if}
		</div>
	{/if}
</header>

{#snippet general()}
	<div class="phone"><PaletteButton /></div>
	<ThemeMenu />
{/snippet}

<style>
header {
	position: sticky;
	top: 0;
	z-index: 20;
	background: var(--surface-0);
	gap: 10px 14px;
	min-height: 64px;
	padding: 10px 22px;
	border-bottom: 1px solid var(--line);
}

/* Wide screens show this in the side navigation. */
.phone,
.icon {
	display: none;
}

/* In a short viewport, e.g. at 200 % zoom, leave the space to the content. */
@media (max-height: 600px) {
	header {
		position: static;
	}
}

@media (max-width: 760px) {
	.phone {
		display: block;
	}

	header {
		position: static;
		gap: 10px 8px;
		padding: 10px 14px;
	}

	/* Four controls fit on one line on a typical phone. */
	.controls {
		flex-basis: 100%;
		gap: 5px;
	}

	:is(.controls, .compact) :global(.btn) {
		min-width: var(--touch);
		min-height: var(--touch);
	}

	.icon {
		display: grid;
		place-items: center;
		width: var(--touch);
		height: var(--touch);
		border-radius: 11px;
		color: var(--text-1);
	}

	.icon[aria-expanded="true"] {
		background: var(--surface-2);
	}

	.compact {
		gap: 0 4px;
		min-height: 0;
		padding: 2px 0;
	}

	.compact .titles {
		display: grid;
	}

	.compact h1 {
		font-size: 17px;
		line-height: 22px;
	}

	.compact .sub {
		font-size: 12px;
		line-height: 16px;
	}

	.collapsed :is(h1, .sub) {
		overflow: hidden;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.compact .controls {
		padding: 0 14px;
	}

	.compact:not(.collapsed) .controls {
		padding-block: 6px;
	}

	/* The theme menu opens to the left of its button. */
	.compact .controls > :global(details) {
		margin-left: auto;
	}

	/* Dialogs, errors and the control that resumes frozen plots must stay visible. */
	.collapsed .controls > :global(:not(dialog, [role="alert"], fieldset)),
	.collapsed:not(.frozen) .controls > :global(fieldset) {
		display: none;
	}
}
</style>
