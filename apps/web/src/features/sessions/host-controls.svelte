<script lang="ts">
import Hand from "@lucide/svelte/icons/hand";
import type { RunningSession } from "@sensocto/protocol/schemas";
import { controlAttempt } from "../../stores/control-attempt.svelte.ts";
import Problem from "../../ui/problem.svelte";
import type { SessionControls } from "../rooms/room-session.svelte.ts";

interface Props {
	guided: RunningSession;
	controls: SessionControls;
	/** Whether leaving the stage ends the session, as in a practice, so that it needs no button for that. */
	endsOnLeave: boolean;
	/** Returns the name that a person has in the room. */
	nameOf: (personId: string) => string | undefined;
}

const { guided, controls, endsOnLeave, nameOf }: Props = $props();

const attempt = controlAttempt();
const next = $derived(guided.plan[guided.phases.length]);
const isPaused = $derived(guided.paused_at !== null);
const end = () =>
	attempt.run(() => controls.end(guided), {
		question: {
			title: "End the session?",
			loss: "It ends for everyone, and cannot be continued. The results so far are kept.",
			action: "End session",
		},
	});
</script>

<div class="hstack max-w-full gap-2">
	<button
		type="button"
		class="btn btn-sm"
		class:btn-primary={isPaused || guided.pauses.length > 0}
		onclick={() => attempt.run(() => controls.setPaused(guided, !isPaused))}
	>
		{isPaused ? "Resume" : "Pause"}
	</button>
	{#if next}
		<button
			type="button"
			class="btn btn-sm min-w-0 shrink"
			onclick={() => attempt.run(() => controls.advance(guided))}
		>
			<span class="truncate">Next: {next.name}</span>
		</button>
	{/if}
	{#if !endsOnLeave}
		<button type="button" class="btn btn-sm" onclick={end}>End session</button>
	{/if}
</div>
{#if guided.pauses.length > 0}
	<p
		class="hstack basis-full justify-center gap-2 font-semibold wrap-anywhere text-warn"
		role="alert"
		data-testid="pauses"
	>
		<Hand size={16} aria-hidden="true" />
		Pause requested by {guided.pauses.map(({ name, user_id }) => nameOf(user_id) ?? name).join(", ")}
	</p>
{/if}
<Problem message={attempt.problem} class="basis-full" />
