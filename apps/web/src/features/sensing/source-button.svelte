<script lang="ts">
import { word } from "../../text/word.ts";
import Problem from "../../ui/problem.svelte";
import QualityBadge from "./quality/quality-badge.svelte";
import type { SourceId, SourceView } from "./sensing.ts";
import { SOURCE_DISPLAYS } from "./source-display.ts";

/** Starts and stops sharing a source, and shows its state. */
const { id, view, isOn, onclick }: { id: SourceId; view: SourceView; isOn: boolean; onclick: () => void } =
	$props();

const display = $derived(SOURCE_DISPLAYS[id]);
const { missing, note, phase, problem, quality, reason } = $derived(view);
</script>

<button
	type="button"
	class="hstack min-h-14 gap-3 rounded-box border border-line px-3.5 py-1.5 text-left aria-pressed:border-accent"
	aria-pressed={isOn}
	disabled={missing !== "" && !isOn}
	data-testid="share-{id}"
	{onclick}
>
	<display.icon size={22} color="var({display.token})" class="flex-none" aria-hidden="true" />
	<span class="flex-1">
		{#if phase === "on"}
			<QualityBadge {quality} {reason} source={id} />
		{:else}
			<b class="font-semibold">{word(display.title)}</b>
		{/if}
		<small class="block text-sm text-soft">{word(missing || note || display.about)}</small>
	</span>
	{#if missing === "" || isOn}
		<b class="font-semibold text-link">{phase === "starting" ? "Starting …" : isOn ? "Stop" : "Measure"}</b>
	{/if}
</button>
<Problem message={word(problem)} />
