<script lang="ts">
import { untrack } from "svelte";
import { counted } from "../../../text/counted.ts";
import Problem from "../../../ui/problem.svelte";
import { FileImport } from "./file-import.svelte.ts";
import ImportPreview from "./import-preview.svelte";
import { problemText } from "./problem-text.ts";
import { sensorHref } from "./sensor-href.ts";

interface Props {
	/** Files that were dropped on the page. */
	readonly dropped: readonly File[];
	readonly close: () => void;
}

const { dropped, close }: Props = $props();

const run = new FileImport();
const step = $derived(run.step);

$effect(() => {
	const files = dropped;
	if (files.length > 0) untrack(() => void run.choose(files));
});

function chosen({ currentTarget }: Event): void {
	void run.choose([...((currentTarget as HTMLInputElement).files ?? [])]);
}
</script>

<h2>Import recordings</h2>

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
		{:else}
			EDF, BDF, WFDB, XDF, BrainVision, BIDS, BIOPAC, LabChart, FIT, TCX, GPX, Apple Health, RR intervals,
			Polar, Excel, JSON, and tables of any kind, also in ZIP or gzip archives. Select related files together.
		{/if}
	</p>
{:else if step.kind === "understood"}
	<ImportPreview {run} survey={step.survey} />
{:else if step.kind === "sending"}
	<label class="field"> {step.doing} … <progress max="1" value={step.share}></progress> </label>
	<p>Nothing is stored until the import is complete.</p>
{:else}
	{@const { problems, samples, sensors } = step.result}
	<p role="status" data-testid="import-done">
		Imported {counted(samples, "sample")} into {counted(sensors.length, "sensor")}.
	</p>
	<ul>
		{#each sensors as sensor (sensor.sensor_id)}
			<li><a class="link" href={sensorHref(sensor)}>{sensor.sensor_name}</a></li>
		{/each}
	</ul>
	{#each problems as note (note.message)}
		<p>{problemText(note)}</p>
	{/each}
{/if}

<Problem message={run.problem} />

<div class="actions">
	{#if step.kind === "understood"}
		<button
			type="button"
			class="btn btn-primary"
			data-testid="import-start"
			disabled={step.survey.problem !== null}
			onclick={() => run.start()}
		>
			Import
		</button>
	{/if}
	{#if step.kind === "sending"}
		<button type="button" class="btn" data-testid="import-cancel" onclick={() => run.cancel()}>
			Cancel import
		</button>
	{:else}
		<button type="button" class="btn" onclick={close}>{step.kind === "done" ? "Close" : "Cancel"}</button>
	{/if}
</div>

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
