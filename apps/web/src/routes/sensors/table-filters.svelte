<script lang="ts">
import Search from "@lucide/svelte/icons/search";
import { favorites } from "../../stores/account/favorites.svelte.ts";
import { STATE_LABEL } from "../../stores/streams/freshness.ts";
import { word } from "../../text/word.ts";
import { SORT_KEYS, type TableQuery } from "./table-query.ts";

interface Props {
	query: TableQuery;
	connectors: readonly (readonly [string, string])[];
	onchange: (change: Partial<TableQuery>) => void;
}

const { query, connectors, onchange }: Props = $props();

const ORIGINS = ["real", "simulated", "replayed"];
const SORT_WORDS: Record<string, string> = { seen: "last seen", provenance: "origin", attributes: "signals" };
const active = $derived(query.text || query.state || query.provenance || query.connector);
</script>

<search class="flex flex-wrap gap-2 mb-3.5">
	<label class="field search">
		<Search size={16} aria-hidden="true" />
		<span class="hint">Search</span>
		<input
			type="search"
			placeholder="Name, id, type, signal, connector"
			value={query.text}
			data-testid="sensors-search"
			oninput={(event) => onchange({ text: event.currentTarget.value })}
		>
	</label>
	<select
		aria-label="State"
		value={query.state}
		data-testid="sensors-state"
		onchange={(event) => onchange({ state: event.currentTarget.value })}
	>
		<option value="">Any state</option>
		{#each Object.entries(STATE_LABEL) as [state, name] (state)}
			<option value={state}>{word(name)}</option>
		{/each}
		{#if favorites.areAvailable}
			<option value="favorites">Favourites</option>
		{/if}
		<option value="hidden">Hidden sensors</option>
	</select>
	<select
		aria-label="Origin"
		value={query.provenance}
		onchange={(event) => onchange({ provenance: event.currentTarget.value })}
	>
		<option value="">Any origin</option>
		{#each ORIGINS as origin (origin)}
			<option value={origin}>{word(origin)}</option>
		{/each}
	</select>
	<select
		aria-label="Connector"
		value={query.connector}
		onchange={(event) => onchange({ connector: event.currentTarget.value })}
	>
		<option value="">Any connector</option>
		{#each connectors as [id, name] (id)}
			<option value={id}>{name}</option>
		{/each}
		{#if query.connector !== "" && !connectors.some(([id]) => id === query.connector)}
			<option value={query.connector}>{query.connector}</option>
		{/if}
	</select>
	<select
		class="sort"
		aria-label="Sort by"
		value={query.sort}
		onchange={(event) =>
			onchange({
				sort: SORT_KEYS.find((key) => key === event.currentTarget.value) ?? "name",
				descending: false,
			})}
	>
		{#each SORT_KEYS as key (key)}
			<option value={key}>by {word(SORT_WORDS[key] ?? key)}</option>
		{/each}
	</select>
	{#if active}
		<button
			type="button"
			class="btn btn-ghost min-h-9.5"
			onclick={() => onchange({ text: "", state: "", provenance: "", connector: "" })}
		>
			Clear
		</button>
	{/if}
</search>

<style>
.field,
select {
	display: flex;
	align-items: center;
	gap: 8px;
	min-height: 38px;
	padding: 0 12px;
	background: var(--surface-1);
	border: 1px solid var(--line);
	border-radius: 11px;
	color: var(--text-1);
}

.search {
	flex: 1 1 260px;
	max-width: 420px;
	color: var(--text-2);
}

.search:focus-within {
	outline: 2px solid var(--accent);
	outline-offset: 1px;
}

input {
	align-self: stretch;
	flex: 1;
	min-width: 0;
	background: none;
	outline: none;
	color: var(--text-0);
}

input::placeholder {
	color: var(--text-2);
}

.sort {
	display: none;
}

@media (max-width: 760px) {
	.field,
	select,
	.btn {
		min-height: var(--touch);
	}

	.search {
		flex-basis: 100%;
		max-width: none;
	}

	select {
		flex: 1 1 40%;
		min-width: 0;
	}

	.sort {
		display: flex;
	}
}
</style>
