<script lang="ts">
import type { PracticePlan } from "@sensocto/protocol/schemas";
import { tick } from "svelte";
import type { MyPlan } from "./my-plan.svelte.ts";
import PlanFields from "./plan-fields.svelte";
import { planOriginText } from "./plan-text.ts";

/** Changes the user's own plan, or returns to that of a host. */
const { mine }: { mine: MyPlan } = $props();

const others = $derived(mine.hostPlans.filter(({ room_id }) => room_id !== mine.roomId));

/** An edit of a feedback that is unfinished or invalid, such as half an expression. */
let draft = $state.raw<PracticePlan>();

function change(plan: PracticePlan): void {
	draft = plan.feedback === undefined ? undefined : plan;
	if (draft === undefined) mine.change(plan);
}

/** Saves the draft when the user has finished a field, so that no keystroke becomes a plan. */
async function save(form: HTMLFormElement): Promise<void> {
	await tick();
	if (draft === undefined || !form.matches(":valid")) return;
	mine.change(draft);
	draft = undefined;
}
</script>

<form
	class="vstack gap-3"
	onchange={({ currentTarget }) => save(currentTarget)}
	onsubmit={(event) => event.preventDefault()}
>
	<PlanFields
		plan={draft ?? mine.plan}
		{change}
		resonanceLabel="Use my resonance rate"
		fixedRhythm={mine.rhythm}
	/>
</form>
{#each others as plan (plan.room_id)}
	<button type="button" class="btn h-auto wrap-anywhere" onclick={() => mine.follow(plan)}>
		Use the plan from {planOriginText(plan.room_id)}
	</button>
{/each}
{#if mine.hostPlans.length > 0}
	<p class="text-caption">Your changes are private. They apply until a host sets a new plan.</p>
{/if}
