<script lang="ts">
import { CONTROL_LIMITS, type Control, readControl } from "@sensocto/protocol";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { type ControlSettings, controlApi } from "../../../api/control-api.ts";
import { fieldUnit } from "../../../charts/readout/field-unit.ts";
import { asTyped, fromTyped } from "../../../text/shown-unit.ts";
import { word } from "../../../text/word.ts";
import { invalidWith } from "../../../ui/action/field-problems.ts";
import Problem from "../../../ui/problem.svelte";
import type { ViewerSignal } from "../view/viewer-signals.ts";

interface Props {
	signal: ViewerSignal;
	settings: ControlSettings;
	/** Called when the signal has become a control. */
	oncreated: () => void;
	close: () => void;
}

const { signal, settings, oncreated, close }: Props = $props();

const KIND_NAMES: Record<Control["kind"], string> = {
	switch: "Switch",
	number: "Slider",
	choice: "Choice",
	button: "Button",
};

const { control: before, set_by: setBy, announce: wasAnnounced } = untrack(() => settings);
const attempt = new Attempt();
/** The limits are entered in the display unit. A step is a difference, so it has no offset. */
const shown = untrack(() => fieldUnit(signal.type, 0, signal.attribute.unit));
const difference = { ...shown, offset: 0 };
const unit = shown.unit && `(${shown.unit})`;
const range = before?.kind === "number" ? before : undefined;

let kind = $state<Control["kind"]>(before?.kind ?? "switch");
let min = $state<number | null>(range ? asTyped(shown, range.min) : 0);
let max = $state<number | null>(range ? asTyped(shown, range.max) : 100);
let step = $state(range?.step === undefined ? null : asTyped(difference, range.step));
let lines = $state(before?.kind === "choice" ? before.choices.join("\n") : "");
let announce = $state(wasAnnounced);

const choices = $derived(lines.split("\n").flatMap((line) => line.trim() || []));
const span = $derived((max ?? 0) - (min ?? 0));
const choicesProblem = $derived(
	lines !== "" &&
		!readControl({ kind: "choice", choices }) &&
		`Enter 1 to ${CONTROL_LIMITS.choices} different choices of at most ${CONTROL_LIMITS.choiceLength} characters.`,
);

function entered(): Control {
	if (kind === "choice") return { kind, choices };
	if (kind !== "number") return { kind };
	const limits = { min: fromTyped(shown, min ?? 0), max: fromTyped(shown, max ?? 0) };
	return { kind, ...limits, ...(step !== null && { step: fromTyped(difference, step) }) };
}

async function save(): Promise<void> {
	await controlApi.set(signal, { ...entered(), announce });
	if (!before) oncreated();
}

function change(work: () => Promise<unknown>): void {
	void attempt.run(() => work().then(close));
}
</script>

<form class="vstack gap-3" onsubmit={() => change(save)}>
	<p>
		{#if setBy === "device"}
			The device has declared this control.
		{:else}
			A control sends commands to the device, which must carry them out and report its new state.
		{/if}
		<a class="underline" href="/help/controls" target="_blank">Learn about controls</a>
	</p>
	<label class="field">
		Type
		<select class="select" name="kind" bind:value={kind}>
			{#each Object.entries(KIND_NAMES) as [value, name] (value)}
				<option {value}>{word(name)}</option>
			{/each}
		</select>
	</label>
	{#if kind === "number"}
		<div class="grid grid-cols-2 items-start gap-2.5">
			<label class="field">
				Minimum {unit}
				<input class="input" type="number" step="any" name="min" required bind:value={min}>
			</label>
			<label class="field">
				Maximum {unit}
				<input
					class="input"
					type="number"
					step="any"
					name="max"
					required
					bind:value={max}
					{@attach invalidWith(max !== null && span <= 0 && "Enter a maximum above the minimum.")}
				>
			</label>
			<label class="field col-span-2">
				Step size
				<input
					class="input"
					type="number"
					step="any"
					name="step"
					placeholder="Optional"
					bind:value={step}
					{@attach invalidWith(
						step !== null &&
							span > 0 &&
							(step <= 0 || step > span) &&
							"Enter a step above 0 that fits into the range.",
					)}
				>
			</label>
		</div>
	{:else if kind === "choice"}
		<label class="field">
			Choices, one per line
			<textarea
				class="textarea w-full"
				rows="4"
				name="choices"
				required
				bind:value={lines}
				{@attach invalidWith(choicesProblem)}
			></textarea>
		</label>
	{/if}
	<label class="hstack gap-2.5 touch-target">
		<input class="checkbox" type="checkbox" name="announce" bind:checked={announce}>
		Announce to Home Assistant
	</label>
	{#if announce}
		<p class="text-caption">
			Any program that may publish to the server's MQTT broker can then send commands to this control.
		</p>
	{/if}
	{#if before}
		<button
			type="button"
			class="btn justify-self-start"
			onclick={() => change(() => controlApi.remove(signal))}
		>
			Remove control
		</button>
	{:else if setBy === "owner"}
		<button
			type="button"
			class="btn justify-self-start"
			onclick={() => change(() => controlApi.restore(signal))}
		>
			Restore the device's control
		</button>
	{/if}
	<Problem message={attempt.problem} />
	<div class="modal-action m-0">
		<button type="button" class="btn" onclick={close}>Cancel</button>
		<button type="submit" class="btn btn-primary">Save</button>
	</div>
</form>
