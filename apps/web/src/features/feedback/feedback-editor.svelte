<script lang="ts">
import { checkFeedback, type FeedbackInput } from "@sensocto/formulas";
import {
	CATALOGUE,
	FEEDBACK_OUTPUTS,
	FEEDBACK_PRESETS,
	type Feedback,
	type FeedbackOutput,
	type FeedbackPreset,
	isAttributeId,
	phraseText,
	presetOfFeedback,
	VIEW_LIMITS,
} from "@sensocto/protocol";
import { untrack } from "svelte";
import { word } from "../../text/word.ts";
import { invalidWith } from "../../ui/action/field-problems.ts";
import Problem from "../../ui/problem.svelte";
import { PRESET_NAMES } from "./feedback-text.ts";

interface Props {
	/** Replaced with each edit. While it is invalid, the surrounding form cannot be submitted. */
	feedback: Feedback;
	/** The sampling of the signal, if one is already chosen. The editor then asks for no type and channel. */
	input?: FeedbackInput | undefined;
	/** Whether there is a room whose video can be an output. */
	hasVideo?: boolean;
}

/** The fields of a feedback, for use inside a form. */
let { feedback = $bindable(), input, hasVideo = true }: Props = $props();

const OUTPUT_NAMES: Record<FeedbackOutput, string> = {
	bar: "Bar",
	tone: "Tone",
	chime: "Chime",
	video: "Room video",
};
const TYPES = CATALOGUE.filter(({ shape }) => shape === "scalar");

/** Set if the user has selected Custom, and the expression may still be a preset's. */
let isCustom = $state(false);
let isOpen = $state(untrack(() => presetOfFeedback(feedback) === null));

const preset = $derived(isCustom ? null : presetOfFeedback(feedback));
const outputs = $derived(FEEDBACK_OUTPUTS.filter((output) => hasVideo || output !== "video"));
const fault = $derived(checkFeedback(feedback, input));
const faultText = $derived.by(() => {
	if (fault === null) return "";
	const cause = phraseText(fault.error.phrase, word);
	return fault.error.span ? `Position ${fault.error.span.position + 1}: ${cause}` : cause;
});

$effect(() => {
	if (fault !== null) isOpen = true;
});

/** Applies changes, of which an undefined one removes its field. */
function change(changes: Partial<Feedback>): void {
	const entries = Object.entries({ ...feedback, ...changes }).filter(([, value]) => value !== undefined);
	feedback = Object.fromEntries(entries) as unknown as Feedback;
}

function choose(id: FeedbackPreset | ""): void {
	isCustom = id === "";
	isOpen ||= isCustom;
	if (id === "") return;
	const chosen = FEEDBACK_PRESETS[id];
	const channel = chosen.signal_type === feedback.signal_type ? feedback.channel : undefined;
	change({ inhibit: undefined, target: undefined, ...chosen, channel, outputs: feedback.outputs });
}

function setOutput(output: FeedbackOutput, isOn: boolean): void {
	change({ outputs: outputs.filter((each) => (each === output ? isOn : feedback.outputs.includes(each))) });
}
</script>

{#snippet expressionField(field: "expression" | "inhibit", label: string, rows: number)}
	{@const problem = fault?.field === field && faultText}
	<label class="grid gap-1">
		{label}
		<textarea
			class="textarea w-full min-h-0 font-mono"
			{rows}
			maxlength={VIEW_LIMITS.filterLength}
			autocapitalize="off"
			spellcheck="false"
			aria-invalid={problem !== false}
			bind:value={
				() => feedback[field] ?? "",
				(text) => change({ [field]: field === "inhibit" && text.trim() === "" ? undefined : text })
			}
			{@attach invalidWith(problem)}
		></textarea>
	</label>
	<Problem message={problem || undefined} />
{/snippet}

<div class="grid gap-3" data-testid="feedback-editor">
	<div class="grid grid-cols-[repeat(auto-fit,minmax(13rem,1fr))] items-start gap-3">
		<label class="grid gap-1">
			<span>Feedback</span>
			<select class="select w-full" bind:value={() => preset ?? "", choose}>
				{#each Object.entries(PRESET_NAMES) as [id, name] (id)}
					<option value={id}>{word(name)}</option>
				{/each}
				<option value="">Custom feedback</option>
			</select>
		</label>
		{#if input === undefined}
			{#if preset === null}
				<label class="grid gap-1">
					<span>Signal type</span>
					<select
						class="select w-full"
						bind:value={() => feedback.signal_type, (signal_type) => change({ signal_type })}
					>
						{#each TYPES as { title, type } (type)}
							<option value={type}>{word(title)}</option>
						{/each}
					</select>
				</label>
			{/if}
			<label class="grid gap-1">
				<span>Channel (optional)</span>
				<input
					class="input w-full"
					autocapitalize="off"
					spellcheck="false"
					bind:value={() => feedback.channel ?? "", (text) => change({ channel: text.trim() || undefined })}
					{@attach invalidWith(
						feedback.channel !== undefined &&
							!isAttributeId(feedback.channel) &&
							"Enter the ID of a signal, such as O1.",
					)}
				>
			</label>
		{/if}
	</div>
	<fieldset>
		<legend>Outputs</legend>
		<div class="cluster gap-x-5">
			{#each outputs as output, index (output)}
				<label class="hstack gap-2 touch-target">
					<input
						type="checkbox"
						class="checkbox"
						bind:checked={() => feedback.outputs.includes(output), (isOn) => setOutput(output, isOn)}
						{@attach invalidWith(
							index === 0 && feedback.outputs.length === 0 && "Select at least one output.",
						)}
					>
					{word(OUTPUT_NAMES[output])}
				</label>
			{/each}
		</div>
	</fieldset>
	<details bind:open={isOpen}>
		<summary class="content-center touch-target cursor-pointer">Expression and target</summary>
		<div class="grid gap-3 mt-1">
			{@render expressionField("expression", "Level, as an expression in x", 2)}
			<div class="grid grid-cols-[repeat(auto-fit,minmax(13rem,1fr))] items-start gap-3">
				<label class="grid gap-1">
					<span>Reward</span>
					<select
						class="select w-full"
						bind:value={() => feedback.direction, (direction) => change({ direction })}
					>
						<option value="up">Above the target</option>
						<option value="down">Below the target</option>
					</select>
				</label>
				<label class="grid gap-1">
					<span>Fixed target (optional)</span>
					<input
						class="input w-full"
						type="number"
						step="any"
						placeholder="From the baseline"
						bind:value={() => feedback.target ?? null, (target) => change({ target: target ?? undefined })}
					>
				</label>
			</div>
			{@render expressionField("inhibit", "Withhold the reward while (optional)", feedback.inhibit ? 6 : 2)}
			<a class="justify-self-start text-link underline" href="/help/feedback#expressions" target="_blank"
				>Functions and examples</a
			>
		</div>
	</details>
</div>
