<script lang="ts">
import type { SynchronyKind } from "@sensocto/protocol";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import SignalWatch from "../../lenses/location/signal-watch.svelte";
import { personNames } from "../../lenses/people/person-names.ts";
import PhaseCircle from "../../lenses/synchrony/phase-circle.svelte";
import { verdictLabel } from "../../lenses/synchrony/sync-labels.ts";
import { SynchronyFeed } from "../../lenses/synchrony/synchrony-feed.svelte.ts";
import { peopleNames } from "../../stores/people-names.svelte.ts";

/** The group as dots on a circle: its breathing, or its hearts if fewer than two people share their breathing. */
const { live, roomId }: { live: RoomSession; roomId: string } = $props();

const breathing = $derived(
	live.sensors.filter(
		({ attributes, status }) =>
			status === "online" && attributes.some(({ attribute_type }) => attribute_type === "respiration"),
	),
);
const online = $derived(live.sensors.filter(({ status }) => status === "online"));
const kind: SynchronyKind = $derived(
	breathing.length < Math.min(2, online.length) ? "heart rate" : "respiration",
);

const feed = new SynchronyFeed();
$effect(() => feed.watch(kind, { room_id: roomId }));
const update = $derived(feed.latest);
const verdict = $derived(update && verdictLabel(update, { isPaced: live.isPaced }));

peopleNames.follow(() => live.sensors);
const memberIds = $derived(update?.members.map(({ sensor_id }) => sensor_id) ?? []);
const names = $derived(personNames(memberIds, live.sensors, (id) => peopleNames.of(id)));
const name = (sensorId: string): string => names.get(sensorId) ?? sensorId;
</script>

<div class="group">
	{#each update?.members ?? [] as member (member.sensor_id)}
		<SignalWatch sensorId={member.sensor_id} attributeId={member.attribute_id} />
	{/each}
	<PhaseCircle {kind} {update} {name} />
	{#if verdict}
		<p><span style:color="var({verdict.token})" aria-hidden="true">{verdict.sign}</span> {verdict.text}</p>
	{/if}
</div>

<style>
.group {
	position: relative;
	isolation: isolate;
	display: grid;
	grid-template-columns: minmax(0, min(100cqw, 100cqh - 96px, 420px));
	margin-block: auto;
	justify-content: center;
	gap: 6px;
	color: var(--text-1);
	text-align: center;
}
</style>
