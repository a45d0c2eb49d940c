<script lang="ts">
import { person } from "../../stores/account/me.svelte.ts";
import { userMayPractise } from "./may-practise.ts";

/** Explains the limits of a sign-in with a host's link. It renders nothing for anyone else. */
const { class: className = "" }: { class?: string } = $props();
</script>

{#if person.me?.restricted_to}
	<div class="vstack gap-1.5 text-sm text-soft {className}" data-testid="restricted">
		{#if userMayPractise()}
			<p>
				You signed in with a host's link. Your hosts see your practice. If you pause sharing, you can no
				longer practise here.
			</p>
		{:else}
			<p>
				You signed in with a host's link. You cannot practise here, because sharing your practice with that
				room is off or paused.
			</p>
		{/if}
		<p>
			To change who sees your practice, use other rooms or delete data, ask a server admin for a link with
			full access.
		</p>
	</div>
{/if}
