<script lang="ts">
import { FORMULA_LIMITS, Formula, FormulaError } from "@sensocto/formulas";
import {
	expressionOf,
	type FilterSettings,
	phraseText,
	removableMains,
	settingsOf,
	signalKey,
} from "@sensocto/protocol";
import { untrack } from "svelte";
import { ApiError } from "../../../api/api-error.ts";
import { storedUnit } from "../../../charts/readout/field-unit.ts";
import { roundedText } from "../../../text/number-text.ts";
import { word } from "../../../text/word.ts";
import Loading from "../../../ui/loading.svelte";
import Problem from "../../../ui/problem.svelte";
import { withFilter } from "../view/view.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { likenessOf, readSampling } from "./filter-targets.ts";

const { viewer, signal, close }: { viewer: ViewerState; signal: ViewerSignal; close: () => void } = $props();

const HIGHPASS_HZ = [0.05, 0.1, 0.5, 1, 4, 8, 20];
const LOWPASS_HZ = [0.1, 0.5, 1, 5, 13, 30, 40, 70, 100];
const WINDOWS_MS = {
	"20ms": 20,
	"100ms": 100,
	"1s": 1e3,
	"10s": 1e4,
	"1min": 6e4,
	"10min": 6e5,
	"1h": 36e5,
	"1d": 864e5,
};

const request = readSampling(untrack(() => signal));

let text = $state(untrack(() => signal.filter ?? ""));
let appliesToAll = $state(false);

const expression = $derived(text.trim());
const settings = $derived(settingsOf(expression));

/** The first signals of the lanes that have only signals like this one. */
const alike = $derived(
	viewer.view.lanes
		.filter(({ signals }) =>
			viewer.signalsOf(signals).every((each) => likenessOf(each) === likenessOf(signal)),
		)
		.flatMap(({ signals }) => signals.slice(0, 1)),
);

const formulaHref = $derived.by(() => {
	const query = new URLSearchParams({ expression, "input.x": signalKey(signal) });
	const { index } = signal.groups[0]!.components[0]!;
	if (signal.type.shape === "vector") query.set("field.x", signal.type.fields[index]!.name);
	const unit = storedUnit(signal.type, index, signal.attribute.unit);
	if (settings !== undefined && unit !== "") query.set("unit", unit);
	query.set("name", `${signal.name}, filtered`);
	return `/formulas/new?${query}`;
});

function errorOf(sampling: Awaited<typeof request>): FormulaError | undefined {
	try {
		if (expression !== "") new Formula(text, [{ name: "x", ...sampling }]);
		return undefined;
	} catch (error) {
		if (error instanceof FormulaError) return error;
		throw error;
	}
}

function choicesOf(rateHz: number): Record<keyof FilterSettings, string[]> {
	const cutoffs = (all: number[]): string[] => all.filter((hz) => hz < rateHz / 2).map(String);
	const mains = removableMains(rateHz).map(String);
	const fits = (ms: number): boolean => ms > signal.attribute.interval_ms || (rateHz === 0 && ms >= 60_000);
	const windows = Object.entries(WINDOWS_MS).filter(
		([, ms]) => fits(ms) && (ms * rateHz) / 1_000 <= FORMULA_LIMITS.lookBackSamples,
	);
	return {
		highpass: cutoffs(HIGHPASS_HZ),
		lowpass: cutoffs(LOWPASS_HZ),
		notch: [...mains, mains.join(" ")],
		mean: windows.map(([name]) => name),
	};
}

function choiceText(stage: keyof FilterSettings, choice: string): string {
	if (choice === "") return "Off";
	if (stage === "mean") return choice.replace(/(?=[a-z])/, " ");
	const frequencies = choice.split(" ").map((hz) => roundedText(Number(hz), 3));
	return `${frequencies.join(" + ")} Hz`;
}

/** The button that opened the form has disappeared. A text field would open a phone's keyboard. */
function takeFocus(form: HTMLElement): void {
	form.querySelector<HTMLElement>("select:enabled, button:enabled")?.focus();
}

function apply(filter: string | null): void {
	const keys = appliesToAll ? [signal.key, ...alike] : [signal.key];
	viewer.view.change((all) => withFilter(all, keys, filter));
	close();
}
</script>

{#snippet choice(stage: keyof FilterSettings, label: string, choices: readonly string[])}
	{@const chosen = settings?.[stage] ?? ""}
	{@const options = [...new Set(["", ...choices, chosen])]}
	<label class="field">
		<span>{label}</span>
		<select
			class="select"
			disabled={settings === undefined || options.length === 1}
			bind:value={() => chosen, (value) => (text = expressionOf({ ...settings!, [stage]: value }))}
		>
			{#each options as option (option)}
				<option value={option}>{settings ? choiceText(stage, option) : "—"}</option>
			{/each}
		</select>
	</label>
{/snippet}

<h2 class="wrap-anywhere">Filter {signal.name}</h2>
{#await request}
	<Loading />
	<button type="button" class="btn justify-self-end" onclick={close}>Cancel</button>
{:then sampling}
	{@const choices = choicesOf(sampling.rateHz ?? 0)}
	{@const error = errorOf(sampling)}
	<form
		{@attach takeFocus}
		onsubmit={(event) => {
			event.preventDefault();
			apply(expression || null);
		}}
	>
		<div class="grid grid-cols-2 gap-2.5">
			{@render choice("highpass", "High-pass", choices.highpass)}
			{@render choice("lowpass", "Low-pass", choices.lowpass)}
			{@render choice("notch", "Mains hum", choices.notch)}
			{@render choice("mean", "Smoothing", choices.mean)}
		</div>
		{#if sampling.rateHz === null}
			<p>High-pass, low-pass and mains hum need evenly spaced samples, at least one per second.</p>
		{/if}
		<label class="field">
			<span>Expression in x</span>
			<textarea
				class="textarea w-full min-h-0 font-mono"
				rows="2"
				placeholder="x"
				autocapitalize="off"
				spellcheck="false"
				aria-invalid={error !== undefined}
				bind:value={text}
			></textarea>
		</label>
		{#if error}
			{@const cause = phraseText(error.phrase, word)}
			{#if error.span}
				{@const start = error.span.position}
				{@const end = start + error.span.length}
				<Problem message="Position {start + 1}: {cause}" />
				<code class="whitespace-pre-wrap wrap-anywhere" aria-hidden="true"
					>{text.slice(0, start)}<mark>{text.slice(start, end) || " "}</mark>
					{text.slice(end)}</code
				>
			{:else}
				<Problem message={cause} />
			{/if}
		{/if}
		{#if alike.length > 1}
			<label class="flex items-center gap-2.5">
				<input type="checkbox" class="checkbox" bind:checked={appliesToAll}>
				<span>Apply to all {alike.length} lanes like this one</span>
			</label>
		{/if}
		<p class="cluster gap-x-4">
			{#if expression !== "" && !error && !signal.sensor.formula_id}
				<a class="text-link underline" href={formulaHref}>Keep as a formula</a>
			{/if}
			<a class="text-link underline" href="/help/formulas#the-language" target="_blank"
				>Functions and examples</a
			>
		</p>
		<div class="flex flex-wrap gap-2.5">
			<button type="submit" class="btn btn-primary" disabled={error !== undefined}>Apply</button>
			{#if signal.filter !== null}
				<button type="button" class="btn" onclick={() => apply(null)}>Remove</button>
			{/if}
			<button type="button" class="btn" onclick={close}>Cancel</button>
		</div>
	</form>
{:catch error}
	<Problem message={ApiError.from(error).message} />
	<button type="button" class="btn justify-self-end" onclick={close}>Close</button>
{/await}
