import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import type { Clock } from "@sensocto/supervision";
import type { Guest } from "../../policy/identity.ts";

/** Cookie that carries a guest's id and secret. */
export const GUEST_COOKIE = "sensocto_guest";

/** Whether a token says that it is a guest's. */
export const isGuest = (token: string): boolean => token.startsWith("guest:");

/** Begins every guest's id, so that it is known as one. */
const ID_PREFIX = "guest_";

/** Whether an id is a guest's. */
export const isGuestId = (id: string): boolean => id.startsWith(ID_PREFIX);

/** A guest who did nothing for this long is gone, in ms. */
export const GUEST_IDLE_MS = 7_200_000;

/** Guests at the same time. */
export const MAX_GUESTS = 10_000;

/** Secrets of one guest: one for each browser or phone. */
const MAX_KEYS = 5;

interface Entry {
	readonly guest: Guest;
	/** Hashes of the guest's secrets, the oldest first. */
	readonly keys: Buffer[];
	seen: number;
}

/**
 * People who came without an account: a name and a secret, in memory only.
 *
 * Invariants: (1) a guest ends two hours after the last sign of life; (2) at most {@link MAX_GUESTS}; a further one is
 * refused rather than that another one loses the room.
 */
export class Guests {
	readonly #clock: Clock;
	readonly #random: (bytes: number) => Buffer;
	readonly #gone: (id: string) => void;
	readonly #entries = new Map<string, Entry>();

	/** @param gone told of each guest who is gone */
	constructor(clock: Clock, gone: (id: string) => void = () => {}, random = randomBytes) {
		this.#clock = clock;
		this.#gone = gone;
		this.#random = random;
	}

	/** Number of guests. */
	get size(): number {
		return this.#entries.size;
	}

	/** Lets somebody in; undefined when there are too many. */
	welcome(name: string | undefined): { guest: Guest; secret: string } | undefined {
		this.#sweep();
		if (this.#entries.size >= MAX_GUESTS) return undefined;
		const id = `${ID_PREFIX}${this.#random(16).toString("base64url")}`;
		const guest: Guest = { kind: "guest", id, name: name ?? `Guest ${id.slice(6, 10)}` };
		this.#entries.set(id, { guest, keys: [], seen: this.#clock.now() });
		return { guest, secret: this.#newSecret(id)! };
	}

	/** A further token for a guest who is here, for another device; null when the guest is gone. */
	anotherToken(id: string): string | null {
		const secret = this.#newSecret(id);
		return secret === undefined ? null : `guest:${id}:${secret}`;
	}

	/** The guest whose id and secret these are; it counts as a sign of life. */
	find(id: string, secret: string): Guest | null {
		const entry = this.#entries.get(id);
		if (entry === undefined || this.#isOver(entry)) return null;
		const shown = hashOf(secret);
		if (!entry.keys.some((key) => timingSafeEqual(key, shown))) return null;
		entry.seen = this.#clock.now();
		return entry.guest;
	}

	/** The same by `guest:<id>:<secret>`, as programs show it. */
	byToken(token: string): Guest | null {
		const [, id = "", ...secret] = token.split(":");
		return this.find(id, secret.join(":"));
	}

	/** Records activity of a guest. Returns false if the guest has expired or left. */
	touch(id: string): boolean {
		const entry = this.#entries.get(id);
		if (entry === undefined || this.#isOver(entry)) return false;
		entry.seen = this.#clock.now();
		return true;
	}

	/** What a guest is called; undefined for who is none. */
	nameOf(id: string): string | undefined {
		return this.#entries.get(id)?.guest.name;
	}

	/** Lets a guest go, by the token that shows who it is. */
	dismiss(token: string): void {
		const guest = this.byToken(token);
		if (guest !== null) this.#remove(guest.id);
	}

	#newSecret(id: string): string | undefined {
		const entry = this.#entries.get(id);
		if (entry === undefined || this.#isOver(entry)) return undefined;
		const secret = this.#random(32).toString("base64url");
		entry.keys.push(hashOf(secret));
		if (entry.keys.length > MAX_KEYS) entry.keys.shift();
		return secret;
	}

	#isOver({ seen }: Entry): boolean {
		return this.#clock.now() - seen > GUEST_IDLE_MS;
	}

	#sweep(): void {
		for (const [id, entry] of this.#entries) if (this.#isOver(entry)) this.#remove(id);
	}

	#remove(id: string): void {
		this.#entries.delete(id);
		this.#gone(id);
	}
}

/** The secret has 256 bits of its own, so a plain hash is as good as a slow one. */
const hashOf = (secret: string): Buffer => createHash("sha256").update(secret).digest();
