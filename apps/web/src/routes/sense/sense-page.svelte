<script lang="ts">
import { untrack } from "svelte";
import PageHeader from "../../features/page-header/page-header.svelte";
import { deviceSensor, IDS } from "../../features/sensing/device-sensor.svelte.ts";
import { SOURCE_DISPLAYS } from "../../features/sensing/source-display.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { word } from "../../text/word.ts";
import { awakeScreen } from "../../ui/awake-screen.ts";
import SensorIdentity from "./sensor-identity.svelte";
import ShareStatus from "./share-status.svelte";
import SourceCard from "./source-card.svelte";

const there = $derived(IDS.filter((id) => deviceSensor.view(id).missing === ""));
/** Unavailable sources, grouped by reason. */
const missing = $derived(
	Map.groupBy(
		IDS.filter((id) => deviceSensor.view(id).missing !== ""),
		(id) => deviceSensor.view(id).missing,
	),
);

viewClock.goLive();

// If the phone provides motion data without a permission prompt, start the preview without waiting for a tap.
const isIdle = IDS.every((id) => deviceSensor.view(id).phase === "off");
$effect(() => {
	if (isIdle && deviceSensor.isFreeToMove) untrack(() => deviceSensor.start("motion"));
});
</script>

<PageHeader title="This device" sub="Use it as a sensor" />

<div class="page vstack gap-3 w-full max-w-140 mx-auto my-0">
	{#if there.length > 0}
		<SensorIdentity />
		<p class="text-muted text-sm">Only you can see a signal until you share it.</p>
	{:else}
		<section class="card-surface grid justify-items-start gap-3 p-4.5">
			<h2>Sensors need a secure connection</h2>
			<p class="text-soft">
				Browsers only allow access to motion, position and Bluetooth on pages that start with <b>https://</b>.
				Open this page over HTTPS, or on the server's own machine at <b>http://localhost</b>.
			</p>
			<p class="text-soft">You can still view other people's signals.</p>
			<a class="btn btn-primary" href="/lobby">Open the lobby</a>
		</section>
	{/if}
	{#each there as id (id)}
		<SourceCard {id} />
	{/each}
	{#if there.length > 0}
		{#each missing as [reason, ids] (reason)}
			<p class="text-muted text-sm">
				<b>{ids.map((id) => word(SOURCE_DISPLAYS[id].title)).join(", ")}</b>: {reason}
			</p>
		{/each}
		<p class="text-muted text-sm">
			{awakeScreen.problem || "The screen stays on while measuring."}
			Keep this page in the foreground: phones stop measuring in the background. Not a medical device.
		</p>
	{/if}
	<ShareStatus />
</div>
