import { tabStorage } from "../api/browser-storage.ts";

/** The room of a meeting. */
export interface MeetingRoom {
	readonly id: string;
	readonly name: string;
}

const KEY = "sensocto:meeting";

/** This tab's meeting, for components that do not depend on its code. */
class CallNow {
	/** Whether the room's stage is on the screen. Otherwise the call is shown in a small window. */
	hasStage = $state(false);
	/** Whether anyone in the call is speaking. */
	hasSpeech = $state(false);
	/** The meeting that a reload interrupted, until the user rejoins or declines. */
	interrupted = $state.raw(tabStorage.getJson<MeetingRoom>(KEY));
	#room = $state.raw<MeetingRoom>();

	/** The room whose meeting this tab is in. */
	get room(): MeetingRoom | undefined {
		return this.#room;
	}

	/** Records the meeting, so that it can be rejoined after a reload. */
	setRoom(room: MeetingRoom | undefined): void {
		this.#room = room;
		this.interrupted = undefined;
		tabStorage.setJson(KEY, room);
	}

	/** Marks the meeting as interrupted, for a page that the browser may restore from its back/forward cache. */
	interrupt(): void {
		this.interrupted ??= this.#room;
		this.#room = undefined;
	}
}

export const callNow = new CallNow();
