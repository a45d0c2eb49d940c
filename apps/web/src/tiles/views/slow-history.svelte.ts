import { untrack } from "svelte";
import { ApiError } from "../../api/api-error.ts";
import type { HistoryQuery, HistoryResponse } from "../../api/history-api.ts";
import { payloadNumber, type TileSubject } from "../../charts/readout/tile-facts.ts";
import { shownFields } from "../../charts/readout/value-text.ts";
import { changes } from "../../stores/changes.svelte.ts";
import { clockRevision, liveValueOf } from "../../stores/clock/sensor-clock.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { RETRY_MS } from "../../stores/past/history-loader.ts";
import { readLiveHistory } from "../../stores/past/live-history.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { MAX_SPAN_MS, type Point, switchLevel } from "./slow-trend.ts";

const MAX_POINTS = 2_000;
/** Maximum number of a switch's samples, or else of its changes. */
const MAX_STATES = 10_000;

/** Decimation would drop a short state, so a switch with many samples is read as its changes. */
async function readStates(query: HistoryQuery): Promise<HistoryResponse> {
	const response = await readLiveHistory(query);
	return response.decimated ? readLiveHistory({ ...query, changes: true }) : response;
}

/** A slow signal's last day: its stored samples, followed by the live ones. Create it during component initialisation. */
export class SlowHistory {
	/** Oldest first. */
	points = $state.raw<readonly Point[]>([]);
	hasFailed = $state(false);
	#attempts = $state(0);

	constructor(subject: () => TileSubject) {
		const sensorId = $derived(subject().sensor.sensor_id);
		const attributeId = $derived(subject().attribute.attribute_id);
		/** Number of days since 1970. Another request is needed only when this changes. */
		const day = $derived(pulse.poll(() => Math.ceil(viewClock.end() / MAX_SPAN_MS)));
		// Reading again after a reconnection fills in the samples that were missed.
		const isConnected = $derived(session.state === "open");
		const revision = $derived(`${clockRevision(subject().sensor)} ${changes.sensors.of([sensorId])}`);

		$effect(() => {
			[this.#attempts, revision];
			if (!isConnected) return;
			const request = new AbortController();
			const { signal } = request;
			const range = { fromMs: Math.max(0, day - 2) * MAX_SPAN_MS, toMs: (day + 1) * MAX_SPAN_MS };
			const { type } = untrack(subject);
			const [field = 0] = shownFields(type);
			const isState = type.shape === "structured";
			const maxPoints = isState ? MAX_STATES : MAX_POINTS;
			let retry: ReturnType<typeof setTimeout> | undefined;
			(isState ? readStates : readLiveHistory)({ ...range, sensorId, attributeId, maxPoints, signal }).then(
				({ dt, fields, t0, v }) => {
					this.hasFailed = false;
					this.points = dt.map((ms, i): Point => {
						const value = isState ? switchLevel(v[i]) : v[i * fields.length + field];
						return [t0 + ms, typeof value === "number" ? value : Number.NaN];
					});
				},
				(error: unknown) => {
					// A new signal may not have reached the database yet.
					if (signal.aborted || [403, 404].includes(ApiError.from(error).status)) return;
					this.hasFailed = true;
					retry = setTimeout(() => this.#attempts++, RETRY_MS);
				},
			);
			return () => {
				request.abort();
				clearTimeout(retry);
			};
		});

		$effect(() => {
			pulse.tick;
			untrack(() => this.#follow(subject()));
		});
	}

	/** Appends the samples that are newer than the last point. */
	#follow({ attribute, buffer, sensor, type }: TileSubject): void {
		const last = liveValueOf(sensor, attribute);
		const [field = 0] = shownFields(type);
		const since = this.points.at(-1)?.[0] ?? 0;
		const added = (buffer?.structured ?? [])
			.filter(({ t }) => t > since)
			.map(({ t, value }): Point => [t, switchLevel(value)]);
		for (let i = buffer?.ring.indexAfter(since) ?? 0; buffer && i < buffer.ring.length; i++)
			added.push([buffer.ring.time(i), buffer.ring.value(i, field)]);
		if (last && last.atMs > (added.at(-1)?.[0] ?? since)) {
			const isState = type.shape === "structured";
			added.push([last.atMs, isState ? switchLevel(last.payload) : payloadNumber(type, last.payload, field)]);
		}
		if (added.length > 0) this.points = [...this.points, ...added];
	}
}
