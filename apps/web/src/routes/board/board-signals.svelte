<script lang="ts">
import ListChecks from "@lucide/svelte/icons/list-checks";
import type { SensorSummary } from "@sensocto/protocol";
import type { BoardConnection } from "../../features/boards/board-connection.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import TileGrid from "../../tiles/tile-grid.svelte";
import DialogButton from "../../ui/dialog-button.svelte";
import RecipeDialog from "../sensor/edit/recipe-dialog.svelte";

const { board, sensor }: { board: BoardConnection; sensor: SensorSummary | undefined } = $props();

const unused = $derived(
	new Set(board.signals.filter(({ role }) => role !== "signal").map(({ attributeId }) => attributeId)),
);
// The sensor also has the signals that the server derives, such as the heart rate of an ECG.
const entries = $derived(
	sensor?.attributes
		.filter(({ attribute_id }) => !unused.has(attribute_id))
		.map(({ attribute_id }) => ({ sensorId: sensor.sensor_id, attributeId: attribute_id })) ?? [],
);
</script>

<div class="vstack gap-2">
	<div class="cluster min-h-9 gap-2">
		<h2 class="flex-1">Signals</h2>
		{#if sensor && board.signals.length > 0}
			{@const id = sensor.sensor_id}
			<DialogButton label="Recipe" icon={ListChecks} text="Recipe" testid="recipe">
				{#snippet children(close)}
					<RecipeDialog {id} {close} />
				{/snippet}
			</DialogButton>
			<a class="btn btn-sm" href={sensorHref(id)}>Open in the viewer</a>
		{/if}
	</div>
	{#if entries.length > 0}
		<TileGrid
			{entries}
			label="Signals"
			plotHeight={entries.length > 2 ? 74 : 160}
			minTile={entries.length > 2 ? 292 : 600}
			detailed
		/>
	{:else}
		<p class="card-surface p-4 text-soft">
			No signals yet. A number becomes a signal when the board has printed it a few times with the same label.
		</p>
	{/if}
</div>
