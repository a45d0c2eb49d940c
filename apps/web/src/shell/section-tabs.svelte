<script lang="ts">
import type { PageName } from "../stores/navigation/route-match.ts";
import { word } from "../text/word.ts";
import { tabOf, tabsAbove } from "./navigation.ts";

/** The pages of the current entry of the navigation. */
const { page }: { page: PageName | undefined } = $props();

const tabs = $derived(tabsAbove(page));

/** Scrolls a narrow row sideways, without moving the page. */
function reveal({ offsetLeft, offsetWidth, parentElement: row }: HTMLElement): void {
	row!.scrollLeft = offsetLeft + offsetWidth / 2 - row!.clientWidth / 2;
}
</script>

{#if tabs.length > 1}
	<nav
		class="flex flex-none overflow-x-auto border-b border-line px-2.5 [scrollbar-width:none] phone:px-1.5 print:hidden"
		aria-label="Pages"
	>
		{#each tabs as tab (tab.page)}
			{const isCurrent = $derived(tab.page === tabOf(page))}
			<a
				class="hstack touch-square flex-none justify-center border-b-2 border-transparent px-3 text-soft -outline-offset-2 phone:px-2 aria-[current]:border-(--accent) aria-[current]:text-strong"
				href={tab.href}
				aria-current={isCurrent ? "page" : undefined}
				data-testid="tab-{tab.page}"
				{@attach isCurrent && reveal}
			>
				{word(tab.label)}
			</a>
		{/each}
	</nav>
{/if}
