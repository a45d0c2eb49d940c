<script lang="ts">
import type { PracticePlan } from "@sensocto/protocol/schemas";
import { ApiError } from "../../api/api-error.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { planApi } from "../../api/plan-api.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import { PRESETS } from "../rooms/surfaces/pacer/rhythms.ts";
import PlanFields from "./plan-fields.svelte";

interface Props {
	rooms: readonly { readonly id: string; readonly name: string }[];
	person: { readonly id: string; readonly name: string } | undefined;
	close: () => void;
	saved: () => void;
}

/** Sets or removes the plan of a room, or of one person in it. */
const { rooms, person, close, saved }: Props = $props();

const FIXED_RHYTHM = PRESETS["Longer exhale"];
const PROPOSAL: PracticePlan = { rhythm: FIXED_RHYTHM, minutes: 10, days_per_week: 5 };

const attempt = new Attempt();
let chosenId = $state<string>();
let edited = $state.raw<PracticePlan>();

const roomId = $derived(chosenId ?? rooms[0]!.id);
const personId = $derived(person?.id ?? null);
const stored = $derived(new Loaded(planApi.ofRoom(roomId)));
const planOf = (id: string | null) => stored.value?.find(({ person_id }) => person_id === id);
const plan = $derived(edited ?? planOf(personId) ?? planOf(null) ?? PROPOSAL);

function chooseRoom(id: string): void {
	chosenId = id;
	edited = undefined;
}

async function save(next: PracticePlan | null): Promise<void> {
	await planApi.setAsHost(roomId, personId, next);
	saved();
	close();
}

const remove = () =>
	attempt.run(() => save(null), {
		question: {
			title: "Remove this plan?",
			loss: "Its exercise, length and weekly goal are deleted. Practice that is already done is kept.",
			action: "Remove",
		},
	});
</script>

<form onsubmit={() => attempt.run(() => save(plan))}>
	{#if rooms.length > 1}
		<label class="field text-sm text-soft">
			<span>Room</span>
			<select class="select text-strong" bind:value={() => roomId, chooseRoom}>
				{#each rooms as { id, name } (id)}
					<option value={id}>{name}</option>
				{/each}
			</select>
		</label>
	{/if}
	{#if stored.value === undefined}
		<Loading problem={stored.error ? ApiError.from(stored.error).message : undefined} />
	{:else}
		<p>
			{person
				? "This plan for practice at home replaces the room's. Only this person and the hosts see it."
				: "This plan for practice at home applies to every participant who has no personal plan."}
		</p>
		<PlanFields
			{plan}
			change={(next) => (edited = next)}
			resonanceLabel="Use their resonance rate"
			fixedRhythm={FIXED_RHYTHM}
		/>
	{/if}
	<Problem message={attempt.problem} />
	<div class="cluster gap-2">
		<button type="submit" class="btn btn-primary flex-1" disabled={stored.value === undefined}>Save</button>
		{#if planOf(personId)}
			<button type="button" class="btn" onclick={remove}>Remove</button>
		{/if}
		<button type="button" class="btn" onclick={close}>Cancel</button>
	</div>
</form>
