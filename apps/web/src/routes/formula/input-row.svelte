<script lang="ts">
import Search from "@lucide/svelte/icons/search";
import { inputNamesOf } from "@sensocto/formulas";
import { signalText } from "../../features/formulas/formula-text.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { duration } from "../../text/duration.ts";
import { significantText } from "../../text/number-text.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";
import type { FormulaDraft } from "./formula-draft.svelte.ts";
import type { InputChoice } from "./input-choices.ts";
import SignalPicker from "./signal-picker.svelte";

const { draft, name, nearIds }: { draft: FormulaDraft; name: string; nearIds: readonly string[] } = $props();

const input = $derived(draft.inputs.get(name));
const sensor = $derived(input && directory.get(input.signal.sensor_id));
const chosenText = $derived(input ? signalText(input.signal, sensor) : "Choose a signal");

function samplingText(gapS: number | null, rateHz: number | null): string {
	const rate = rateHz === null ? "no fixed rate" : `${significantText(rateHz)} Hz`;
	const gap = `maximum gap ${duration(1_000 * (gapS ?? Number.NaN))}`;
	return [input?.unit, rate, gap].filter(Boolean).join(" · ");
}

function assign({ signal }: InputChoice, close: () => void): void {
	close();
	draft.assign(name, signal);
}

function remove(): void {
	draft.unnamed = draft.unnamed.filter((each) => each !== name);
}
</script>

<li class="vstack gap-1 py-2.5" data-testid="input-{name}">
	<code class="wrap-anywhere">{name}</code>
	<DialogButton
		label="{name}: {chosenText}"
		text={chosenText}
		icon={Search}
		testid="choose-{name}"
		buttonClass="btn h-auto justify-start text-left font-normal wrap-anywhere {input ? "" : "border-primary"}"
	>
		{#snippet children(close)}
			<SignalPicker
				title="Signal for “{name}”"
				{nearIds}
				{close}
				choose={(choice) => assign(choice, close)}
			/>
		{/snippet}
	</DialogButton>
	{#if input?.sampling}
		<details>
			<summary class="content-center py-1 text-caption">
				{samplingText(input.sampling.max_gap_s, input.sampling.rate_hz)}
			</summary>
			<div class="grid grid-cols-2 items-end gap-2">
				<label>
					<span class="text-caption">Maximum gap (s)</span>
					<input class="input w-full" type="number" step="any" bind:value={input.sampling.max_gap_s}>
				</label>
				<label>
					<span class="text-caption">Sampling rate (Hz)</span>
					<input
						class="input w-full"
						type="number"
						step="any"
						placeholder="Optional"
						bind:value={input.sampling.rate_hz}
					>
				</label>
				<p class="col-span-2 text-caption">
					A sample holds until the next one, for at most the maximum gap. Filters need a sampling rate.
				</p>
				<button type="button" class="btn btn-sm col-span-2" onclick={() => input.measure()}>
					Measure again
				</button>
			</div>
		</details>
	{:else if input?.attempt.problem}
		<button type="button" class="btn btn-sm" onclick={() => input.measure()}>Measure again</button>
	{/if}
	<Problem message={input?.attempt.problem} />
	{#if !inputNamesOf(draft.expression).includes(name)}
		<button type="button" class="btn btn-sm" onclick={remove}>Remove</button>
	{/if}
</li>
