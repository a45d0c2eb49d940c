<script lang="ts">
import type { Recipe, RecipeColumn } from "@sensocto/formats";
import { phraseText } from "@sensocto/protocol";
import type { Snippet } from "svelte";
import { counted } from "../../text/counted.ts";
import { perLocale } from "../../text/per-locale.ts";
import { word } from "../../text/word.ts";
import ColumnCard from "./column-card.svelte";
import { extentOf, type Preview } from "./preview.ts";
import { withColumn } from "./recipe-edits.ts";
import RecipeSettings from "./recipe-settings.svelte";
import SeveralTypes from "./several-types.svelte";
import SourceView from "./source-view.svelte";
import { typeChoices } from "./type-choices.ts";

interface Props {
	readonly recipe: Recipe;
	readonly preview: Preview;
	readonly isFile: boolean;
	readonly change: (recipe: Recipe) => void;
	/** Called by a submit button among the actions, if all entries are valid. */
	readonly submit: () => void;
	/** Error messages and buttons, which stay in view. */
	readonly actions: Snippet;
	/** The settings of a topic that has no sensor yet. They replace those for the rows, the time and the sensor. */
	readonly mapping?: Snippet;
}

const { actions, change, isFile, mapping, preview, recipe, submit }: Props = $props();

/** Number of columns that are listed at a time. */
const PAGE = 20;

/** With more columns than this, each shows only its main settings. */
const FEW = 4;

const localTime = perLocale(
	(locale) => new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeStyle: "long" }),
);

/** A wrong unit can give a time outside the range of dates. */
const timeText = (ms: number): string =>
	Number.isNaN(new Date(ms).getTime()) ? "?" : localTime().format(ms);

let shown = $state(PAGE);
let showsIdle = $state(false);
/** The last column that the user has changed. It stays in view, even if the change leaves it without values. */
let edited = $state<string>();

/** The position of each field so far, so that a column stays in its place when it is edited or skipped. */
const positions = new Map<string, number>();

const { dropped = [], findings, notes, signals, table } = $derived(preview);
const chosen = $derived(new Map(Object.entries(recipe.columns ?? {})));
const span = $derived(extentOf(signals.flatMap(({ times }) => extentOf(times) ?? [])));
const sensors = $derived(new Set(signals.map(({ sensor }) => sensor)).size);
const all = $derived.by(() => {
	const byField = Map.groupBy(signals, ({ field }) => field);
	for (const field of chosen.keys()) if (!byField.has(field)) byField.set(field, []);
	for (const field of byField.keys()) if (!positions.has(field)) positions.set(field, positions.size);
	return [...byField].sort(([a], [b]) => positions.get(a)! - positions.get(b)!);
});

/** The recipe also lists fields that the source no longer has, or that are now read in another way. */
const isIdle = ([field, own]: (typeof all)[number]): boolean =>
	own.length === 0 && field !== edited && !chosen.get(field)?.skip;
const idle = $derived(all.filter(isIdle));
const columns = $derived([...all.filter((column) => !isIdle(column)), ...(showsIdle ? idle : [])]);

const usedTypes = $derived(new Set(signals.map(({ type }) => type)));
const storedFields = $derived(all.filter(([, own]) => own.length > 0).map(([field]) => field));

function setType(fields: readonly string[], type: string | undefined): void {
	change(fields.reduce((changed, field) => withColumn(changed, field, { type }), recipe));
}

function changeColumn(field: string, changes: RecipeColumn): void {
	// A column among the idle ones is already in view, and must not move.
	if (!idle.some(([each]) => each === field)) edited = field;
	change(withColumn(recipe, field, changes));
}

function onsubmit(event: SubmitEvent): void {
	event.preventDefault();
	submit();
}
</script>

<form class="wide-dialog min-w-0 wrap-anywhere" {onsubmit}>
	<!-- Enter only updates the preview. In a date field, Chromium would skip a disabled default button. -->
	<input type="submit" hidden onclick={(event) => event.preventDefault()}>
	<div class="panes">
		<div class="grid min-w-0 gap-1">
			<h3>{isFile ? "Source" : "Last messages"}</h3>
			{#if table.lines?.length}
				<SourceView
					label={isFile ? "Source" : "Last messages"}
					{recipe}
					{table}
					{isFile}
					isSelectable={mapping === undefined}
					{change}
				/>
			{:else}
				<p>{isFile ? "This file has no text to show." : "Waiting for the next message …"}</p>
			{/if}
		</div>
		<div class="result grid min-w-0 gap-2">
			<h3>Result</h3>
			{#each findings.filter(({ signal }) => signal === undefined) as { code, phrase } (code)}
				<p class="text-warn!" data-testid="finding">{phraseText(phrase, word)}</p>
			{/each}
			{#each dropped as { field, text } (text)}
				<div class="flex items-center justify-between gap-2" data-testid="dropped">
					<p class="text-warn!">{text}</p>
					<button
						type="button"
						class="btn shrink-0"
						aria-label="Ignore {field}"
						onclick={() => changeColumn(field, { skip: true })}
					>
						Ignore
					</button>
				</div>
			{/each}
			{#each new Set(notes) as note (note)}
				<p>{note}</p>
			{/each}
			{#if storedFields.length > FEW && mapping === undefined}
				<SeveralTypes fields={storedFields} choices={typeChoices(usedTypes)} apply={setType} />
			{/if}
			{#each columns as [field, own], index (field)}
				{@const found = findings.filter(({ signal }) => own.some(({ name }) => name === signal))}
				{#if index < shown || (found.length > 0 && findings.length <= PAGE)}
					<ColumnCard
						{field}
						column={chosen.get(field) ?? {}}
						signals={own}
						findings={found}
						showsSensor={sensors > 1}
						isBrief={all.length > FEW}
						{usedTypes}
						isMapping={mapping !== undefined}
						change={(changes) => changeColumn(field, changes)}
					/>
				{/if}
			{/each}
			{#if columns.length > shown}
				<button type="button" class="btn" onclick={() => (shown += PAGE)}>Show more signals</button>
			{:else if idle.length > 0 && !showsIdle}
				<button type="button" class="btn h-auto" onclick={() => (showsIdle = true)}>
					Show the fields without values ({idle.length})
				</button>
			{/if}
		</div>
		<div class="grid min-w-0 gap-4">
			{#if mapping}
				{@render mapping()}
			{:else}
				<RecipeSettings {recipe} {table} {isFile} {change} />
			{/if}
		</div>
	</div>
	<div class="action-bar -bottom-6 -mb-6 grid gap-2 border-t border-line bg-surface-1 py-3">
		<p role="status" data-testid="recipe-span">
			{#if span}
				<strong class="text-strong">{span.map(timeText).join(" – ")}</strong>
				· {counted(sensors, "sensor")}
			{:else}
				No values in the preview.
			{/if}
		</p>
		{@render actions()}
	</div>
</form>

<style>
h3 {
	font-weight: 600;
}

.panes {
	display: grid;
	gap: 16px 28px;
	align-items: start;
}

@media (min-height: 500px) {
	.action-bar {
		position: sticky;
	}
}

@media (min-width: 1000px) {
	.panes {
		grid-template: auto 1fr / 1fr 1fr;
	}

	.result {
		grid-row: span 2;
	}
}
</style>
