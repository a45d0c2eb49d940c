<script lang="ts">
import Plus from "@lucide/svelte/icons/plus";
import { type SignalId, signalKey, VIEW_LIMITS } from "@sensocto/protocol";
import { MAX_SIGNALS } from "../../../charts/compare/compare-query.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import type { ShownView } from "../view/shown-view.svelte.ts";
import { withSignals } from "../view/view.ts";
import { signalChoices } from "./signal-choice.ts";

let { view, isOpen = $bindable() }: { view: ShownView; isOpen: boolean } = $props();

/** Maximum number of listed signals. Users find the others by searching. */
const MAX_SHOWN = 60;

let search = $state("");

const types = $derived(new Set([...view.signals.values()].map(({ attribute }) => attribute.attribute_type)));
const free = $derived(VIEW_LIMITS.signals - view.size);
/** The signals that are not shown. The hidden ones of the page's own sensor come first. */
const others = $derived(
	signalChoices([...new Set([...view.sensors, ...directory.sensors])], search, types)
		.filter(({ key }) => !view.shownKeys.has(key))
		.sort((a, b) => Number(b.sensorId === view.ownId) - Number(a.sensorId === view.ownId)),
);
/** The other signals of the one type that is being compared, as many as have distinct colours. */
const alike = $derived(
	others.filter(({ type }) => types.size === 1 && types.has(type)).slice(0, Math.min(free, MAX_SIGNALS - 1)),
);

const onadd = (signals: readonly SignalId[]): void =>
	view.change((lanes) => withSignals(lanes, signals.map(signalKey)));
</script>

<DialogButton label="Add signals" text="Signals" icon={Plus} testid="add-signals" bind:isOpen>
	{#snippet children(close)}
		<h2>Add signals</h2>
		<input
			class="input"
			type="search"
			aria-label="Find a signal"
			placeholder="Name of a person, sensor or signal"
			bind:value={search}
			data-testid="signal-search"
		>
		{#if free <= 0}
			<p role="status">You can compare up to {VIEW_LIMITS.signals} signals. Remove one to add another.</p>
		{:else}
			{#if alike.length > 1}
				<button type="button" class="btn" data-testid="add-alike" onclick={() => onadd(alike)}>
					Add this signal for {alike.length} others
				</button>
			{/if}
			<ul>
				{#each others.slice(0, MAX_SHOWN) as choice (choice.key)}
					<li>
						<button
							type="button"
							class="touch-target w-full text-left wrap-anywhere"
							data-testid="signal-choice"
							onclick={() => onadd([choice])}
						>
							{choice.name} <small class="text-muted">{choice.label}</small>
						</button>
					</li>
				{:else}
					<li>No other signal matches.</li>
				{/each}
			</ul>
			{#if others.length > MAX_SHOWN}
				<p>{others.length - MAX_SHOWN} more: search to see them.</p>
			{/if}
		{/if}
		<div class="modal-action">
			<button type="button" class="btn btn-primary" data-testid="signals-done" onclick={close}>Done</button>
		</div>
	{/snippet}
</DialogButton>

<style>
ul {
	max-height: 46vh;
	overflow-y: auto;
}

li button:hover {
	background: var(--surface-2);
}
</style>
