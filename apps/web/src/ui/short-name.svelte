<script lang="ts">
import { splitTag } from "../text/tagged-names.ts";

/** A person's name on one line. A long name is cut, but not the number that distinguishes namesakes. */
const { name }: { name: string } = $props();

const [text, tag] = $derived(splitTag(name));
</script>

{#if tag === undefined}
	{name}
{:else}
	<span class="inline-flex max-w-full"
		><span class="truncate">{text}</span><span class="whitespace-pre">{tag}</span></span
	>
{/if}
