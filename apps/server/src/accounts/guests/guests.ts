import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { DAY_MS, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Guest } from "../../policy/identity.ts";
import { newGuestId } from "./guest-id.ts";
import type { DeviceDetails } from "./tables.ts";

/** Cookie that contains a guest's id and secret. */
export const GUEST_COOKIE = "sensocto_guest";

/** Whether a token has the form of a guest token. */
export const isGuest = (token: string): boolean => token.startsWith("guest:");

/** A guest expires after this long without activity, in ms. */
export const GUEST_IDLE_MS = 7_200_000;

/** Default number of days without activity after which a remembered guest expires. */
export const REMEMBER_DAYS = 90;

/** Returns the name of a guest's sign-in. It changes when a link for a new device signs out the other devices. */
export const signInOf = ({ generation = 0, id }: Guest): string =>
	generation === 0 ? id : `${id}/${generation}`;

/** Maximum number of characters that are stored of a user agent. */
const MAX_USER_AGENT = 300;

/** A guest with the data that is stored. */
export interface GuestEntry {
	guest: Guest;
	/** Hashes of the guest's secrets, in the order of their eviction. */
	keys: readonly Buffer[];
	/** By key hash in hexadecimal. */
	devices: Readonly<Record<string, DeviceDetails>>;
	/** Identifies the IP network from which the guest was created. */
	readonly network: string;
	seen: number;
	/** Whether the guest is not in the database yet. */
	isNew: boolean;
}

/** Maximum number of concurrent guests, and how long they are remembered. */
export interface GuestLimits {
	readonly total: number;
	readonly perNetwork: number;
	/** Default: {@link REMEMBER_DAYS}. */
	readonly rememberDays?: number;
}

/**
 * People without an account. Authentication uses memory only, so it works during a database outage; `GuestUserStore` persists
 * the entries.
 *
 * At a limit, new guests are rejected. Existing guests are never evicted.
 */
export class Guests {
	/** Called with the id of a guest that was created or removed. */
	onChanged: ((id: string) => void) | undefined;
	readonly #clock: Clock;
	readonly #expiryClock: Pick<Clock, "now">;
	readonly #limits: GuestLimits;
	readonly #onGone: (id: string) => void;
	readonly #entries = new Map<string, GuestEntry>();

	/**
	 * @param onGone Called for each guest that leaves or expires.
	 * @param expiryClock The clock by which remembered guests are removed.
	 */
	constructor(
		clock: Clock,
		limits: GuestLimits,
		onGone: (id: string) => void = () => {},
		expiryClock: Pick<Clock, "now"> = clock,
	) {
		this.#expiryClock = expiryClock;
		this.#clock = clock;
		this.#limits = limits;
		this.#onGone = onGone;
	}

	get size(): number {
		return this.#entries.size;
	}

	get entries(): ReadonlyMap<string, GuestEntry> {
		return this.#entries;
	}

	/** Adds or updates a guest that was loaded from the database. */
	restore(stored: GuestEntry): void {
		const { id } = stored.guest;
		const entry = this.#entries.get(id);
		if (entry === undefined) return void this.#entries.set(id, stored);
		entry.seen = Math.max(entry.seen, stored.seen);
		entry.guest = stored.guest;
		entry.keys = stored.keys;
		entry.devices = stored.devices;
	}

	/**
	 * Creates a guest.
	 *
	 * @param companionIds The people whose colours the guest's colour avoids.
	 * @throws SensoctoError `too_many_guests`, `too_many_guests_here`
	 */
	create(
		name: string | undefined,
		network = "",
		companionIds: readonly string[] = [],
		userAgent?: string,
	): { guest: Guest; secret: string } {
		const { perNetwork, total } = this.#limits;
		this.removeExpired();
		let sameNetwork = 0;
		for (const entry of this.#entries.values()) if (entry.network === network) sameNetwork++;
		if (sameNetwork >= perNetwork) throw new SensoctoError("too_many_guests_here", { limit: perNetwork });
		if (this.#entries.size >= total) throw new SensoctoError("too_many_guests", { limit: total });
		const id = newGuestId(companionIds);
		const guest: Guest = { kind: "guest", id, name: name ?? `Guest ${id.slice(6, 10)}` };
		const { devices, key, secret } = this.newDevice(userAgent);
		this.#entries.set(id, { guest, keys: [key], devices, network, seen: this.#clock.now(), isNew: true });
		this.onChanged?.(id);
		return { guest, secret };
	}

	/** Generates a device's secret, and the values that are stored for it. */
	newDevice(userAgent: string | undefined): { secret: string; key: Buffer; devices: GuestEntry["devices"] } {
		const secret = randomBytes(32).toString("base64url");
		const key = hashOf(secret);
		const details: DeviceDetails = {
			user_agent: userAgent?.slice(0, MAX_USER_AGENT) ?? null,
			created_at: new Date(this.#clock.now()).toISOString(),
		};
		return { secret, key, devices: { [key.toString("hex")]: details } };
	}

	/**
	 * Checks that one more guest can be remembered. Remembered guests stay for months, so they may take only half of each
	 * limit. @throws SensoctoError `too_many_remembered`
	 */
	checkRememberLimit(id: string): void {
		const { perNetwork, total } = this.#limits;
		const network = this.#entries.get(id)?.network;
		const others = [...this.#entries.values()].filter(({ guest }) => guest.isRemembered && guest.id !== id);
		const nearby = others.filter((entry) => entry.network === network);
		if (others.length >= total / 2 || nearby.length >= perNetwork / 2)
			throw new SensoctoError("too_many_remembered");
	}

	/** Returns the devices on which a guest is signed in. */
	devicesOf(id: string): { id: number; key: Buffer; details: DeviceDetails | undefined }[] {
		const entry = this.#entries.get(id);
		if (entry === undefined) return [];
		return entry.keys.map((key) => ({
			id: deviceIdOf(key),
			key,
			details: entry.devices[key.toString("hex")],
		}));
	}

	/** Authenticates a guest, which counts as activity. */
	find(id: string, secret: string): Guest | null {
		const entry = this.#active(id);
		const hash = hashOf(secret);
		if (entry === undefined || !entry.keys.some((key) => timingSafeEqual(key, hash))) return null;
		entry.seen = this.#clock.now();
		return { ...entry.guest, deviceId: deviceIdOf(hash) };
	}

	/** Authenticates a token of the form `guest:<id>:<secret>`. */
	byToken(token: string): Guest | null {
		const [, id = "", ...secret] = token.split(":");
		return this.find(id, secret.join(":"));
	}

	/** Records activity of a guest. Returns false if the {@link signInOf sign-in} has ended. */
	touch(signIn: string, deviceId?: number): boolean {
		const entry = this.#signedIn(signIn, deviceId);
		if (entry !== undefined) entry.seen = this.#clock.now();
		return entry !== undefined;
	}

	/** Whether a {@link signInOf sign-in} is valid. The check does not count as activity. */
	isSignedIn(signIn: string, deviceId?: number): boolean {
		return this.#signedIn(signIn, deviceId) !== undefined;
	}

	nameOf(id: string): string | undefined {
		return this.#entries.get(id)?.guest.name;
	}

	/** Signs a guest out on all devices. */
	dismiss(token: string): void {
		const guest = this.byToken(token);
		if (guest !== null) this.remove(guest.id);
	}

	remove(id: string): void {
		this.#entries.delete(id);
		this.onChanged?.(id);
		this.#onGone(id);
	}

	removeExpired(): void {
		const [now, confirmed] = [this.#clock.now(), this.#expiryClock.now()];
		for (const [id, { guest }] of this.#entries)
			if (this.#active(id, guest.isRemembered ? confirmed : now) === undefined) this.remove(id);
	}

	#active(id: string, now = this.#clock.now()): GuestEntry | undefined {
		const entry = this.#entries.get(id);
		if (entry === undefined) return undefined;
		const { rememberDays = REMEMBER_DAYS } = this.#limits;
		const idleMs = entry.guest.isRemembered ? rememberDays * DAY_MS : GUEST_IDLE_MS;
		return now - entry.seen <= idleMs ? entry : undefined;
	}

	#signedIn(signIn: string, deviceId: number | undefined): GuestEntry | undefined {
		const entry = this.#active(signIn.split("/")[0]!);
		if (entry === undefined || signInOf(entry.guest) !== signIn) return undefined;
		return deviceId === undefined || entry.keys.some((key) => deviceIdOf(key) === deviceId)
			? entry
			: undefined;
	}
}

/** A device's id is the start of its key hash, so the devices of earlier versions have one too. */
const deviceIdOf = (key: Buffer): number => key.readUIntBE(0, 6);

/** Hashes a secret. It has 256 random bits, so a fast hash is sufficient. */
export const hashOf = (secret: string): Buffer => createHash("sha256").update(secret).digest();
