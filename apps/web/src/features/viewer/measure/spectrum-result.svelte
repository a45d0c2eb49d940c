<script lang="ts">
import { SPECTRUM_LIMITS } from "@sensocto/protocol";
import type { RangeSpectrum } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { ApiError } from "../../../api/api-error.ts";
import { readSpectrum } from "../../../api/measure-api.ts";
import type { PanelGroup } from "../../../charts/trend/panel-groups.ts";
import { roundedText, significantText } from "../../../text/number-text.ts";
import Loading from "../../../ui/loading.svelte";
import Problem from "../../../ui/problem.svelte";
import { saveText } from "../../../ui/save-text.ts";
import FilterNote from "../filter/filter-note.svelte";
import { type Measured, measureQuery } from "./measured.ts";
import SpectrumPlot from "./spectrum-plot.svelte";
import { spectrumProblem } from "./spectrum-problem.ts";

const props: Measured & { group: PanelGroup; name: string; close: () => void } = $props();

// The spectrum belongs to the selection at the time when the dialog opened.
const { close, group, name, ...measured } = untrack(() => ({ ...props }));

let component = $state(group.components[0]!.index);
let segment = $state<number>();
let result = $state.raw<RangeSpectrum>();
let problem = $state("");

const spectrum = $derived(result?.spectrum);
const density = $derived(spectrum?.density.map((value) => value * group.shown.scale ** 2) ?? []);
const segments = $derived(SPECTRUM_LIMITS.segments.filter((length) => length <= (result?.count ?? 0)));

$effect(() => {
	let isCurrent = true;
	problem = "";
	readSpectrum(measureQuery(measured, component), segment).then(
		(response) => {
			if (isCurrent) result = response;
		},
		(error: unknown) => {
			if (isCurrent) problem = ApiError.from(error).message;
		},
	);
	return () => {
		isCurrent = false;
	};
});

function download(stepHz: number): void {
	const rows = density.map((value, bin) => `${bin * stepHz},${value}\n`);
	saveText(`frequency_hz,density\n${rows.join("")}`, "spectrum.csv", "text/csv");
}
</script>

<h2 class="wrap-anywhere">Spectrum of {name}</h2>
<FilterNote filter={measured.filter} />
{#if group.components.length > 1}
	<label class="field">
		<span>Component</span>
		<select class="select" bind:value={component}>
			{#each group.components as { index, label } (index)}
				<option value={index}>{label}</option>
			{/each}
		</select>
	</label>
{/if}
{#if problem}
	<Problem message={problem} />
{:else if result?.problem}
	<p role="status">{spectrumProblem(result.problem, result.count, segment)}</p>
	{#if segment !== undefined}
		<button type="button" class="btn justify-self-start" onclick={() => (segment = undefined)}>
			Use the default resolution
		</button>
	{/if}
{:else if result && spectrum}
	<SpectrumPlot {density} stepHz={spectrum.step_hz} unit={group.shown.unit}>
		<label class="field">
			<span>Resolution</span>
			<select class="select" bind:value={() => segment ?? spectrum.segment, (length) => (segment = length)}>
				{#each segments as length (length)}
					<option value={length}>{significantText(spectrum.rate_hz / length, 3)} Hz</option>
				{/each}
			</select>
		</label>
	</SpectrumPlot>
	{#if spectrum.gaps}
		<p data-testid="spectrum-gaps">
			Gaps in the selection: {spectrum.gaps}. The spectrum averages only the windows between them.
		</p>
	{/if}
	<p>
		<span
			>Welch's method on {roundedText(spectrum.used ?? result.count)} samples, with half-overlapping Hann
			windows. In Python:</span
		>
		<code class="block wrap-anywhere"
			>scipy.signal.welch(x, fs={spectrum.rate_hz}, nperseg={spectrum.segment})</code
		>
	</p>
{:else}
	<Loading />
{/if}
<div class="modal-action mt-0">
	{#if spectrum && !problem}
		<button type="button" class="btn" onclick={() => download(spectrum.step_hz)}>Download CSV</button>
	{/if}
	<button type="button" class="btn" onclick={close}>Close</button>
</div>
