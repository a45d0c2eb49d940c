<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { practiceApi } from "./practice-api.ts";
import { practiceStopOf } from "./practice-stop.ts";

/** One notice for each room with which the user shares their practice, but whose hosts get none at present. */
const { class: className }: { class: string } = $props();

const attempt = new Attempt();
const rooms = $derived(myRooms.all?.filter((room) => practiceStopOf(room) !== undefined) ?? []);

const change = (request: () => Promise<unknown>): Promise<void> =>
	attempt.run(async () => {
		await request();
		await myRooms.refresh(person.me!.id);
	});
</script>

{#each rooms as room (room.id)}
	{@const stop = practiceStopOf(room)}
	<div class="vstack gap-2 {className}" data-testid="practice-paused">
		<p class="text-soft wrap-anywhere" role="status">
			<b class="font-semibold text-warn">Paused:</b>
			{room.practice_paused
				? `The hosts of ${room.name} get no new practice.`
				: `The hosts of ${room.name} get no new practice from this device.`}
		</p>
		<!-- A sign-in with a host's link cannot change the sharing. -->
		<div class="cluster gap-x-2" hidden={person.me?.restricted_to !== undefined}>
			{#if stop === "private"}
				<a class="btn h-auto" href="/my-data">Change “Only me” in My data</a>
			{:else}
				<button type="button" class="btn" onclick={() => change(() => practiceApi.resumeSharing(room.id))}>
					Resume
				</button>
			{/if}
			{#if stop === "room"}
				<button
					type="button"
					class="btn btn-ghost h-auto px-2 text-link"
					onclick={() => change(() => practiceApi.share(room.id, true))}
				>
					Share all my practice, including past pauses
				</button>
			{/if}
		</div>
	</div>
{/each}
<Problem message={attempt.problem} />
