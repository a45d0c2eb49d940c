<script lang="ts">
import { type Snippet, untrack } from "svelte";
import { pulse } from "../../stores/pulse.svelte.ts";
import { word } from "../../text/word.ts";
import Problem from "../../ui/problem.svelte";
import { meeting } from "../meeting/meeting.svelte.ts";
import { CHECKED_INTERVALS } from "../sensing/belt/beat-check.ts";
import LensChoice from "../sensing/pulse/lens-choice.svelte";
import QualityBadge from "../sensing/quality/quality-badge.svelte";
import { SOURCE_DISPLAYS } from "../sensing/source-display.ts";

/** Shows the state of the chosen sources, and starts practice when one of them has a good signal. */
const { start, cancel, children }: { start: () => void; cancel: () => void; children: Snippet } = $props();

const views = $derived(
	meeting.sources.flatMap((id) => (meeting.sensor ? { ...meeting.sensor.view(id), id } : [])),
);
const strapBeats = $derived(
	pulse.poll(() => meeting.sensor?.firstBuffer("belt", ["rr", "strap_pulse_interval"])?.length ?? 0),
);
const good = $derived(views.filter(({ quality }) => quality === "good"));
// The user must learn before the session that a strap gives no coherence.
const hasSignal = $derived(
	good.some(({ id, reason }) => id !== "belt" || (reason !== "rate_only" && strapBeats >= CHECKED_INTERVALS)),
);
$effect(() => {
	if (hasSignal) untrack(start);
});
</script>

<!-- The states below change their height, and must not move the question. -->
<div class="border-y border-line py-3">{@render children()}</div>
<div class="vstack gap-2" role="status" data-testid="signal-wait">
	<p class="font-semibold">
		{good.some(({ reason }) => reason === undefined)
			? "Checking the heartbeats …"
			: "Your time starts when there is a good signal."}
	</p>
	{#each views as { id, missing, note, problem, quality, reason } (id)}
		<div>
			<QualityBadge {quality} {reason} source={id} />
			<p class="min-h-lh text-sm text-soft">{word(note || SOURCE_DISPLAYS[id].about)}</p>
			<Problem message={word(problem || missing)} />
		</div>
	{/each}
</div>
<LensChoice />
<div class="hstack gap-2">
	<button type="button" class="btn h-12 flex-1" onclick={start}>
		{good.length > 0 ? "Start anyway" : "Start without a signal"}
	</button>
	<button type="button" class="btn h-12" onclick={cancel}>Cancel</button>
</div>
