import type { CallParticipant } from "@sensocto/protocol";
import { person } from "../../stores/account/me.svelte.ts";
import { remember, remembered } from "../sensing/remembered.ts";
import { hasSomethingToPlay, isSending } from "./call-need.ts";

/** Time between two attempts to join a full call, in ms. */
const RETRY_MS = 5_000;

/** Decides whether this device takes one of the call's places: only to send, or to play what others send. */
export class CallPlace {
	/** The participants as the server last listed them, also while this device is not one of them. */
	listed = $state.raw<readonly CallParticipant[]>([]);
	/** Whether the user has turned on a microphone, a camera or a screen since joining the room. */
	hasSent = $state(false);
	/** When the call was last found full, on the clock of `performance.now()`. */
	fullAt = $state<number>();
	readonly #key: string;
	#plays: boolean;

	constructor(roomId: string) {
		this.#key = `call:plays:${roomId}`;
		this.#plays = $state(remembered(this.#key) !== "off");
	}

	/** Whether this device plays the call while it sends nothing. People who sit in one place turn it off. */
	get plays(): boolean {
		return this.#plays;
	}

	set plays(isOn: boolean) {
		this.#plays = isOn;
		remember(this.#key, isOn ? "on" : "off");
	}

	/** Whether the user misses something because the call is full. */
	get isKeptOut(): boolean {
		return this.fullAt !== undefined && this.isNeeded() && (this.hasSent || this.listed.some(isSending));
	}

	get mayTry(): boolean {
		return this.fullAt === undefined || performance.now() - this.fullAt >= RETRY_MS;
	}

	/** @param others the other participants, if this device knows more than the server's list */
	isNeeded(others: readonly CallParticipant[] = this.listed): boolean {
		return this.hasSent || (this.#plays && hasSomethingToPlay(others, person.me?.id));
	}
}
