<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { reportHref } from "../../api/session-api.ts";
import { DemoHistory } from "../../features/practice/demo-history.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { enterDemoRoom } from "./enter-demo-room.ts";

const { room }: { room: RoomView } = $props();

/** The colours of the rings in the picture. */
const RINGS = [1, 2, 3, 4, 5, 6];

const attempt = new Attempt();
const demo = new DemoHistory();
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
		<button type="button" class="btn btn-primary" onclick={() => attempt.run(() => enterDemoRoom(room))}>
			Enter the demo room
		</button>
		{#if demo.last}
			<a class="btn" href={reportHref(demo.last.id)}>Open a report</a>
		{/if}
	</div>
	<Problem message={attempt.problem} class="basis-full" />
</section>
