import { type RoomAudience, SensoctoError } from "@sensocto/protocol";
import { isActive, type Sharing } from "../../../policy/grants.ts";
import { actorOf, type Identity, pairingOf, personOf } from "../../../policy/identity.ts";
import { may, mayConsent } from "../../../policy/may.ts";
import { NO_CONSENT, needsConsent, termsOf, withinShown } from "../../../policy/sharing.ts";
import { IMPORTER } from "../../../storage/history/staging/staged-samples.ts";
import type { Phones, Upload } from "../../practice/phones/phones.ts";
import type { PracticeSharing } from "../../practice/practice-sharing.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensors/live/sensor-record.ts";
import type { Memberships } from "../memberships.ts";
import type { Room } from "../room.ts";
import type { RoomRows } from "../room-rows.ts";
import type { RoomStore } from "../room-store.ts";
import { comeBack, newSharing, withAllHistory, withoutAllHistory, withTerms } from "./grant-changes.ts";
import { afterEvent, type GrantEvent } from "./grant-events.ts";
import type { GrantStore } from "./grant-store.ts";

/** How much of a sensor's history a room can read. */
export type SharedHistory = "all" | "since_added";

/** What an owner agrees to when sharing a sensor. */
export interface Consent {
	readonly history?: SharedHistory | undefined;
	/** The room's settings that the owner was shown. If the room asks for more by now, the owner is asked again. */
	readonly audience?: RoomAudience | undefined;
}

/** An owner's changes to how a sensor is shared with a room. */
export interface SharingUpdate extends Consent {
	/** Consents to the room's current settings, and resumes sharing. */
	readonly agree?: true | undefined;
	readonly paused?: boolean | undefined;
}

/** Dependencies of {@link RoomSharing}. */
export interface RoomSharingContext {
	readonly grants: Pick<GrantStore, "change">;
	readonly memberships: Pick<Memberships, "leave">;
	readonly ownership: Pick<Ownership, "change" | "reload" | "resource">;
	readonly practice: Pick<PracticeSharing, "apply" | "sharersOf">;
	readonly phones: Phones;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly rows: Pick<RoomRows, "deleted" | "grants">;
	readonly store: Pick<RoomStore, "find" | "get" | "restore">;
}

const PAUSE: GrantEvent = { kind: "pause" };
const RESUME: GrantEvent = { kind: "resume" };
const WITHDRAW: GrantEvent = { kind: "withdraw" };

const RESUMED = { isPaused: false, isHidden: false } as const;

/**
 * The effect of each event on a sensor's grants. Only a caller who may share a sensor gives consent for it.
 *
 * A {@link GrantEvent} of a sensor also applies to its owner's grants of practice to that room.
 */
export class RoomSharing {
	readonly #context: RoomSharingContext;

	constructor(context: RoomSharingContext) {
		this.#context = context;
	}

	/** Adds a sensor permanently, or resumes sharing it. @throws SensoctoError `forbidden`, `room_full`, `lobby_is_open` */
	async add(who: Identity, room: Room, sensorId: string, { audience, history }: Consent = {}): Promise<void> {
		const { grants, ownership, phones, registry } = this.#context;
		this.#checkChangeable(room);
		const sensor = ownership.resource(sensorId);
		if (!mayConsent(who, sensor, history === "all"))
			// Without its owner's consent, the room loses access as soon as the sensor is no longer public.
			return grants.change(room.id, sensorId, (before) => {
				if (sensor.visibility !== "public" || before?.isPaused) throw new SensoctoError("forbidden");
				return before?.leftAt === null ? before : newSharing(sensor.owner, NO_CONSENT, true);
			});
		// A browser adds only its streaming sensor by itself, and never with a history.
		const isDeliberate = phones.holdsUploads(sensorId) || history !== undefined;
		if (isDeliberate && this.#isPhone(room.id, sensorId) && may(who, "change", sensor))
			return this.update(who, room.id, sensorId, { agree: true, audience, history });
		if (await this.#keepStop(room, sensorId)) return;
		const isPrivate = sensor.visibility === "private";
		// A host may be the one who uses a restricted sign-in, so it cannot widen an audience or reveal earlier samples.
		const isRestricted = !may(who, "change", sensor);
		const changesHistory = history === "all" || (history !== undefined && [...sensor.rooms].length > 0);
		const affectsPast = isPrivate || room.sharing.get(sensorId)?.isHidden || changesHistory;
		if (affectsPast && isRestricted) throw new SensoctoError("restricted_sign_in");
		const wasStopped = isPrivate || isRestricted;
		await this.#separatePractice(room, sensorId);
		await this.#reveal(sensorId);
		const isImported =
			!isRestricted && registry.lookup(sensorId)?.identity.connectorId === IMPORTER.connectorId;
		const share = (before: Sharing | undefined): Sharing => {
			const fresh = {
				...newSharing(sensor.owner, termsOf(room), true),
				wasStopped,
			};
			if (before === undefined || before.terms.live === "none")
				return withHistory(fresh, history ?? (isImported ? "all" : undefined));
			const terms = isActive(before) || isRestricted ? before.terms : fresh.terms;
			if (before.leftAt !== null)
				return withHistory({ ...fresh, terms, wasStopped: wasStopped || before.wasStopped }, history);
			return withHistory({ ...before, ...RESUMED, terms, isPermanent: true }, history, !isActive(before));
		};
		await grants.change(room.id, sensorId, (before) => limitedTo(share(before), audience));
		if (room.practiceOf === undefined) await this.#resumePublic(sensorId);
		await this.#resumePractice(who, room.id, sensor.owner);
	}

	/** Shares the time of a past practice with the practice room. The grants of that time decide which hosts read it. */
	async addPractice(room: Room, sensorId: string, upload: Upload): Promise<void> {
		await this.#separatePractice(room, sensorId);
		await this.#context.phones.addUpload(room, sensorId, upload);
	}

	/** Adds a sensor of the platform permanently, such as a simulated one. @throws SensoctoError `room_full`, `lobby_is_open` */
	async addUnowned(room: Room, sensorId: string): Promise<void> {
		const { grants, ownership } = this.#context;
		this.#checkChangeable(room);
		if (ownership.resource(sensorId).owner !== null) return;
		await grants.change(room.id, sensorId, (before) =>
			before?.isPermanent ? before : newSharing(null, termsOf(room), true),
		);
	}

	/**
	 * Applies an owner's changes. Pausing also works in a deleted room, and after a removal from the room.
	 * @throws SensoctoError `not_in_room`, `forbidden`, `room_full`
	 */
	async update(who: Identity, roomId: string, sensorId: string, update: SharingUpdate): Promise<void> {
		const { grants, ownership, store } = this.#context;
		const { agree, audience, history, paused } = update;
		const widens = agree === true || paused === false || history === "all";
		if (widens && !mayConsent(who, ownership.resource(sensorId), history === "all"))
			throw new SensoctoError("forbidden");
		const isResuming = paused === undefined ? agree : !paused;
		const room = store.find(roomId);
		const withConsent = (sharing: Sharing): Sharing =>
			limitedTo(agree && room ? withTerms(sharing, termsOf(room)) : sharing, audience);
		if (this.#isPhone(roomId, sensorId)) {
			if (agree || audience) await grants.change(roomId, sensorId, (before) => before && withConsent(before));
			if (agree) await this.#context.phones.setVisibility(sensorId, "room");
			if (paused) await this.#stopPhone("pause", sensorId);
			if (isResuming) await this.#context.phones.resume(sensorId);
			if (history === undefined) return;
		}
		// Resuming also reopens a room that lost the sensor when it was private. A sensor that is still private stays hidden.
		const unhides = agree || (paused === false && may(who, "change", ownership.resource(sensorId)));
		const change = (before: Sharing | undefined): Sharing => {
			if (before === undefined || (before.leftAt !== null && !before.isPaused && paused === undefined))
				throw new SensoctoError("not_in_room", { id: sensorId });
			const stops = { ...(unhides && RESUMED), ...(paused !== undefined && { isPaused: paused }) };
			const after = { ...before, ...stops };
			const resumes = (before.isPaused && !after.isPaused) || (before.isHidden && !after.isHidden);
			if (resumes && (room === undefined || !may(who, "share", room))) throw new SensoctoError("forbidden");
			return withHistory(withConsent(after), history, resumes);
		};
		if (agree) {
			// A request that is rejected must leave a private sensor private.
			change(room?.sharing.get(sensorId));
			await this.#reveal(sensorId);
		}
		if (isResuming && room?.sharing.has(sensorId)) await this.#separatePractice(room, sensorId);
		if (paused) await this.#endPublic(sensorId, "pause", roomId);
		await grants.change(roomId, sensorId, change);
		if (isResuming && room?.practiceOf === undefined) await this.#resumePublic(sensorId);
		const { owner } = ownership.resource(sensorId);
		if (isResuming) await this.#resumePractice(who, roomId, owner);
		else if (paused && owner !== null) await this.#context.practice.apply(PAUSE, roomId, owner);
	}

	/** Pauses or resumes all of a person's sensors and their practice in a room. Withdrawn sensors stay withdrawn. */
	async pauseAll(who: Identity, personId: string, roomId: string, paused: boolean): Promise<void> {
		if (paused) await this.#context.practice.apply(PAUSE, roomId, personId);
		for (const [sensorId, { isWithdrawn }] of await this.#sharingOf(personId, roomId))
			if (paused || !isWithdrawn) await this.update(who, roomId, sensorId, { paused });
		if (!paused) await this.#resumePractice(who, roomId, personId);
	}

	/** Withdraws all of a person's sensors from a room, and stops sharing their practice with it. */
	async withdrawAll(personId: string, roomId: string): Promise<void> {
		await this.#context.practice.apply(WITHDRAW, roomId, personId);
		for (const [sensorId] of await this.#sharingOf(personId, roomId)) await this.withdraw(roomId, sensorId);
	}

	/** Pauses a sensor in all rooms, including deleted ones, and ends its public visibility. */
	async pauseEverywhere(sensorId: string): Promise<void> {
		const { ownership, practice } = this.#context;
		await this.#stopPhone("pause", sensorId);
		const roomIds = await this.#pauseGrants(sensorId);
		const { owner } = ownership.resource(sensorId);
		if (owner !== null) for (const roomId of roomIds) await practice.apply(PAUSE, roomId, owner);
	}

	/** Closes all of a sensor's grants, except those to one room. Returns the ids of the rooms. */
	async #pauseGrants(sensorId: string, exceptRoomId?: string): Promise<Set<string>> {
		const { ownership, rows } = this.#context;
		const { rooms } = ownership.resource(sensorId);
		await this.#endPublic(sensorId, "pause");
		const stored = await rows.grants.read({ sensorId });
		const roomIds = new Set([...Array.from(rooms, ([{ id }]) => id), ...stored.map((row) => row.roomId)]);
		if (exceptRoomId !== undefined) roomIds.delete(exceptRoomId);
		for (const roomId of roomIds) await this.#apply(PAUSE, roomId, sensorId);
		return roomIds;
	}

	/** Deletes a room's grants at the owner's request. A device that reconnects with the room's id does not share again. */
	async withdraw(roomId: string, sensorId: string): Promise<void> {
		const { ownership, practice } = this.#context;
		if (this.#isPhone(roomId, sensorId)) await this.#stopPhone("withdraw", sensorId);
		const { owner } = ownership.resource(sensorId);
		if (owner !== null) await practice.apply(WITHDRAW, roomId, owner);
		await this.#endPublic(sensorId, "withdraw", roomId);
		await this.#apply(WITHDRAW, roomId, sensorId);
		// The database has marked the sensor as withdrawn.
		await ownership.reload([sensorId]);
	}

	/** Removes a sensor from a room, and deletes its grants. The owner's stop, and a visiting sensor's terms, remain. */
	async remove(room: Room, sensorId: string): Promise<void> {
		this.#checkChangeable(room);
		if (this.#isPhone(room.id, sensorId)) return this.withdraw(room.id, sensorId);
		await this.#context.grants.change(room.id, sensorId, (before, now) =>
			before === undefined || (before.isPermanent && isActive(before))
				? undefined
				: { ...before, grants: [], isPermanent: false, leftAt: now.serverMs },
		);
	}

	/** Starts the visit of a device that connects with a room's id. Reconnecting neither resumes sharing nor is consent. */
	async beginVisit(room: Room, sensorId: string, shown?: RoomAudience): Promise<void> {
		const { grants, ownership } = this.#context;
		if (await this.#keepStop(room, sensorId)) return;
		const first = newSharing(ownership.resource(sensorId).owner, withinShown(termsOf(room), shown), false);
		if (!room.sharing.get(sensorId)?.isPaused) await this.#separatePractice(room, sensorId);
		await grants.change(room.id, sensorId, (before, now) => (before ? comeBack(before, now) : first), true);
	}

	/** Ends a visit. The room then has no access to the sensor. */
	endVisit(room: Room, sensorId: string): Promise<void> {
		return this.#context.grants.change(
			room.id,
			sensorId,
			(before, now) =>
				before?.isPermanent === false ? { ...before, leftAt: before.leftAt ?? now.serverMs } : before,
			true,
		);
	}

	/** Removes a member from a room, and pauses the member's permanent sensors. Visits end with the membership. */
	async removeMember(room: Room, personId: string): Promise<void> {
		// The grants close first, so that a crash cannot leave them open after the removal.
		if (personId !== room.ownerId && room.members.has(personId))
			for (const [sensorId, { isPermanent, owner }] of [...room.sharing])
				if (owner === personId && isPermanent) await this.#apply(PAUSE, room.id, sensorId);
		await this.#context.memberships.leave(room, personId, "kicked");
	}

	/** Restores a deleted room, without access to the time in which it was deleted. @throws SensoctoError `room_not_found` */
	async restoreRoom(roomId: string, ownerId: string): Promise<Room> {
		const { practice, rows, store } = this.#context;
		const deleted = (await rows.deleted(ownerId)).find(({ id }) => id === roomId);
		if (deleted === undefined) throw new SensoctoError("room_not_found", { room_id: roomId });
		const event: GrantEvent = { kind: "restore room", deletedAt: deleted.deleted_at.getTime() };
		for (const { sensorId } of await rows.grants.read({ roomId })) await this.#apply(event, roomId, sensorId);
		for (const personId of await practice.sharersOf(roomId)) await practice.apply(event, roomId, personId);
		return store.restore(roomId, ownerId);
	}

	/** After a caller has changed a room's settings, applies them to the caller's own sensors in that room. */
	async settingsChanged(who: Identity, room: Room): Promise<void> {
		const { grants, ownership } = this.#context;
		for (const [sensorId, { terms }] of [...room.sensors]) {
			const sensor = ownership.resource(sensorId);
			// An admin may change every sensor, but cannot consent for its owner.
			const isOwn = sensor.owner === null ? may(who, "change", sensor) : sensor.owner === personOf(who)?.id;
			if (isOwn && terms.live !== "none" && needsConsent(room, terms, sensor.owner))
				await grants.change(room.id, sensorId, (before) => before && withTerms(before, termsOf(room)));
		}
	}

	/** Returns the state of a person's sensors that have grants or a stop in a room, which may be deleted. */
	async #sharingOf(personId: string, roomId: string): Promise<Map<string, Sharing>> {
		const { rows, store } = this.#context;
		const stored = await rows.grants.read({ owner: personId, roomId });
		const loaded = [...(store.find(roomId)?.sharing ?? [])].filter(([, { owner }]) => owner === personId);
		return new Map([...loaded, ...stored.map(({ sensorId, sharing }) => [sensorId, sharing] as const)]);
	}

	/**
	 * Applies a stop to the grant to everyone, through which a room's members would otherwise keep their access.
	 * A pause also applies to a sensor that is not public, because it may become public later.
	 *
	 * @param roomId If given, nothing changes unless the sensor is or was shared with this room.
	 */
	async #endPublic(sensorId: string, publicGrants: "pause" | "withdraw", roomId?: string): Promise<void> {
		const { ownership, rows } = this.#context;
		const isPublic = ownership.resource(sensorId).visibility === "public";
		if (!isPublic && publicGrants === "withdraw") return;
		if (roomId !== undefined && (await rows.grants.read({ roomId, sensorId })).length === 0) return;
		await ownership.change(sensorId, { ...(isPublic && { visibility: "room" }), publicGrants });
	}

	/** Ends the period that the visibility `public` would not cover. It does not make the sensor public. */
	async #resumePublic(sensorId: string): Promise<void> {
		const { ownership } = this.#context;
		if (ownership.resource(sensorId).publicSharing?.isPaused)
			await ownership.change(sensorId, { publicGrants: "resume" });
	}

	/** Only the person resumes their practice: not an admin, a paired phone or a sign-in with a host's link. */
	async #resumePractice(who: Identity, roomId: string, owner: string | null): Promise<void> {
		const person = actorOf(who);
		if (person?.id !== owner || person.restrictedTo !== undefined || pairingOf(who) !== undefined) return;
		await this.#context.practice.apply(RESUME, roomId, person.id);
	}

	/**
	 * Prepares a sensor for sharing with a room. A sensor is shared either with a practice room or with anyone else, so
	 * that no other grant covers practice.
	 */
	async #separatePractice(room: Room, sensorId: string): Promise<void> {
		if (room.practiceOf !== undefined) {
			await this.#pauseGrants(sensorId, room.id);
			return;
		}
		for (const [other, sharing] of [...this.#context.ownership.resource(sensorId).rooms])
			if (other.practiceOf !== undefined && isActive(sharing)) await this.#apply(PAUSE, other.id, sensorId);
	}

	/** Whether a request is about the practice of a phone, and therefore about all of that phone's sensors. */
	#isPhone(roomId: string, sensorId: string): boolean {
		const { phones, store } = this.#context;
		return store.find(roomId)?.practiceOf !== undefined && phones.sensorsOf(sensorId).length > 0;
	}

	async #stopPhone(event: "pause" | "withdraw", sensorId: string): Promise<void> {
		const { phones } = this.#context;
		await phones.apply(event, sensorId);
		for (const id of phones.sensorsOf(sensorId)) await this.#endPublic(id, event);
	}

	/** A phone joins its practice room at the start of each practice, which is no consent. */
	async #keepStop(room: Room, sensorId: string): Promise<boolean> {
		const isStopped = await this.#context.phones.keepStop(room, sensorId);
		if (isStopped) await this.#separatePractice(room, sensorId);
		return isStopped;
	}

	#checkChangeable({ id }: Room): void {
		this.#context.store.get(id).require("sharing");
	}

	#apply(event: GrantEvent, roomId: string, sensorId: string): Promise<void> {
		return this.#context.grants.change(
			roomId,
			sensorId,
			(before, now) => before && afterEvent(event, before, now),
		);
	}

	/** Lets one room see a private sensor. The other rooms stay without access. */
	async #reveal(sensorId: string): Promise<void> {
		const { ownership } = this.#context;
		if (ownership.resource(sensorId).visibility === "private")
			await ownership.change(sensorId, { visibility: "room", keepsRoomsHidden: true });
	}
}

/** Limits a consent, including an earlier one, to the audience that was shown. */
function limitedTo(sharing: Sharing, shown: RoomAudience | undefined): Sharing {
	return shown === undefined ? sharing : withTerms(sharing, withinShown(sharing.terms, shown));
}

/** @param resumes Whether sharing resumes in the same request, so that all history reaches up to now. */
function withHistory(sharing: Sharing, history: SharedHistory | undefined, resumes = false): Sharing {
	if (history === "all") return withAllHistory(resumes ? { ...sharing, grants: [] } : sharing);
	return history === undefined ? sharing : withoutAllHistory(sharing);
}
