<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { deviceStorage } from "../../../api/browser-storage.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import Problem from "../../../ui/problem.svelte";
import { likelyUnits } from "./likely-units.ts";
import type { SensorPermissions } from "./sensor-permissions.ts";

const { sensor, permissions }: { sensor: SensorSummary; permissions: SensorPermissions } = $props();

/** The next signals appear as these get their units. */
const MAX_SHOWN = 4;

const DISMISSED_KEY = "sensocto.unitsDismissed.";

const attempt = new Attempt();
const storageKey = $derived(DISMISSED_KEY + sensor.sensor_id);
let isDismissed = $derived(deviceStorage.get(storageKey) !== undefined);

/** The channels of one waveform, such as the electrodes of an EEG, get their unit together. */
const groups = $derived.by(() => {
	const open = sensor.attributes.filter((attribute) => likelyUnits(attribute).length > 0);
	const keyOf = ({ attribute_id, attribute_type }: (typeof open)[number]): string =>
		/^e[ceom]g$/.test(attribute_type) ? attribute_type : `:${attribute_id}`;
	return [...Map.groupBy(open, keyOf)].slice(0, MAX_SHOWN).map(([key, [first, ...others]]) => ({
		key,
		ids: [first!, ...others].map(({ attribute_id }) => attribute_id),
		name: others.length > 0 ? key.toUpperCase() : (first!.display_name ?? first!.attribute_id),
		units: likelyUnits(first!),
	}));
});

async function choose(ids: readonly string[], unit: string): Promise<void> {
	for (const id of ids) await sensorApi.changeAttribute(sensor.sensor_id, id, { unit });
}

function dismiss(): void {
	deviceStorage.set(storageKey, "");
	isDismissed = true;
}
</script>

{#await permissions.access then access}
	{#if access?.may_change && groups.length > 0 && !isDismissed}
		<div
			class="card-surface flex flex-wrap items-center gap-x-5 gap-y-2 px-4 py-2"
			data-testid="unit-choices"
		>
			<b class="font-semibold text-strong">Choose a unit</b>
			{#each groups as { ids, key, name, units } (key)}
				<fieldset class="flex min-w-0 flex-wrap items-center gap-1.5" aria-label={name}>
					<span class="mr-0.5 wrap-anywhere">{name}</span>
					{#each units as unit (unit)}
						<button type="button" class="btn btn-sm" onclick={() => attempt.run(() => choose(ids, unit))}>
							{#if unit === "ratio"}
								0 to 1
							{:else}
								{unit}
							{/if}
						</button>
					{/each}
				</fieldset>
			{/each}
			<button type="button" class="btn btn-sm btn-ghost ml-auto" onclick={dismiss}>Not now</button>
			<Problem message={attempt.problem} />
		</div>
	{/if}
{/await}
