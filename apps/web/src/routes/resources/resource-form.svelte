<script lang="ts">
import { untrack } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import type { EditableFields, ResourceColumn, ResourceDetail } from "../../api/resource-api.ts";
import { word } from "../../text/word.ts";
import Problem from "../../ui/problem.svelte";
import { columnTitle } from "./cell-text.ts";
import { fieldValue, type ItemInputs, inputsOf, kindOf, mayBeEmpty } from "./field-values.ts";
import ItemsField from "./items-field.svelte";
import ReferenceField from "./reference-field.svelte";

interface Props {
	fields: EditableFields;
	columns: readonly ResourceColumn[];
	/** The row to edit. Without it, the form creates one. */
	row?: Pick<ResourceDetail, "labels" | "values">;
	/** Receives the changed fields of a row, or all fields of a new one. */
	save: (values: Record<string, unknown>) => Promise<unknown>;
}

const { fields, columns, row, save }: Props = $props();

const attempt = new Attempt();
const before = untrack(() => inputsOf(fields, row?.values));
const inputs = $state(structuredClone(before));

function submit(): void {
	const values = Object.entries(fields)
		.filter(([name]) => row === undefined || JSON.stringify(inputs[name]) !== JSON.stringify(before[name]))
		.map(([name, field]) => [name, fieldValue(field, inputs[name]!)]);
	void attempt.run(() => save(Object.fromEntries(values)));
}
</script>

<form
	class="card-surface grid content-start gap-1.5 p-4"
	onsubmit={submit}
	aria-label={row ? word("Edit") : word("New row")}
>
	{#each Object.entries(fields) as [name, field] (name)}
		{@const kind = kindOf(field)}
		{@const target = columns.find((column) => column.name === name)?.refersTo}
		{#if kind.type === "boolean"}
			<label class="check hstack gap-2.5 min-h-8">
				<input type="checkbox" class="checkbox" bind:checked={inputs[name] as boolean}>
				{columnTitle(name)}
			</label>
		{:else if kind.items?.properties}
			<ItemsField
				title={columnTitle(name)}
				fields={kind.items.properties}
				bind:items={inputs[name] as ItemInputs[]}
			/>
		{:else}
			<label for="field-{name}">{columnTitle(name)}</label>
			{#if target}
				<ReferenceField
					id="field-{name}"
					{target}
					required={!mayBeEmpty(field)}
					currentLabel={row?.labels[name]?.[String(before[name])]}
					bind:value={inputs[name] as string}
				/>
			{:else if kind.enum}
				<select class="select w-full" id="field-{name}" {name} bind:value={inputs[name]}>
					{#each kind.enum as option (option)}
						<option value={option}>{option}</option>
					{/each}
				</select>
			{:else}
				<input
					class="input w-full"
					id="field-{name}"
					{name}
					required={!mayBeEmpty(field)}
					placeholder={kind.type === "array" ? word("Separated by commas") : ""}
					bind:value={inputs[name]}
				>
			{/if}
		{/if}
	{/each}
	<Problem message={attempt.problem} />
	<button type="submit" class="btn btn-primary justify-self-start mt-1.5" data-testid="resource-save">
		{#if row}
			Save
		{:else}
			Create
		{/if}
	</button>
</form>
