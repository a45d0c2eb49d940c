import { LIMITS, SensoctoError } from "@sensocto/protocol";
import type { StoredTimes } from "../../domain/reading/stored-times.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { type GuestHoldings, mayLinkDevice } from "../../policy/device-links.ts";
import { type Identity, withoutAdminRole } from "../../policy/identity.ts";
import { may, readableRanges, seesEverything } from "../../policy/may.ts";
import type { SensorResource } from "../../policy/resources.ts";
import { hasUnsharedPractice } from "../../policy/restricted.ts";
import type { AuditAction, AuditLog } from "../../storage/audit/audit-log.ts";
import { credentialOf } from "../credentials.ts";
import type { GuestUserStore } from "../guests/guest-user-store.ts";
import type { Guests } from "../guests/guests.ts";
import type { TokenStore } from "../tokens/token-store.ts";

/** Lifetime of a link, in ms. */
const LIFETIME_MS = 600_000;
/** How far a device's clock may be behind, in ms, before its first samples count as older than their sharing. */
const CLOCK_TOLERANCE_MS = 60_000;

/** Maximum number of events that a guest is shown. */
const MAX_EVENTS = 50;

const PURPOSE = "device_link";
const CREATED = "create a device link";
const USED = "use a device link";

export interface Claims {
	readonly roomId: string;
	readonly hostId: string;
	/** Whether the sign-in is unrestricted. */
	readonly hasFullAccess?: boolean;
}

/** A link that was created or used. */
export interface DeviceLinkEvent {
	readonly at: Date;
	readonly action: "created" | "used";
	readonly host: string;
}

/** Dependencies of {@link DeviceLinks}. */
export interface DeviceLinksContext {
	readonly audit: Pick<AuditLog, "write">;
	readonly database: DatabaseRef;
	readonly endRevoked: () => Promise<void>;
	readonly guests: Pick<Guests, "entries">;
	readonly guestStore: Pick<GuestUserStore, "replaceDevices">;
	readonly identityOf: (personId: string) => Identity;
	readonly ownership: Pick<Ownership, "ownedBy" | "resource">;
	readonly storedTimes: Pick<StoredTimes, "hasSamples">;
	readonly store: Pick<RoomStore, "find" | "of" | "resource">;
	readonly tokens: Pick<TokenStore, "issue" | "redeem" | "verify">;
}

/**
 * Links with which a host signs a remembered guest in on a new device.
 *
 * Invariants:
 * 1. A link reveals nothing that its host cannot read anyway. This is checked when it is created and again when it is used.
 * 2. Using a link signs out all other devices. A host who opens it therefore sees nothing that the guest does later.
 * 3. A link is written to the audit log, where the guest can see it, before it is returned or takes effect.
 * 4. The sign-in is restricted to the link's room, unless a server admin has asked for full access.
 */
export class DeviceLinks {
	readonly #context: DeviceLinksContext;

	constructor(context: DeviceLinksContext) {
		this.#context = context;
	}

	/** Creates a link's secret and revokes the guest's earlier links. @throws SensoctoError `device_link_denied` */
	async create(
		who: Identity,
		guestId: string,
		claims: Claims,
	): Promise<{ secret: string; expiresAtMs: number }> {
		const { database, tokens } = this.#context;
		if (!(await this.#allows(who, guestId, claims))) throw new SensoctoError("device_link_denied");
		const { kysely } = database.get();
		await kysely.deleteFrom("tokens").where("purpose", "=", PURPOSE).where("subject", "=", guestId).execute();
		await this.#record(who, CREATED, guestId, claims);
		const needsNoAdmin = await this.#allows(withoutAdminRole(who), guestId, claims);
		// The stand-in for the local user of open mode has no session.
		const parent = who.kind === "user" && who.sessionId === "" ? null : credentialOf(who, () => needsNoAdmin);
		return tokens.issue({ purpose: PURPOSE, subject: guestId, claims, parent, ttlMs: LIFETIME_MS });
	}

	/** Uses a link, and returns the new device's token. @throws SensoctoError `invalid_device_link` */
	async use(secret: string, userAgent: string | undefined): Promise<{ token: string; roomId: string }> {
		const { endRevoked, guestStore, identityOf, tokens } = this.#context;
		const link = await tokens.verify(secret, PURPOSE);
		if (link === undefined) throw new SensoctoError("invalid_device_link");
		const claims = link.claims as Claims;
		const host = identityOf(claims.hostId);
		const isAllowed = await this.#allows(host, link.subject, claims);
		// Of concurrent requests, only one redeems the link.
		if ((await tokens.redeem(secret, PURPOSE)) === undefined || !isAllowed)
			throw new SensoctoError("invalid_device_link");
		await this.#record(identityOf(link.subject), USED, link.subject, claims);
		const token = await guestStore.replaceDevices(
			link.subject,
			claims.hasFullAccess ? null : claims.roomId,
			userAgent,
		);
		await endRevoked();
		return { token, roomId: claims.roomId };
	}

	/** Returns the latest links of a guest, newest first. With `until`, later events are omitted. */
	async eventsOf(guestId: string, until?: Date): Promise<DeviceLinkEvent[]> {
		const entries = await this.#context.database
			.get()
			.kysely.selectFrom("audit_log")
			.select(["action", "actor", "at"])
			.where("entity", "=", "guests")
			.where("entity_id", "=", guestId)
			.where("action", "in", [CREATED, USED])
			.$if(until !== undefined, (query) => query.where("at", "<=", until!))
			.orderBy("at", "desc")
			.limit(MAX_EVENTS)
			.execute();
		return entries.flatMap(({ action, actor, at }, index) => {
			if (action === CREATED) return { at, action: "created", host: actor };
			// Only the newest link can be used.
			const host = entries.slice(index).find((earlier) => earlier.action === CREATED)?.actor ?? "";
			return action === USED ? { at, action: "used", host } : [];
		});
	}

	/** Returns the last use of a link, however many links were created since. */
	async lastUseOf(guestId: string): Promise<DeviceLinkEvent[]> {
		const last = await this.#context.database
			.get()
			.kysely.selectFrom("audit_log")
			.select("at")
			.where("entity", "=", "guests")
			.where("entity_id", "=", guestId)
			.where("action", "=", USED)
			.orderBy("at", "desc")
			.executeTakeFirst();
		// The database stores microseconds.
		const events = last === undefined ? [] : await this.eventsOf(guestId, new Date(last.at.getTime() + 1));
		return events.filter(({ action }) => action === "used").slice(0, 1);
	}

	async #record(
		who: Identity,
		action: string,
		guestId: string,
		{ hasFullAccess, roomId }: Claims,
	): Promise<void> {
		const entry: AuditAction = {
			action,
			entity: "guests",
			entityId: guestId,
			changes: { room_id: roomId, ...(hasFullAccess && { full_access: true }) },
		};
		if (!(await this.#context.audit.write(who, entry))) throw new SensoctoError("storage_unavailable");
	}

	async #allows(who: Identity, guestId: string, { hasFullAccess, roomId }: Claims): Promise<boolean> {
		if (hasFullAccess && !seesEverything(who)) return false;
		const { guests, store } = this.#context;
		const room = store.resource(roomId);
		if (!guests.entries.get(guestId)?.guest.isRemembered || !room.members.has(guestId)) return false;
		const all = await this.#holdingsOf(guestId);
		// The sign-in reads the sensors of a practice with pauses as the room's hosts do.
		const isShared = store.find(roomId)?.practiceGrants.has(guestId) === true;
		const sensors = all.sensors.filter((sensor) => !(isShared && hasUnsharedPractice(sensor, roomId)));
		const holdings = { ...all, sensors };
		if (!may(who, "change", room) || !mayLinkDevice(who, holdings)) return false;
		if (hasFullAccess) return true;
		for (const sensor of holdings.sensors) if (await this.#hasHiddenSamples(who, sensor)) return false;
		return true;
	}

	async #holdingsOf(id: string): Promise<GuestHoldings> {
		const { database, ownership, store } = this.#context;
		const { kysely } = database.get();
		// The table also has the rooms that the guest has left, and deleted rooms, which their owners can restore.
		const stored = await kysely
			.selectFrom("room_guests")
			.select("room_id")
			.where("guest_id", "=", id)
			.execute();
		const notes = await kysely
			.selectFrom("room_annotations")
			.select(["room_id", "audience"])
			.distinct()
			.where("author_id", "=", id)
			.execute();
		return {
			id,
			rooms: [...store.of(id), ...stored.map(({ room_id }) => store.resource(room_id))],
			sensors: ownership.ownedBy(id).map((sensorId) => ownership.resource(sensorId)),
			notes: notes.map(({ audience, room_id }) => ({
				kind: "note",
				authorId: id,
				audience,
				room: store.resource(room_id),
			})),
		};
	}

	/** Whether a sensor has stored samples that the host may not read: from a pause, or uploaded with earlier times. */
	async #hasHiddenSamples(who: Identity, sensor: SensorResource): Promise<boolean> {
		const hidden: { from: number; to: number }[] = [];
		let from = 0;
		for (const range of readableRanges(who, sensor, 0)) {
			hidden.push({ from, to: range.from - (from === 0 && range.to === Infinity ? CLOCK_TOLERANCE_MS : 1) });
			from = range.to + 1;
		}
		hidden.push({ from, to: LIMITS.timestampMs });
		return this.#context.storedTimes.hasSamples(
			sensor.id,
			hidden.filter((each) => each.from <= each.to),
		);
	}
}
