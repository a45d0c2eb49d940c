<script lang="ts">
import { clockRevision } from "../../../stores/clock/sensor-clock.ts";
import { LoadedCode } from "../../../ui/loaded-code.svelte.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { isJudged } from "./judged-signal.ts";

/** Marks the bad channels among a lane's signals: over its plot, or below a card's number. */
interface Props {
	viewer: ViewerState;
	signals: readonly ViewerSignal[];
	hasPlot: boolean;
}

const { viewer, signals, hasPlot }: Props = $props();

const channels = $derived(signals.filter(isJudged));
const hasChannels = $derived(channels.length > 0);
const code = $derived(hasChannels ? new LoadedCode(() => import("./channel-marks.svelte")) : undefined);
const ChannelMarks = $derived(code?.value?.default);
</script>

{#if ChannelMarks}
	<div
		class="flex flex-wrap content-start gap-0.5 overflow-hidden pointer-events-none"
		class:time-area={hasPlot}
	>
		{#each channels as signal (`${signal.key}/${signal.type.type}/${clockRevision(signal.sensor)}`)}
			<ChannelMarks {viewer} {signal} {hasPlot} isNamed={signals.length > 1} />
		{/each}
	</div>
{/if}
