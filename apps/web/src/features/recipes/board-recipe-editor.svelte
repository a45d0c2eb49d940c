<script lang="ts">
import type { Recipe } from "@sensocto/formats";
import type { Snippet } from "svelte";
import { word } from "../../text/word.ts";
import ColumnCard from "./column-card.svelte";
import OptionChoice from "./option-choice.svelte";
import { withColumn, withPart } from "./recipe-edits.ts";

/** The part of the recipe editor that applies to a board. Its lines never reach the server, so there is no preview. */
interface Props {
	readonly recipe: Recipe;
	readonly change: (recipe: Recipe) => void;
	readonly submit: () => void;
	/** Error messages and buttons, which stay in view. */
	readonly actions: Snippet;
}

const { actions, change, recipe, submit }: Props = $props();

const columns = $derived(Object.entries(recipe.columns ?? {}));
const timeField = $derived(recipe.time?.fields?.[0]);

function setTimeField(field: string | undefined): void {
	const time = field === undefined ? undefined : { fields: [field], unit: recipe.time?.unit ?? "ms" };
	change(withPart(recipe, "time", { fields: undefined, unit: undefined, ...time }));
}

function onsubmit(event: SubmitEvent): void {
	event.preventDefault();
	submit();
}
</script>

<form class="wide-dialog min-w-0 wrap-anywhere" {onsubmit}>
	<div class="card-grid-170 gap-2">
		<OptionChoice
			label="Time field"
			choices={columns.map(([field]) => [field, field] as const)}
			empty={word("Time of arrival")}
			value={timeField}
			choose={setTimeField}
		/>
		{#if timeField !== undefined}
			<OptionChoice
				label="Timestamp unit"
				choices={[
					["us", "µs"],
					["s", "s"],
				]}
				empty="ms"
				value={recipe.time?.unit === "ms" ? undefined : recipe.time?.unit}
				choose={(unit) => change(withPart(recipe, "time", { unit: unit ?? "ms" }))}
			/>
		{/if}
	</div>
	<div class="card-grid-440 items-start gap-3">
		{#each columns.filter(([field]) => field !== timeField) as [field, column] (field)}
			<ColumnCard
				{field}
				{column}
				signals={[]}
				findings={[]}
				showsSensor={false}
				isMapping={false}
				isBoard
				change={(changes) => change(withColumn(recipe, field, changes))}
			/>
		{/each}
	</div>
	<div
		class="-bottom-6 -mb-6 grid gap-2 border-t border-line bg-surface-1 py-3 [@media(min-height:500px)]:sticky"
	>
		{@render actions()}
	</div>
</form>
