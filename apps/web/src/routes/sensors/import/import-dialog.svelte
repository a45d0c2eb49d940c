<script lang="ts">
import { untrack } from "svelte";
import { ApiError } from "../../../api/api-error.ts";
import { Attempt } from "../../../api/attempt.svelte.ts";
import type { Import } from "../../../api/import-api.ts";
import RecipeEditor from "../../../features/recipes/recipe-editor.svelte";
import { router } from "../../../stores/navigation/router.svelte.ts";
import { counted } from "../../../text/counted.ts";
import { word } from "../../../text/word.ts";
import Problem from "../../../ui/problem.svelte";
import { FileImport } from "./file-import.svelte.ts";
import { problemText } from "./problem-text.ts";
import { sensorHref } from "./sensor-href.ts";

interface Props {
	/** Files that were dropped on the page. */
	readonly dropped?: readonly File[];
	/** The import of the sensor whose page is open. */
	readonly replaced?: Import | undefined;
	readonly close: () => void;
}

const { dropped = [], replaced, close }: Props = $props();

// svelte-ignore state_referenced_locally
let run = $state.raw(new FileImport(replaced));
const step = $derived(run.step);

$effect(() => {
	const files = dropped;
	if (files.length === 0) return;
	untrack(() => {
		run = new FileImport();
		void run.choose(files);
	});
});

const attempt = new Attempt();

async function start(): Promise<void> {
	// The sensor of this page disappears, and this dialog with it.
	const current = run;
	const page = replaced && location.pathname;
	await current.start();
	if (page === location.pathname && current.step.kind === "done")
		router.navigate(sensorHref(current.step.result.sensors[0]!));
}

function chosen({ currentTarget }: Event): void {
	void run.choose([...((currentTarget as HTMLInputElement).files ?? [])]);
}
</script>

<h2>{run.replaced ? "Read again" : "Import files"}</h2>

{#if step.kind === "choose" || step.kind === "looking"}
	<label class="field">
		Files
		<input
			class="input file"
			type="file"
			multiple
			data-testid="import-files"
			disabled={step.kind === "looking"}
			onchange={chosen}
		>
	</label>
	<p role="status">
		{#if step.kind === "looking"}
			Checking files …
		{:else if replaced}
			The server does not keep files. Select them again: {replaced.files.map(({ name }) => name).join(", ")}
		{:else}
			EDF, BDF, WFDB, XDF, BrainVision, BIDS, BIOPAC, LabChart, FIT, TCX, GPX, Apple Health, RR intervals,
			Polar, Excel, JSON, and tables of any kind, also in ZIP or gzip archives. Select related files together.
		{/if}
	</p>
{:else if step.kind === "understood"}
	{@const { preview, survey } = step}
	<div class="cluster justify-between gap-2">
		<div class="grid gap-1 wrap-anywhere">
			{#each survey.recordings as { format, name }, index (index)}
				<p data-testid="understood"><strong>{name}</strong> {word(format)}</p>
			{/each}
			{#if survey.recordings.length > 1}
				<p>The recipe applies to all files. If one needs other settings, import it alone.</p>
			{/if}
			{#if survey.isPartial}
				<p>The preview shows only the beginning. The rest is imported too.</p>
			{/if}
			{#if run.replaced}
				<p data-testid="replace-warning">
					New sensors replace those of the earlier import, and keep their names, colours, notes and beat
					corrections. Rooms, alarms and links are not copied, so you must share the new sensors again.
				</p>
			{/if}
			{#if run.remembered}
				{@const { file, recipe } = run.remembered}
				<button type="button" class="btn h-auto justify-self-start" onclick={() => run.change(recipe)}>
					Use the recipe of {file}
				</button>
			{/if}
		</div>
		<button type="button" class="btn" onclick={() => run.exportRecipe(survey)}>Export recipe</button>
	</div>
	<RecipeEditor
		recipe={run.recipe}
		{preview}
		isFile
		change={(recipe) => run.change(recipe)}
		submit={() => (run.isUnchanged ? close() : attempt.run(start))}
	>
		{#snippet actions()}
			<Problem message={run.problem || (survey.error && ApiError.from(survey.error).message)} />
			<div class="actions">
				<button
					type="submit"
					class="btn btn-primary"
					data-testid="import-start"
					disabled={survey.problem !== null}
				>
					{run.replaced ? "Replace" : "Import"}
				</button>
				{#if survey.error?.details?.needs === "recipe" && survey.table.recipe?.time?.fields}
					<button type="button" class="btn" onclick={() => run.confirmTimes(survey)}>Use these times</button>
				{/if}
				<button type="button" class="btn" onclick={close}>Cancel</button>
			</div>
		{/snippet}
	</RecipeEditor>
{:else if step.kind === "sending"}
	<label class="field"> {step.doing} … <progress max="1" value={step.share}></progress> </label>
	<p>Nothing is stored until the import is complete.</p>
{:else}
	{@const { problems, replaced, samples, sensors } = step.result}
	<p role="status" data-testid="import-done">
		Imported {counted(samples, "sample")} into {counted(sensors.length, "sensor")}.
	</p>
	{#if replaced > 0}
		<p>The import replaced {counted(replaced, "sample")} with other values.</p>
	{/if}
	<ul>
		{#each sensors as sensor (sensor.sensor_id)}
			<li><a class="link" href={sensorHref(sensor)}>{sensor.sensor_name}</a></li>
		{/each}
	</ul>
	{#each problems as note (note.message)}
		<p>{problemText(note)}</p>
	{/each}
{/if}

{#if step.kind !== "understood"}
	<Problem message={run.problem} />
	<div class="actions">
		{#if step.kind === "done"}
			{@const { result } = step}
			<button type="button" class="btn" onclick={() => run.readAgain(result)}>Read again</button>
		{/if}
		{#if step.kind === "sending"}
			<button type="button" class="btn" data-testid="import-cancel" onclick={() => run.cancel()}>
				Cancel import
			</button>
		{:else}
			<button type="button" class="btn" onclick={close}>{step.kind === "done" ? "Close" : "Cancel"}</button>
		{/if}
	</div>
{/if}

<style>
h2 {
	font-size: 17px;
}

.file {
	padding: 8px;
}

progress {
	width: 100%;
	height: 10px;
	accent-color: var(--accent);
}

ul {
	margin: 0;
	padding: 0;
	list-style: none;
}

li a {
	display: inline-block;
	min-height: var(--touch);
	padding: 12px 0;
	overflow-wrap: anywhere;
}

.actions {
	display: flex;
	gap: 10px;
	flex-wrap: wrap;
}
</style>
