<script lang="ts">
import { type Lane, plainKey, VIEW_LIMITS } from "@sensocto/protocol";
import { MAX_SIGNALS } from "../../../charts/compare/compare-query.ts";
import { asTyped, fromTyped } from "../../../text/shown-unit.ts";
import Problem from "../../../ui/problem.svelte";
import { type LanePlot, MAX_UNITS, unitsOf } from "../lanes/lane-plots.ts";
import { changed, duplicated, moved, overlaid, separated, without } from "../view/view.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

interface Props {
	viewer: ViewerState;
	lane: Lane;
	signal: ViewerSignal;
	plots: readonly LanePlot[];
	close: () => void;
}

const { viewer, lane, signal, plots, close }: Props = $props();

/** The axis of a spectrogram. */
const HERTZ = { unit: "Hz", scale: 1, offset: 0 };

let problem = $state("");

const key = $derived(signal.key);
const lanes = $derived(viewer.view.lanes);
const position = $derived(lanes.findIndex(({ signals }) => signals.includes(key)));
const shown = $derived(signal.kind === "spectrogram" ? HERTZ : plots[0]?.lines[0]?.group.shown);

/** The signals that fit into this lane. */
const fitting = $derived.by(() => {
	if (plots.length === 0 || signal.kind !== null || lane.signals.length >= MAX_SIGNALS) return [];
	const groups = viewer.signalsOf(lane.signals).flatMap((each) => each.groups);
	const own = lane.signals.map(plainKey);
	const others = viewer.plotted.filter((other) => other.kind !== "xy" && !own.includes(plainKey(other.key)));
	return others.filter((other) => unitsOf([...groups, ...other.groups]).length <= MAX_UNITS);
});

/** A lane has one filter. */
const candidates = $derived(fitting.filter(({ filter }) => filter === signal.filter));

function apply(change: (all: readonly Lane[]) => readonly Lane[]): void {
	viewer.view.change(change);
	close();
}

/** One axis of XY is of no use without the other. */
function hide(): void {
	apply((all) => (signal.kind === "xy" ? lane.signals : [key]).reduce<readonly Lane[]>(without, all));
}

/** Returns the fields of a form that is handled here instead of being sent. */
function fieldsOf(event: SubmitEvent): FormData {
	event.preventDefault();
	return new FormData(event.currentTarget as HTMLFormElement);
}

function overlay(event: SubmitEvent): void {
	const other = String(fieldsOf(event).get("other"));
	apply((all) => overlaid(all, other, key));
}

function setScale(event: SubmitEvent): void {
	const fields = fieldsOf(event);
	const read = (name: string): number | null =>
		shown && fields.get(name) ? fromTyped(shown, Number(fields.get(name))) : null;
	const low = read("low");
	const high = read("high");
	// The checkbox submits the form too, and leaves a span as it is.
	const span = event.submitter === null && (low ?? high) === null ? lane.span : null;
	if (signal.kind === "spectrogram") apply((all) => changed(all, key, { highHz: high }));
	else if (low !== null && high !== null && low >= high) problem = "The maximum must be above the minimum.";
	else
		apply((all) =>
			changed(all, key, { low, high, span, isLog: signal.kind === null ? fields.has("log") : lane.isLog }),
		);
}
</script>

{#snippet mover(target: string | undefined, text: string)}
	{#if target !== undefined}
		<button type="button" class="btn" onclick={() => apply((all) => moved(all, key, target))}>{text}</button>
	{/if}
{/snippet}

{#snippet limit(name: "low" | "high", text: string, stored: number | null)}
	<label class="field flex-1">
		<span class="text-caption">{text} {shown?.unit}</span>
		<input
			class="input"
			type="number"
			step="any"
			{name}
			placeholder="Automatic"
			defaultValue={shown && stored !== null ? asTyped(shown, stored) : ""}
		>
	</label>
{/snippet}

<details>
	<summary>Scale and position</summary>
	<div class="grid gap-2">
		{#if shown && signal.kind !== "value"}
			<form onsubmit={setScale}>
				{#if signal.kind === null}
					<label class="hstack gap-2 phone:touch-target">
						<input
							type="checkbox"
							class="checkbox checkbox-sm"
							name="log"
							defaultChecked={lane.isLog}
							onchange={(event) => event.currentTarget.form?.requestSubmit()}
						>
						<span>Logarithmic axis</span>
					</label>
				{/if}
				<div class="grid grid-cols-2 items-end gap-1.5">
					{#if signal.kind !== "spectrogram"}
						{@render limit("low", "Minimum", lane.low)}
					{/if}
					{@render limit("high", "Maximum", signal.kind === "spectrogram" ? lane.highHz : lane.high)}
					<button type="submit" class="btn">Set scale</button>
				</div>
				<Problem message={problem} />
			</form>
		{/if}
		<div class="grid grid-cols-2 gap-1.5 *:px-1 *:text-xs">
			<button
				type="button"
				class="btn"
				onclick={() => apply((all) => changed(all, key, { isTall: !lane.isTall }))}
			>
				{lane.isTall ? "Normal height" : "Enlarge"}
			</button>
			{#if viewer.view.size > 1 || (viewer.view.ownId === undefined && viewer.view.saved === undefined)}
				<button type="button" class="btn" data-testid="lane-hide" onclick={hide}>Hide</button>
			{/if}
			{@render mover(lanes[position - 1]?.signals[0], "Move up")}
			{@render mover(lanes[position + 1]?.signals[0], "Move down")}
			{@render mover(position > 1 ? lanes[0]?.signals[0] : undefined, "Move to the top")}
			{#if viewer.view.size + lane.signals.length <= VIEW_LIMITS.signals}
				<button type="button" class="btn" onclick={() => apply((all) => duplicated(all, key))}>
					Duplicate
				</button>
			{/if}
			{#if lane.signals.length > 1 && signal.kind === null}
				<button type="button" class="btn" onclick={() => apply((all) => separated(all, key))}>
					Move to its own lane
				</button>
			{/if}
		</div>
		{#if candidates.length > 0}
			<form onsubmit={overlay}>
				<div class="flex gap-1.5 min-w-0">
					<select class="select min-w-0" name="other" aria-label="Signal to overlay">
						{#each candidates as other (other.key)}
							<option value={other.key}>{other.name}</option>
						{/each}
					</select>
					<button type="submit" class="btn">Overlay</button>
				</div>
			</form>
		{/if}
		{#if candidates.length < fitting.length}
			<p>Only signals with the same filter can be overlaid.</p>
		{/if}
	</div>
</details>
