<script lang="ts">
import Maximize from "@lucide/svelte/icons/maximize";
import X from "@lucide/svelte/icons/x";
import type { Snippet } from "svelte";
import { isLiveLinkPage } from "../../api/live-link-page.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { poll } from "../../stores/poll.ts";
import { isTabOutdated } from "../../stores/served-version.ts";
import { session } from "../../stores/session.svelte.ts";
import { sharingNow } from "../../stores/sharing-now.svelte.ts";
import { awakeScreen } from "../../ui/awake-screen.ts";

const { title, children }: { title: string; children?: Snippet } = $props();

/** During a rolling upgrade, the first check can still reach an old node. */
const CHECK_EVERY_MS = 600_000;

const leave = (): void => router.setQuery({ wall: null });

function toggleFullScreen(): Promise<void> {
	return document.fullscreenElement
		? document.exitFullscreen()
		: document.documentElement.requestFullscreen();
}

$effect(() => {
	awakeScreen.want("wall", true);
	return () => {
		awakeScreen.want("wall", false);
		if (document.fullscreenElement) void document.exitFullscreen();
	};
});

// A wall display has no user who would reload it after an upgrade.
$effect(() => {
	if (session.state !== "open") return;
	return poll(async (stopped) => {
		const isOutdated = await isTabOutdated();
		if (isOutdated && !stopped.aborted && !sharingNow.isSending) location.reload();
	}, CHECK_EVERY_MS);
});
</script>

<svelte:head><title>{title} · Sensocto</title></svelte:head>
<svelte:window onkeydown={({ key }) => key === "Escape" && leave()} />

<header class="group hstack gap-1.5 px-4" data-whole-page>
	<h1 class="flex-1 truncate">{title}</h1>
	{@render children?.()}
	<div
		class="hstack gap-1.5 opacity-0 group-hover:opacity-100 focus-within:opacity-100 pointer-coarse:opacity-60"
	>
		{#if document.fullscreenEnabled}
			<button
				type="button"
				class="btn btn-sm phone:touch-square"
				aria-label="Full screen"
				title="Full screen"
				onclick={toggleFullScreen}
			>
				<Maximize size={15} aria-hidden="true" />
			</button>
		{/if}
		{#if !isLiveLinkPage}
			<button
				type="button"
				class="btn btn-sm phone:touch-square"
				aria-label="Leave the wall display"
				title="Leave the wall display"
				onclick={leave}
			>
				<X size={15} aria-hidden="true" />
			</button>
		{/if}
	</div>
</header>

<style>
/* The viewer fills the rest of the screen, so it has this height too. */
header {
	height: max(44px, 3.6vw);
	padding-top: 0.4vw;
}

h1 {
	font-size: max(18px, 1.9vw);
}
</style>
