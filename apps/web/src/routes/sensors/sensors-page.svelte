<script lang="ts">
import { MediaQuery } from "svelte/reactivity";
import ExportSignals from "../../features/export/export-signals.svelte";
import PageHeader from "../../features/page-header/page-header.svelte";
import { favorites } from "../../stores/account/favorites.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { distinctNames } from "../../stores/shown-names.ts";
import { counted } from "../../text/counted.ts";
import { roundedText } from "../../text/number-text.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import { attributeState } from "./attribute-state.ts";
import ConnectDevice from "./connect-device.svelte";
import ImportFiles from "./import/import-files.svelte";
import OlderSensors from "./older-sensors.svelte";
import SensorCards from "./sensor-cards.svelte";
import { selectRows, sensorRow } from "./sensor-row.ts";
import SensorTable from "./sensor-table.svelte";
import TableFilters from "./table-filters.svelte";
import { readTableQuery, type SortKey, sortedBy, type TableQuery, writeTableQuery } from "./table-query.ts";

const phone = new MediaQuery("max-width: 760px");

let isConnecting = $state(router.query.has("connect"));
const query = $derived(readTableQuery(router.query));
/** Update once per second. Faster changes would make the ages unreadable. */
const second = $derived(Math.floor(pulse.tick / 4));
const now = $derived.by(() => {
	void second;
	return session.serverNow();
});
const connected = $derived(session.state === "open");
$effect(() => void favorites.load());
const listed = $derived(query.state === "hidden" ? directory.hidden : directory.sensors);
const connectorNames = $derived(
	distinctNames(listed.map((each) => [each.connector_id, each.connector_name])),
);
const rows = $derived(
	listed.map((sensor) => ({
		...sensorRow(sensor, (of, attribute) => attributeState(of, attribute, now, connected)),
		connectorName: connectorNames.get(sensor.connector_id)!,
	})),
);
const chosen = $derived.by(() => {
	if (query.state === "hidden") return selectRows(rows, { ...query, state: "" });
	if (query.state !== "favorites") return selectRows(rows, query);
	return selectRows(
		rows.filter((row) => favorites.has(row.id)),
		{ ...query, state: "" },
	);
});
/** Maximum number of sensors in one export of the filtered list. */
const MAX_EXPORTED = 100;
const chosenSensors = $derived.by(() => {
	const ids = new Set(chosen.map(({ id }) => id));
	return listed.filter(({ sensor_id }) => ids.has(sensor_id));
});
const connectors = $derived([...connectorNames].sort((a, b) => a[1].localeCompare(b[1])));
const sub = $derived.by(() => {
	if (!directory.known || rows.length === 0) return "";
	const online = rows.filter((row) => row.state !== "unavailable").length;
	const all = counted(rows.length, "sensor");
	const part = chosen.length === rows.length ? all : `${roundedText(chosen.length)} of ${all}`;
	return `${part} · ${roundedText(online)} online`;
});

function change(part: Partial<TableQuery>): void {
	router.setQuery(writeTableQuery(part, query));
}

function sort(key: SortKey): void {
	change(sortedBy(key, query));
}
</script>

<PageHeader title="Sensors" {sub}>
	{#if directory.ids.length > 0}
		<button
			type="button"
			class="btn btn-sm btn-primary"
			aria-expanded={isConnecting}
			onclick={() => (isConnecting = !isConnecting)}
		>
			Connect a device
		</button>
		<a class="btn btn-sm" href="/recordings">Recordings</a>
		<a class="btn btn-sm" href="/compare">Compare signals</a>
		<a class="btn btn-sm" href="/views/new">New dashboard</a>
	{/if}
	<a class="btn btn-sm" href="/messages">Unrecognised messages</a>
	<ImportFiles />
	{#if chosenSensors.length > 0 && chosenSensors.length <= MAX_EXPORTED}
		{@const ids = new URLSearchParams(chosen.map(({ id }) => ["sensors", id]))}
		<ExportSignals sensors={chosenSensors} />
		<a class="btn btn-sm" href="/conditions?{ids}">Results by condition</a>
	{/if}
</PageHeader>

{#if directory.known}
	<OlderSensors search={query.text} />
{/if}
{#if !directory.known}
	<Loading class="page text-soft">Loading sensors …</Loading>
{:else if directory.ids.length === 0}
	<EmptyState title="No sensors yet">
		{#if person.isOperator}
			No device has connected to this server yet. Start the simulator or connect your own device.
		{:else}
			You don't have access to any sensors yet. Connect your own device.
		{/if}
		{#snippet actions()}
			{#if person.isOperator}
				<a class="btn btn-primary" href="/simulator">Start the simulator</a>
			{/if}
		{/snippet}
	</EmptyState>
	<div class="page"><ConnectDevice /></div>
{:else}
	<div class="page">
		{#if isConnecting}
			<div class="mb-3.5"><ConnectDevice /></div>
		{/if}
		<TableFilters {query} {connectors} onchange={change} />
		{#if chosen.length === 0}
			<EmptyState title="No sensor matches">
				{directory.ids.length}
				{directory.ids.length === 1 ? "sensor is" : "sensors are"}
				hidden by the search or filters.
				{#snippet actions()}
					<button
						type="button"
						class="btn btn-primary"
						onclick={() => change({ text: "", state: "", provenance: "", connector: "" })}
					>
						Show all
					</button>
				{/snippet}
			</EmptyState>
		{:else if phone.current}
			<SensorCards rows={chosen} serverNowMs={now} />
		{:else}
			<SensorTable rows={chosen} {query} serverNowMs={now} onsort={sort} />
		{/if}
	</div>
{/if}
