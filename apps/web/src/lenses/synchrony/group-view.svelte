<script lang="ts">
import type { SynchronyKind } from "@sensocto/protocol";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import type { LensEntry } from "../../tiles/lens-entry.ts";
import TileGrid from "../../tiles/tile-grid.svelte";
import { connectorGroups, groupSensors } from "./group-sensors.ts";
import SynchronyPanel from "./synchrony-panel.svelte";

interface Props {
	entries: readonly LensEntry[];
	kind: SynchronyKind;
	/** Heading of the comparison. */
	title: string;
	/** Accessible name of the tile grid below the comparison. */
	label: string;
}

const { entries, kind, title, label }: Props = $props();

const groups = $derived(connectorGroups(entries, (id) => directory.get(id)));
const roomId = $derived(router.match?.page === "room" ? router.match.params.id : undefined);
const isWhole = $derived(roomId !== undefined || (router.match?.page === "lobby" && !router.query.get("q")));
/** Separate groups have no common rhythm, so the lobby opens on the first, unless that would hide a person without a group. */
const opensOnGroup = $derived(
	isWhole &&
		roomId === undefined &&
		groups.flatMap((group) => group.sensors).length === new Set(entries.map(({ sensorId }) => sensorId)).size,
);
const initial = $derived(opensOnGroup && !router.query.has("everyone") ? groups[0] : undefined);
const chosen = $derived(groups.find(({ id }) => id === router.query.get("group")) ?? initial);
const sensors = $derived(groupSensors(entries, isWhole, chosen));
</script>

<div class="frame">
	<SynchronyPanel {kind} {title} {sensors} {roomId}>
		{#if groups.length > 0}
			<fieldset class="flex relative flex-wrap gap-2">
				<legend class="hint">People to compare</legend>
				<button
					type="button"
					class="chip"
					aria-pressed={chosen === undefined}
					data-testid="group-all"
					onclick={() => router.setQuery({ group: null, everyone: "1" })}
				>
					Everyone
				</button>
				{#each groups as group (group.id)}
					<button
						type="button"
						class="chip"
						aria-pressed={chosen === group}
						data-testid="group-{group.id}"
						onclick={() => router.setQuery({ group: group.id, everyone: null })}
					>
						{group.name} <span class="count text-muted">{group.sensors.length}</span>
					</button>
				{/each}
			</fieldset>
		{/if}
	</SynchronyPanel>
</div>
<TileGrid {entries} {label} plotHeight={120} detailed />

<style>
/* The panel chooses its columns by this width, which a room's side panel reduces. */
.frame {
	container-type: inline-size;
}

[aria-pressed="true"] .count {
	color: inherit;
}
</style>
