import type { LinkLane, LiveLink } from "../../api/live-link-api.ts";
import { signalLabels } from "../../charts/readout/signal-labels.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { dateTimeText } from "../../text/date-text.ts";

/** Returns a lane's title, or else the names of its sensors and signals. */
export function laneName({ signals, title }: LinkLane): string {
	const names = signals.map(({ attribute_id, sensor_id }) => {
		const sensor = directory.get(sensor_id);
		if (sensor?.formula_id) return sensor.sensor_name;
		const label = signalLabels(sensor?.attributes ?? []).get(attribute_id) ?? attribute_id;
		return `${sensor?.sensor_name ?? sensor_id}: ${label}`;
	});
	return title ?? names.join(", ");
}

/** States when a link was last opened. */
export function openedText({ last_opened_at }: LiveLink): string {
	return last_opened_at === null ? "Not opened yet" : `Last opened ${dateTimeText(last_opened_at)}`;
}

/** Returns the HTML of a frame that shows a link. */
export function frameHtml(url: string, name: string): string {
	const frame = document.createElement("iframe");
	Object.assign(frame, { src: url, title: name, width: "100%", height: "480" });
	return frame.outerHTML;
}
