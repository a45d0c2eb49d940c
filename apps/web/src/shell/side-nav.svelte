<script lang="ts">
import PaletteButton from "../features/page-header/palette-button.svelte";
import ThemeSwitch from "../features/page-header/theme-switch.svelte";
import { person } from "../stores/account/me.svelte.ts";
import type { PageName } from "../stores/navigation/route-match.ts";
import { word } from "../text/word.ts";
import { contains, SECTIONS } from "./navigation.ts";
import Octopus from "./octopus.svelte";
import SessionCard from "./session-card.svelte";

const { page }: { page: PageName | undefined } = $props();
</script>

<nav class="phone:hidden flex" aria-label="Main">
	<div class="hstack gap-2.5 px-2.5 pt-1 pb-4 font-heading text-lg"><Octopus />Sensocto</div>
	<PaletteButton />
	<div class="mt-1 grid flex-1 grid-cols-1 content-start gap-0.5">
		{#each SECTIONS as section (section.label)}
			{const first = $derived(section.tabs[0])}
			<a
				class="nav-entry"
				href={first.href}
				aria-current={contains(section, page) ? "page" : undefined}
				data-testid="nav-{first.page}"
			>
				<section.icon size={18} strokeWidth={1.7} class="flex-none" aria-hidden="true" />
				<span class="min-w-0">
					{word(section.label)}
					{#if first.page === "settings" && person.me}
						<small class="block truncate text-xs" data-testid="person">{person.me.display_name}</small>
					{/if}
				</span>
			</a>
		{/each}
	</div>
	<ThemeSwitch />
	<SessionCard />
</nav>

<style>
nav {
	position: sticky;
	top: 0;
	height: 100dvh;
	overflow-y: auto;
	border-right: 1px solid var(--line);
	padding: 18px 12px;
	flex-direction: column;
	gap: 4px;
}

a[aria-current] {
	background: var(--surface-2);
	color: var(--text-0);
}
</style>
