<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { type DeletedRoom, roomApi, roomHref } from "../../api/room-api.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { dateText } from "../../text/date-text.ts";
import Problem from "../../ui/problem.svelte";

const { rooms }: { rooms: readonly DeletedRoom[] } = $props();

const attempt = new Attempt();
const restore = (id: string) =>
	attempt.run(async () => {
		await roomApi.restore(id);
		router.navigate(roomHref(id));
	});
</script>

<details class="max-w-105">
	<summary class="content-center touch-target">Deleted rooms</summary>
	<p class="text-soft">Rooms are permanently deleted after 30 days.</p>
	<ul>
		{#each rooms as { deleted_at, id, name } (id)}
			<li class="hstack justify-between gap-3 min-h-14">
				<span class="min-w-0 wrap-anywhere"
					>{name}<small class="block text-muted">deleted on {dateText(deleted_at)}</small></span
				>
				<button type="button" class="btn flex-none" aria-label="Restore {name}" onclick={() => restore(id)}>
					Restore
				</button>
			</li>
		{/each}
	</ul>
	<Problem message={attempt.problem} />
</details>
