<script lang="ts">
import type { Recipe, SourceTable } from "@sensocto/formats";
import { formatSelector } from "@sensocto/protocol";
import ScrollRegion from "../../ui/scroll-region.svelte";
import { type KeyMark, keysIn, partsOf } from "./json-keys.ts";
import { keyChoices, lineChoices } from "./source-choices.ts";

interface Props {
	readonly label: string;
	readonly recipe: Recipe;
	readonly table: SourceTable;
	readonly isFile: boolean;
	/** Whether the recipe can refer to lines and fields. */
	readonly isSelectable: boolean;
	readonly change: (recipe: Recipe) => void;
}

const { change, isFile, isSelectable, label, recipe, table }: Props = $props();

const SHOWN = { lines: 1_000, length: 2_000, keys: 2_000, keysPerMessage: 200 };

const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

const id = $props.id();
/** The line's index, and the selected key in it. */
let selected = $state.raw<{ line: number; mark?: KeyMark }>();
let list = $state<HTMLElement>();

const lines = $derived((table.lines ?? []).slice(0, SHOWN.lines).map((line) => line.slice(0, SHOWN.length)));
const isDelimited = $derived((recipe.rows?.delimiter ?? recipe.rows?.header_line) !== undefined);
const startsAsJson = $derived(/^\s*(?:\{\s*"|\[\s*[[{])/.test(lines.slice(0, 20).join("")));
const hasKeys = $derived(!isFile || (startsAsJson && !isDelimited));
const marks = $derived.by(() => {
	if (!isSelectable || !hasKeys) return [];
	const whole = table.lines!.slice(0, SHOWN.lines);
	// Each message is a document of its own, and may be cut off.
	const found = isFile
		? keysIn(whole, SHOWN.keys)
		: whole.map((line) => keysIn([line], SHOWN.keysPerMessage)[0]!);
	return found.map((own) => own.filter(({ to }) => to <= SHOWN.length));
});
const firstKey = $derived(marks.flat()[0]);
const selectsLines = $derived(isSelectable && !hasKeys);
const choices = $derived.by(() => {
	if (selected === undefined) return [];
	return selected.mark
		? keyChoices(recipe, selected.mark, table.fields ?? [])
		: lineChoices(recipe, selected.line + 1);
});

const isSelected = (line: number, mark?: KeyMark): boolean =>
	selected?.line === line && selected.mark?.from === mark?.from;

/** Whether the selection is still in the source, which new messages replace. */
const isCurrent = $derived.by(() => {
	if (selected === undefined) return false;
	const { line, mark } = selected;
	if (mark === undefined) return selectsLines && line < lines.length;
	return (
		marks[line]?.some(({ from, keys }) => from === mark.from && String(keys) === String(mark.keys)) === true
	);
});

/** The source is one tab stop, in which the arrow keys move the selection. */
function onkeydown(event: KeyboardEvent): void {
	const step = STEPS[event.key];
	// A table's long lines need the horizontal keys to scroll.
	if (step === undefined || (selectsLines && /Left|Right/.test(event.key))) return;
	const buttons = [...list!.querySelectorAll("button")];
	const next = buttons[buttons.indexOf(event.currentTarget as HTMLButtonElement) + step];
	event.preventDefault();
	next?.focus();
	next?.click();
}
</script>

{#snippet pick(text: string, line: number, mark?: KeyMark)}
	{@const isPicked = isCurrent && isSelected(line, mark)}
	{@const isFirst = mark ? mark === firstKey : line === 0}
	<button
		type="button"
		class={mark ? "key" : "line"}
		class:header={!mark && recipe.rows?.header_line === line + 1}
		tabindex={isPicked || (!isCurrent && isFirst) ? 0 : -1}
		aria-pressed={isPicked}
		aria-label={text.trim() === "" ? `Line ${line + 1}` : undefined}
		aria-controls={id}
		onclick={() => (selected = mark ? { line, mark } : { line })}
		{onkeydown}
	>
		{text}
	</button>
{/snippet}

<ScrollRegion {label} maxHeight={190}>
	<ol
		bind:this={list}
		class="list-decimal py-2 pr-2 pl-14 font-mono text-xs marker:text-muted"
		class:whitespace-pre={isFile}
		class:leading-6={isSelectable}
	>
		{#each lines as line, index (index)}
			<li>
				{#if selectsLines}
					{@render pick(line, index)}
				{:else}
					{#each partsOf(line, marks[index] ?? []) as { mark, text }, at (at)}
						{#if mark}
							{@render pick(text, index, mark)}
						{:else}
							{text}
						{/if}
					{/each}
				{/if}
			</li>
		{/each}
	</ol>
</ScrollRegion>
{#if selectsLines || firstKey}
	<div {id} class="grid gap-1.5" data-testid="source-choices">
		{#if selected && isCurrent}
			<p role="status">
				{#if selected.mark}
					Use <code>{formatSelector(selected.mark.keys)}</code> as:
				{:else}
					Use line {selected.line + 1} as:
				{/if}
			</p>
			<div class="cluster gap-2">
				{#each choices as { isChosen, label: use, recipe: next } (use)}
					<button
						type="button"
						class="btn"
						class:btn-primary={isChosen}
						aria-pressed={isChosen}
						onclick={() => change(next)}
					>
						{use}
					</button>
				{/each}
			</div>
		{:else if selectsLines}
			<p>Select a line to use it as the header, or as the first or last data line.</p>
		{:else}
			<p>Select a field to use it as the time, the name of the signal, the sensor or the rows.</p>
		{/if}
	</div>
{/if}

<style>
.line,
.key {
	border-radius: 4px;
	text-align: start;
	white-space: inherit;
	cursor: pointer;
}

.line {
	min-width: 100%;
	min-height: 24px;
	vertical-align: top;
}

.key {
	color: var(--accent-text);
	text-decoration: underline dotted;
}

.header {
	font-weight: 700;
}

.line:hover,
.key:hover,
.line[aria-pressed="true"],
.key[aria-pressed="true"] {
	background: color-mix(in srgb, var(--accent) 14%, transparent);
}
</style>
