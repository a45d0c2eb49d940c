<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { practiceApi } from "./practice-api.ts";

interface Props {
	room: RoomView;
	/** Whether the switch is shown under the room's name, so that its label can be short. */
	isBrief?: boolean;
}

/** The switch that shares the user's practice with the hosts of one of their rooms. */
const { room, isBrief = false }: Props = $props();

const hintId = $props.id();
const attempt = new Attempt();
let isShared = $derived(room.shares_practice === true);
let hasJustShared = $state(false);
const label = $derived(`Share my practice with the hosts of ${room.name}`);

const save = (wanted: boolean): Promise<void> =>
	attempt.run(async () => {
		await practiceApi.share(room.id, wanted);
		isShared = hasJustShared = wanted;
		await myRooms.refresh(person.me!.id);
	});
</script>

<label class="hstack touch-target gap-2.5 py-1 text-sm text-soft">
	<input
		type="checkbox"
		role="switch"
		aria-label={label}
		aria-describedby={isShared ? undefined : hintId}
		aria-checked={isShared}
		class="toggle toggle-sm toggle-primary flex-none"
		checked={isShared}
		onchange={({ currentTarget }) => save(currentTarget.checked)}
	>
	<span class="min-w-0 wrap-anywhere">
		<span>{isBrief ? "Share my practice with the hosts" : label}</span>
		{#if !isShared}
			<span id={hintId} class="block text-caption">Includes your earlier practice</span>
		{/if}
	</span>
</label>
{#if hasJustShared}
	<p class="pb-2 text-caption" role="status">
		The hosts see your days, results and feelings. No one watches them for emergencies.
	</p>
{/if}
<Problem message={attempt.problem} />
