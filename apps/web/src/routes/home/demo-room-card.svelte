<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import { DemoHistory } from "../../features/practice/demo-history.svelte.ts";
import { roomHref } from "../../features/rooms/room-api.ts";
import { reportHref, sessionApi } from "../../features/sessions/session-api.ts";
import { audio } from "../../stores/audio.svelte.ts";
import { callNow } from "../../stores/call-now.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import Problem from "../../ui/problem.svelte";

const { room }: { room: RoomView } = $props();

/** The colours of the rings in the picture. */
const RINGS = [1, 2, 3, 4, 5, 6];

const attempt = new Attempt();
const demo = new DemoHistory();

/** Enters the stage without measuring or sending anything, and starts a paced session unless one is running. */
function enter(): Promise<void> {
	audio.unlock();
	return attempt.run(async () => {
		if (!(await sessionApi.inRoom(room.id)).some(({ to }) => to === null))
			await sessionApi.start(room.id, "Demo session (simulated)", [
				{ name: "Paced breathing", duration_s: 300, paced: true },
				{ name: "Rest", duration_s: 120, paced: false },
			]);
		if (callNow.room?.id !== room.id) meeting.leave();
		meeting.roomId = room.id;
		meeting.open(room);
		router.navigate(roomHref(room.id));
	});
}
</script>

<section class="card-surface cluster gap-x-5 gap-y-3 p-4" aria-labelledby="demo-room" data-testid="demo-room">
	<svg class="size-20 flex-none phone:size-16" viewBox="-40 -40 80 80" aria-hidden="true">
		<circle r="19" fill="var(--accent)" opacity="0.18" />
		<circle r="14" fill="var(--accent)" />
		{#each RINGS as number (number)}
			<circle
				cy="-31"
				r={6 + (number % 3)}
				transform="rotate({60 * number})"
				fill="var(--s{number})"
				fill-opacity="0.25"
				stroke="var(--s{number})"
				stroke-width="1.5"
			/>
		{/each}
	</svg>
	<div class="min-w-0 flex-[1_1_200px]">
		<h2 id="demo-room" class="text-xl">See a group breathe</h2>
		<p class="text-soft">Six simulated people follow the pacer in the demo room.</p>
	</div>
	<div class="cluster gap-2 phone:w-full phone:*:flex-auto">
		<button type="button" class="btn btn-primary" onclick={enter}>Enter the demo room</button>
		{#if demo.last}
			<a class="btn" href={reportHref(demo.last.id)}>Open a report</a>
		{/if}
	</div>
	<Problem message={attempt.problem} class="basis-full" />
</section>
