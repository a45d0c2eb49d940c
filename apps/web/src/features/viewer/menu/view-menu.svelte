<script lang="ts">
import { Attempt } from "../../../api/attempt.svelte.ts";
import { signalKey } from "../../../charts/compare/compare-query.ts";
import Problem from "../../../ui/problem.svelte";
import { savePicture } from "../picture.ts";
import { type Lane, withSignals } from "../view/view.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

interface Props {
	viewer: ViewerState;
	title: string;
	/** The URL of the view. It has a query. */
	href: string;
	close: () => void;
}

const { viewer, title, href, close }: Props = $props();

const attempt = new Attempt();
const view = $derived(viewer.view);

function arrange(lanes: readonly Lane[]): void {
	view.change(() => lanes);
	close();
}
</script>

<h2>This view</h2>
<div class="grid grid-cols-2 gap-1.5">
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
		<button type="button" class="btn" data-testid="arrange-together" onclick={() => arrange(view.byUnit())}>
			One lane per unit
		</button>
		<button
			type="button"
			class="btn"
			data-testid="arrange-stacked"
			onclick={() => arrange(withSignals([], view.ids.map(signalKey)))}
		>
			One lane per signal
		</button>
	{/if}
	{#if view.ownId !== undefined}
		<button type="button" class="btn" onclick={() => arrange([])}>Reset the lanes</button>
	{/if}
	<a class="btn" href="/help/viewer#moving">Gestures and keys</a>
</div>
<Problem message={attempt.problem} />
<button type="button" class="btn justify-self-end" onclick={close}>Close</button>
