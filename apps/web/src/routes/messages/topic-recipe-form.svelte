<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { messageApi, type ScaleConversion, type UnrecognisedMessage } from "../../api/message-api.ts";
import OptionInput from "../../features/recipes/option-input.svelte";
import RecipeEditor from "../../features/recipes/recipe-editor.svelte";
import { withPart } from "../../features/recipes/recipe-edits.ts";
import { directory } from "../../stores/directory.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { mappedFields, previewOf, suggestRecipe } from "./topic-recipe.ts";

interface Props {
	message: UnrecognisedMessage;
	/** The sensor that other fields of this topic are mapped to. */
	usedSensor: string | undefined;
	close: () => void;
	/** Called after the mappings were stored, with the signals whose scale they have changed. */
	saved: (conversions: ScaleConversion[]) => void;
}

const { close, message, saved, usedSensor }: Props = $props();

const id = $props.id();
const attempt = new Attempt();
// svelte-ignore state_referenced_locally
const { fields, scope, topic: received } = message;
const sources = [...fields.map(({ path }) => path), ...received.split("/").map((_, index) => index + 1)];
let topic = $state(received);
// svelte-ignore state_referenced_locally
let recipe = $state.raw(suggestRecipe(message, usedSensor));
const preview = $derived(previewOf(message, recipe));

/** After an error, only the remaining fields are sent again. */
const stored = new Set<string>();
const conversions: ScaleConversion[] = [];

const save = () =>
	attempt.run(async () => {
		for (const field of mappedFields(message, recipe).filter(({ path }) => !stored.has(path))) {
			conversions.push(
				...(await messageApi.map({ ...field, scope, topic, sensor_id: recipe.sensor?.id ?? "" })),
			);
			stored.add(field.path);
		}
		close();
		saved(conversions);
	});
</script>

<h2 class="text-[17px]">Recipe</h2>
<p>The mapping applies from the next message. A sensor that does not exist yet is created.</p>
<RecipeEditor {recipe} {preview} isFile={false} change={(changed) => (recipe = changed)} submit={save}>
	{#snippet mapping()}
		<OptionInput
			label="Topic"
			required
			maxlength={500}
			value={topic}
			onText={(text = "") => (topic = text)}
		/>
		<OptionInput
			label="Sensor"
			required
			maxlength={255}
			list={id}
			value={recipe.sensor?.id}
			onText={(text) => (recipe = withPart(recipe, "sensor", { id: text }))}
		/>
		<datalist {id}>
			{#each new Set([...sources.map((source) => `{${source}}`), ...directory.ids]) as value (value)}
				<option {value}></option>
			{/each}
		</datalist>
		<p>For several devices, put + in the topic, and choose a field or topic level in braces as the sensor.</p>
		<p>After the next message, the sensor's page also offers types, codes, states and the time zone.</p>
	{/snippet}
	{#snippet actions()}
		<Problem message={attempt.problem} />
		<div class="cluster gap-2">
			<button type="submit" class="btn btn-primary" disabled={preview.signals.length === 0}>Save</button>
			<button type="button" class="btn" onclick={close}>Cancel</button>
		</div>
	{/snippet}
</RecipeEditor>
