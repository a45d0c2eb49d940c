<script lang="ts">
import { AUTOMATIC_SCALE, type Lane } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import Problem from "../../../ui/problem.svelte";
import CleanEeg from "../filter/clean-eeg.svelte";
import { savePicture } from "../picture.ts";
import { grouped, withFilter } from "../view/view.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import LaneList from "./lane-list.svelte";

interface Props {
	viewer: ViewerState;
	title: string;
	/** The URL of the view. It has a query. */
	href: string;
	close: () => void;
}

const { viewer, title, href, close }: Props = $props();

let isListOpen = $state(false);

const attempt = new Attempt();
const view = $derived(viewer.view);

function arrange(change: (all: readonly Lane[]) => readonly Lane[]): void {
	view.change(change);
	close();
}

function equalise(): void {
	viewer.scales.equalise();
	close();
}
</script>

{#if isListOpen}
	<LaneList {view} {close} />
{:else}
	<h2>This view</h2>
	<div class="grid grid-cols-2 gap-1.5">
		<button type="button" class="btn" onclick={() => (isListOpen = true)}>Choose lanes</button>
		{#if viewer.scales.likeLanes.some((keys) => keys.length > 1)}
			<button type="button" class="btn" onclick={equalise}>Same scale</button>
		{/if}
		{#if view.lanes.some(({ high, low, span }) => (span ?? low ?? high) !== null)}
			<button
				type="button"
				class="btn"
				onclick={() => arrange((all) => all.map((lane) => ({ ...lane, ...AUTOMATIC_SCALE })))}
			>
				Automatic scales
			</button>
		{/if}
		<button
			type="button"
			class="btn"
			disabled={viewer.drawsAll}
			data-testid="save-picture"
			onclick={() => attempt.run(() => savePicture(viewer, title).then(close))}
		>
			{viewer.drawsAll ? "Preparing …" : "Save a picture"}
		</button>
		<a class="btn" href="{href}&wall=1" data-testid="wall">Wall display</a>
		{#if view.ids.length > 1}
			<button
				type="button"
				class="btn"
				data-testid="arrange-together"
				onclick={() => arrange(() => view.byUnit())}
			>
				One lane per unit
			</button>
			<button
				type="button"
				class="btn"
				data-testid="arrange-stacked"
				onclick={() => arrange((all) => grouped(all, (key) => key))}
			>
				One lane per signal
			</button>
		{/if}
		<CleanEeg {viewer} class="btn" done={close} />
		{#if viewer.filtered.length > 0}
			<button
				type="button"
				class="btn"
				onclick={() =>
					arrange((all) =>
						withFilter(
							all,
							viewer.filtered.map(({ key }) => key),
							null,
						),
					)}
			>
				Remove all filters
			</button>
		{/if}
		{#if view.ownId !== undefined}
			<button type="button" class="btn" onclick={() => arrange(() => [])}>Reset the lanes</button>
		{/if}
		<a class="btn" href="/help/viewer#moving">Gestures and keys</a>
	</div>
	<Problem message={attempt.problem} />
	<button type="button" class="btn justify-self-end" onclick={close}>Close</button>
{/if}
