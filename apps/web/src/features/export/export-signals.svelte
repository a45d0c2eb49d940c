<script lang="ts">
import Download from "@lucide/svelte/icons/download";
import type { SensorSummary } from "@sensocto/protocol";
import { withAdminAccess } from "../../api/admin-access.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import {
	EXPORT_FORMATS,
	type ExportFormat,
	FILTERED_FORMATS,
	saveDownload,
	TABLE_FORMATS,
} from "../../api/export-api.ts";
import type { Recording } from "../../api/recording-api.ts";
import { sessionApi } from "../../api/session-api.ts";
import { distinctLabels } from "../../charts/readout/primary-attribute.ts";
import type { TimeRange } from "../../charts/trend/trend-axis.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { counted } from "../../text/counted.ts";
import { duration } from "../../text/duration.ts";
import { word } from "../../text/word.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";
import { exportFilters } from "./export-filters.ts";
import { exportedLanes, exportQuery, ORIGINS, type ShownSignal } from "./export-query.ts";
import { EXPORT_RANGES, type ExportRangeKind, exportRange } from "./export-range.ts";
import { proposeStepMs, STEPS_MS } from "./export-step.ts";

interface Props {
	sensors: readonly SensorSummary[];
	/** Returns the range that the plots currently show, in server time. Absent if there are no plots. */
	shown?: (() => TimeRange) | undefined;
	/** Returns that range in ms since each recording's start. It replaces `shown` if the plots align the starts. */
	elapsed?: (() => TimeRange) | undefined;
	/** The signals that the plots show. */
	lanes?: readonly ShownSignal[];
	/** Returns the texts of the markers and notes in the plots. */
	markers?: () => readonly string[];
	/** Whether that range is the viewer's selection. */
	isSelection?: boolean;
	/** Initially selected time range. */
	period?: ExportRangeKind;
	/** Set for a recording or session, which has stored the offsets of its sensors' clocks. */
	recording?: Pick<Recording, "id" | "room_id" | "wearers">;
}

const {
	sensors,
	recording,
	shown,
	elapsed,
	markers,
	lanes = [],
	period = "all",
	isSelection = false,
}: Props = $props();

const markersId = $props.id();
const only = $derived(sensors.length === 1 ? sensors[0] : undefined);
const what = $derived(only?.sensor_name ?? counted(sensors.length, "sensor"));
const sensorIds = $derived(sensors.map(({ sensor_id }) => sensor_id));
const attempt = new Attempt();
let keepsDetails = $state(false);
let format = $state<ExportFormat>("csv");
/** The RR format contains exactly one signal of beat intervals. */
const beats = $derived(
	only?.attributes.filter((each) => format === "rr" && each.attribute_type === "rr") ?? [],
);
const omitsSignals = $derived(
	lanes.length > 0 && lanes.length < sensors.reduce((sum, { attributes }) => sum + attributes.length, 0),
);
const signalChoices = $derived.by((): [string | null, string][] => {
	if (beats.length > 0) return [...distinctLabels(beats)];
	const groups: [string | null, string][] = [
		[null, word("the shown lanes")],
		["", word("all signals")],
	];
	return [...groups.slice(omitsSignals ? 0 : 1), ...distinctLabels(only?.attributes ?? [])];
});
// Values of their own, so that an update of the sensor does not reset the user's choices.
const firstChoice = $derived(beats[0]?.attribute_id ?? (omitsSignals ? null : ""));
const alignsStarts = $derived(elapsed !== undefined);
let attribute = $derived(firstChoice);
let isAligned = $derived(alignsStarts);
let origin = $derived<keyof typeof ORIGINS>(alignsStarts ? "start" : "clock");
let marker = $state("");
let chosenStepMs = $state<number>();
const isTable = $derived(TABLE_FORMATS.includes(format));
const isElapsed = $derived(alignsStarts && isTable && isAligned && origin === "start");
const hasShown = $derived(shown !== undefined || isElapsed);
const presets = $derived(Object.entries(EXPORT_RANGES).filter(([each]) => each !== "shown" || hasShown));
const isExported = (sensorId: string, attributeId: string): boolean =>
	attribute === null
		? lanes.some((lane) => lane.sensorId === sensorId && lane.attributeId === attributeId)
		: [attributeId, ""].includes(attribute);
const exported = $derived(
	sensors.flatMap(({ attributes, sensor_id }) =>
		attributes.filter(({ attribute_id }) => isExported(sensor_id, attribute_id)),
	),
);
const stepMs = $derived(chosenStepMs ?? proposeStepMs(exported));
let appliesFilters = $state(true);
const filters = $derived(exportFilters(exportedLanes({ attribute, lanes, sensorIds })));
const offersFilters = $derived(filters.length > 0 && FILTERED_FORMATS.includes(format));
// svelte-ignore state_referenced_locally
const choice = $state<{ period: ExportRangeKind; from: string; to: string }>({ period, from: "", to: "" });
const chosenPeriod = $derived(choice.period === "shown" && !hasShown ? "all" : choice.period);

async function save(close: () => void): Promise<void> {
	const rows = isElapsed && chosenPeriod === "shown" ? elapsed?.() : undefined;
	const range = rows ? {} : exportRange({ ...choice, period: chosenPeriod }, session.serverNow(), shown?.());
	if (range === undefined) return;
	const table = isAligned ? { stepMs, origin, marker, elapsed: rows } : undefined;
	const query = exportQuery({ sensorIds, format, lanes, attribute, appliesFilters, range, table });
	query.set("empty", "reject");
	if (format === "bids" && keepsDetails) query.set("details", "keep");
	if (recording !== undefined && chosenPeriod === "shown") query.set("recording", recording.id);
	// BIDS puts the sensors of one person together.
	if (format === "bids" && (recording?.room_id || recording?.wearers)) {
		const { participants = [] } = recording.room_id ? await sessionApi.get(recording.id) : {};
		const people = sensors.map(({ sensor_id: id }) => {
			const wearer = recording.wearers?.find((each) => each.sensor_id === id);
			return participants.find((each) => each.sensors.includes(id)) ?? wearer?.user_id ?? wearer?.name ?? id;
		});
		const distinct = [...new Set(people)];
		query.set(
			"participants",
			people.map((each) => String(distinct.indexOf(each) + 1).padStart(2, "0")).join(","),
		);
	}
	await saveDownload(withAdminAccess(`/api/export?${query}`));
	close();
}
</script>

<DialogButton
	label="Export {what}"
	icon={Download}
	text="Export"
	testid={isSelection ? "export-selection" : "export"}
	buttonClass={isSelection ? "btn panel-button" : undefined}
>
	{#snippet children(close)}
		<form onsubmit={() => attempt.run(() => save(close))}>
			<h2>Export {what}</h2>
			<label class="field">
				Format
				<select class="select" data-testid="export-format" bind:value={format}>
					{#each Object.entries(EXPORT_FORMATS) as [name, use] (name)}
						<option value={name}>{word(use)}</option>
					{/each}
				</select>
			</label>
			{#if only || omitsSignals}
				<label class="field">
					Signals
					<select class="select" data-testid="export-attribute" bind:value={attribute}>
						{#each signalChoices as [id, label] (id)}
							<option value={id}>{label}</option>
						{/each}
					</select>
				</label>
			{/if}
			<label class="field">
				Time range
				<select
					class="select"
					data-testid="export-stretch"
					bind:value={() => chosenPeriod, (chosen) => (choice.period = chosen)}
				>
					{#each presets as [each, span] (each)}
						<option value={each}>{isSelection && each === "shown" ? "the selection" : word(span)}</option>
					{/each}
				</select>
			</label>
			{#if choice.period === "span"}
				<label class="field">
					Start
					<input class="input" type="datetime-local" step="1" required bind:value={choice.from}>
				</label>
				<label class="field">
					End
					<input
						class="input"
						type="datetime-local"
						step="1"
						required
						min={choice.from}
						bind:value={choice.to}
					>
				</label>
			{/if}
			{#if offersFilters}
				<label class="flex items-center gap-2.5">
					<input type="checkbox" class="checkbox" data-testid="export-filtered" bind:checked={appliesFilters}>
					<span>Apply the filters of the lanes</span>
				</label>
				{#each appliesFilters ? filters : [] as { attribute_ids, filter }, index (index)}
					<p class="wrap-anywhere">{counted(attribute_ids.length, "signal")}: <code>{filter}</code></p>
				{/each}
			{:else if filters.length > 0}
				<p>This format has the raw signals, without the filters of the lanes.</p>
			{/if}
			{#if isTable}
				<label class="flex items-center gap-2.5">
					<input type="checkbox" class="checkbox" data-testid="export-aligned" bind:checked={isAligned}>
					<span>Align the signals in equal steps</span>
				</label>
				{#if isAligned}
					<label class="field">
						Step
						<select
							class="select"
							data-testid="export-step"
							bind:value={() => stepMs, (ms) => (chosenStepMs = ms)}
						>
							{#each STEPS_MS as ms (ms)}
								<option value={ms}>{duration(ms)}</option>
							{/each}
						</select>
					</label>
					<p>Each row has the mean of its step. A state is the last one, and a marker the first.</p>
					<label class="field">
						Time column
						<select class="select" data-testid="export-origin" bind:value={origin}>
							{#each Object.entries(ORIGINS) as [name, label] (name)}
								<option value={name}>{word(label)}</option>
							{/each}
						</select>
					</label>
					{#if origin === "marker"}
						<label class="field">
							Text of a marker or note, or a trigger code
							<input class="input" data-testid="export-marker" list={markersId} required bind:value={marker}>
						</label>
						<datalist id={markersId}>
							{#each markers?.() ?? [] as text (text)}
								<option value={text}></option>
							{/each}
						</datalist>
					{/if}
				{/if}
			{/if}
			{#if format === "bids"}
				<p>Sensor names, file names, dates and private notes are never included.</p>
				<label class="flex items-center gap-2.5">
					<input type="checkbox" class="checkbox" data-testid="export-details" bind:checked={keepsDetails}>
					<span>Keep texts, signal names, positions and structured values</span>
				</label>
				{#if keepsDetails}
					<p>These details may identify people. Check the dataset before you share it.</p>
				{:else}
					<p>
						Free texts become codes, and custom signal names become types. Positions and structured values are
						omitted.
					</p>
				{/if}
			{/if}
			<p>Exports use the stored units, regardless of your display settings.</p>
			<Problem message={attempt.problem} />
			<div class="flex flex-wrap gap-2.5">
				<button type="submit" class="btn btn-primary" data-testid="export-save">
					{attempt.isBusy ? "Preparing …" : "Save"}
				</button>
				<button type="button" class="btn" onclick={close}>Cancel</button>
			</div>
		</form>
	{/snippet}
</DialogButton>

<style>
h2 {
	font-size: 17px;
	overflow-wrap: anywhere;
}
</style>
