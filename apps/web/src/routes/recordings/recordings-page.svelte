<script lang="ts">
import Trash2 from "@lucide/svelte/icons/trash-2";
import { Attempt } from "../../api/attempt.svelte.ts";
import { type Recording, recordingApi } from "../../api/recording-api.ts";
import { reportHref } from "../../api/session-api.ts";
import { recordedSensors } from "../../charts/compare/recorded-sensors.ts";
import ExportSignals from "../../features/export/export-signals.svelte";
import PageHeader from "../../features/page-header/page-header.svelte";
import { activeRecording } from "../../features/recordings/active-recording.svelte.ts";
import { mayAssign } from "../../features/recordings/wearers/may-assign.ts";
import WearersButton from "../../features/recordings/wearers/wearers-button.svelte";
import PlayLive from "../../features/replays/play-live.svelte";
import PlayingNow from "../../features/replays/playing-now.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { NamedSensors } from "../../stores/named-sensors.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { duration } from "../../text/duration.ts";
import { word } from "../../text/word.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";

const attempt = new Attempt();
let all = $state.raw<readonly Recording[]>();
const search = $derived(router.query.get("q") ?? "");
const shown = $derived(all?.filter(({ name }) => name.toLowerCase().includes(search.toLowerCase())));
const named = new NamedSensors(() => all?.flatMap(({ sensors }) => sensors) ?? []);

const read = () =>
	attempt.load(async () => {
		all = person.me?.is_guest ? [] : await recordingApi.list();
	});
$effect(() => {
	activeRecording.now;
	void read();
});

const rename = ({ id, name: previous }: Recording, name: string) =>
	attempt.run(
		async () => {
			if (name.trim() !== "") await recordingApi.change(id, { name });
			await read();
		},
		{ previous },
	);
const remove = ({ id, name }: Recording) =>
	attempt.run(() => recordingApi.remove(id).then(read), {
		question: {
			title: `Delete “${name}”?`,
			loss: "The recording and its report are permanently deleted. The samples are kept.",
			action: "Delete",
		},
	});
const spanOf = (recording: Recording) => {
	const fromMs = Date.parse(recording.from);
	return { fromMs, toMs: fromMs + lengthOf(recording) };
};
const lengthOf = ({ from, to }: Recording): number =>
	(to === null ? session.serverNow() : Date.parse(to)) - Date.parse(from);
</script>

<PageHeader title="Recordings" sub={all && all.length > 0 ? counted(all.length, "recording") : ""} />

<div class="page grid gap-3">
	<PlayingNow />
	{#if attempt.problem || shown === undefined}
		<Loading problem={attempt.problem} />
	{/if}
	{#if all?.length === 0}
		<EmptyState title="No recordings yet">
			To start a recording, select “Record” in the lobby, in a room or on a sensor's page. You can then view,
			replay and compare it here.
			{#snippet actions()}
				<a class="btn btn-primary" href="/lobby">Go to the lobby</a>
			{/snippet}
		</EmptyState>
	{:else if shown && all?.length}
		<input
			class="input"
			type="search"
			aria-label="Find a recording"
			placeholder="Search"
			value={search}
			oninput={({ currentTarget }) => router.setQuery({ q: currentTarget.value })}
		>
		<ul class="grid gap-2">
			{#each shown as recording (recording.id)}
				{@const sensors = recording.sensors.flatMap((id) => named.find(id) ?? [])}
				{@const isKnown = recording.sensors.every((id) => named.find(id) !== undefined)}
				{@const own = sensors.filter((each) => mayAssign(each) && each.provenance === "real")}
				<li class="card-surface" data-testid="recording">
					<input
						class="name"
						aria-label="Name"
						value={recording.name}
						maxlength="200"
						onchange={({ currentTarget }) => rename(recording, currentTarget.value)}
					>
					<small>
						{dateTimeText(recording.from)}
						· {duration(lengthOf(recording))} ·
						{counted(recording.sensors.length, "sensor")}{recording.to === null ? word(" · recording") : ""}
					</small>
					{#if isKnown && sensors.length > 0}
						<a class="btn btn-sm btn-primary" href={reportHref(recording.id)}>Open</a>
						<PlayLive
							name={recording.name}
							sensors={recordedSensors(recording, (id) => named.find(id)).map(({ sensor_id }) => sensor_id)}
							span={spanOf(recording)}
						/>
						<ExportSignals {sensors} {recording} shown={() => spanOf(recording)} period="shown" />
					{:else if isKnown && recording.sensors.length > 0}
						<small>Its sensors were deleted, or you no longer have access to them.</small>
					{/if}
					<button
						type="button"
						class="btn btn-sm btn-ghost"
						aria-label="Delete {recording.name} (samples are kept)"
						title="Delete recording (samples are kept)"
						onclick={() => remove(recording)}
					>
						<Trash2 size={15} aria-hidden="true" />
					</button>
					{#if (recording.room_id || recording.wearers) && own.length > 0}
						<div class="col-span-full cluster gap-2 wrap-anywhere">
							<WearersButton {recording} sensors={own} saved={read} />
							{[...new Set(recording.wearers?.flatMap(({ name }) => name ?? []))].join(", ")}
						</div>
					{/if}
				</li>
			{:else}
				<li>No matching recordings.</li>
			{/each}
		</ul>
	{/if}
</div>

<style>
li {
	display: grid;
	grid-template-columns: minmax(0, 1fr) auto auto auto auto;
	align-items: center;
	gap: 2px 8px;
	padding: 10px 14px;
}

.name {
	min-width: 0;
	min-height: 32px;
	font-weight: 600;
	background: none;
}

small {
	grid-row: 2;
	color: var(--text-2);
}

li > :global(.btn) {
	grid-row: 1 / span 2;
	min-height: 40px;
}

@media (max-width: 760px) {
	li {
		grid-template-columns: auto auto auto 1fr;
	}

	.name,
	small {
		grid-column: 1 / -1;
	}

	li > :global(.btn) {
		grid-row: 3;
		justify-self: start;
		margin-top: 6px;
	}

	li > :global(.btn),
	.name {
		min-width: var(--touch);
		min-height: var(--touch);
	}
}
</style>
