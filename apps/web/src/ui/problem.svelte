<script lang="ts">
interface Props {
	/** The error message. Nothing is shown without one. */
	message: string | undefined;
	class?: string | undefined;
}

const { message, class: classes }: Props = $props();

/** A path of the manual becomes a link. It opens in another tab, so that the user's entries stay. */
const HELP_PATH = /(\/help\/[\w-]+(?:#[\w-]+)?)/;

const [before, path, ...rest] = $derived(message?.split(HELP_PATH) ?? []);
</script>

<!-- The colour is important because cards and dialogs set the colour of their paragraphs. -->
{#if message}
	<p class={["scroll-my-24", "text-crit!", classes]} role="alert">
		{#if path}
			{before}<a class="underline" href={path} target="_blank">{path}</a>{rest.join("")}
		{:else}
			{message}
		{/if}
	</p>
{/if}
