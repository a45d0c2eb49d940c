<script lang="ts">
import { VIEW_LIMITS } from "@sensocto/protocol";
import { SvelteSet } from "svelte/reactivity";
import { Attempt } from "../../api/attempt.svelte.ts";
import { signalLabels } from "../../charts/readout/signal-labels.ts";
import { defaultWindow } from "../../charts/trend/trend-window.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { savedViews } from "../../features/viewer/saved/saved-views.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { counted } from "../../text/counted.ts";
import { word } from "../../text/word.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import { proposeLanes } from "./propose-lanes.ts";

/** Maximum number of listed sensors. Users find the others by searching. */
const MAX_SHOWN = 60;

const attempt = new Attempt();
const chosenIds = new SvelteSet<string>();
let search = $state("");
let typed = $state("");

const chosen = $derived([...chosenIds].flatMap((id) => directory.get(id) ?? []));
const lanes = $derived(proposeLanes(chosen));
const found = $derived.by(() => {
	const words = search.toLowerCase().split(/\s+/);
	return directory.sensors
		.filter(({ connector_name, sensor_id, sensor_name }) =>
			words.every((each) => `${sensor_name} ${sensor_id} ${connector_name}`.toLowerCase().includes(each)),
		)
		.sort((a, b) => a.sensor_name.localeCompare(b.sensor_name, undefined, { numeric: true }));
});
const suggestedName = $derived.by(() => {
	const wanted = (chosen.map(({ sensor_name }) => sensor_name).join(", ") || word("Dashboard"))
		.slice(0, VIEW_LIMITS.nameLength - 4)
		.trim();
	let name = wanted;
	for (let number = 2; savedViews.all.some((view) => view.name === name); number++)
		name = `${wanted} ${number}`;
	return name;
});
const name = $derived((typed.trim() || suggestedName).toWellFormed());
const isTaken = $derived(savedViews.all.some((view) => view.name === name));

$effect(() => void savedViews.refresh());

function create(): Promise<void> {
	const window_ms = defaultWindow(
		chosen.flatMap(({ attributes }) => attributes.map((each) => each.interval_ms)),
	);
	return attempt.run(async () =>
		router.navigate(await savedViews.save({ name, window_ms, lanes }), { replace: true }),
	);
}
</script>

<PageHeader title="New dashboard" back={{ href: "/sensors", label: word("All sensors") }} />

{#if !directory.known}
	<Loading class="page">Loading sensors …</Loading>
{:else if directory.sensors.length === 0}
	<EmptyState title="No sensors yet">
		{#snippet actions()}
			<a class="btn btn-primary" href="/sensors?connect">Connect a device</a>
		{/snippet}
	</EmptyState>
{:else}
	<form class="page vstack max-w-240 gap-3" onsubmit={create}>
		<p class="text-soft">
			Choose the sensors. Sensocto proposes a lane for each signal, which you can change afterwards.
		</p>
		<input
			class="input w-full"
			type="search"
			aria-label="Find a sensor"
			placeholder="Find a sensor"
			bind:value={search}
			onkeydown={(event) => event.key === "Enter" && event.preventDefault()}
		>
		<ul class="grid grid-cols-2 gap-2 phone:grid-cols-1">
			{#each found.slice(0, MAX_SHOWN) as { attributes, sensor_id: id, sensor_name } (id)}
				<li class="grid min-w-0">
					<label
						class="card-surface hstack min-w-0 cursor-pointer gap-3 px-3 py-2 has-checked:border-(--accent)"
					>
						<input
							type="checkbox"
							class="checkbox"
							checked={chosenIds.has(id)}
							onchange={() => chosenIds.delete(id) || chosenIds.add(id)}
						>
						<span class="grid min-w-0">
							<span class="wrap-anywhere">{sensor_name}</span>
							<small class="truncate text-soft">{[...signalLabels(attributes).values()].join(", ")}</small>
						</span>
					</label>
				</li>
			{:else}
				<li>No sensor matches</li>
			{/each}
		</ul>
		{#if found.length > MAX_SHOWN}
			<p class="text-soft">{found.length - MAX_SHOWN} more: search to see them.</p>
		{/if}
		<div class="cluster sticky bottom-0 gap-2 border-t border-line bg-surface-0 py-3 phone:bottom-16">
			<input
				class="input min-w-0 flex-1"
				name="name"
				aria-label="Name"
				placeholder={suggestedName}
				maxlength={VIEW_LIMITS.nameLength}
				bind:value={typed}
			>
			<button type="submit" class="btn btn-primary" disabled={lanes.length === 0 || isTaken}>
				Create dashboard
			</button>
			<p class="basis-full text-sm text-soft" role="status">
				{#if isTaken}
					A view with this name already exists.
				{:else}
					{counted(chosen.length, "sensor")}, {counted(lanes.length, "lane")}
				{/if}
			</p>
			<Problem message={attempt.problem} class="basis-full" />
		</div>
	</form>
{/if}
