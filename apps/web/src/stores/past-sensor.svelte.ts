import type { SensorSummary } from "@sensocto/protocol";
import { ApiError } from "../api/api-error.ts";
import { rest } from "../api/rest-client.ts";
import { changes } from "./changes.svelte.ts";
import { withShownNames } from "./shown-names.ts";

/** Retry delay after a failed request, in ms. */
const RETRY_MS = 5_000;

/** Returns a stored sensor, or only its past if its sharing is paused. */
export async function readSensor(id: string, signal?: AbortSignal): Promise<SensorSummary> {
	const read = async (suffix: string): Promise<SensorSummary> => {
		const path = `/api/sensors/${encodeURIComponent(id)}${suffix}`;
		return (await rest.request<{ sensor: SensorSummary }>(path, { signal })).sensor;
	};
	return read("").catch((error: unknown) => (isMissing(error) ? read("/past") : Promise.reject(error)));
}

const isMissing = (error: unknown): boolean => error instanceof ApiError && error.status === 404;

/** Loads a stored sensor that is not in the directory, because it is old or its sharing is paused. */
export class PastSensor {
	#id = $state.raw("");
	#found = $state.raw<SensorSummary | null>(null);

	/** Returns the stored sensor: null if there is none, undefined until the server responds. Reactive. */
	of(id: string): SensorSummary | null | undefined {
		return id === this.#id ? this.#found : undefined;
	}

	/** Requests a sensor, and returns a function that cancels the request. The calling effect runs again after a change. */
	ask(id: string): () => void {
		changes.sensors.of([id]);
		const abort = new AbortController();
		let timer: ReturnType<typeof setTimeout> | undefined;
		const answered = (found: SensorSummary | null): void => {
			this.#id = id;
			this.#found = found;
		};
		const read = async (): Promise<void> => {
			try {
				answered(withShownNames(await readSensor(id, abort.signal)));
			} catch (error) {
				if (abort.signal.aborted) return;
				if (isMissing(error)) answered(null);
				else timer = setTimeout(() => void read(), RETRY_MS);
			}
		};
		void read();
		return () => {
			abort.abort();
			clearTimeout(timer);
		};
	}
}
