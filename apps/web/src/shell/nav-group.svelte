<script lang="ts">
import ChevronDown from "@lucide/svelte/icons/chevron-down";
import type { PageName } from "../stores/navigation/route-match.ts";
import NavLink from "./nav-link.svelte";
import type { NavEntry } from "./navigation.ts";

interface Props {
	id: string;
	label: string;
	entries: readonly NavEntry[];
	page: PageName | undefined;
	isOpen: boolean;
	toggle: () => void;
}

/** A group of the side navigation that can be collapsed. */
const { id, label, entries, page, isOpen, toggle }: Props = $props();
</script>

<button
	type="button"
	class="nav-entry justify-between text-left text-sm text-muted!"
	aria-expanded={isOpen}
	aria-controls={id}
	data-testid={id}
	onclick={toggle}
>
	{label}
	<ChevronDown size={15} class={["flex-none", !isOpen && "-rotate-90"]} aria-hidden="true" />
</button>
<div {id} class="grid gap-0.5" hidden={!isOpen}>
	{#each entries as entry (entry.href)}
		<NavLink {entry} {page} />
	{/each}
</div>
