<script lang="ts">
import { tick } from "svelte";
import { onVisibilityChange } from "../../../../stores/attention/visibility.ts";
import { audio } from "../../../../stores/audio.svelte.ts";
import { router } from "../../../../stores/navigation/router.svelte.ts";
import JoinPrompt from "../join-prompt.svelte";
import type { SurfaceProps } from "../surface.ts";
import PacerSettings from "./pacer-settings.svelte";
import PacerView from "./pacer-view.svelte";

const { live, clock, now }: SurfaceProps = $props();

let card = $state<HTMLElement>();
let isVisible = $state(false);
let isPromptDismissed = $state(false);

$effect(() => card && onVisibilityChange(card, (visible) => (isVisible = visible)));
// Ask once each time that the pacer starts, unless the user has already seen it.
$effect(() => {
	if (!live.isPaced) isPromptDismissed = false;
	else if (isVisible) isPromptDismissed = true;
});

async function join(): Promise<void> {
	audio.unlock();
	router.setQuery({ panel: "pacer" });
	await tick();
	card?.scrollIntoView({ block: "center" });
}
</script>

<section class="card-surface vstack gap-3 px-4 py-3.5" aria-label="Pacer" bind:this={card}>
	<h2>Pacer</h2>
	<PacerView {live} {clock} />
	<PacerSettings {live} {now} />
	{#if live.isPaced && !isPromptDismissed && !audio.isUnlocked}
		<JoinPrompt
			heading="Pacer"
			title="The host has started paced breathing."
			action="Breathe along"
			{join}
			dismiss={() => (isPromptDismissed = true)}
		/>
	{/if}
</section>
