<script lang="ts">
import { router } from "../../stores/navigation/router.svelte.ts";
import type { ManualPage } from "./manual.ts";

const { page }: { page: ManualPage } = $props();

/** A shorter page needs no outline. */
const MIN_OUTLINE = 4;

const HEADINGS = ["h1", "h2", "h3", "h4"];

const outline = $derived(page.sections.filter(({ depth }) => depth === 2));

$effect(() => {
	router.arrivals;
	// The browser has looked for the anchor before the page existed. A stored position takes precedence.
	if (history.state?.scrollY === undefined) document.getElementById(location.hash.slice(1))?.scrollIntoView();
});
</script>

<article class="text-md leading-relaxed wrap-break-word" lang="en">
	{#each page.sections as section (section)}
		{@const { anchor, depth, html, title } = section}
		<svelte:element this={HEADINGS[depth - 1]} id={anchor}>{title}</svelte:element>
		<!-- The HTML is built from the project's own Markdown files. -->
		{@html html}
		{#if depth === 1 && outline.length >= MIN_OUTLINE}
			<nav
				class="card-surface my-4 flex flex-wrap gap-x-5 gap-y-1.5 px-4 py-3 text-base phone:gap-y-0 phone:py-1"
				aria-label="On this page"
			>
				{#each outline as entry (entry.anchor)}
					<a class="content-center phone:touch-target phone:min-w-11" href="/help/{page.name}#{entry.anchor}"
						>{entry.title}</a
					>
				{/each}
			</nav>
		{/if}
	{/each}
</article>

<style>
article :global {
	:is(h1, h2, h3, h4) {
		margin-top: 1.6em;
		font-weight: 650;
		line-height: 1.3;
		scroll-margin-top: 16px;
	}

	h1 {
		margin-top: 0;
		font-size: 26px;
	}

	h2 {
		font-size: 20px;
	}

	:is(p, ul, ol, .wide) {
		margin-block: 0.8em;
	}

	:is(ul, ol) {
		padding-left: 1.5em;
		list-style: revert;
	}

	a {
		color: var(--accent-text);
		text-decoration: underline;
	}

	img {
		max-height: 70vh;
		border: 1px solid var(--line);
		border-radius: var(--r);
	}

	code {
		font-size: 0.88em;
	}

	.wide {
		overflow-x: auto;
		border: 1px solid var(--line);
		border-radius: var(--r);
		background: var(--surface-1);
	}

	pre {
		width: max-content;
		padding: 12px 14px;
	}

	table {
		width: 100%;
		font-size: 14px;
	}

	:is(th, td) {
		padding: 8px 12px;
		text-align: left;
		vertical-align: top;
	}

	td {
		min-width: 8em;
		border-top: 1px solid var(--line);
	}
}
</style>
