<script lang="ts">
import PageHeader from "../../features/page-header/page-header.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import SignInCards from "../settings/sign-in-cards.svelte";

const isGuest = $derived(person.me?.is_guest === true);
</script>

<PageHeader title="Your devices" />

{#if person.me === undefined}
	<Loading class="page" />
{:else if person.hasSignedIn}
	<div class="page card-grid-420 items-start gap-3.5"><SignInCards {isGuest} /></div>
{:else}
	<EmptyState title="Only an account or a guest can continue on another device" />
{/if}
