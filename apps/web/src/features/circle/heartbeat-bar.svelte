<script lang="ts" module>
import { Outputs } from "../rooms/outputs.svelte.ts";

const outputs = new Outputs("feel");
</script>

<script lang="ts">
import X from "@lucide/svelte/icons/x";
import { pulseSignals } from "../../lenses/people/pulse-signals.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import OnDemand from "../../ui/on-demand.svelte";
import type { RoomPerson } from "../meeting/room-people.ts";
import OutputSwitches from "../rooms/output-switches.svelte";
import type { RoomClock } from "../rooms/room-clock.ts";
import { ownBuffers } from "./live-body.svelte.ts";

interface Props {
	/** Undefined to play the whole group. */
	person: RoomPerson | undefined;
	group: readonly RoomPerson[];
	clock: RoomClock;
	stop: () => void;
}

/** Plays the heartbeat and breath of a person or the group. */
const { person, group, clock, stop }: Props = $props();

const bodies = $derived((person ? [person] : group).flatMap(({ body }) => body ?? []));
</script>

<section
	class="card-surface cluster mx-auto max-w-full justify-center gap-x-4 pl-4 text-sm"
	aria-label="Heartbeat"
	title="Beats are predicted from the recent rhythm. Not a medical device."
>
	<b class="max-w-40 truncate">{person?.name ?? "The group"}</b>
	<OnDemand load={() => import("../rooms/feel/feel-player.svelte")}>
		{#snippet children(FeelPlayer)}
			<FeelPlayer
				people={bodies.map(({ sensors, signals }) => pulseSignals(sensors, signals.heart))}
				own={person?.isMe && person.body === undefined ? ownBuffers() : undefined}
				{clock}
				{outputs}
			/>
		{/snippet}
	</OnDemand>
	<OutputSwitches {outputs} />
	{#if person?.body}
		<a class="hstack touch-target text-link" href={sensorHref(person.body.lead.sensorId)}>Details</a>
	{/if}
	<button type="button" class="touch-square grid place-items-center" aria-label="Stop" onclick={stop}>
		<X size={16} />
	</button>
</section>
