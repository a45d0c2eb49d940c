<script lang="ts">
import Search from "@lucide/svelte/icons/search";
import { palette } from "./palette-state.svelte.ts";

/** Apple devices use a different shortcut. */
const key = /mac|iphone|ipad/i.test(navigator.userAgent) ? "⌘K" : "Ctrl K";
</script>

<button
	class="nav-entry"
	type="button"
	aria-keyshortcuts="Control+K Meta+K"
	data-testid="palette"
	onclick={() => (palette.isOpen = true)}
>
	<Search size={18} strokeWidth={1.7} aria-hidden="true" />
	<span class="flex-1">Search</span>
	<kbd class="phone:hidden" aria-hidden="true">{key}</kbd>
</button>

<style>
button {
	width: 100%;
	margin-bottom: 6px;
	text-align: left;
	border: 1px solid var(--line);
}

kbd {
	color: var(--text-2);
	font:
		12px ui-monospace,
		monospace;
}

@media (max-width: 760px) {
	button {
		justify-content: center;
		width: var(--touch);
		height: var(--touch);
		padding: 0;
		margin: 0;
		border: 0;
	}

	span {
		position: absolute;
		width: 1px;
		height: 1px;
		overflow: hidden;
		clip-path: inset(50%);
	}
}
</style>
