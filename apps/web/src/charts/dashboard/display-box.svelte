<script lang="ts">
import type { Snippet } from "svelte";

interface Props {
	/** Its minimum height, as a multiple of `--display-height`. */
	height?: number;
	testid: string;
	children: Snippet;
}

/** Fills the rest of a card, and is the container for the units `cqw` and `cqh` of its content. */
const { height = 1, testid, children }: Props = $props();
</script>

<div
	class="relative flex-1"
	style:min-height="calc({height} * var(--display-height, 8em))"
	data-testid={testid}
>
	<!-- A flex item's height is not always known to container queries, whereas that of a positioned box is. -->
	<div class="absolute inset-0 flex flex-col justify-between" style:container-type="size">
		{@render children()}
	</div>
</div>
