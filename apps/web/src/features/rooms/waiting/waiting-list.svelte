<script lang="ts">
import { untrack } from "svelte";
import { roomApi } from "../../../api/room-api.ts";
import { audio } from "../../../stores/audio.svelte.ts";
import { controlAttempt } from "../../../stores/control-attempt.svelte.ts";
import { withTaggedNames } from "../../../text/tagged-names.ts";
import Problem from "../../../ui/problem.svelte";
import type { RoomSession } from "../room-session.svelte.ts";

/** The people in the waiting room, whom only hosts receive. Shows nothing while it is empty. */
const { live }: { live: RoomSession } = $props();

const attempt = controlAttempt();
const waiting = $derived(withTaggedNames(live.room?.waiting ?? []));
let announced = 0;
$effect(() => {
	if (waiting.length > announced) untrack(() => void audio.chime("change"));
	announced = waiting.length;
});

const decide = (id: string, isAdmitted: boolean) =>
	attempt.run(() => roomApi.admit(live.room!.id, id, isAdmitted));
</script>

{#if waiting.length > 0}
	<section
		class="grid max-h-[min(12rem,25dvh)] flex-none gap-1 overflow-y-auto border-b border-line bg-surface-1 px-4 py-2 phone:px-3"
		aria-label="Waiting room"
	>
		{#each waiting as { id, name } (id)}
			<div class="hstack gap-2" role="alert">
				<p class="min-w-0 flex-1 font-semibold wrap-anywhere">{name} wants to join</p>
				<button type="button" class="btn btn-sm btn-primary" onclick={() => decide(id, true)}>Admit</button>
				<button type="button" class="btn btn-sm" onclick={() => decide(id, false)}>Decline</button>
			</div>
		{/each}
		<Problem message={attempt.problem} />
	</section>
{/if}
