import { tabStorage } from "../api/browser-storage.ts";

/** What this device shares with a room. */
export interface RoomShare {
	readonly roomId: string;
	/** Ids of the shared sources. */
	readonly sources: readonly string[];
}

const KEY = "sensocto:sharing";

/** The key under which a tab stores its board, so that it can continue after a reload. */
export const BOARD_KEY = "sensocto:board";

/** Whether this device is sharing signals, for components that do not depend on the sensing code. */
class SharingNow {
	/** Stops sharing; undefined while nothing is shared. */
	stop = $state.raw<() => void>();
	/** Samples that the server has not stored yet. */
	pending = $state(0);
	/** Whether this tab has a board on USB or Bluetooth. */
	hasBoard = $state(tabStorage.get(BOARD_KEY) !== undefined);
	#roomId = $state<string>();
	#interrupted = $state.raw(tabStorage.getJson<RoomShare>(KEY));

	/** Whether a reload could lose samples. */
	get isSending(): boolean {
		return this.stop !== undefined || this.hasBoard;
	}

	/** The room that this device is sharing signals with. */
	get roomId(): string | undefined {
		return this.#roomId;
	}

	/** What this tab was sharing before it was reloaded, until the user shares again or declines. */
	get interrupted(): RoomShare | undefined {
		return this.#interrupted;
	}

	/** Records what is being shared with a room, so that it can be resumed after a reload. */
	setRoom(share: RoomShare | undefined): void {
		this.#roomId = share?.roomId;
		this.#interrupted = undefined;
		tabStorage.setJson(KEY, share);
	}
}

export const sharingNow = new SharingNow();
