<script lang="ts">
import type { Snippet } from "svelte";
import { signInOptions } from "./sign-in-options.svelte.ts";

/** Shows its content only if the message went to a mail server. */
const { children }: { children: Snippet } = $props();
</script>

<p role="status">
	{#if signInOptions.current.mail === "mailbox"}
		This server does not send email. The link is in the <a href="/dev/mailbox">development mailbox</a>.
	{:else}
		{@render children()}
	{/if}
</p>
