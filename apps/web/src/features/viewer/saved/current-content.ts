import { readViewQuery, toViewLane, type ViewContent } from "@sensocto/protocol";
import { clockHref } from "../../../stores/clock/clock-url.svelte.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";

/** Returns the lanes and the time range that a viewer has now. Unavailable signals keep their lanes. */
export function currentContent({ view }: ViewerState): ViewContent {
	const query = new URL(clockHref(), location.href).searchParams;
	const time = view.saved?.time;
	return { ...(time && { time }), ...readViewQuery(query), lanes: view.allLanes.map(toViewLane) };
}
