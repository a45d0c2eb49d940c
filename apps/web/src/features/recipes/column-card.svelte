<script lang="ts">
import type { Finding, PreviewedSignal, RecipeColumn } from "@sensocto/formats";
import { LIMITS, NUMERIC, OTHER_NUMBER, phraseText } from "@sensocto/protocol";
import { word } from "../../text/word.ts";
import OptionChoice from "./option-choice.svelte";
import OptionInput from "./option-input.svelte";
import { parseCodes, parseStates, statesText, withCodes } from "./recipe-edits.ts";
import SignalPreview from "./signal-preview.svelte";
import { typeChoices } from "./type-choices.ts";

interface Props {
	readonly field: string;
	readonly column: RecipeColumn;
	/** The column's signal in each sensor. */
	readonly signals: readonly PreviewedSignal[];
	readonly findings: readonly Finding[];
	readonly showsSensor: boolean;
	/** Whether the column is stored as a mapping, which has no type, codes or states. */
	readonly isMapping: boolean;
	/** Whether the column is a number that a board prints, which has no preview or states. */
	readonly isBoard?: boolean;
	/** Whether to hide the settings that few columns need, until the user asks for them. */
	readonly isBrief?: boolean;
	/** The types of the source's signals. */
	readonly usedTypes?: ReadonlySet<string>;
	readonly change: (changes: RecipeColumn) => void;
}

const {
	change,
	column,
	field,
	findings,
	isBoard = false,
	isBrief = false,
	isMapping,
	showsSensor,
	signals,
	usedTypes = new Set(),
}: Props = $props();

/** Maximum number of sensors that are plotted. */
const MAX_PLOTS = 3;

const first = $derived(signals[0]);
const types = $derived(typeChoices(usedTypes, first?.type));
let isExpanded = $state(false);
const showsAll = $derived(
	!isBrief ||
		isExpanded ||
		[column.factor, column.offset, column.missing, column.states].some((each) => each !== undefined),
);
</script>

<fieldset class="grid min-w-0 gap-1.5 rounded-lg border border-line px-3 pb-3" aria-label={field}>
	<label class="flex min-h-11 items-center gap-2 font-semibold">
		<input
			type="checkbox"
			class="checkbox"
			checked={!column.skip}
			onchange={(event) => change({ skip: !event.currentTarget.checked || undefined })}
		>
		{field}
	</label>
	{#if column.skip}
		<p>This field is not stored.</p>
	{:else}
		{#each signals.slice(0, MAX_PLOTS) as signal, index (index)}
			<SignalPreview {signal} {showsSensor} />
		{/each}
		{#if signals.length === 0 && !isBoard}
			<p>No values in the preview.</p>
		{/if}
		{#each findings.slice(0, MAX_PLOTS) as { fix, phrase }, index (index)}
			{@const codes = fix?.missing}
			<p class="text-warn!" data-testid="finding">{phraseText(phrase, word)}</p>
			{#if codes}
				<button
					type="button"
					class="btn justify-self-start"
					onclick={() => change({ missing: withCodes(column, codes) })}
				>
					Treat {codes.join("; ")} as missing
				</button>
			{/if}
		{/each}
		<div class="grid grid-cols-4 gap-2 phone:grid-cols-2">
			<OptionInput
				label="Name"
				maxlength={LIMITS.nameLength}
				value={column.name ?? first?.name}
				onText={(name) => change({ name })}
			/>
			<OptionInput
				label="Unit"
				maxlength={LIMITS.unitLength}
				value={column.unit === undefined ? first?.unit : column.unit}
				onText={(unit) => change({ unit: unit ?? null })}
			/>
			{#if !isMapping}
				<div class="col-span-2">
					<OptionChoice
						label="Type"
						choices={types}
						value={column.type}
						suggested={first?.type === OTHER_NUMBER.type ? NUMERIC.type : first?.type}
						choose={(type) => change({ type })}
					/>
				</div>
			{/if}
			{#if showsAll}
				<OptionInput
					label="Factor"
					step="any"
					placeholder="1"
					value={column.factor}
					onNumber={(factor) => change({ factor })}
				/>
				<OptionInput
					label="Offset"
					step="any"
					placeholder="0"
					value={column.offset}
					onNumber={(offset) => change({ offset })}
				/>
				{#if !isMapping}
					<OptionInput
						label="Missing (0; n/a)"
						value={column.missing?.join("; ")}
						onText={(text) => change({ missing: text === undefined ? undefined : parseCodes(text) })}
					/>
				{/if}
				{#if !isMapping && !isBoard}
					<OptionInput
						label="States (on=1; off=0)"
						value={statesText(column.states)}
						validate={(text) => (parseStates(text) ? "" : word("Enter states such as on=1; off=0"))}
						onText={(text) => change({ states: text === undefined ? undefined : parseStates(text) })}
					/>
				{/if}
			{:else}
				<button
					type="button"
					class="btn btn-ghost btn-sm col-span-full justify-self-start"
					onclick={() => (isExpanded = true)}
				>
					More settings
				</button>
			{/if}
		</div>
	{/if}
</fieldset>
