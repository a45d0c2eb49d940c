<script lang="ts" generics="Part">
import { type Snippet, untrack } from "svelte";
import { LoadedCode } from "./loaded-code.svelte.ts";

/** Downloads a component when it is first shown. A failed download is reported in its place, and retried. */
interface Props {
	load: () => Promise<{ default: Part }>;
	children: Snippet<[Part]>;
	/** Shown during the first attempt. */
	pending?: Snippet;
	/** Replaces the default message about a failure. */
	failed?: Snippet;
	/** Closes the dialog whose buttons are in the component. */
	close?: () => void;
}

const { load, children, pending, failed, close }: Props = $props();

const code = untrack(() => new LoadedCode(load));
</script>

{#if code.value}
	{@render children(code.value.default)}
{:else if !code.hasFailed}
	{@render pending?.()}
{:else if failed}
	{@render failed()}
{:else}
	<div class="hstack flex-wrap gap-2 text-soft" role="status" data-testid="missing-part">
		<span>This part of the page could not be loaded. Retrying …</span>
		<button type="button" class="btn btn-sm" onclick={() => location.reload()}>Reload</button>
		{#if close}
			<button type="button" class="btn btn-sm" onclick={close}>Close</button>
		{/if}
	</div>
{/if}
