<script lang="ts">
import type { HTMLAttributes } from "svelte/elements";

interface Props extends HTMLAttributes<HTMLElement> {
	/** Quarters of a row. */
	width: number;
	/** Omit it if the content has its own. */
	heading?: string | undefined;
	/** Whether it shows one number, so that two such cards fit side by side on a phone. */
	isCompact?: boolean;
	isTall?: boolean;
}

/** A lane in a `LaneGrid`, which styles it. */
const {
	width,
	heading,
	isCompact = false,
	isTall = false,
	class: classes,
	children,
	...rest
}: Props = $props();
</script>

<article
	class={["lane-card", classes]}
	class:half={isCompact && width === 1}
	class:tall={isTall}
	style:--quarters={width}
	{...rest}
>
	{#if heading !== undefined}
		<h2 class="lane-heading" title={heading}>{heading}</h2>
	{/if}
	{@render children?.()}
</article>
