<script lang="ts">
import PaletteButton from "../features/page-header/palette-button.svelte";
import ThemeSwitch from "../features/page-header/theme-switch.svelte";
import type { PageName } from "../stores/navigation/route-match.ts";
import { word } from "../text/word.ts";
import { isCurrent, navigation } from "./navigation.ts";
import Octopus from "./octopus.svelte";
import PersonLink from "./person-link.svelte";
import SessionCard from "./session-card.svelte";

const { page }: { page: PageName | undefined } = $props();
</script>

<nav class="phone:hidden flex" aria-label="Main">
	<a class="hstack gap-2.5 px-2.5 pt-1 pb-4 font-heading text-lg" href="/" aria-label="Sensocto, home"
		><Octopus />Sensocto</a
	>
	<PaletteButton />
	{#each navigation() as entry (entry.href)}
		<a
			class="nav-entry"
			href={entry.href}
			aria-current={isCurrent(entry, page) ? "page" : undefined}
			data-testid="nav-{entry.page}"
		>
			<entry.icon size={18} strokeWidth={1.7} aria-hidden="true" />{word(entry.label)}
		</a>
	{/each}
	<span class="grow flex-1"></span>
	<PersonLink />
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

.nav-entry[aria-current] {
	background: var(--surface-2);
	color: var(--text-0);
}
</style>
