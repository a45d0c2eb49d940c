import { MINUTE_MS, SensoctoError } from "@sensocto/protocol";
import { readJoinCode } from "../../domain/rooms/join-code.ts";
import type { Room } from "../../domain/rooms/room.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { AttemptCounter, CreateAttemptCounter } from "../../infrastructure/attempt-counter.ts";
import { KeyedQueue } from "../../infrastructure/keyed-queue.ts";
import { networkOf } from "../../policy/network.ts";

/** Maximum number of wrong codes per IP address and minute. */
const MAX_GUESSES = 10;

/** Rate-limits attempts to guess room codes. */
export class CodeGuard {
	readonly #wrong: AttemptCounter;
	/** A guess is counted when its lookup ends. Parallel guesses from one network would therefore evade the limit. */
	readonly #guesses = new KeyedQueue<string>();

	constructor(counter: CreateAttemptCounter) {
		this.#wrong = counter("room codes", MAX_GUESSES, MINUTE_MS);
	}

	/**
	 * Returns the room for a code that was entered from an IP address.
	 *
	 * @throws SensoctoError `unknown_code`, or `too_many_guesses` after too many wrong codes from that address
	 */
	open(store: Pick<RoomStore, "byCode" | "loadByCode">, typed: string, address: string): Promise<Room> {
		const network = networkOf(address);
		return this.#guesses.run(network, () => this.#guess(store, typed, network));
	}

	async #guess(
		store: Pick<RoomStore, "byCode" | "loadByCode">,
		typed: string,
		network: string,
	): Promise<Room> {
		const retry_after = this.#wrong.retryAfter(network);
		if (retry_after > 0) throw new SensoctoError("too_many_guesses", { retry_after });
		const code = readJoinCode(typed);
		const room = code === null ? undefined : (store.byCode(code) ?? (await store.loadByCode(code)));
		if (room !== undefined) return room;
		this.#wrong.count(network);
		throw new SensoctoError("unknown_code", { code: typed });
	}
}
