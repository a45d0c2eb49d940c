<script lang="ts">
import Plus from "@lucide/svelte/icons/plus";
import { LIMITS } from "@sensocto/protocol";
import { tick, untrack } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import { formulaApi, type SavedFormula } from "../../api/formula-api.ts";
import { statusText } from "../../features/formulas/formula-text.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { word } from "../../text/word.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";
import ExpressionField from "./expression-field.svelte";
import { FormulaDraft } from "./formula-draft.svelte.ts";
import FormulaPreview from "./formula-preview.svelte";
import FunctionReference from "./function-reference.svelte";
import type { InputChoice } from "./input-choices.ts";
import InputRow from "./input-row.svelte";
import { PRESETS, type Preset } from "./presets.ts";
import SignalPicker from "./signal-picker.svelte";
import { verdictText } from "./verdict-text.ts";

const { saved }: { saved: SavedFormula | undefined } = $props();

const id = $props.id();
const draft = untrack(() => (saved ? FormulaDraft.ofSaved(saved) : FormulaDraft.ofQuery(router.query)));
const attempt = new Attempt();
let field = $state<ExpressionField>();
let inputList = $state<HTMLElement>();

const { verdict } = $derived(draft);
const error = $derived(verdict.kind === "invalid" ? verdict.error : undefined);
const span = $derived(error?.span ?? null);
const oldProblem = $derived(saved && statusText(saved));
/** The next input is likely to come from one of these sensors. */
const nearIds = $derived(Array.from(draft.inputs.values(), ({ signal }) => signal.sensor_id));

async function usePreset({ expression, title, unit = "" }: Preset): Promise<void> {
	const isNamedByUser = draft.name !== "" && !PRESETS.some((each) => word(each.title) === draft.name);
	draft.expression = expression;
	draft.unit = unit;
	if (!isNamedByUser) draft.name = word(title);
	await tick();
	inputList?.querySelector("button")?.focus();
}

function insert(choice: InputChoice, close: () => void): void {
	close();
	field?.insert(draft.nameOf(choice));
}

async function save(): Promise<void> {
	if (verdict.kind !== "valid") return field?.select(span);
	const body = { ...verdict.definition, name: draft.name.trim(), unit: draft.unit.trim() || null };
	const formula = await (saved ? formulaApi.change(saved.id, body) : formulaApi.create(body));
	router.navigate(sensorHref(formula.sensor_id), { replace: true });
}
</script>

<div class="editor">
	<div class="vstack gap-2">
		{#if oldProblem}
			<p class="text-warn">{oldProblem}</p>
		{/if}
		<div class="hstack justify-between gap-2">
			<label class="font-heading text-md" for="{id}-expression">Expression</label>
			<DialogButton
				label="Insert a signal"
				text="Insert a signal"
				icon={Plus}
				testid="insert-signal"
				buttonClass="btn"
			>
				{#snippet children(close)}
					<SignalPicker
						title="Insert a signal"
						{nearIds}
						{close}
						choose={(choice) => insert(choice, close)}
					/>
				{/snippet}
			</DialogButton>
		</div>
		<ExpressionField
			bind:this={field}
			bind:text={draft.expression}
			id="{id}-expression"
			describedBy="{id}-verdict"
			isInvalid={error !== undefined}
			{span}
		/>
		<p
			id="{id}-verdict"
			class="min-h-5 wrap-anywhere {error ? "text-crit" : "text-soft"}"
			role="status"
			data-testid="verdict"
		>
			{#if span}
				<span>Position {span.position + 1}:</span>
			{/if}
			{verdictText(draft)}
		</p>
	</div>

	<div>
		{#if draft.expression.trim() === ""}
			<section class="card-surface vstack gap-3 p-4">
				<h2>Start from a preset</h2>
				<div class="cluster gap-2">
					{#each PRESETS as preset (preset.title)}
						<button type="button" class="chip" onclick={() => usePreset(preset)}>{word(preset.title)}</button>
					{/each}
				</div>
			</section>
		{:else}
			<FormulaPreview {verdict} unit={draft.unit} />
		{/if}
	</div>

	<div class="side vstack content-start gap-4">
		{#if draft.names.length > 0}
			<section class="vstack gap-2">
				<h2>Inputs</h2>
				<ul class="card-surface px-3 divide-y divide-line" bind:this={inputList}>
					{#each draft.names as name (name)}
						<InputRow {draft} {name} {nearIds} />
					{/each}
				</ul>
			</section>
		{/if}
		<form class="grid grid-cols-3 gap-2.5" onsubmit={() => attempt.run(save)}>
			<label class="col-span-2">
				<span class="text-caption">Name</span>
				<input
					class="input w-full"
					required
					name="name"
					maxlength={LIMITS.nameLength}
					bind:value={draft.name}
				>
			</label>
			<label>
				<span class="text-caption">Unit</span>
				<input
					class="input w-full"
					autocapitalize="off"
					placeholder="Optional"
					name="unit"
					maxlength={LIMITS.unitLength}
					bind:value={draft.unit}
				>
			</label>
			<label class="col-span-3">
				<span class="text-caption">At most one result every (seconds)</span>
				<input
					class="input w-full"
					type="number"
					step="0.001"
					min="0.001"
					placeholder="Optional"
					bind:value={draft.everyS}
				>
			</label>
			<Problem class="col-span-3" message={attempt.problem} />
			<button type="submit" class="btn btn-primary col-span-2">Save</button>
			<a class="btn" href={saved ? sensorHref(saved.sensor_id) : "/formulas"}>Cancel</a>
		</form>
	</div>

	<FunctionReference />
</div>

<style>
.editor {
	display: grid;
	grid-template-columns: minmax(0, 1fr);
	gap: 14px 28px;
	max-width: 1280px;
}

@media (min-width: 1100px) {
	.editor {
		grid-template-columns: minmax(0, 1fr) 330px;
		grid-template-rows: auto auto 1fr;
	}

	.side {
		grid-area: 1 / 2 / span 3;
		padding-top: 22px;
	}
}
</style>
