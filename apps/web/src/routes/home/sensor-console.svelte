<script lang="ts">
import { isRecording } from "../../charts/trend/data/is-recording.ts";
import ShareCard from "../../features/share/share-card.svelte";
import { entriesByLens } from "../../lenses/lens-entries.ts";
import { shareWearerColors } from "../../lenses/people/share-wearer-colors.svelte.ts";
import { favorites } from "../../stores/account/favorites.svelte.ts";
import { usage } from "../../stores/account/usage.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import SignalTile from "../../tiles/signal-tile.svelte";
import Loading from "../../ui/loading.svelte";
import NoSensors from "../lobby/no-sensors.svelte";
import AtAGlance from "./at-a-glance.svelte";
import ConcernList from "./concern-list.svelte";
import MyRooms from "./my-rooms.svelte";
import { previewEntries } from "./preview-entries.ts";
import UnusualList from "./unusual-list.svelte";

shareWearerColors();
const sensors = $derived(directory.sensors);
$effect(() => void favorites.load());
const devices = $derived(sensors.filter((sensor) => !isRecording(sensor)));
const entries = $derived(
	previewEntries(devices, entriesByLens(devices, []).get("") ?? [], (id) => favorites.has(id)),
);
</script>

{#if !directory.known}
	<Loading>Loading sensors …</Loading>
{:else if sensors.length === 0}
	<ConcernList />
	<NoSensors />
	<div class="grid gap-5.5 w-full max-w-141 mx-auto my-0">
		<ShareCard /><MyRooms />
	</div>
{:else}
	<div class="home">
		<div class="main grid gap-5.5 min-w-0">
			<section aria-labelledby="live-now">
				<div class="hstack justify-between mb-2.5">
					<h2 id="live-now">Live now</h2>
					<a
						class="all phone:inline-flex phone:items-center phone:touch-target"
						href="/lobby"
						data-testid="open-lobby"
						>Open the lobby</a
					>
				</div>
				<div class="card-grid-292 gap-3.5">
					{#each entries as entry (entry.sensorId)}
						<SignalTile sensorId={entry.sensorId} attributeId={entry.attributeId} />
					{/each}
				</div>
				{#if devices.length === 0}
					<p class="text-soft">
						No device is connected. Your imported files are under
						<a class="text-link underline" href="/sensors">Sensors</a>.
					</p>
				{/if}
			</section>
			<AtAGlance {sensors} />
		</div>
		<div class="side grid gap-5.5 min-w-0">
			<!-- Simulated problems are not urgent. -->
			<div class={[!usage.exploresDemo && "phone:-order-2"]}><ConcernList sensors={devices} /></div>
			<UnusualList {sensors} />
			<ShareCard />
			<MyRooms />
		</div>
	</div>
{/if}

<style>
.home {
	display: grid;
	grid-template-columns: minmax(0, 1fr) 320px;
	gap: 22px;
	align-items: start;
}

.all {
	color: var(--accent-text);
	padding: 4px 0;
}

.all:hover {
	text-decoration: underline;
}

@media (max-width: 1100px) {
	.home {
		grid-template-columns: minmax(0, 1fr);
	}
}

@media (max-width: 760px) {
	/* Single column: urgent items first, then the live signals. */
	.side {
		display: contents;
	}
}
</style>
