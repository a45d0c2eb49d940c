<script lang="ts">
import { peopleNames } from "../../stores/people-names.svelte.ts";
import { viewColors } from "../../tiles/view-colors.ts";
import type { LensProps } from "../registry.ts";
import { peopleOf } from "./people-of.ts";
import PersonCard from "./person-card.svelte";

const { sensors }: LensProps = $props();

/** Number of cards shown initially and added by each "Show more". Limited because each card draws its own traces. */
const STEP = 36;

let most = $state(STEP);
const people = $derived(peopleOf(sensors));
peopleNames.follow(() => people.flatMap((person) => person.sensors));
const colorOf = viewColors();
</script>

<section class="card-grid-340 gap-3.5" aria-label="People">
	{#each people.slice(0, most) as person (person.lead.sensorId)}
		<PersonCard {person} token={colorOf(person.lead.sensorId)} />
	{/each}
</section>
{#if people.length > most}
	<button type="button" class="btn mt-3.5" data-testid="more-people" onclick={() => (most += STEP)}>
		Show more of {people.length} people
	</button>
{/if}
