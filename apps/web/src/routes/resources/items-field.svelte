<script lang="ts">
import type { EditableFields } from "../../api/resource-api.ts";
import { columnTitle } from "./cell-text.ts";
import { type ItemInputs, inputsOf, mayBeEmpty } from "./field-values.ts";

interface Props {
	title: string;
	/** The fields of each item. */
	fields: EditableFields;
	items: ItemInputs[];
}

/** Edits a list of objects. */
let { title, fields, items = $bindable() }: Props = $props();
</script>

<fieldset class="grid min-w-0 gap-2">
	<legend class="mb-1.5">{title}</legend>
	{#each items as item, index (item)}
		<div class="item grid items-end gap-2 rounded-lg border border-line p-2.5">
			{#each Object.entries(fields) as [name, field] (name)}
				<label class="grid gap-1">
					{columnTitle(name)}
					<input class="input w-full" required={!mayBeEmpty(field)} bind:value={item[name]}>
				</label>
			{/each}
			<button type="button" class="btn" onclick={() => items.splice(index, 1)}>Remove</button>
		</div>
	{/each}
	<button type="button" class="btn justify-self-start" onclick={() => items.push(inputsOf(fields))}>
		Add
	</button>
</fieldset>

<style>
.item {
	grid-template-columns: repeat(auto-fit, minmax(110px, 1fr));
}
</style>
