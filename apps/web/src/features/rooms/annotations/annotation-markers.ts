import type { Annotation, PresentPerson } from "@sensocto/protocol";
import type { PlotMarker } from "../../../stores/plot-markers.svelte.ts";
import { markedText } from "../../../text/author-text.ts";

/** Converts an annotation to a plot marker. */
export const annotationMarker = (
	{ at, author, data, id, sensor_id }: Annotation,
	token: string,
): PlotMarker => ({
	id,
	at,
	until: data.until ?? null,
	text: markedText({ author, data }),
	token,
	sensorId: sensor_id,
	isCursor: false,
});

/** Returns the markers for a room's plots: annotations and the other users' cursors. */
export function roomMarkers(
	annotations: Iterable<Annotation>,
	others: Iterable<PresentPerson>,
	tokenOf: (personId: string) => string,
): PlotMarker[] {
	return [
		...Array.from(annotations, (each) => annotationMarker(each, tokenOf(each.author.id))),
		...Array.from(others).flatMap(({ cursor, id, name }) =>
			cursor === null
				? []
				: {
						id: `cursor of ${id}`,
						at: cursor.at,
						until: null,
						text: name,
						token: tokenOf(id),
						sensorId: cursor.sensor_id,
						isCursor: true,
					},
		),
	];
}
