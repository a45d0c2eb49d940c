<script lang="ts">
import Menu from "@lucide/svelte/icons/menu";
import { MediaQuery } from "svelte/reactivity";
import { person } from "../stores/account/me.svelte.ts";
import { usage } from "../stores/account/usage.svelte.ts";
import type { PageName } from "../stores/navigation/route-match.ts";
import { word } from "../text/word.ts";
import {
	ADMIN_PAGES,
	HELP,
	isCurrent,
	mainEntries,
	type NavEntry,
	OTHER_DEVICE,
	SENSOR_TOOLS,
	SETTINGS,
} from "./navigation.ts";

const { page }: { page: PageName | undefined } = $props();

/** Shorter scroll distances are treated as a resting finger, in CSS pixels. */
const SCROLL_PX = 12;

/** Number of entries that fit in the bar beside the menu's button. */
const MAX_IN_BAR = 5;
/** The sensor tools that get a place in the bar if there is one. */
const MOST_USED = SENSOR_TOOLS.filter(({ page }) => page === "lobby" || page === "sensors");

const inBar = $derived([...mainEntries(), ...(usage.usesSensorTools ? MOST_USED : [])].slice(0, MAX_IN_BAR));
const tools = $derived(SENSOR_TOOLS.filter((entry) => !inBar.includes(entry)));
const adminPages = $derived(person.isOperator ? ADMIN_PAGES : []);
const general = $derived(person.hasSignedIn ? [SETTINGS, OTHER_DEVICE, HELP] : [SETTINGS, HELP]);
const inMenu = $derived([...tools, ...adminPages, ...general]);

let more = $state<HTMLElement>();

/** On a short screen the bar hides on scroll down, and reappears on scroll up or at the end of the page. */
const low = new MediaQuery("max-height: 600px");
let isAway = $state(false);
let lastY = 0;

function onscroll(): void {
	const down = scrollY - lastY;
	if (Math.abs(down) < SCROLL_PX) return;
	lastY = scrollY;
	const atEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - SCROLL_PX;
	isAway = down > 0 && !atEnd;
}
</script>

<svelte:window {onscroll} />

<nav class="hidden" aria-label="Main" class:away={low.current && isAway}>
	{#each inBar as entry (entry.href)}
		{@render link(entry)}
	{/each}
	<button
		type="button"
		popovertarget="more-pages"
		class:current={inMenu.some((entry) => isCurrent(entry, page))}
		data-testid="bar-more"
	>
		<Menu size={21} strokeWidth={1.7} aria-hidden="true" />Menu
	</button>
	<div id="more-pages" popover bind:this={more}>
		{@render group(tools, "Sensor tools")}
		{#if adminPages.length > 0}
			{@render group(adminPages, "Administration")}
		{/if}
		{@render group(general, "")}
	</div>
</nav>

{#snippet group(entries: readonly NavEntry[], label: string)}
	<div class="grid grid-cols-3 gap-1 py-1.5 not-first:border-t not-first:border-line">
		{#if label}
			<p class="col-span-full px-2 text-caption">{label}</p>
		{/if}
		{#each entries as entry (entry.href)}
			{@render link(entry)}
		{/each}
	</div>
{/snippet}

{#snippet link(entry: NavEntry)}
	<a
		href={entry.href}
		aria-current={isCurrent(entry, page) ? "page" : undefined}
		data-testid="bar-{entry.page}"
		onclick={() => more?.hidePopover()}
	>
		<entry.icon size={21} strokeWidth={1.7} aria-hidden="true" />{word(entry.label)}
	</a>
{/snippet}

<style>
@media (max-width: 760px) {
	nav {
		display: flex;
		position: fixed;
		inset: auto 0 0;
		z-index: 20;
		background: var(--surface-1);
		border-top: 1px solid var(--line);
		padding: 6px 4px calc(8px + env(safe-area-inset-bottom));
	}

	.away:not(:focus-within) {
		transform: translateY(100%);
		visibility: hidden;
	}

	a,
	button {
		flex: 1 0 auto;
		min-width: 44px;
		display: grid;
		place-items: center;
		gap: 2px;
		min-height: 48px;
		border-radius: 12px;
		color: var(--text-1);
		font-size: 12px;
	}

	[popover] {
		position: fixed;
		inset: auto 8px calc(70px + env(safe-area-inset-bottom)) auto;
		width: min(330px, 100vw - 16px);
		max-height: calc(100dvh - 86px);
		padding: 2px 6px;
		background: var(--surface-1);
		color: inherit;
		border: 1px solid var(--line);
		border-radius: var(--r);
		box-shadow: 0 8px 32px rgb(0 0 0 / 0.3);
	}

	[popover] a {
		align-content: start;
		padding-block: 4px;
		text-align: center;
	}

	a[aria-current],
	.current {
		background: var(--surface-2);
		color: var(--accent-text);
	}
}
</style>
