<script lang="ts">
import { onMount } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import { reportHref, sessionApi } from "../../api/session-api.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import Loading from "../../ui/loading.svelte";
import type { RoomSession } from "../rooms/room-session.svelte.ts";

/** A practice room has only its stage. Leaving it ends the practice and opens the report. */
const { live }: { live: RoomSession } = $props();

const attempt = new Attempt();

async function exit(): Promise<void> {
	const { guided, lastGuidedId } = live;
	if (guided !== null) await sessionApi.end(guided);
	router.navigate(lastGuidedId === undefined ? "/" : reportHref(lastGuidedId), { replace: true });
}

onMount(() => void attempt.load(exit));
</script>

<div class="page vstack justify-items-start gap-3">
	<Loading problem={attempt.problem} />
	{#if attempt.problem}
		<button type="button" class="btn btn-primary" onclick={() => attempt.run(exit)}>Try again</button>
	{/if}
</div>
