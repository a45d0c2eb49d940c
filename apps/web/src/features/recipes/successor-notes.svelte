<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { onMount } from "svelte";
import { recipeApi } from "../../api/recipe-api.ts";

interface Props {
	sensor: SensorSummary;
	/** Limits the notes to one signal. */
	attributeId?: string;
	/** Resolves to whether the user may read the sensor's recipe. */
	mayRead: () => Promise<boolean>;
}

/** Names the signals that now get the values of an older one. */
const { attributeId, mayRead, sensor }: Props = $props();

let recorded = $state.raw<Record<string, string>>({});

const ids = $derived(sensor.attributes.map(({ attribute_id }) => attribute_id));
const notes = $derived(
	ids.flatMap((former) => {
		if ((attributeId ?? former) !== former) return [];
		// A value in a unit that cannot be converted goes to `<id>_in_<unit>`.
		const isApart = (id: string, unit: string | null): boolean =>
			unit !== null && id.startsWith(`${former}_in_`);
		const names = sensor.attributes.flatMap(({ attribute_id: id, unit }) =>
			recorded[id] === former || (attributeId !== undefined && isApart(id, unit)) ? id : [],
		);
		return names.length === 0 ? [] : { former, names: names.join(", ") };
	}),
);

onMount(async () => {
	// The note is optional, and the page reports a lost connection.
	const reply = await mayRead()
		.then((may) => (may ? recipeApi.show(sensor.sensor_id) : undefined))
		.catch(() => undefined);
	recorded = reply?.successors ?? {};
});
</script>

{#each notes as { former, names } (former)}
	<p class="text-sm text-muted wrap-anywhere" data-testid="successor-note">
		Newer values of {former} are stored in {names}. The histories are separate.
	</p>
{/each}
