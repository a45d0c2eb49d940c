<script lang="ts">
import type { Recipe, SourceTable } from "@sensocto/formats";
import { LIMITS, MINUTE_MS, parseSelector } from "@sensocto/protocol";
import { word } from "../../text/word.ts";
import OptionChoice from "./option-choice.svelte";
import OptionInput from "./option-input.svelte";
import { localZone, withPart, withSensor } from "./recipe-edits.ts";

interface Props {
	readonly recipe: Recipe;
	readonly table: SourceTable;
	readonly isFile: boolean;
	readonly change: (recipe: Recipe) => void;
}

const { change, isFile, recipe, table }: Props = $props();

const MAX_TIME_FIELDS = 8;
const MAX_SPLIT_FIELDS = 8;

/** Maximum number of fields in a list. */
const MAX_FIELDS = 500;

const plain = (text: string): [string, string] => [text, text];

/** For devices that ignore summer time. */
const OFFSETS = Array.from(
	{ length: 27 },
	(_, at) => `${at < 12 ? "-" : "+"}${String(Math.abs(at - 12)).padStart(2, "0")}:00`,
);
const ZONES = [...new Set([localZone(), "UTC", ...Intl.supportedValuesOf("timeZone"), ...OFFSETS])].map(
	plain,
);

const id = $props.id();
const { rows = {}, sensor = {}, time = {} } = $derived(recipe);
const suggested = $derived(table.recipe);
const fields = $derived((table.fields ?? []).slice(0, MAX_FIELDS).map(plain));
const fieldsOrNone = $derived<[string | null, string][]>([[null, word("None")], ...fields]);
const timeFields = $derived(time.fields ?? suggested?.time?.fields ?? []);
const splitFields = $derived([rows.split ?? []].flat());

const setRows = (changes: Recipe["rows"]): void => change(withPart(recipe, "rows", changes));
const setTime = (changes: Recipe["time"]): void => change(withPart(recipe, "time", changes));
const setSensor = (source: Recipe["sensor"]): void => change(withSensor(recipe, source));

function setFirstTimeField(field: string | null | undefined): void {
	if (field === null) setTime({ fields: [] });
	else setTime({ fields: field === undefined ? undefined : [field] });
}

function setSplitField(at: number, field: string | undefined): void {
	const split = [...new Set(splitFields.toSpliced(at, 1, ...(field ? [field] : [])))];
	setRows({ split: split.length > 1 ? split : split[0] });
}

function setStart(text: string | undefined): void {
	const start = text === undefined ? undefined : Date.parse(text);
	// The field also reports the incomplete years 2, 20 and 202.
	if (start === undefined || start >= 0) setTime({ start });
}

function localText(ms: number | undefined): string {
	if (ms === undefined) return "";
	return new Date(ms - new Date(ms).getTimezoneOffset() * MINUTE_MS).toISOString().slice(0, 19);
}
</script>

<fieldset>
	<legend>Time</legend>
	<OptionChoice
		label="Time field"
		choices={[[null, isFile ? word("None (use the sample rate)") : word("Time of arrival")], ...fields]}
		value={time.fields && (time.fields[0] ?? null)}
		suggested={timeFields[0]}
		choose={setFirstTimeField}
	/>
	{#each timeFields.slice(0, MAX_TIME_FIELDS - 1).keys() as at (at)}
		<OptionChoice
			label="Time field {at + 2}"
			choices={fields}
			empty={word("None")}
			value={timeFields[at + 1]}
			choose={(field) => setTime({ fields: timeFields.toSpliced(at + 1, 1, ...(field ? [field] : [])) })}
		/>
	{/each}
	<OptionChoice
		label="Time format"
		choices={[
			["ymd", word("Year, month, day")],
			["dmy", word("Day, month, year")],
			["mdy", word("Month, day, year")],
			["clock", word("Time of day")],
			["elapsed", word("Time since the start")],
			["unix", word("Unix time")],
			["unix2000", word("Time since 2000")],
			["spreadsheet", word("Spreadsheet date")],
		]}
		disabled={!isFile && timeFields.length === 0}
		value={time.format}
		suggested={suggested?.time?.format}
		choose={(format) => setTime({ format })}
	/>
	<OptionChoice
		label="Timestamp unit"
		choices={[
			["ns", "ns"],
			["us", "µs"],
			["ms", "ms"],
			["s", "s"],
			["min", "min"],
			["h", "h"],
			["d", "d"],
		]}
		value={time.unit}
		suggested={suggested?.time?.unit}
		choose={(unit) => setTime({ unit })}
	/>
	<OptionChoice label="Time zone" choices={ZONES} value={time.zone} choose={(zone) => setTime({ zone })} />
	<OptionChoice
		label="Time zone field"
		choices={fields}
		empty={word("None")}
		value={time.zone_field ?? undefined}
		choose={(zone_field) => setTime({ zone_field })}
	/>
	<OptionInput
		label="Sample rate (Hz)"
		min="0.000001"
		max={LIMITS.samplingRateHz}
		step="any"
		value={time.rate_hz}
		onNumber={(rate_hz) => setTime({ rate_hz })}
	/>
	{#if isFile}
		<div class="col-span-2">
			<OptionInput
				label="Start (your local time)"
				type="datetime-local"
				step="1"
				value={localText(time.start)}
				onText={setStart}
			/>
		</div>
	{/if}
	<OptionChoice
		label="Start time field"
		choices={fields}
		empty={word("None")}
		value={time.start_field ?? undefined}
		choose={(start_field) => setTime({ start_field })}
	/>
	{#if !isFile}
		<label class="col-span-full flex min-h-11 items-center gap-2">
			<input
				type="checkbox"
				class="checkbox"
				checked={time.exact}
				onchange={(event) => setTime({ exact: event.currentTarget.checked || undefined })}
			>
			Exact timestamps: infer no clock offset, and replace a sample that has the same time
		</label>
	{/if}
</fieldset>

<fieldset>
	<legend>Rows</legend>
	<OptionChoice
		label="Delimiter"
		choices={[
			[",", word("Comma")],
			[";", word("Semicolon")],
			["\t", word("Tab character")],
			[" ", word("Spaces")],
			...[..."|:~/"].map(plain),
		]}
		value={rows.delimiter}
		suggested={suggested?.rows?.delimiter}
		choose={(delimiter) => setRows({ delimiter })}
	/>
	{#if isFile}
		<OptionChoice
			label="Decimal separator"
			choices={[
				[",", word("Comma (1,5)")],
				[".", word("Point (1.5)")],
			]}
			value={rows.decimal}
			suggested={suggested?.rows?.decimal}
			choose={(decimal) => setRows({ decimal })}
		/>
		<OptionInput
			label="Header line (0 for none)"
			min="0"
			max="10000"
			value={rows.header_line}
			onNumber={(header_line) => setRows({ header_line })}
		/>
		<OptionInput
			label="First data line"
			min="1"
			max="10000"
			placeholder={suggested?.rows?.delimiter && String(table.firstLine)}
			value={rows.first_line}
			onNumber={(first_line) => setRows({ first_line })}
		/>
		<OptionInput
			label="Last data line"
			min="1"
			value={rows.last_line}
			onNumber={(last_line) => setRows({ last_line })}
		/>
	{/if}
	<OptionInput
		label="JSON path of the rows"
		list={id}
		value={rows.path}
		validate={(text) => (parseSelector(text) ? "" : word("Enter a path such as $.data[*]"))}
		onText={(path) => setRows({ path })}
	/>
	<datalist {id}>
		{#each new Set(table.paths) as path (path)}
			<option value={path}></option>
		{/each}
	</datalist>
	<OptionChoice
		label="Signal name field"
		choices={fieldsOrNone}
		value={rows.name_field}
		suggested={suggested?.rows?.name_field}
		choose={(name_field) => setRows({ name_field })}
	/>
	<OptionChoice
		label="Value field"
		choices={fields}
		value={rows.value_field ?? undefined}
		suggested={suggested?.rows?.value_field}
		choose={(value_field) => setRows({ value_field })}
	/>
	<OptionChoice
		label="Unit field"
		choices={fieldsOrNone}
		value={rows.unit_field}
		suggested={suggested?.rows?.unit_field}
		choose={(unit_field) => setRows({ unit_field })}
	/>
	<OptionChoice
		label="Field to split (a=1,b=2)"
		choices={fields}
		empty={word("None")}
		value={splitFields[0]}
		choose={(field) => setSplitField(0, field)}
	/>
	{#each splitFields.slice(0, MAX_SPLIT_FIELDS - 1).keys() as at (at)}
		<OptionChoice
			label="Field to split {at + 2}"
			choices={fields}
			empty={word("None")}
			value={splitFields[at + 1]}
			choose={(field) => setSplitField(at + 1, field)}
		/>
	{/each}
	<OptionChoice
		label="Filter field"
		choices={fields}
		empty={word("None")}
		value={rows.filter?.field}
		choose={(field) =>
			setRows({ filter: field === undefined ? undefined : { equals: "", ...rows.filter, field } })}
	/>
	<OptionInput
		label="Filter value"
		disabled={!rows.filter}
		value={rows.filter?.equals}
		onText={(equals = "") => setRows({ filter: rows.filter && { ...rows.filter, equals } })}
	/>
</fieldset>

<fieldset>
	<legend>Sensor</legend>
	<OptionChoice
		label="Sensor field"
		choices={fieldsOrNone}
		value={sensor.field}
		suggested={suggested?.sensor?.field}
		choose={(field) => setSensor({ field })}
	/>
	<OptionInput label="Fixed sensor ID" value={sensor.id} onText={(text) => setSensor({ id: text })} />
	{#if !isFile}
		<OptionInput
			label="Topic level"
			min="1"
			max="64"
			value={sensor.topic_level}
			onNumber={(topic_level) => setSensor({ topic_level })}
		/>
	{/if}
</fieldset>

<style>
fieldset {
	display: grid;
	grid-template-columns: repeat(auto-fill, minmax(min(170px, 45%), 1fr));
	gap: 8px;
	min-width: 0;
}

legend {
	margin-bottom: 4px;
	font-weight: 600;
}
</style>
