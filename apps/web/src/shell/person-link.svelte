<script lang="ts">
import CircleUser from "@lucide/svelte/icons/circle-user";
import { person } from "../stores/account/me.svelte.ts";

const me = $derived(person.me);
</script>

{#if me}
	<a class="nav-entry min-h-10" href="/settings" data-testid="person">
		<CircleUser size={18} strokeWidth={1.7} aria-hidden="true" />
		<span class="truncate">{me.display_name}</span>
	</a>
{/if}
