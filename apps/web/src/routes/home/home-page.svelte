<script lang="ts">
import PageHeader from "../../features/page-header/page-header.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import SensorConsole from "./sensor-console.svelte";

/** The start of the id under which a browser shares its own measurements. */
const BROWSER_PREFIX = "phone-";

const ownsDevice = $derived(
	directory.sensors.some(
		({ owner_id, sensor_id }) => owner_id === person.me?.id && !sensor_id.startsWith(BROWSER_PREFIX),
	),
);
</script>

{#if person.me?.is_guest && !session.refusal}
	<PageHeader title="Home" time={ownsDevice} />
	{#await import("./guest-home.svelte") then { default: GuestHome }}
		<GuestHome />
	{/await}
	{#if ownsDevice}
		<SensorConsole isBelowGuestHome />
	{/if}
{:else}
	<SensorConsole />
{/if}
