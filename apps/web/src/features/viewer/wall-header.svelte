<script lang="ts">
import { router } from "../../stores/navigation/router.svelte.ts";
import { poll } from "../../stores/poll.ts";
import { isTabOutdated } from "../../stores/served-version.ts";
import { session } from "../../stores/session.svelte.ts";
import { sharingNow } from "../../stores/sharing-now.svelte.ts";
import { awakeScreen } from "../../ui/awake-screen.ts";

const { title }: { title: string } = $props();

/** During a rolling upgrade, the first check can still reach an old node. */
const CHECK_EVERY_MS = 600_000;

const leave = (): void => router.setQuery({ wall: null });

$effect(() => {
	awakeScreen.want("wall", true);
	return () => awakeScreen.want("wall", false);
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

<header class="group hstack justify-between px-4 pt-2" data-whole-page>
	<h1 class="truncate">{title}</h1>
	<button
		type="button"
		class="btn btn-sm opacity-0 group-hover:opacity-100 focus:opacity-100"
		onclick={leave}
	>
		Leave the wall display
	</button>
</header>
