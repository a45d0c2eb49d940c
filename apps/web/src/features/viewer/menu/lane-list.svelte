<script lang="ts">
import ChevronDown from "@lucide/svelte/icons/chevron-down";
import ChevronUp from "@lucide/svelte/icons/chevron-up";
import { type Lane, laneOf, plainKey, signalKey, VIEW_LIMITS } from "@sensocto/protocol";
import { tick, untrack } from "svelte";
import { type PanelGroup, panelGroups } from "../../../charts/trend/panel-groups.ts";
import type { ShownView } from "../view/shown-view.svelte.ts";
import { viewerSignals } from "../view/viewer-signals.ts";

/** Shows, hides and orders all lanes of the view's sensors, and applies that as one change. */
const { view, close }: { view: ShownView; close: () => void } = $props();

interface Row {
	readonly lane: Lane;
	readonly name: string;
	readonly components: PanelGroup["components"];
	isShown: boolean;
	hidden: number[];
}

const rows = $state(untrack(rowsOfView));
let search = $state("");
let dragged: Row | undefined;

const found = $derived(rows.filter(({ name }) => name.toLowerCase().includes(search.trim().toLowerCase())));
const shown = $derived(rows.filter(({ isShown }) => isShown));
const isTooMany = $derived(shown.flatMap(({ lane }) => lane.signals).length > VIEW_LIMITS.signals);

function rowsOfView(): Row[] {
	const ids = view.sensors.flatMap(({ attributes, sensor_id }) =>
		attributes.map(({ attribute_id }) => ({ sensorId: sensor_id, attributeId: attribute_id })),
	);
	const signals = viewerSignals(ids, view.sensors, () => "--accent");
	const others = ids.map(signalKey).filter((key) => !view.shownKeys.has(key));
	return [...view.lanes, ...others.map((key) => laneOf(key))].map((lane, index) => {
		const { attribute, type } = signals.get(plainKey(lane.signals[0]!))!;
		const components = panelGroups(type, attribute.unit).flatMap(({ components: own, title }) =>
			own.map(({ index: component, label }) => ({
				index: component,
				label: own.length > 1 ? `${title} ${label}`.trim() : label,
			})),
		);
		const name = lane.title ?? lane.signals.map((key) => signals.get(plainKey(key))?.name).join(", ");
		return { lane, name, components, isShown: index < view.lanes.length, hidden: [...lane.hidden] };
	});
}

function move(row: Row | undefined, target: Row | undefined): void {
	if (row === undefined || target === undefined || row === target) return;
	const to = rows.indexOf(target);
	rows.splice(rows.indexOf(row), 1);
	rows.splice(to, 0, row);
}

/** Moving an element takes the focus from it. */
async function step(
	{ currentTarget }: { currentTarget: HTMLElement },
	index: number,
	direction: 1 | -1,
): Promise<void> {
	move(found[index], found[index + direction]);
	await tick();
	currentTarget.focus();
}

function showFound(isShown: boolean): void {
	for (const row of found) row.isShown = isShown;
}

function setComponent(row: Row, component: number, isShown: boolean): void {
	row.hidden = isShown ? row.hidden.filter((each) => each !== component) : [...row.hidden, component];
}

function apply(): void {
	view.change(() => shown.map(({ hidden, lane }) => ({ ...lane, hidden })));
	close();
}
</script>

<h2>Lanes</h2>
<div class="hstack gap-1.5 min-w-0">
	<input
		class="input min-w-0"
		type="search"
		aria-label="Find a lane"
		placeholder="Search"
		bind:value={search}
	>
	<button type="button" class="btn" onclick={() => showFound(true)}>All</button>
	<button type="button" class="btn" onclick={() => showFound(false)}>None</button>
</div>
<ul class="max-h-[50dvh] overflow-y-auto divide-y divide-line" data-testid="lane-list">
	{#each found as row, index (row)}
		<li
			draggable="true"
			ondragstart={() => (dragged = row)}
			ondragover={(event) => event.preventDefault()}
			ondrop={() => move(dragged, row)}
			ondragend={() => (dragged = undefined)}
		>
			<div class="hstack">
				<label class="hstack flex-1 gap-2 min-w-0 touch-target wrap-anywhere">
					<input type="checkbox" class="checkbox checkbox-sm" bind:checked={row.isShown}>
					{row.name}
				</label>
				<button
					type="button"
					class="btn btn-ghost touch-square px-0"
					aria-label="Move {row.name} up"
					onclick={(event) => step(event, index, -1)}
				>
					<ChevronUp size={16} aria-hidden="true" />
				</button>
				<button
					type="button"
					class="btn btn-ghost touch-square px-0"
					aria-label="Move {row.name} down"
					onclick={(event) => step(event, index, 1)}
				>
					<ChevronDown size={16} aria-hidden="true" />
				</button>
			</div>
			{#if row.isShown && row.components.length > 1}
				<div class="cluster gap-x-4 pl-7">
					{#each row.components as { index: component, label } (component)}
						{@const isShown = !row.hidden.includes(component)}
						<label class="hstack gap-2 touch-target">
							<input
								type="checkbox"
								class="checkbox checkbox-sm"
								disabled={isShown && row.hidden.length === row.components.length - 1}
								bind:checked={() => isShown, (value) => setComponent(row, component, value)}
							>
							{label}
						</label>
					{/each}
				</div>
			{/if}
		</li>
	{:else}
		<li>No lane matches.</li>
	{/each}
</ul>
{#if isTooMany}
	<p role="status">A view can have up to {VIEW_LIMITS.signals} signals.</p>
{/if}
<div class="modal-action mt-0">
	<button type="button" class="btn" onclick={close}>Cancel</button>
	<button type="button" class="btn btn-primary" disabled={shown.length === 0 || isTooMany} onclick={apply}>
		Apply
	</button>
</div>
