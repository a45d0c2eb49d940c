import { signalsOfLane, type ViewContent, type ViewLane } from "@sensocto/protocol";

type Shown = Pick<ViewContent, "at" | "lanes" | "window_ms">;

/**
 * Whether a link gives a component of one of a lane's signals.
 *
 * @param position 0 for the lane's own signal, and 1 or more for an overlay.
 */
export function showsComponent(lane: ViewLane, position: number, component: number): boolean {
	const hidden = position === 0 ? (lane.hidden ?? []) : [];
	const rank = component - new Set(hidden.filter((each) => each < component)).size;
	const axes = lane.overlays?.length ? 1 : 2;
	const count = lane.show === "xy" ? axes : lane.show === "spectrogram" ? 1 : Number.POSITIVE_INFINITY;
	return !hidden.includes(component) && rank < count;
}

/** Whether a link would give any sample or result after an edit of its view that it does not give before. */
export function showsMore(before: Shown, after: Shown): boolean {
	const shown = Map.groupBy(tracksOf(before), ({ key }) => key);
	const isNew = (track: Track): boolean => !shown.get(track.key)?.some((other) => covers(other, track));
	return !isWithin(after, before) || tracksOf(after).some(isNew);
}

interface Track {
	readonly key: string;
	readonly lane: ViewLane;
	readonly position: number;
}

function tracksOf({ lanes }: Shown): Track[] {
	return lanes.flatMap((lane) =>
		signalsOfLane(lane).map(({ attribute_id, sensor_id }, position) => {
			return { key: JSON.stringify([sensor_id, attribute_id, lane.filter]), lane, position };
		}),
	);
}

function covers(shown: Track, other: Track): boolean {
	// Two components after the last hidden one, neither lane differs any more.
	const length = Math.max(0, ...(shown.lane.hidden ?? []), ...(other.lane.hidden ?? [])) + 4;
	return Array.from({ length }).every(
		(_, component) =>
			showsComponent(shown.lane, shown.position, component) ||
			!showsComponent(other.lane, other.position, component),
	);
}

function isWithin(inner: Shown, outer: Shown): boolean {
	if (inner.window_ms === null || outer.window_ms === null) return inner.window_ms === null;
	if (inner.at === undefined || outer.at === undefined)
		return inner.at === outer.at && inner.window_ms <= outer.window_ms;
	return inner.at <= outer.at && inner.at - inner.window_ms >= outer.at - outer.window_ms;
}
