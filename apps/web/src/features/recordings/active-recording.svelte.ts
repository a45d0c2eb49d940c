import type { Assignments } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { ApiError } from "../../api/api-error.ts";
import { type Recording, recordingApi } from "../../api/recording-api.ts";

/** The active recording, regardless of which page started it. Sessions have their own controls. */
class ActiveRecording {
	#now = $state.raw<Recording | null>(null);
	#loading: Promise<void> | undefined;
	#starting: Promise<void> | undefined;

	/** Null while nothing is being recorded. */
	get now(): Recording | null {
		return this.#now;
	}

	/** Loads the active recording from the server, because other tabs can also start, stop and delete recordings. */
	load(): Promise<void> {
		this.#loading ??= this.#read().finally(() => {
			this.#loading = undefined;
		});
		return this.#loading;
	}

	async #read(): Promise<void> {
		const before = untrack(() => this.#now);
		// Guests have no recordings, and the connection banner reports connection errors.
		const all = await recordingApi.list().catch(() => undefined);
		// A local start or stop during the request is newer than the response.
		if (all !== undefined && this.#now === before)
			this.#now = all.find(({ room_id, to }) => to === null && room_id === undefined) ?? null;
	}

	/** Starts a recording. Repeated calls before the server responds share one request. */
	begin(
		name: string,
		sensors: readonly string[],
		roomId: string | undefined,
		wearers: Assignments,
	): Promise<void> {
		this.#starting ??= recordingApi
			.begin({ name, sensors: [...sensors], follow_room: roomId, wearers })
			.then((begun) => {
				this.#now = begun;
			})
			.finally(() => {
				this.#starting = undefined;
			});
		return this.#starting;
	}

	/** Stops the recording and returns it. */
	async end(): Promise<Recording | null> {
		if (this.#now === null) return null;
		const ended = await recordingApi.change(this.#now.id, { ended: true }).catch((error: unknown) => {
			// The recording was deleted in another tab.
			if (error instanceof ApiError && error.status === 404) return null;
			throw error;
		});
		this.#now = null;
		return ended;
	}
}

/** The current user's active recording. */
export const activeRecording = new ActiveRecording();
