<script lang="ts">
import type { Survey, SurveyedRecording } from "@sensocto/formats";
import { ApiError } from "../../../api/api-error.ts";
import { significantText } from "../../../text/number-text.ts";
import { perLocale } from "../../../text/per-locale.ts";
import { word } from "../../../text/word.ts";
import Problem from "../../../ui/problem.svelte";
import SignalTypeOptions from "../../../ui/signal-type-options.svelte";
import { type FileImport, signalsOf } from "./file-import.svelte.ts";
import OptionChoice from "./option-choice.svelte";
import { problemText } from "./problem-text.ts";

const { run, survey }: { run: FileImport; survey: Survey } = $props();

/** Maximum number of listed signals. The others are imported unchanged. */
const SHOWN = 60;

const HERE = Intl.DateTimeFormat().resolvedOptions().timeZone;
const ZONES = [...new Set(["UTC", HERE, ...Intl.supportedValuesOf("timeZone")])];

/**
 * Formats times in UTC. Files without a time zone are read in an assumed zone, and UTC shows the result unambiguously.
 */
const universalTime = perLocale(
	(locale) => new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeStyle: "medium", timeZone: "UTC" }),
);

const signals = $derived(signalsOf(survey));
const has = (reason: string): boolean => survey.notes.some((note) => note.reason === reason);
const isLocal = $derived(has("zone_assumed") || run.options.zone !== undefined);
const isUndated = $derived(has("start_assumed") || run.options.startMs !== undefined);
const needsRate = $derived(run.needs === "rate" || has("rate_assumed") || run.options.rateHz !== undefined);
const needsOrder = $derived(
	run.needs === "date_order" || has("date_order_assumed") || run.options.dateOrder !== undefined,
);
const others = $derived(survey.notes.filter(({ reason }) => !/^(?:zone|start)_assumed$/.test(reason)));

function say(option: object): void {
	run.options = { ...run.options, ...option };
	void run.look();
}

function factsOf({ format, fromMs }: SurveyedRecording): string {
	if (!Number.isFinite(fromMs)) return word(format);
	return `${word(format)}, from ${universalTime().format(fromMs)} UTC`;
}

/** Parses a time in this device's time zone. */
function startMs(text: string): number | undefined {
	const ms = new Date(text).getTime();
	return Number.isNaN(ms) ? undefined : ms;
}

const shown = (value: unknown): string =>
	typeof value === "number" ? significantText(value) : JSON.stringify(value ?? "").slice(0, 40);
</script>

{#each survey.recordings as recording (recording.name)}
	<p class="file" data-testid="understood"><strong>{recording.name}</strong> {factsOf(recording)}</p>
{/each}

{#if needsRate}
	<label class="field">
		Sample rate (Hz)
		<input
			class="input"
			type="number"
			min="0.001"
			max="100000"
			step="any"
			data-testid="import-rate"
			value={run.options.rateHz ?? ""}
			onchange={(event) => say({ rateHz: event.currentTarget.valueAsNumber || undefined })}
		>
	</label>
{/if}
{#if needsOrder}
	<OptionChoice
		label="Dates begin with"
		testid="import-order"
		choices={{ day: word("the day"), month: word("the month") }}
		value={run.options.dateOrder}
		choose={(dateOrder) => say({ dateOrder })}
	/>
{/if}
{#if run.needs === "decimal" || has("decimal_assumed") || run.options.decimal !== undefined}
	<OptionChoice
		label="Decimal separator"
		testid="import-decimal"
		choices={{ comma: word("Comma (1,5)"), point: word("Point (1.5)") }}
		value={run.options.decimal}
		choose={(decimal) => say({ decimal })}
	/>
{/if}
{#if has("time_unit_assumed") || run.options.timeUnit !== undefined}
	<OptionChoice
		label="Timestamp unit"
		testid="import-time-unit"
		choices={{ ns: "ns", us: "µs", ms: "ms", s: "s", min: "min", h: "h", d: "d" }}
		value={run.options.timeUnit}
		choose={(timeUnit) => say({ timeUnit })}
	/>
{/if}
{#if isLocal}
	<label class="field">
		Time zone of the file
		<select
			class="select"
			data-testid="import-zone"
			value={run.options.zone ?? "UTC"}
			onchange={(event) => say({ zone: event.currentTarget.value })}
		>
			{#each ZONES as zone (zone)}
				<option value={zone}>{zone}{zone === HERE && zone !== "UTC" ? word(" (here)") : ""}</option>
			{/each}
		</select>
	</label>
{/if}
{#if isUndated}
	<label class="field">
		Start time (missing from the file)
		<input
			class="input"
			type="datetime-local"
			step="1"
			data-testid="import-begin"
			onchange={(event) => say({ startMs: startMs(event.currentTarget.value) })}
		>
	</label>
{/if}

{#if survey.error}
	<Problem message={ApiError.from(survey.error).message} />
{/if}
{#each others as note (note.message)}
	<p>{problemText(note)}</p>
{/each}

{#if signals.length > 0}
	<ul aria-label="Signals">
		{#each signals.slice(0, SHOWN) as { first, name, rateHz }, index (index)}
			{@const own = run.corrections.get(name)}
			{#if own}
				<li class:skip={own.skip}>
					<input
						type="checkbox"
						class="checkbox"
						aria-label="Import {name}"
						checked={!own.skip}
						onchange={(event) => (own.skip = !event.currentTarget.checked)}
					>
					<input class="input name" aria-label="Name of {name}" disabled={own.skip} bind:value={own.name}>
					<input
						class="input unit"
						aria-label="Unit of {name}"
						placeholder="Unit"
						disabled={own.skip}
						bind:value={own.unit}
					>
					{#if typeof first === "number"}
						<select class="select" aria-label="Type of {name}" disabled={own.skip} bind:value={own.type}>
							<SignalTypeOptions />
						</select>
					{/if}
					<span class="facts"
						>{#if rateHz !== null}
							{significantText(rateHz, 4)}
							Hz ·
						{/if}
						{shown(first)}
						…</span
					>
				</li>
			{/if}
		{/each}
	</ul>
	{#if signals.length > SHOWN}
		<p>and {signals.length - SHOWN} more signals</p>
	{/if}
{/if}

<style>
.file {
	overflow-wrap: anywhere;
}

ul {
	display: grid;
	gap: 8px;
	max-height: 40vh;
	margin: 0;
	padding: 0;
	overflow-y: auto;
	list-style: none;
}

li {
	display: grid;
	grid-template-columns: 44px minmax(0, 1fr) 84px;
	gap: 2px 8px;
	align-items: center;
}

.checkbox {
	justify-self: center;
}

.facts {
	grid-column: 2 / -1;
	color: var(--text-2);
	font-size: 12.5px;
	overflow: hidden;
	text-overflow: ellipsis;
	white-space: nowrap;
}

li .select {
	grid-column: 2 / -1;
}

.skip .facts {
	text-decoration: line-through;
}
</style>
