<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import { signalOf } from "../../lenses/people/people-of.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { peopleNames } from "../../stores/people-names.svelte.ts";
import { sharedSources } from "../../stores/source-quality.ts";
import { roomPeople } from "../meeting/room-people.ts";
import type { RoomSession } from "../rooms/room-session.svelte.ts";
import SharedQuality from "../sensing/quality/shared-quality.svelte";

/** Shows the host each participant's signal quality before a session starts. */
const { live }: { live: RoomSession } = $props();

peopleNames.follow(() => live.sensors);
const self = $derived({ id: person.me?.id ?? "" });
const people = $derived(
	roomPeople(self, [...live.people.values()], live.sensors, (owner) => peopleNames.of(owner)).filter(
		({ body, isMe }) => body !== undefined || !isMe,
	),
);

/** A phone sends its first interval only when the beats are clear, and reports a strap that has none. */
function givesBeats(sensors: readonly SensorSummary[]): boolean {
	const measuresPulse = sensors.flatMap(sharedSources).some(({ source }) => source !== "breath");
	return measuresPulse || signalOf(sensors, ["rr", "ecg", "ppg"]) !== undefined;
}
</script>

<!-- The keyboard must be able to scroll a long list. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section
	tabindex={people.length > 0 ? 0 : undefined}
	aria-label="Signal check"
	class="grid max-h-64 flex-none overflow-y-auto gap-2 rounded-box border border-line p-3"
	data-testid="signal-check"
>
	<h3 class="font-semibold">Signal check</h3>
	{#each people as { body, id, name } (id)}
		<div class="grid grid-cols-[1fr_2fr] gap-2">
			<span class="truncate">{name}</span>
			<div>
				{#each body?.sensors.flatMap(sharedSources) ?? [] as shared (shared.sensorId + shared.source)}
					<SharedQuality {shared} hasAdvice />
				{:else}
					<span class="text-soft">{body ? "Sensor connected" : "Not sharing pulse or breathing"}</span>
				{/each}
				{#if body && !givesBeats(body.sensors)}
					<small class="block text-xs text-warn">No coherence: it needs the time of each beat.</small>
				{/if}
			</div>
		</div>
	{:else}
		<p>No one is sharing pulse or breathing yet.</p>
	{/each}
</section>
