<script lang="ts">
import { type Lane, type LaneKind, plainKey, readText, VIEW_LIMITS } from "@sensocto/protocol";
import { word } from "../../../text/word.ts";
import { partsOf } from "../cards/card-reading.ts";
import { changed, shownAs } from "../view/view.ts";
import { isFilterable, kindsOf, type ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

interface Props {
	viewer: ViewerState;
	lane: Lane;
	/** The lane's signals. */
	signals: readonly ViewerSignal[];
	close: () => void;
}

/** The kind, width and title of a lane. */
const { viewer, lane, signals, close }: Props = $props();

const KIND_NAMES: Record<LaneKind, string> = {
	line: "Lines",
	value: "Value",
	gauge: "Gauge",
	bar: "Bar",
	xy: "XY",
	spectrogram: "Spectrogram",
	events: "Events",
	states: "States",
};

const WIDTH_NAMES = ["Quarter", "Half", "Three quarters", "Full"];

const first = $derived(signals[0]!);
const key = $derived(first.key);
const isVector = $derived(partsOf(first).length > 1);

/** The signals that can be the vertical axis, each once. */
const partners = $derived.by(() => {
	const others = [...signals, ...viewer.plotted].filter(
		(each) => isFilterable(each) && plainKey(each.key) !== plainKey(key),
	);
	return [...Map.groupBy(others, (each) => plainKey(each.key)).values()].map(([each]) => each!);
});

const kinds = $derived(
	kindsOf(first).filter((kind) => {
		if (kind === "xy")
			return first.kind === "xy" || (signals.length <= 2 && (isVector || partners.length > 0));
		return signals.length === 1 || first.kind === "xy";
	}),
);
const isControl = $derived(
	first.attribute.control !== undefined && signals.length === 1 && first.filter === null,
);
const hasLines = $derived(kindsOf(first).includes("spectrogram"));

function setKind(name: string): void {
	const kind = [...kinds, "line" as const].find((each) => each === name) ?? null;
	const needsPartner = kind === "xy" && signals.length === 1 && !isVector;
	viewer.view.change((all) => shownAs(all, key, kind, needsPartner ? partners[0]?.key : undefined));
	close();
}

function setPartner(other: string): void {
	viewer.view.change((all) => shownAs(all, key, "xy", other));
}

function setWidth(width: number): void {
	viewer.view.change((all) => changed(all, key, { width }));
	close();
}

function setTitle({ currentTarget }: { currentTarget: HTMLInputElement }): void {
	const title = readText(currentTarget.value, VIEW_LIMITS.titleLength) ?? null;
	viewer.view.change((all) => changed(all, key, { title }));
}
</script>

<div class="grid grid-cols-2 gap-1.5">
	{#if kinds.length > 0}
		<label class="field">
			<span class="text-caption">Show as</span>
			<select class="select" bind:value={() => first.kind ?? (isControl ? lane.kind : null) ?? "", setKind}>
				{#if isControl}
					<option value="">Control</option>
				{/if}
				<option value={isControl ? "line" : ""}>{hasLines ? word(KIND_NAMES.line) : "Timeline"}</option>
				{#each kinds as kind (kind)}
					<option value={kind}>{word(KIND_NAMES[kind])}</option>
				{/each}
			</select>
		</label>
	{/if}
	<label class="field">
		<span class="text-caption">Width</span>
		<select class="select" bind:value={() => lane.width, setWidth}>
			{#each WIDTH_NAMES as name, index (index)}
				<option value={index + 1}>{word(name)}</option>
			{/each}
		</select>
	</label>
	{#if first.kind === "xy" && (signals.length > 1 || !isVector)}
		<label class="field col-span-2">
			<span class="text-caption">Vertical axis</span>
			<select class="select" bind:value={() => signals[1]?.key, (other) => setPartner(other!)}>
				{#each partners as other (other.key)}
					<option value={other.key}>{other.name}</option>
				{/each}
			</select>
		</label>
	{/if}
	<label class="field col-span-2">
		<span class="text-caption">Title</span>
		<input
			class="input"
			maxlength={VIEW_LIMITS.titleLength}
			placeholder="Automatic"
			defaultValue={lane.title ?? ""}
			onchange={setTitle}
			onkeydown={(event) => {
				if (event.key !== "Enter") return;
				// Closing moves the focus to the menu's button, which the key would then press.
				event.preventDefault();
				event.currentTarget.blur();
				close();
			}}
		>
	</label>
</div>
