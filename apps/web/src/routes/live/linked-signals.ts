import type {
	AttributeSummary,
	LinkEvents,
	LinkedAlarm,
	LinkedSources,
	LinkedTrack,
	Points,
	SensorSummary,
	View,
} from "@sensocto/protocol";
import { attributeLabel } from "../../charts/readout/primary-attribute.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { streams } from "../../stores/streams/live-streams.ts";
import type { StreamHandle } from "../../stores/streams/streams.ts";
import { TrackHistory } from "./track-history.ts";

interface Track {
	readonly sensorId: string;
	readonly attributeId: string;
	readonly filterOf: string | undefined;
	readonly history: TrackHistory;
	stream?: StreamHandle;
	/** The number of samples that its stream has got. */
	seq: number;
}

const SIGNAL_PATH = /^\/api\/sensors\/([^/]+)\/attributes\/([^/]+)\/(history|spectrogram)$/;

/** Safari 16.4 has no static method for this. */
const respondWith = (body: object, status = 200): Response =>
	new Response(JSON.stringify(body), { status, headers: { "content-type": "application/json" } });

let generation = 0;

/**
 * Presents one state of a link's view to the viewer: as sensors in the directory, as live streams, and as responses to its
 * requests. The server numbers the sensors of each state from 1, so they get a prefix here.
 */
export class LinkedSignals {
	readonly view: View;
	readonly suspended: number;
	readonly #prefix = `${++generation}.`;
	readonly #tracks: readonly Track[];
	readonly #sensors = new Map<string, SensorSummary>();
	#alarms: readonly LinkedAlarm[] = [];

	constructor({ at, lanes, name, suspended, tracks, window_ms, ...sources }: LinkEvents["view"]) {
		this.suspended = suspended;
		this.#tracks = tracks.map(({ attribute_id, filter_of, sensor_id }) => ({
			sensorId: this.#prefix + sensor_id,
			attributeId: attribute_id,
			filterOf: filter_of,
			history: new TrackHistory(),
			seq: 0,
		}));
		const own = lanes.map((lane) => {
			const { title, ...signal } = this.#own(lane);
			const isFiltered = this.#find(signal.sensor_id, signal.attribute_id)!.filterOf !== undefined;
			return {
				...signal,
				...(title !== undefined && { title: isFiltered ? `${title} (filtered)` : title }),
				...(lane.overlays && { overlays: lane.overlays.map((each) => this.#own(each)) }),
			};
		});
		this.view = { name, window_ms, lanes: own, ...(at !== undefined && { at }) };
		this.describe(sources);
		// A lane outside the screen has no reader, and would miss the samples of that time.
		for (const track of this.#tracks) track.stream = streams.acquire(track.sensorId, track.attributeId);
	}

	describe({ alarms, sensors }: LinkedSources): void {
		this.#alarms = alarms.map((alarm) => this.#own(alarm));
		for (const sensor of sensors.map((each) => this.#own(each))) this.#sensors.set(sensor.sensor_id, sensor);
		this.#publish();
	}

	replace(points: LinkedTrack): void {
		const track = this.#tracks[points.track]!;
		const { buffer } = track.stream!;
		const { dt, t0 } = points.stored;
		// The buffer must have no hole, because plots prefer it to the history.
		if (!(t0 + (dt.at(-1) ?? 0) <= buffer.lastTime)) buffer.discard();
		track.history.replace(points);
		buffer.historyVersion++;
		this.#stream(track, points.live);
		this.#publish();
	}

	append({ tracks }: LinkEvents["samples"]): void {
		const { at = session.serverNow(), window_ms } = this.view;
		for (const [index, points] of Object.entries(tracks)) {
			const track = this.#tracks[Number(index)]!;
			track.history.append(points, at - window_ms!);
			this.#stream(track, points);
		}
	}

	/** Returns the response to a request of the viewer, or undefined if a link has no such data. */
	async respond(url: URL): Promise<Response | undefined> {
		if (url.pathname === "/api/me/thresholds") return respondWith({ thresholds: this.#alarms });
		const [, sensorId = "", attributeId = "", route] = SIGNAL_PATH.exec(url.pathname) ?? [];
		const track = this.#find(sensorId, attributeId);
		if (track === undefined) return undefined;
		const { history } = track;
		await history.loaded;
		if (history.hasFailed) {
			const message = "This lane cannot be computed.";
			return respondWith({ error: "invalid_expression", message }, 422);
		}
		const attribute = this.#sensors
			.get(sensorId)!
			.attributes.find((each) => each.attribute_id === attributeId)!;
		const query = url.searchParams;
		return respondWith(
			route === "history"
				? history.read(attribute, query)
				: history.spectrogram(attribute, query.get("field")),
		);
	}

	close(): void {
		for (const { stream } of this.#tracks) stream!.release();
	}

	#own<Item extends { sensor_id: string }>(item: Item): Item {
		return { ...item, sensor_id: this.#prefix + item.sensor_id };
	}

	#find(sensorId: string, attributeId: string): Track | undefined {
		return this.#tracks.find((each) => each.sensorId === sensorId && each.attributeId === attributeId);
	}

	#stream(track: Track, { dt, t0, v }: Points): void {
		const { buffer } = track.stream!;
		const known = dt.findLastIndex((ms) => t0 + ms <= buffer.lastTime + 0.01) + 1;
		const fresh = { t0, dt: dt.slice(known), v: v.slice((known * v.length) / dt.length) };
		buffer.append({ ...fresh, seq: track.seq }, false);
		track.seq += fresh.dt.length;
	}

	#publish(): void {
		const describe = ({ sensor_id }: SensorSummary, attribute: AttributeSummary): AttributeSummary => {
			const { filterOf, history } = this.#find(sensor_id, attribute.attribute_id)!;
			const label = filterOf && attributeLabel({ ...attribute, attribute_id: filterOf });
			const named = label && { display_name: `${label} (filtered)` };
			return { ...attribute, ...named, last_value: history.lastValue };
		};
		directory.replace(
			Array.from(this.#sensors.values(), (sensor) => ({
				...sensor,
				attributes: sensor.attributes.map((attribute) => describe(sensor, attribute)),
			})),
		);
	}
}
