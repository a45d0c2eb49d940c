import { SensoctoError } from "@sensocto/protocol";
import { type Identity, personOf } from "../../policy/identity.ts";
import type { Quotas } from "./quotas.ts";

/** Largest shares of a listener's capacity. They leave room for others if the open file limit is low. */
const SHARES = { person: 0.25, guests: 0.5, anonymous: 0.25, links: 0.25 };

/** Key under which all guests are counted together. */
const GUESTS = "guests";

/** Key under which the viewers of all live links are counted together, and not for the links' creators. */
const LINKS = "links";

/** One connection's place in the quota. */
export interface ConnectionSlot {
	/**
	 * Counts the connection for a caller. Once that caller has credentials, later calls have no effect.
	 * @returns the rejection, if the caller's quota is used up
	 */
	assign(who: Identity): SensoctoError | null;
	/** Frees the place. It may be called repeatedly. */
	release(): void;
}

/**
 * Counts the connections and streams of all transports on this node, so that no person can occupy them all.
 *
 * Devices may connect first and authenticate later. If there are too many such connections, the oldest is closed.
 * Rejecting the newest would let idle connections lock these devices out.
 */
export class ConnectionQuota {
	readonly #quotas: Pick<Quotas, "limitsOf">;
	readonly #maxAnonymous: number;
	readonly #counts = new Map<string, number>();
	/** Functions that close the connections without credentials, oldest first. */
	readonly #anonymous = new Map<ConnectionSlot, () => void>();

	constructor(quotas: Pick<Quotas, "limitsOf">, maxAnonymous: number) {
		this.#quotas = quotas;
		this.#maxAnonymous = maxAnonymous;
	}

	/**
	 * Returns the slot of a new connection, which counts once it is assigned.
	 * @param capacity Number of connections that the listener accepts in total.
	 * @param evict Closes the connection while it has no credentials.
	 */
	open(capacity: number, evict: () => void = () => {}): ConnectionSlot {
		let counted: readonly string[] = [];
		let isAssignable = true;
		const slot: ConnectionSlot = {
			assign: (who) => {
				if (!isAssignable) return null;
				if (who.kind === "anonymous" && !who.feedsUnowned) return this.#wait(slot, capacity, evict);
				const keys = this.#keysOf(who, capacity);
				if (keys instanceof SensoctoError) return keys;
				slot.release();
				counted = keys;
				for (const key of keys) this.#add(key, 1);
				return null;
			},
			release: () => {
				isAssignable = false;
				this.#anonymous.delete(slot);
				for (const key of counted) this.#add(key, -1);
				counted = [];
			},
		};
		return slot;
	}

	#wait(slot: ConnectionSlot, capacity: number, evict: () => void): null {
		this.#anonymous.set(slot, evict);
		if (this.#anonymous.size > Math.min(this.#maxAnonymous, Math.ceil(SHARES.anonymous * capacity))) {
			const [oldest, close] = this.#anonymous.entries().next().value!;
			oldest.release();
			close();
		}
		return null;
	}

	/** Returns the counters of a caller, or the rejection if one is full. */
	#keysOf(who: Identity, capacity: number): readonly string[] | SensoctoError {
		const [limits, person] = [this.#quotas.limitsOf(who), personOf(who)];
		const isFull = (key: string, limit: number): boolean => (this.#counts.get(key) ?? 0) >= limit;
		if (who.kind === "view" && who.linkId !== undefined) {
			const ofLinks = Math.ceil(SHARES.links * capacity);
			return isFull(LINKS, ofLinks) ? new SensoctoError("too_many_connections", { limit: ofLinks }) : [LINKS];
		}
		if (limits === null || person === null) return [];
		const limit = Math.min(limits.connections, Math.ceil(SHARES.person * capacity));
		if (isFull(person.id, limit)) return new SensoctoError("connection_quota_exceeded", { limit });
		if (person.role !== "guest") return [person.id];
		const ofGuests = Math.ceil(SHARES.guests * capacity);
		return isFull(GUESTS, ofGuests)
			? new SensoctoError("too_many_connections", { limit: ofGuests })
			: [person.id, GUESTS];
	}

	#add(key: string, change: number): void {
		const count = (this.#counts.get(key) ?? 0) + change;
		if (count === 0) this.#counts.delete(key);
		else this.#counts.set(key, count);
	}
}
