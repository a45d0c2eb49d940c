<script lang="ts" module>
import { HOUR_MS } from "@sensocto/protocol";
import { shifted } from "../../charts/trend/data/live-segment.ts";
import { liveOffsetMs, unconfirmedMs } from "../../stores/clock/sensor-clock.ts";

/** Maximum number of tracks on the map. More would be hard to distinguish. */
export const MAX_TRACKS = 60;

/** Duration of the trail shown on the map. */
export const TRAIL_MS = HOUR_MS;
</script>

<script lang="ts">
import { untrack } from "svelte";
import { tileFacts } from "../../charts/readout/tile-facts.ts";
import { seriesStyle } from "../../charts/series-color.ts";
import { AttributeTrack } from "../../charts/trend/data/attribute-track.svelte.ts";
import { stepSample } from "../../charts/trend/nearest-sample.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { delivery } from "../../stores/streams/delivery.svelte.ts";
import type { LensEntry } from "../../tiles/lens-entry.ts";
import { viewColors } from "../../tiles/view-colors.ts";
import type { LensProps } from "../registry.ts";
import { compassPoint, coordinatesText } from "./geodesy.ts";
import { mapTrack } from "./map-track.ts";
import MapView from "./map-view.svelte";
import SignalWatch from "./signal-watch.svelte";
import TrackList, { type ListedTrack } from "./track-list.svelte";

const { entries }: LensProps = $props();

const colorOf = viewColors();

const keyOf = (entry: LensEntry): string => `${entry.sensorId}\u0000${entry.attributeId}`;
const held = new Map<string, AttributeTrack>();
let chosen = $state<string | undefined>(undefined);
let follow = $state(false);

const shown = $derived(entries.slice(0, MAX_TRACKS));
const keys = $derived(shown.map(keyOf).join("\n"));

// Release streams only when the list of entry keys changes, not on every update of the entries.
$effect(() => {
	void keys;
	untrack(() => {
		const wanted = new Set(shown.map(keyOf));
		for (const [key, track] of held) {
			if (wanted.has(key)) continue;
			track.close();
			held.delete(key);
		}
	});
});
$effect(() => () => {
	for (const track of held.values()) track.close();
	held.clear();
});

function trackOf(entry: LensEntry): AttributeTrack | undefined {
	const known = held.get(keyOf(entry));
	const sensor = directory.get(entry.sensorId);
	const attribute = sensor?.attributes.find((each) => each.attribute_id === entry.attributeId);
	if (!sensor || !attribute) return known;
	const track = known ?? new AttributeTrack(sensor, attribute, TRAIL_MS);
	held.set(keyOf(entry), track);
	track.update(sensor, attribute);
	return track;
}

/**
 * A counter that increases twice per second and triggers updates. That is enough, as positions arrive once per second.
 */
const beat = $derived(Math.floor(pulse.tick / 2));
const listed = $derived.by((): ListedTrack[] => {
	// Recompute even while the view is frozen, because stored positions load asynchronously and may be replayed.
	void beat;
	const end = viewClock.end();
	return shown.flatMap((entry) => untrack(() => read(entry, end)) ?? []);
});

function read(entry: LensEntry, end: number): ListedTrack | undefined {
	const track = trackOf(entry);
	const sensor = directory.get(entry.sensorId);
	const attribute = sensor?.attributes.find((each) => each.attribute_id === entry.attributeId);
	if (!track || !sensor || !attribute) return undefined;
	// A track has stored times, and the map shows the present.
	const lagMs = unconfirmedMs(sensor);
	track.ensure(end - lagMs - TRAIL_MS, end - lagMs, 700);
	const segments = track.segments().map((segment) => shifted(segment, lagMs));
	const { type, buffer } = track;
	// A frozen view may end before the first live sample. In that case, the position's age comes from a stored sample.
	const heldMs = viewClock.mode === "live" ? undefined : stepSample(segments, end + 1, -1);
	const last_value =
		heldMs === undefined ? attribute.last_value : { payload: null, timestamp: heldMs - liveOffsetMs(sensor) };
	const facts = tileFacts(
		{
			sensor,
			attribute: { ...attribute, last_value },
			type,
			buffer,
			connected: session.state === "open",
			deliveryMs: delivery.notice.interval_ms,
		},
		end,
		viewClock.mode === "live",
	);
	const fresh = facts.state === "live" || facts.state === "late";
	const look = {
		id: keyOf(entry),
		name: sensor.sensor_name,
		...seriesStyle(entry.sensorId, sensor.color),
		token: colorOf(entry.sensorId),
		fresh,
	};
	return {
		track: mapTrack(look, segments, type, end - TRAIL_MS, end),
		sensorId: entry.sensorId,
		state: facts.state,
		note: facts.note,
		provenance: attribute.provenance,
	};
}

const tracks = $derived(listed.map((each) => each.track));
const summary = $derived(
	tracks.length === 0
		? "No positions yet."
		: tracks
				.map(({ name, last, movement }) => {
					if (!last) return `${name}: no position yet`;
					const going =
						movement.headingDeg === undefined ? "" : `, heading ${compassPoint(movement.headingDeg)}`;
					return `${name} at ${coordinatesText(last, 4)}${going}`;
				})
				.join(". "),
);

function choose(id: string): void {
	follow = chosen !== id || !follow;
	chosen = id;
}
</script>

<section class="lens" aria-label="Map">
	<div class="map">
		<MapView
			{tracks}
			brightFromMs={viewClock.end() - Math.max(viewClock.windowMs, 60_000)}
			{chosen}
			{follow}
			{summary}
			onchoose={choose}
			onfollow={(on) => (follow = on)}
		/>
	</div>
	<div class="list relative min-h-0 overflow-auto">
		{#each shown as entry (keyOf(entry))}
			<SignalWatch sensorId={entry.sensorId} attributeId={entry.attributeId} />
		{/each}
		<TrackList {listed} {chosen} onchoose={choose} />
		{#if entries.length > MAX_TRACKS}
			<p class="mt-2.5 text-soft">
				{entries.length - MAX_TRACKS}
				more tracks are hidden to keep the map readable.
			</p>
		{/if}
	</div>
</section>

<style>
.lens {
	display: grid;
	grid-template-columns: minmax(0, 1fr) 320px;
	gap: 14px;
	height: calc(100dvh - 222px);
	min-height: 460px;
}

@media (max-width: 960px) {
	.lens {
		grid-template-columns: minmax(0, 1fr);
		height: auto;
	}

	.map {
		height: min(56dvh, 460px);
	}

	.list {
		overflow: visible;
	}
}
</style>
