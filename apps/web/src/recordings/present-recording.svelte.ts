import { untrack } from "svelte";
import { ApiError } from "../api/api-error.ts";
import { type Recording, recordingApi } from "../api/recording-api.ts";

/** The recording that goes on, wherever on these pages it was begun. */
class PresentRecording {
	#now = $state.raw<Recording | null>(null);
	#asked: Promise<void> | undefined;
	#beginning: Promise<void> | undefined;

	/** Null while nothing is being recorded. */
	get now(): Recording | null {
		return this.#now;
	}

	/** Asks the server which one goes on: other pages begin, end and remove them too. */
	load(): Promise<void> {
		this.#asked ??= this.#read().finally(() => {
			this.#asked = undefined;
		});
		return this.#asked;
	}

	async #read(): Promise<void> {
		const before = untrack(() => this.#now);
		// Guests have none; without a connection the page says so itself.
		const all = await recordingApi.list().catch(() => undefined);
		// What was begun or ended here meanwhile is newer than the answer.
		if (all !== undefined && this.#now === before) this.#now = all.find(({ to }) => to === null) ?? null;
	}

	/** Begins one; asked again before the server has answered, it is still the same. */
	begin(name: string, sensors: readonly string[]): Promise<void> {
		this.#beginning ??= recordingApi
			.begin({ name, sensors: [...sensors] })
			.then((begun) => {
				this.#now = begun;
			})
			.finally(() => {
				this.#beginning = undefined;
			});
		return this.#beginning;
	}

	/** Ends it; answers what was recorded. */
	async end(): Promise<Recording | null> {
		if (this.#now === null) return null;
		const ended = await recordingApi.change(this.#now.id, { ended: true }).catch((error: unknown) => {
			// It was removed on another page: there is nothing left to end.
			if (error instanceof ApiError && error.status === 404) return null;
			throw error;
		});
		this.#now = null;
		return ended;
	}
}

/** The one recording of the person at this page that goes on. */
export const presentRecording = new PresentRecording();
