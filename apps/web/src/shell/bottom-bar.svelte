<script lang="ts">
import { MediaQuery } from "svelte/reactivity";
import type { PageName } from "../stores/navigation/route-match.ts";
import { word } from "../text/word.ts";
import { contains, SECTIONS } from "./navigation.ts";

const { page }: { page: PageName | undefined } = $props();

/** Shorter scroll distances are treated as a resting finger, in CSS pixels. */
const SCROLL_PX = 12;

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
	{#each SECTIONS as section (section.label)}
		{const first = $derived(section.tabs[0])}
		<a
			href={first.href}
			aria-current={contains(section, page) ? "page" : undefined}
			data-testid="bar-{first.page}"
		>
			<section.icon size={21} strokeWidth={1.7} aria-hidden="true" />{word(section.label)}
		</a>
	{/each}
</nav>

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

	a {
		flex: 1 0 auto;
		min-width: 44px;
		display: grid;
		place-items: center;
		gap: 2px;
		min-height: 48px;
		border-radius: 12px;
		color: var(--text-1);
		font-size: min(12px, 3.3vw);
	}

	a[aria-current] {
		background: var(--surface-2);
		color: var(--accent-text);
	}
}
</style>
