<script lang="ts">
import { favorites } from "../../stores/account/favorites.svelte.ts";
import TileGrid from "../../tiles/tile-grid.svelte";
import EmptyState from "../../ui/empty-state.svelte";
import type { LensProps } from "../registry.ts";

const { entries }: LensProps = $props();

const starred = $derived(entries.filter(({ sensorId }) => favorites.has(sensorId)));
$effect(() => void favorites.load());
</script>

{#if starred.length > 0}
	<TileGrid entries={starred} label="Favourites" plotHeight={120} detailed />
{:else if favorites.areAvailable}
	<EmptyState title="No favourites here yet">
		Select the star on a sensor's page to add it here. Only you see your favourites.
		{#snippet actions()}
			<a class="btn btn-primary" href="/sensors">Choose a sensor</a>
		{/snippet}
	</EmptyState>
{:else}
	<EmptyState title="Sign in to use favourites">
		Your favourite sensors are saved to your account and appear on all your devices.
		{#snippet actions()}
			<a class="btn btn-primary" href="/sign-in">Sign in</a>
		{/snippet}
	</EmptyState>
{/if}
