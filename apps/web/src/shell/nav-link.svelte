<script lang="ts">
import type { PageName } from "../stores/navigation/route-match.ts";
import { word } from "../text/word.ts";
import { isCurrent, type NavEntry } from "./navigation.ts";

/** A link of the side navigation. */
const { entry, page }: { entry: NavEntry; page: PageName | undefined } = $props();
</script>

<a
	class="nav-entry"
	href={entry.href}
	aria-current={isCurrent(entry, page) ? "page" : undefined}
	data-testid="nav-{entry.page}"
>
	<entry.icon size={18} strokeWidth={1.7} aria-hidden="true" />{word(entry.label)}
</a>

<style>
a {
	padding-block: 6px;
}

a[aria-current] {
	background: var(--surface-2);
	color: var(--text-0);
}
</style>
