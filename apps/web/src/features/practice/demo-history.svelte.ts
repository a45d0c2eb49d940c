import { DEMO_ROOM_ID } from "@sensocto/protocol";
import type { GuidedSession } from "@sensocto/protocol/schemas";
import { DEMO_PERSON_ID } from "../../api/demo-names.ts";
import { sessionApi } from "../../api/session-api.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { poll } from "../../stores/poll.ts";

/** Interval between requests while the demo room has no finished session, in ms. */
const POLL_MS = 3_000;

/**
 * The finished sessions of the demo room, for its host. The server creates them some seconds after its first start, so
 * this waits for them. Must be created during component initialization.
 */
export class DemoHistory {
	readonly #isHost = $derived(myRooms.hosted.some(({ id }) => id === DEMO_ROOM_ID));
	#last = $state.raw<GuidedSession>();
	#hasResponse = $state(false);

	constructor() {
		$effect(() => (this.#isHost && this.#last === undefined ? poll(this.#read, POLL_MS) : undefined));
	}

	/** Whether the first request is still pending. */
	get isLoading(): boolean {
		return this.#isHost && !this.#hasResponse;
	}

	/** The newest finished session. */
	get last(): GuidedSession | undefined {
		return this.#isHost ? this.#last : undefined;
	}

	/** The simulated person whose results are shown while the user has none. Undefined until there are results. */
	get examplePersonId(): string | undefined {
		return this.last && DEMO_PERSON_ID;
	}

	readonly #read = async (signal: AbortSignal): Promise<void> => {
		// The example is optional, and the next request tries again.
		const sessions = await sessionApi.inRoom(DEMO_ROOM_ID).catch(() => []);
		if (signal.aborted) return;
		this.#last = sessions.find(({ to }) => to !== null);
		this.#hasResponse = true;
	};
}
