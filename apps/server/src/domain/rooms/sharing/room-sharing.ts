import { type RoomAudience, SensoctoError } from "@sensocto/protocol";
import { isActive, type Sharing } from "../../../policy/grants.ts";
import { actorOf, type Identity, pairingOf, personOf } from "../../../policy/identity.ts";
import { may, mayConsent } from "../../../policy/may.ts";
import { needsConsent, termsOf, withinShown } from "../../../policy/sharing.ts";
import { IMPORTER } from "../../../storage/history/staging/staged-samples.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import type { Memberships } from "../memberships.ts";
import type { Room } from "../room.ts";
import type { RoomRows } from "../room-rows.ts";
import type { RoomStore } from "../room-store.ts";
import { newSharing } from "./grant-changes.ts";
import type { CommonEvent, Consent, GrantEvent } from "./grant-events.ts";
import type { GrantStore } from "./grant-store.ts";
import type { Phones } from "./practice/phones.ts";
import type { PracticeEvent } from "./practice/practice-events.ts";
import type { PracticeSharing } from "./practice/practice-sharing.ts";
import type { Upload } from "./practice/upload-grants.ts";
import type { SensorStep, SharingStep } from "./sharing-step.ts";

/** An owner's changes to how a sensor is shared with a room. */
export interface SharingUpdate extends Consent {
	/** Consents to the room's current settings, and resumes sharing. */
	readonly agree?: true | undefined;
	readonly paused?: boolean | undefined;
}

/** Dependencies of {@link RoomSharing}. */
export interface RoomSharingContext {
	readonly grants: Pick<GrantStore, "commit" | "commitVisit">;
	readonly memberships: Pick<Memberships, "leave">;
	readonly ownership: Pick<Ownership, "reload" | "resource">;
	readonly practice: Pick<PracticeSharing, "sharersOf" | "steps">;
	readonly phones: Phones;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly rows: Pick<RoomRows, "deleted" | "grants">;
	readonly store: Pick<RoomStore, "find" | "get" | "restore">;
}

const PAUSE: CommonEvent = { kind: "pause" };
const RESUME: CommonEvent = { kind: "resume" };
const WITHDRAW: CommonEvent = { kind: "withdraw" };

const stepOf = (event: GrantEvent, roomId: string, sensorId: string): SensorStep => ({
	of: "sensor",
	roomId,
	sensorId,
	events: [event],
});

/**
 * Turns each request into the steps of one transaction. Only a caller who may share a sensor gives consent for it.
 *
 * A {@link CommonEvent} of a sensor also applies to its owner's grants of practice to that room.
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
		if (!mayConsent(who, sensor, history === "all")) {
			if (sensor.visibility !== "public") throw new SensoctoError("forbidden");
			return grants.commit([stepOf({ kind: "add public", owner: sensor.owner }, room.id, sensorId)]);
		}
		// A browser adds only its streaming sensor by itself, and never with a history.
		const isDeliberate = phones.holdsUploads(sensorId) || history !== undefined;
		if (isDeliberate && this.#isPhone(room.id, sensorId) && may(who, "change", sensor))
			return this.update(who, room.id, sensorId, { agree: true, audience, history });
		const kept = await this.#keepStop(room, sensorId);
		if (kept.length > 0) return grants.commit(kept);
		const isPrivate = sensor.visibility === "private";
		// A host may be the one who uses a restricted sign-in, so it cannot widen an audience or reveal earlier samples.
		const isRestricted = !may(who, "change", sensor);
		const changesHistory = history === "all" || (history !== undefined && [...sensor.rooms].length > 0);
		const affectsPast = isPrivate || room.sharing.get(sensorId)?.isHidden || changesHistory;
		if (affectsPast && isRestricted) throw new SensoctoError("restricted_sign_in");
		const isImported =
			!isRestricted && registry.lookup(sensorId)?.identity.connectorId === IMPORTER.connectorId;
		const first = { ...newSharing(sensor.owner, termsOf(room), true), wasStopped: isPrivate || isRestricted };
		const event: GrantEvent = {
			kind: "share",
			audience,
			first,
			history,
			isImported,
			keepsTerms: isRestricted,
		};
		await grants.commit([
			...(await this.#separatePractice(room, sensorId)),
			...this.#reveal(sensorId),
			stepOf(event, room.id, sensorId),
			...this.#resumePublic(room, sensorId),
			...(await this.#resumePractice(who, room.id, sensor.owner)),
		]);
	}

	/** Shares the time of a past practice with the practice room. The grants of that time decide which hosts read it. */
	async addPractice(room: Room, sensorId: string, upload: Upload): Promise<void> {
		const { grants, phones } = this.#context;
		await grants.commit([
			...(await this.#separatePractice(room, sensorId)),
			...phones.uploadSteps(room, sensorId, upload),
		]);
	}

	/** Adds a sensor of the platform permanently, such as a simulated one. @throws SensoctoError `room_full`, `lobby_is_open` */
	async addUnowned(room: Room, sensorId: string): Promise<void> {
		const { grants, ownership } = this.#context;
		this.#checkChangeable(room);
		if (ownership.resource(sensorId).owner !== null) return;
		await grants.commit([stepOf({ kind: "add unowned", terms: termsOf(room) }, room.id, sensorId)]);
	}

	/**
	 * Applies an owner's changes. Pausing also works in a deleted room, and after a removal from the room.
	 * @throws SensoctoError `not_in_room`, `forbidden`, `room_full`
	 */
	async update(who: Identity, roomId: string, sensorId: string, update: SharingUpdate): Promise<void> {
		await this.#context.grants.commit(await this.#update(who, roomId, sensorId, update));
	}

	/** Pauses or resumes all of a person's sensors and their practice in a room. Withdrawn sensors stay withdrawn. */
	async pauseAll(who: Identity, personId: string, roomId: string, paused: boolean): Promise<void> {
		const steps: SharingStep[] = [];
		for (const [sensorId, { isWithdrawn }] of await this.#sharingOf(personId, roomId))
			if (paused || !isWithdrawn) steps.push(...(await this.#update(who, roomId, sensorId, { paused })));
		if (paused) steps.push(...(await this.#ofPractice(PAUSE, personId, roomId)));
		else steps.push(...(await this.#resumePractice(who, roomId, personId)));
		await this.#context.grants.commit(steps);
	}

	/** Withdraws all of a person's sensors from a room, and stops sharing their practice with it. */
	async withdrawAll(personId: string, roomId: string): Promise<void> {
		await this.#withdraw(roomId, personId, [...(await this.#sharingOf(personId, roomId)).keys()]);
	}

	/** Pauses a sensor in all rooms, including deleted ones, and ends its public visibility. */
	async pauseEverywhere(sensorId: string): Promise<void> {
		const { grants, ownership } = this.#context;
		const { owner } = ownership.resource(sensorId);
		const steps = [
			...(await this.#stopPhone("pause", sensorId)),
			...(await this.#endPublic(sensorId, "pause")),
		];
		for (const roomId of await this.#roomIdsOf(sensorId))
			steps.push(stepOf(PAUSE, roomId, sensorId), ...(await this.#ofPractice(PAUSE, owner, roomId)));
		await grants.commit(steps);
	}

	/** Deletes a room's grants at the owner's request. A device that reconnects with the room's id does not share again. */
	async withdraw(roomId: string, sensorId: string): Promise<void> {
		await this.#withdraw(roomId, this.#context.ownership.resource(sensorId).owner, [sensorId]);
	}

	/** Removes a sensor from a room, and deletes its grants. The owner's stop, and a visiting sensor's terms, remain. */
	async remove(room: Room, sensorId: string): Promise<void> {
		this.#checkChangeable(room);
		if (this.#isPhone(room.id, sensorId)) return this.withdraw(room.id, sensorId);
		await this.#context.grants.commit([stepOf({ kind: "remove" }, room.id, sensorId)]);
	}

	/** Starts the visit of a device that connects with a room's id. Reconnecting neither resumes sharing nor is consent. */
	async beginVisit(room: Room, sensorId: string, shown?: RoomAudience): Promise<void> {
		const { grants, ownership } = this.#context;
		const kept = await this.#keepStop(room, sensorId);
		if (kept.length > 0) return grants.commit(kept);
		const first = newSharing(ownership.resource(sensorId).owner, withinShown(termsOf(room), shown), false);
		const visit = stepOf({ kind: "begin visit", first }, room.id, sensorId);
		const separation = room.sharing.get(sensorId)?.isPaused
			? []
			: await this.#separatePractice(room, sensorId);
		if (separation.length === 0) await grants.commitVisit(visit);
		else await grants.commit([...separation, visit]);
	}

	/** Ends a visit. The room then has no access to the sensor. */
	endVisit(room: Room, sensorId: string): Promise<void> {
		return this.#context.grants.commitVisit(stepOf({ kind: "end visit" }, room.id, sensorId));
	}

	/** Removes a member from a room, and pauses the member's permanent sensors. Visits end with the membership. */
	async removeMember(room: Room, personId: string): Promise<void> {
		const { grants, memberships } = this.#context;
		const own = [...room.sharing].filter(([, { isPermanent, owner }]) => owner === personId && isPermanent);
		// The grants close first, so that a crash cannot leave them open after the removal.
		if (personId !== room.ownerId && room.members.has(personId))
			await grants.commit(own.map(([sensorId]) => stepOf(PAUSE, room.id, sensorId)));
		await memberships.leave(room, personId, "kicked");
	}

	/** Restores a deleted room, without access to the time in which it was deleted. @throws SensoctoError `room_not_found` */
	async restoreRoom(roomId: string, ownerId: string): Promise<Room> {
		const { grants, practice, rows, store } = this.#context;
		const deleted = (await rows.deleted(ownerId)).find(({ id }) => id === roomId);
		if (deleted === undefined) throw new SensoctoError("room_not_found", { room_id: roomId });
		const event: CommonEvent = { kind: "restore room", deletedAt: deleted.deleted_at.getTime() };
		// No grant of a deleted room counts, so these take effect together, without a lock on all sensors at once.
		for (const { sensorId } of await rows.grants.read({ roomId }))
			await grants.commit([stepOf(event, roomId, sensorId)]);
		for (const personId of await practice.sharersOf(roomId))
			await grants.commit(await practice.steps(event, personId, roomId));
		return store.restore(roomId, ownerId);
	}

	/** After a caller has changed a room's settings, applies them to the caller's own sensors in that room. */
	async settingsChanged(who: Identity, room: Room): Promise<void> {
		const { grants, ownership } = this.#context;
		const steps: SharingStep[] = [];
		for (const [sensorId, { terms }] of [...room.sensors]) {
			const sensor = ownership.resource(sensorId);
			// An admin may change every sensor, but cannot consent for its owner.
			const isOwn = sensor.owner === null ? may(who, "change", sensor) : sensor.owner === personOf(who)?.id;
			if (isOwn && terms.live !== "none" && needsConsent(room, terms, sensor.owner))
				steps.push(stepOf({ kind: "agree", terms: termsOf(room) }, room.id, sensorId));
		}
		await grants.commit(steps);
	}

	async #update(
		who: Identity,
		roomId: string,
		sensorId: string,
		update: SharingUpdate,
	): Promise<SharingStep[]> {
		const { ownership, phones, store } = this.#context;
		const { agree, audience, history, paused } = update;
		const sensor = ownership.resource(sensorId);
		const widens = agree === true || paused === false || history === "all";
		if (widens && !mayConsent(who, sensor, history === "all")) throw new SensoctoError("forbidden");
		const isResuming = paused === undefined ? agree : !paused;
		const room = store.find(roomId);
		const terms = agree && room && termsOf(room);
		const steps: SharingStep[] = [];
		if (this.#isPhone(roomId, sensorId)) {
			steps.push(stepOf({ kind: "agree", audience, terms }, roomId, sensorId));
			if (agree) steps.push(...phones.visibilitySteps(sensorId, "room"));
			if (paused) steps.push(...(await this.#stopPhone("pause", sensorId)));
			if (isResuming)
				steps.push(
					...phones.resumeSteps(sensorId),
					...(await this.#ofPractice({ kind: "end stop" }, sensor.owner)),
				);
			if (history === undefined) return steps;
		}
		// Resuming also reopens a room that lost the sensor when it was private. A sensor that is still private stays hidden.
		const unhides = agree || (paused === false && may(who, "change", sensor));
		const mayResume = room !== undefined && may(who, "share", room);
		const event: GrantEvent = {
			kind: "update",
			audience,
			history,
			mayResume,
			paused,
			sensorId,
			terms,
			unhides,
		};
		if (agree) steps.push(...this.#reveal(sensorId));
		if (isResuming && room?.sharing.has(sensorId))
			steps.push(...(await this.#separatePractice(room, sensorId)));
		if (paused) steps.push(...(await this.#endPublic(sensorId, "pause", roomId)));
		steps.push(stepOf(event, roomId, sensorId));
		if (paused) steps.push(...(await this.#ofPractice(PAUSE, sensor.owner, roomId)));
		if (isResuming)
			steps.push(
				...this.#resumePublic(room, sensorId),
				...(await this.#resumePractice(who, roomId, sensor.owner)),
			);
		return steps;
	}

	async #withdraw(roomId: string, owner: string | null, sensorIds: readonly string[]): Promise<void> {
		const { grants, ownership } = this.#context;
		const steps = await this.#ofPractice(WITHDRAW, owner, roomId);
		for (const sensorId of sensorIds) {
			if (this.#isPhone(roomId, sensorId)) steps.push(...(await this.#stopPhone("withdraw", sensorId)));
			steps.push(
				...(await this.#endPublic(sensorId, "withdraw", roomId)),
				stepOf(WITHDRAW, roomId, sensorId),
			);
		}
		await grants.commit(steps);
		// The database has marked the sensors as withdrawn.
		await ownership.reload(sensorIds);
	}

	/** Returns the rooms in which a sensor has a state, including deleted ones. */
	async #roomIdsOf(sensorId: string): Promise<string[]> {
		const { ownership, rows } = this.#context;
		const loaded = Array.from(ownership.resource(sensorId).rooms, ([{ id }]) => id);
		const stored = await rows.grants.read({ sensorId });
		return [...new Set([...loaded, ...stored.map((row) => row.roomId)])];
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
	async #endPublic(
		sensorId: string,
		publicGrants: "pause" | "withdraw",
		roomId?: string,
	): Promise<SharingStep[]> {
		const { ownership, rows } = this.#context;
		const isPublic = ownership.resource(sensorId).visibility === "public";
		if (!isPublic && publicGrants === "withdraw") return [];
		if (roomId !== undefined && (await rows.grants.read({ roomId, sensorId })).length === 0) return [];
		return [
			{ of: "visibility", sensorId, change: { ...(isPublic && { visibility: "room" }), publicGrants } },
		];
	}

	/** Ends the period that the visibility `public` would not cover. It does not make the sensor public. */
	#resumePublic(room: Room | undefined, sensorId: string): SharingStep[] {
		if (room?.practiceOf !== undefined) return [];
		if (!this.#context.ownership.resource(sensorId).publicSharing?.isPaused) return [];
		return [{ of: "visibility", sensorId, change: { publicGrants: "resume" } }];
	}

	async #ofPractice(event: PracticeEvent, owner: string | null, roomId?: string): Promise<SharingStep[]> {
		return owner === null ? [] : this.#context.practice.steps(event, owner, roomId);
	}

	/** Only the person resumes their practice: not an admin, a paired phone or a sign-in with a host's link. */
	async #resumePractice(who: Identity, roomId: string, owner: string | null): Promise<SharingStep[]> {
		const person = actorOf(who);
		if (person?.id !== owner || person.restrictedTo !== undefined || pairingOf(who) !== undefined) return [];
		return this.#ofPractice(RESUME, owner, roomId);
	}

	/**
	 * Prepares a sensor for sharing with a room. A sensor is shared either with a practice room or with anyone else, so
	 * that no other grant covers practice.
	 */
	async #separatePractice(room: Room, sensorId: string): Promise<SharingStep[]> {
		if (room.practiceOf !== undefined) {
			const others = (await this.#roomIdsOf(sensorId)).filter((id) => id !== room.id);
			return [
				...(await this.#endPublic(sensorId, "pause")),
				...others.map((id) => stepOf(PAUSE, id, sensorId)),
			];
		}
		return [...this.#context.ownership.resource(sensorId).rooms]
			.filter(([other, sharing]) => other.practiceOf !== undefined && isActive(sharing))
			.map(([other]) => stepOf(PAUSE, other.id, sensorId));
	}

	/** Whether a request is about the practice of a phone, and therefore about all of that phone's sensors. */
	#isPhone(roomId: string, sensorId: string): boolean {
		const { phones, store } = this.#context;
		return store.find(roomId)?.practiceOf !== undefined && phones.sensorsOf(sensorId).length > 0;
	}

	/** Stops the phone that has this sensor, if there is one, and its person's practice in every room. */
	async #stopPhone(event: "pause" | "withdraw", sensorId: string): Promise<SharingStep[]> {
		const { ownership, phones } = this.#context;
		const steps = phones.steps(`${event} phone`, sensorId);
		if (steps.length === 0) return steps;
		for (const id of phones.sensorsOf(sensorId)) steps.push(...(await this.#endPublic(id, event)));
		return [...steps, ...(await this.#ofPractice({ kind: "stop" }, ownership.resource(sensorId).owner))];
	}

	/** A phone joins its practice room at the start of each practice, which is no consent. Returns no step without a stop. */
	async #keepStop(room: Room, sensorId: string): Promise<SharingStep[]> {
		const steps = this.#context.phones.keptStopSteps(room, sensorId);
		return steps.length === 0 ? steps : [...(await this.#separatePractice(room, sensorId)), ...steps];
	}

	#checkChangeable({ id }: Room): void {
		this.#context.store.get(id).require("sharing");
	}

	/** Lets one room see a private sensor. The other rooms stay without access. */
	#reveal(sensorId: string): SharingStep[] {
		if (this.#context.ownership.resource(sensorId).visibility !== "private") return [];
		return [{ of: "visibility", sensorId, change: { visibility: "room", keepsRoomsHidden: true } }];
	}
}
