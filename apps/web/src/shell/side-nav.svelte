<script lang="ts">
import PaletteButton from "../features/page-header/palette-button.svelte";
import ThemeSwitch from "../features/page-header/theme-switch.svelte";
import { person } from "../stores/account/me.svelte.ts";
import { usage } from "../stores/account/usage.svelte.ts";
import type { PageName } from "../stores/navigation/route-match.ts";
import NavGroup from "./nav-group.svelte";
import NavLink from "./nav-link.svelte";
import { ADMIN_PAGES, HELP, isCurrent, mainEntries, SENSOR_TOOLS } from "./navigation.ts";
import Octopus from "./octopus.svelte";
import PersonLink from "./person-link.svelte";
import SessionCard from "./session-card.svelte";

const { page }: { page: PageName | undefined } = $props();

let isAdminOpen = $state(false);
$effect(() => {
	if (ADMIN_PAGES.some((entry) => isCurrent(entry, page))) isAdminOpen = true;
});
</script>

<nav class="phone:hidden flex" aria-label="Main">
	<a class="hstack gap-2.5 px-2.5 pt-1 pb-4 font-heading text-lg" href="/" aria-label="Sensocto, home"
		><Octopus />Sensocto</a
	>
	<PaletteButton />
	<div class="-mx-1 min-h-24 flex-1 overflow-y-auto px-1 pb-1 [scrollbar-width:thin]">
		<div class="mt-1 grid gap-0.5">
			{#each mainEntries() as entry (entry.href)}
				<NavLink {entry} {page} />
			{/each}
		</div>
		<div class="mt-2 grid border-t border-line pt-1">
			<NavGroup
				id="nav-group-tools"
				label="Sensor tools"
				entries={SENSOR_TOOLS}
				{page}
				isOpen={usage.usesSensorTools}
				toggle={() => usage.sensorTools.choose(usage.usesSensorTools ? "closed" : "open")}
			/>
			{#if person.isOperator}
				<NavGroup
					id="nav-group-admin"
					label="Administration"
					entries={ADMIN_PAGES}
					{page}
					isOpen={isAdminOpen}
					toggle={() => (isAdminOpen = !isAdminOpen)}
				/>
			{/if}
		</div>
	</div>
	<NavLink entry={HELP} {page} />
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

@media (max-height: 860px) and (pointer: fine) {
	nav {
		padding-block: 8px;
		gap: 2px;
	}

	nav :global(.nav-entry) {
		min-height: 28px;
		padding-block: 0;
	}
}
</style>
