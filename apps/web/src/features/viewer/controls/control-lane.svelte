<script lang="ts">
import type { Control } from "@sensocto/protocol";
import OnDemand from "../../../ui/on-demand.svelte";
import { timeNote } from "../cards/card-reading.ts";
import SignalStatus from "../lanes/signal-status.svelte";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

interface Props {
	viewer: ViewerState;
	signal: ViewerSignal;
	control: Control;
	/** The lane's title. */
	name: string;
}

/** A control fills a dashboard's card. In a list of lanes, it follows the signal's history. */
const { viewer, signal, control, name }: Props = $props();
</script>

<div class:in-card={viewer.isDashboard} class:in-row={!viewer.isDashboard}>
	<OnDemand load={() => import("./control-panel.svelte")}>
		{#snippet pending()}
			<div aria-busy="true"></div>
		{/snippet}
		{#snippet children(ControlPanel)}
			{#key `${signal.sensorId}/${signal.attributeId}`}
				<ControlPanel {viewer} {signal} {control} {name} />
			{/key}
		{/snippet}
	</OnDemand>
	{#if viewer.isDashboard}
		<div class="cluster gap-x-1.5 min-h-5 text-caption">
			{timeNote(viewer)}
			<!-- A button has no state that could be overdue. -->
			{#if control.kind !== "button"}
				<SignalStatus {viewer} {signal} />
			{/if}
		</div>
	{/if}
</div>

<style>
.in-card {
	padding-top: 8px;
	zoom: var(--scale);
}

.in-row {
	min-height: 76px;
	padding: 4px 0 4px calc(var(--head-width) + var(--axis-width));
}

@media (max-width: 760px) {
	.in-row {
		padding-left: 0;
	}
}
</style>
