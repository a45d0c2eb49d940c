<script lang="ts" module>
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import type { FreshnessState } from "../../stores/streams/freshness.ts";
import { shownUnit, toShown } from "../../text/shown-unit.ts";
import type { MapTrack } from "./map-track.ts";

/** A track and the status details that the list shows for it. */
export interface ListedTrack {
	readonly track: MapTrack;
	readonly sensorId: string;
	readonly state: FreshnessState;
	readonly note: string;
	readonly provenance: string;
}
</script>

<script lang="ts">
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { numberText, roundedText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import StateMark from "../../tiles/state-mark.svelte";
import { compassPoint, formatLength } from "./geodesy.ts";

interface Props {
	listed: readonly ListedTrack[];
	chosen: string | undefined;
	onchoose: (id: string) => void;
}

const { listed, chosen, onchoose }: Props = $props();

/** Display units for speed and altitude, which are measured in m/s and m. */
const speedUnit = $derived(shownUnit("m/s", "km/h"));
const heightUnit = $derived(shownUnit("m"));
const speed = (track: MapTrack): string =>
	track.movement.speedMps === undefined
		? "—"
		: `${track.movement.estimated ? "≈ " : ""}${numberText(toShown(speedUnit, track.movement.speedMps), 1)}`;
const course = (track: MapTrack): string => {
	const degrees = track.movement.headingDeg;
	if (degrees === undefined) return track.last ? word("stationary") : "no position yet";
	return `${compassPoint(degrees)} ${Math.round(degrees)}°`;
};
</script>

<ul class="grid content-start gap-2.5" aria-label="Tracks">
	{#each listed as { track, sensorId, state, note, provenance } (track.id)}
		<li class="card-surface" class:chosen={track.id === chosen} class:old={!track.fresh}>
			<button
				type="button"
				class="grid gap-0.75 touch-target w-full px-3.5 pt-2.75 pb-1 text-left"
				aria-pressed={track.id === chosen}
				data-testid="track"
				onclick={() => onchoose(track.id)}
			>
				<span class="hstack gap-2.25 min-w-0">
					<i
						class="flex-none size-3 rounded-full"
						style:background="var({track.token})"
						aria-hidden="true"
					></i>
					<b class="truncate font-semibold">{track.name}</b>
					<span class="speed"
						><b>{speed(track)}</b> <small class="text-caption">{speedUnit.unit}</small></span
					>
				</span>
				<span class="justify-between text-soft text-sm hstack gap-2.25 min-w-0">
					<span class="hint">on the map: follow it.</span>
					<span>{course(track)} · trail {formatLength(track.lengthM)}</span>
					{#if track.last && Number.isFinite(track.last.altitudeM)}
						<span>{roundedText(toShown(heightUnit, track.last.altitudeM))} {heightUnit.unit} high</span>
					{/if}
				</span>
			</button>
			<span class="foot flex-wrap px-3.5 pb-1.5 text-caption hstack gap-2.25 min-w-0">
				<StateMark {state} held={viewClock.mode === "frozen" && state === "live"} />
				{#if provenance !== "real"}
					<span class="tag">{word(provenance)}</span>
				{/if}
				<span class="note mr-auto">{note}</span>
				<a
					class="grid place-items-center min-h-8 text-link phone:touch-target phone:px-1 phone:py-0"
					href={sensorHref(sensorId)}
					>Details<span class="hint"> of {track.name}</span></a
				>
			</span>
		</li>
	{/each}
</ul>

<style>
.chosen {
	border-color: var(--accent);
}

.speed {
	margin-left: auto;
	white-space: nowrap;
}

.speed b {
	font-size: 19px;
	font-weight: 650;
}

.old .speed b {
	color: var(--stale);
}

.foot a:hover {
	text-decoration: underline;
}
</style>
