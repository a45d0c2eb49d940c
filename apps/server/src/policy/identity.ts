import { GUEST_ID_PREFIX, type RoomAudience } from "@sensocto/protocol";

/** The caller of a connection or request. */
export type Identity = Credential & {
	/** Set if the caller's sensor ids come from the server's lists; see `SensorIdResolver.resolveForReading`. */
	readonly usesListedIds?: true;
	/** Set if an admin also reads the samples that their owners have stopped sharing; see `admins.ts`. */
	readonly ignoresStops?: true;
};

type Credential =
	/** No token: may only join sensor channels by sending a valid token with the join. */
	| {
			readonly kind: "anonymous";
			/** Set for a device in the local network, which may also feed the sensors without an owner. */
			readonly feedsUnowned?: true;
	  }
	/** Open mode: the caller is the server's admin. `localUserId` is unset until that user has been stored. */
	| { readonly kind: "open"; readonly localUserId?: string | undefined }
	/** An access token: either a personal token with its owner's permissions, or an operator token. */
	| {
			readonly kind: "token";
			readonly name: string;
			readonly person?: Person;
			/** Id of the stored token. */
			readonly tokenId?: string;
			/** The owner's {@link User.epoch}. */
			readonly epoch?: number;
			/** Set if the token was created with the permission to send commands. */
			readonly mayCommand?: true;
			/** True for the simulator and the host sensor, which run inside the server. */
			readonly isInternal?: true;
			/** Set for a paired phone, which has only the permissions of `pairing.ts`. */
			readonly pairing?: Pairing;
	  }
	/** A viewer token: may see these sensors (null for all), within the permissions of its creator. */
	| {
			readonly kind: "view";
			readonly sensors: ReadonlySet<string> | null;
			readonly person?: Person;
			/** Set for a live link, which reads only through its own grants; see `live-links.ts`. */
			readonly linkId?: string;
	  }
	| User
	| Guest;

/** What a paired phone is for: one sensor of its person in one room. */
export interface Pairing {
	readonly sensorId: string;
	readonly roomId: string;
	/** Name of the credential that paired the phone. The phone's access ends with it. */
	readonly parent: string | null;
	/** The room's settings that the phone got when it was paired. Absent if its key does not record them. */
	readonly audience?: RoomAudience | undefined;
}

/** A signed-in user. */
export interface User {
	readonly kind: "user";
	readonly id: string;
	readonly name: string;
	readonly role: "user" | "admin";
	/** The user's session. Connections opened with it close when it expires or is revoked. */
	readonly sessionId: string;
	/** Number of changes to the user's ban, role and second factor before this authentication. Default: 0. */
	readonly epoch?: number;
}

/** A person without an account. */
export interface Guest {
	readonly kind: "guest";
	readonly id: string;
	readonly name: string;
	/** Set if the guest chose to be remembered, and therefore expires after months instead of hours. */
	readonly isRemembered?: true;
	/** Number of times that a link for a new device has signed out the guest's other devices. Default: 0. */
	readonly generation?: number;
	/** The device that has authenticated. Its connections close when it is signed out. */
	readonly deviceId?: number;
	/** Id of the only room that the guest may use after signing in with a host's link; see `restricted.ts`. */
	readonly restrictedTo?: string;
}

/** A user or guest in a permission check. */
export interface Person {
	readonly id: string;
	readonly role: "user" | "admin" | "guest";
	/** See {@link Guest.restrictedTo}. */
	readonly restrictedTo?: string;
	/** Set in open mode, where the caller counts as a host of every room that has hosts. */
	readonly hostsAllRooms?: true | undefined;
}

/** Whether a person's id belongs to a guest. */
export const isGuestId = (id: string): boolean => id.startsWith(GUEST_ID_PREFIX);

export const ANONYMOUS: Identity = { kind: "anonymous" };
/** A caller on another machine that has no credential, in the default open mode. */
export const NETWORK_DEVICE: Identity = { kind: "anonymous", feedsUnowned: true };
export const OPEN: Identity = { kind: "open" };
/** The server itself, or a caller with the same unrestricted access. */
export const UNRESTRICTED: Identity = { kind: "open", ignoresStops: true };

/** Like {@link personOf}, but in open mode it returns the local user. */
export function actorOf(who: Identity): Person | null {
	if (who.kind !== "open") return personOf(who);
	return { id: who.localUserId ?? "", role: "admin", hostsAllRooms: true };
}

/** Returns the person whose permissions limit what a caller reads, or null if nothing does. */
export function readerOf(who: Identity): Person | null {
	const person = actorOf(who);
	return person?.role === "admin" && who.ignoresStops ? null : person;
}

/** Whether a caller has access only because of where it is, which ends when the server closes itself. */
export function isTrustedByLocation(who: Identity): boolean {
	return who.kind === "open" || (who.kind === "anonymous" && who.feedsUnowned === true);
}

/** Whether a caller is an admin, by role or in open mode. An operator token is not. */
export function isAdmin(who: Identity): boolean {
	return who.kind === "open" || personOf(who)?.role === "admin";
}

/** Returns an identity with which an admin reads all samples. It changes nothing for other callers. */
export function ignoringStops(who: Identity): Identity {
	return isAdmin(who) ? { ...who, ignoresStops: true } : who;
}

/** Returns an identity without its person's admin role. */
export function withoutAdminRole(who: Identity): Identity {
	if (who.kind === "user") return { ...who, role: "user" };
	return who.kind === "token" && who.person ? { ...who, person: { id: who.person.id, role: "user" } } : who;
}

/** Returns the pairing of a phone, or undefined for any other caller. */
export function pairingOf(who: Identity): Pairing | undefined {
	return who.kind === "token" ? who.pairing : undefined;
}

/** Returns an identity for which a sensor id refers to the sensor that is listed under it. */
export function withListedIds(who: Identity): Identity {
	return personOf(who) === null ? who : { ...who, usesListedIds: true };
}

/** Returns the user or guest behind an identity. Null for anonymous callers, open mode and operator tokens. */
export function personOf(who: Identity): Person | null {
	if (who.kind === "user") return who;
	if (who.kind === "guest")
		return { id: who.id, role: "guest", ...(who.restrictedTo && { restrictedTo: who.restrictedTo }) };
	return (who.kind === "token" || who.kind === "view") && who.person !== undefined ? who.person : null;
}
