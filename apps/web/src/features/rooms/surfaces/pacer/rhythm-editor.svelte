<script lang="ts">
import { BREATH_STAGES, type BreathStage, PACER_LIMITS, roundTo } from "@sensocto/protocol";
import type { Rhythm } from "@sensocto/protocol/schemas";
import { numberText } from "../../../../text/number-text.ts";
import { word } from "../../../../text/word.ts";
import { invalidWith } from "../../../../ui/action/field-problems.ts";
import Problem from "../../../../ui/problem.svelte";
import { startsOpen } from "../../../../ui/starts-open.ts";
import { exceededLimit, lengthsText, PRESETS, rhythmOf, secondsOf } from "./rhythms.ts";

interface Props {
	rhythm: Rhythm;
	change: (rhythm: Rhythm) => void;
	/** Whether the editor starts expanded. */
	isOpen?: boolean;
}

/** A collapsible editor for a breathing rhythm. It refuses a rhythm beyond the pacer's limits. */
const { rhythm, change, isOpen = false }: Props = $props();

const LABELS = { inhale: "Inhale", hold: "Hold", exhale: "Exhale", hold_out: "Hold empty" };

let problem = $state("");
/** The entry that was refused. It stays in its field, which keeps a form from being submitted. */
let refused = $state.raw<{ name: string; text: string }>();

function limitText(field: "rate" | BreathStage): string {
	const [min, max] = PACER_LIMITS[field];
	if (field === "rate")
		return `The pacer allows ${min} to ${max} breaths per minute. The rhythm was not changed.`;
	return `${word(LABELS[field])} must be from ${min} to ${max} s. The rhythm was not changed.`;
}

function choose(next: Rhythm): void {
	const exceeded = exceededLimit(next);
	problem = exceeded ? limitText(exceeded) : "";
	refused = undefined;
	if (!exceeded) change(next);
}

function edit(name: "rate" | BreathStage, input: HTMLInputElement): void {
	const value = input.valueAsNumber;
	if (name === "rate") choose({ ratio: rhythm.ratio, rate: value });
	else choose(rhythmOf((stage) => (stage === name ? value : secondsOf(rhythm, stage))));
	if (problem) refused = { name, text: input.value };
}
</script>

{#snippet field(name: "rate" | BreathStage, label: string, value: number)}
	<label class="grid content-between gap-1 text-sm" class:col-span-full={name === "rate"}>
		{label}
		<input
			class="input w-full px-2"
			type="number"
			inputmode="decimal"
			step="any"
			value={refused?.name === name ? refused.text : value}
			aria-invalid={refused?.name === name || undefined}
			{@attach invalidWith(refused?.name === name && problem)}
			onchange={({ currentTarget }) => edit(name, currentTarget)}
		>
	</label>
{/snippet}

<details {@attach startsOpen(() => isOpen)}>
	<summary class="touch-target cursor-pointer content-center">
		Rhythm: {numberText(rhythm.rate, 1)}/min, {lengthsText(rhythm)} s
	</summary>
	<div class="grid grid-cols-4 gap-2 pb-2">
		{#each Object.entries(PRESETS) as [title, preset] (title)}
			{@const isSelected = BREATH_STAGES.every(
				(stage) => secondsOf(preset, stage) === secondsOf(rhythm, stage),
			)}
			<button
				type="button"
				class="btn col-span-2 h-auto px-1"
				class:btn-primary={isSelected}
				aria-pressed={isSelected}
				onclick={() => choose(preset)}
			>
				{word(title)}
			</button>
		{/each}
		{#each BREATH_STAGES as stage (stage)}
			{@render field(stage, `${word(LABELS[stage])} (s)`, secondsOf(rhythm, stage))}
		{/each}
		{@render field("rate", "Breaths per minute", roundTo(rhythm.rate, 2))}
		<Problem message={problem} class="col-span-full" />
	</div>
</details>
