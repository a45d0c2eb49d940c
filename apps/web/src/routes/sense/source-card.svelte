<script lang="ts">
import X from "@lucide/svelte/icons/x";
import { deviceSensor } from "../../features/sensing/device-sensor.svelte.ts";
import LensChoice from "../../features/sensing/pulse/lens-choice.svelte";
import QualityBadge from "../../features/sensing/quality/quality-badge.svelte";
import ResumeButton from "../../features/sensing/resume-button.svelte";
import type { SourceId } from "../../features/sensing/sensing.ts";
import { SOURCE_DISPLAYS } from "../../features/sensing/source-display.ts";
import { inLine, word } from "../../text/word.ts";
import BreathOrb from "./breath-orb.svelte";
import SignalPreview from "./signal-preview.svelte";
import SourceValue from "./source-value.svelte";

const { id }: { id: SourceId } = $props();

const look = $derived(SOURCE_DISPLAYS[id]);
const view = $derived(deviceSensor.view(id));
const value = $derived(deviceSensor.firstBuffer(id, look.values));
const curve = $derived(deviceSensor.firstBuffer(id, look.curves));
</script>

<section
	class="card-surface grid gap-2.5 min-w-0 px-3.5 py-3"
	class:shared={view.isShared}
	aria-label={word(look.title)}
	data-testid="source-{id}"
	data-phase={view.phase}
>
	<div class="hstack gap-2.5">
		<span
			class="grid flex-none place-items-center size-10 rounded-xl bg-surface-2"
			style:color="var({look.token})"
			><look.icon size={20} aria-hidden="true" /></span
		>
		<div class="flex-1 min-w-0">
			<h2>{word(look.title)}</h2>
			{#if value}
				<SourceValue buffer={value} />
			{:else if !curve}
				<small class="block text-sm text-muted">{word(look.about)}</small>
			{/if}
		</div>
		{#if view.phase === "off"}
			<button type="button" class="btn" onclick={() => deviceSensor.start(id)}>
				{view.problem ? "Try again" : "Measure"}
			</button>
		{:else}
			{#if view.phase === "on"}
				<button
					type="button"
					class="btn"
					class:btn-primary={!view.isShared}
					aria-pressed={view.isShared}
					onclick={() => (view.isShared ? deviceSensor.unshare(id) : deviceSensor.share(id))}
				>
					{view.isShared ? "Shared" : "Share"}
				</button>
			{/if}
			<button
				type="button"
				class="btn btn-ghost w-11 p-0 -mr-2"
				aria-label="Switch {inLine(look.title)} off"
				onclick={() => deviceSensor.end(id)}
			>
				<X size={18} />
			</button>
		{/if}
	</div>
	{#if curve}
		<div class="hstack gap-3">
			{#if id === "breath"}
				<BreathOrb buffer={curve} />
			{/if}
			<div class="flex-1 min-w-0">
				<SignalPreview buffer={curve} title={word(look.title)} token={look.token} silence={word(view.note)} />
			</div>
		</div>
		{#if id === "breath"}
			<button
				type="button"
				class="btn btn-ghost h-auto font-normal text-soft"
				onclick={() => deviceSensor.turn(id)}
			>
				Upside down? Flip the curve
			</button>
		{/if}
	{/if}
	{#if view.phase === "on"}
		<p class="text-[18px]" role="status"><QualityBadge quality={view.quality} reason={view.reason} /></p>
	{/if}
	{#if view.note || view.problem}
		<p class="text-soft" class:problem={view.problem} role={view.problem ? "alert" : "status"}>
			{word(view.problem || view.note)}
		</p>
	{/if}
	<ResumeButton {view} onclick={() => deviceSensor.start(id)} />
	{#if id === "pulse"}
		<LensChoice />
	{/if}
</section>

<style>
.shared {
	border-color: var(--accent);
}

.btn[aria-pressed="true"] {
	background: none;
	border-color: var(--accent);
	color: var(--accent-text);
}

.problem {
	color: var(--crit);
}
</style>
