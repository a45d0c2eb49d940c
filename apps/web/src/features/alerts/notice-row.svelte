<script lang="ts">
import type { Component, Snippet } from "svelte";
import type { HTMLAnchorAttributes } from "svelte/elements";

interface Props extends HTMLAnchorAttributes {
	href: string;
	icon: Component<{ size: number; "aria-hidden": "true" }>;
	/**
	 * Icon colour: `crit` for an alarm, `warn` if the notice needs attention now, `held` while it raises a sensor's
	 * attention level, `past` once it has ended.
	 */
	tone: "crit" | "warn" | "held" | "past";
	children: Snippet;
}

const { href, icon: Icon, tone, children, ...link }: Props = $props();
</script>

<a {href} class="{tone} hstack min-h-10 phone:touch-target" {...link}>
	<Icon size={18} aria-hidden="true" />
	<span class="min-w-0">{@render children()}</span>
</a>

<style>
a {
	gap: 10px;
	padding: 4px 6px;
	margin: 0 -6px;
	border-radius: 8px;
	color: var(--text-1);
	overflow-wrap: anywhere;
}

a:hover {
	background: var(--surface-2);
	color: var(--text-0);
}

a :global(svg) {
	flex: none;
	color: var(--text-2);
}

.crit :global(svg) {
	color: var(--crit);
}

.warn :global(svg) {
	color: var(--warn);
}

.held :global(svg) {
	color: var(--accent-text);
}
</style>
