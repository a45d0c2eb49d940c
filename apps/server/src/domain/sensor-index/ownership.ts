import { isDeepStrictEqual } from "node:util";
import { ListenerSet } from "@sensocto/protocol";
import type { Kysely } from "kysely";
import type { Logger } from "pino";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { PendingWrites } from "../../infrastructure/pending-writes.ts";
import { SetIndex } from "../../infrastructure/set-index.ts";
import type { LinkSharing, Sharing, Wearing } from "../../policy/grants.ts";
import { type Identity, isGuestId, personOf } from "../../policy/identity.ts";
import type { SensorResource, Visibility } from "../../policy/resources.ts";
import type { RoomResource } from "../../policy/rooms.ts";
import { startsPublic } from "../../policy/senders.ts";
import type { SensorDescriptor } from "../../storage/history/write/descriptors.ts";
import type { Introduced, OwnerChange, OwnerRow, OwnerRows, ReplayLink } from "./owner-rows.ts";
import { SensorAudience } from "./sensor-audience.ts";
import { SensorIdResolver } from "./sensor-id-resolver.ts";

/** Owner and sharing state of one sensor. */
interface Owned extends SensorResource {
	owner: string | null;
	visibility: Visibility;
	readonly rooms: Map<RoomResource, Sharing>;
	publicSharing?: Sharing | undefined;
	linkSharing?: LinkSharing | undefined;
	wearers?: readonly Wearing[] | undefined;
	wasWithdrawn?: boolean;
	original?: SensorResource;
	replayed?: NonNullable<SensorResource["replayed"]>;
	/** For a replay, unsubscribes from visibility changes of the original sensor. */
	unfollow?: () => void;
	/** True while only a room or a replay refers to the id, and no device has claimed it. */
	isUnclaimed: boolean;
	/** Values for inserting the row; null once the row is known to exist. */
	introduced: Introduced | null;
	/** Primary key of the row that was last loaded. */
	rowId?: string;
}

/** Dependencies of {@link Ownership}. */
export interface OwnershipContext {
	readonly rows: OwnerRows;
	readonly log: Logger;
	/** Whether a sensor with this id is in the registry. */
	readonly isKnown: (sensorId: string) => boolean;
	/** Whether sensor ids are confidential. If so, every new sensor of a user gets a per-user id. */
	readonly areIdsSecret: boolean;
	/** Initial visibility of a sensor without a personal owner. */
	readonly unownedVisibility: Visibility;
	/**
	 * Whether other nodes use the same database. If so, the database decides which user claims an id first, and it stores
	 * the link from each replay to its original.
	 */
	readonly isShared: boolean;
}

/** The grants that are stored in a sensor's own row. */
export type OwnGrants = Pick<SensorResource, "linkSharing" | "publicSharing">;

/** Calls `write` in a transaction that also changes a sensor's grants. `load` loads the rooms' new grants. */
export type ChangeWithGrants = (
	sensorId: string,
	change: OwnerChange,
	write: (db: Kysely<Schema>) => Promise<void>,
) => Promise<{ readonly own: OwnGrants; load(): Promise<void> }>;

/**
 * Tracks the owner and visibility of each sensor, and reports their changes to its {@link SensorAudience}.
 *
 * Invariants:
 * 1. A sensor without an entry is hidden from everyone except admins and operators.
 * 2. A new sensor belongs to the user who first feeds it, and is visible to members of the rooms it is added to. A
 *    guest's sensor stays hidden after the guest is gone.
 * 3. The owner is stored before the device gets its reply, and is also passed to the history writer with the samples;
 *    see {@link accessOf}.
 * 4. A change of owner or visibility is stored before it takes effect.
 */
export class Ownership {
	/** The ids of claimed sensors whose owner is not stored yet. */
	readonly unsaved: PendingWrites<string>;
	readonly audience = new SensorAudience(this);
	readonly idResolver: SensorIdResolver;
	readonly #context: OwnershipContext;
	readonly #owned = new Map<string, Owned>();
	readonly #byOwner = new SetIndex<string, string>();
	readonly #byWearer = new SetIndex<string, string>();
	readonly #wornNow = new Set<string>();
	readonly #publicIds = new Set<string>();
	readonly #formulas = new Map<string, SensorResource>();
	readonly #formulasByAuthor = new SetIndex<string, string>();
	readonly #goneListeners = new ListenerSet<[sensorId: string]>();
	readonly #ownerListeners = new ListenerSet<[sensorId: string]>();
	readonly #wearerListeners = new ListenerSet<[sensorId: string]>();
	/** Sensor claims whose database write is still pending. They already count towards quotas. */
	readonly #claiming = new Set<{ readonly id: string; readonly owner: string }>();
	#computed: (sensorId: string) => SensorResource | undefined = () => undefined;
	#computedIdOf: ((roomId: string) => string) | undefined;
	/** Set by the rooms part, which starts later. */
	changeWithGrants: ChangeWithGrants | undefined;

	constructor(context: OwnershipContext) {
		this.#context = context;
		this.idResolver = new SensorIdResolver(this, context.areIdsSecret);
		this.unsaved = new PendingWrites({
			name: "Sensor owners",
			log: context.log,
			batchSize: 1,
			write: async (batch) => {
				for (const id of batch.keys()) await this.store(id);
			},
		});
	}

	/** Loads all owners and visibilities from the database. */
	async load(): Promise<void> {
		for (const row of await this.#context.rows.read()) this.#apply(row);
	}

	/** Reloads sensors that any node has changed. Returns the ids that have no row. */
	async reload(ids: readonly string[]): Promise<string[]> {
		const rows = await this.#context.rows.read(ids);
		for (const row of rows) {
			const { external_id: id } = row;
			// Another node has purged the sensor and reused its id since the last reload.
			if ((this.#owned.get(id)?.rowId ?? row.id) !== row.id) this.#purge(id);
			const [owner, before] = [row.owner_id ?? row.guest_id, this.resource(id).owner];
			// The history writer inserts the row of a guest's sensor without an owner. Keep the owner in memory, since it is
			// about to be stored.
			if (owner === null && this.unsaved.has(id)) continue;
			const { wearers } = this.resource(id);
			this.#apply(row);
			if (owner !== before) this.#ownerListeners.emit(id);
			this.audience.sensorChanged(id);
			if (!isDeepStrictEqual(wearers, row.wearers ?? undefined)) this.#wearerListeners.emit(id);
		}
		const found = new Set(rows.map(({ external_id }) => external_id));
		return ids.filter((id) => !found.has(id));
	}

	/** Accepts the owner and visibility that another node reports for a sensor that has no database row yet. */
	adopt(sensor: Introduced, owner: string | null, visibility: Visibility): void {
		if (this.#owned.get(sensor.id)?.isUnclaimed === false) return;
		this.#assign(sensor.id, owner, visibility).introduced = sensor;
		this.audience.sensorChanged(sensor.id);
	}

	/** Restores the owners of sensors whose first samples are still in spill files, so that no other user can claim their ids. */
	recover(sensors: Iterable<SensorDescriptor>): void {
		for (const { name, ownerId = null, provenance, sensorId: id, type, visibility = "room" } of sensors)
			if (provenance !== "derived" && (this.#owned.get(id)?.isUnclaimed ?? true)) {
				this.#assign(id, ownerId, visibility).introduced = { id, name, type, provenance };
				if (ownerId !== null && isGuestId(ownerId)) this.unsaved.mark(id);
			}
	}

	/** Returns the owner and visibility to store with a sensor's first sample. */
	accessOf(id: string): { ownerId: string | null; visibility: Visibility } {
		const sensor = this.#owned.get(id);
		// A crash can lose the link that restricts access to a replay, and another node can receive samples before the link.
		const unlinked = this.#context.isShared ? "private" : "room";
		const visibility = sensor?.original === undefined ? (sensor?.visibility ?? "room") : unlinked;
		return { ownerId: sensor?.owner ?? null, visibility };
	}

	/** Handles a sensor's eviction from the registry. An unowned sensor that was never stored or shared releases its id. */
	evicted(id: string, isStored: boolean): void {
		const sensor = this.#owned.get(id);
		if (sensor === undefined || sensor.introduced === null) return;
		if (isStored) sensor.introduced = null;
		else if (sensor.owner === null && sensor.rooms.size === 0) this.#drop(sensor);
	}

	/**
	 * Sets the function that describes server-computed sensors. It must return undefined for all other sensors.
	 *
	 * @param idOf Returns the id of the sensor that is computed for a room.
	 */
	describeComputed(
		computed: (sensorId: string) => SensorResource | undefined,
		idOf: (roomId: string) => string,
	): void {
		this.#computed = computed;
		this.#computedIdOf = idOf;
	}

	/** Returns the ids of the stored sensors that the server computes for a room. */
	computedFor(roomId: string): string[] {
		const id = this.#computedIdOf?.(roomId);
		return id !== undefined && this.#owned.has(id) ? [id] : [];
	}

	/** Adds or replaces the sensor of a formula. */
	setFormula(formula: SensorResource & { readonly owner: string }): void {
		this.#formulas.set(formula.id, formula);
		this.#formulasByAuthor.add(formula.owner, formula.id);
		this.audience.sensorChanged(formula.id);
	}

	/** Removes the sensor of a deleted formula. */
	removeFormula(id: string, authorId: string): void {
		this.#formulas.delete(id);
		this.#formulasByAuthor.delete(authorId, id);
		this.audience.sensorRemoved(id);
	}

	/** Returns the sensor ids of a person's formulas, or of all. No other list of this class has them. */
	formulaIds(authorId?: string): Iterable<string> {
		return authorId === undefined ? this.#formulas.keys() : this.#formulasByAuthor.get(authorId);
	}

	/** Returns a sensor's entry. Computed and unknown sensors have none. */
	find(id: string): SensorResource | undefined {
		return this.#owned.get(id);
	}

	/** Returns a sensor as a resource for permission checks. */
	resource(id: string): SensorResource {
		const owned = this.#computed(id) ?? this.#formulas.get(id) ?? this.#owned.get(id);
		if (owned !== undefined) return owned;
		return {
			kind: "sensor",
			id,
			owner: null,
			visibility: "private",
			rooms: [],
			isNew: !this.#context.isKnown(id),
		};
	}

	/**
	 * Assigns a new sensor to the caller that feeds it. Does nothing for a sensor that has been claimed.
	 *
	 * @param visibility The visibility under which the other nodes of a cluster first learn of a person's sensor.
	 */
	async claim(sensor: Introduced, who: Identity, visibility: Visibility = "room"): Promise<void> {
		const person = personOf(who);
		const isReserved = person === null && this.#owned.get(sensor.id)?.isUnclaimed === true;
		if (this.resource(sensor.id).isNew !== true && !isReserved) return;
		if (
			this.#context.isShared &&
			person !== null &&
			(await this.#claimInDatabase(sensor, person.id, visibility))
		)
			return;
		this.#assign(sensor.id, person?.id ?? null, this.#initialVisibility(sensor, who)).introduced = sensor;
		this.audience.sensorChanged(sensor.id);
		// The row of an unowned sensor is inserted with its first sample, so a device that only joins leaves no trace.
		if (person === null) return;
		this.unsaved.mark(sensor.id);
		try {
			// Claims are stored concurrently, because many devices join at the same time after a start.
			await this.store(sensor.id);
			this.unsaved.delete(sensor.id);
		} catch {
			// `unsaved` repeats the write, and reports it if it fails again.
		}
	}

	#initialVisibility({ provenance }: Introduced, who: Identity): Visibility {
		if (personOf(who) !== null) return "room";
		return startsPublic(who, provenance) ? "public" : this.#context.unownedVisibility;
	}

	/**
	 * Marks a sensor as a replay. For as long as it exists, it is visible only to callers who may also see the original.
	 *
	 * The link to the original is persisted only in a cluster, so the caller must delete leftover replay sensors after a
	 * restart.
	 *
	 * @param isForAll Whether all viewers of the original see the replay, or only those in rooms that it is added to.
	 * @param replayed The part of the original's history that a viewer must be allowed to read. Omit it if the owner is
	 * showing the replay to the viewers.
	 */
	async replays(
		id: string,
		originalId: string,
		isForAll: boolean,
		replayed?: SensorResource["replayed"],
	): Promise<void> {
		const sensor = this.#entry(id);
		const visibility = isForAll ? "public" : "room";
		const link: ReplayLink = { originalId, replayed };
		this.#link(sensor, link);
		if (this.#context.isShared) {
			await this.#insert(sensor);
			await this.#context.rows.setReplay(id, link, visibility);
		}
		this.#setVisibility(sensor, visibility);
		this.audience.sensorChanged(id);
	}

	/** Changes a sensor's owner (null for none) or visibility, and its grants with it. @throws SensoctoError `storage_unavailable` */
	async change(id: string, requested: OwnerChange): Promise<void> {
		const owned = this.#entry(id);
		const { isSamePerson, owner } = requested;
		const isTransfer = owned.owner !== null && owner !== undefined && owner !== owned.owner && !isSamePerson;
		// The former owner's grant to everyone ends like those to rooms.
		const change: OwnerChange =
			isTransfer && owned.visibility === "public" ? { visibility: "room", ...requested } : requested;
		const { visibility } = change;
		await this.#insert(owned);
		const write = (db?: Kysely<Schema>): Promise<void> => this.#context.rows.change(id, change, db);
		const grants = await (this.changeWithGrants?.(id, change, write) ?? write());
		Object.assign(owned, grants?.own);
		this.#assign(id, owner === undefined ? owned.owner : owner, visibility ?? owned.visibility);
		if (owner !== undefined) this.#ownerListeners.emit(id);
		this.audience.sensorChanged(id);
		await grants?.load();
	}

	/** Stores a visibility in the caller's transaction. Returns a function that applies it in memory, after the commit. */
	async storeVisibility(
		id: string,
		change: Pick<OwnerChange, "visibility">,
		grants: OwnGrants,
		db: Kysely<Schema>,
	): Promise<() => void> {
		await this.#context.rows.change(id, change, db);
		return () => {
			const owned = this.#entry(id);
			Object.assign(owned, grants);
			this.#assign(id, owned.owner, change.visibility ?? owned.visibility);
			this.audience.sensorChanged(id);
		};
	}

	/** Stores a new sensor's row now, instead of with its first sample. */
	async store(id: string): Promise<void> {
		const owned = this.#owned.get(id);
		if (owned !== undefined) await this.#insert(owned);
	}

	/** Records how a sensor is shared with a room. This changes memory only; `GrantStore` persists it. */
	share(id: string, room: RoomResource, sharing: Sharing | undefined): void {
		if (sharing !== undefined) this.#entry(id).rooms.set(room, sharing);
		else this.#owned.get(id)?.rooms.delete(room);
		this.audience.sensorChanged(id);
	}

	/** Number of sensors, including those that the registry has evicted. */
	get size(): number {
		return this.#owned.size;
	}

	/** Returns the ids of all sensors. */
	ids(): Iterable<string> {
		return this.#owned.keys();
	}

	/** Returns the ids of the sensors with the visibility `public`. */
	publicIds(): Iterable<string> {
		return this.#publicIds;
	}

	/** Returns the ids of a person's sensors. */
	ownedBy(personId: string): string[] {
		const claiming = [...this.#claiming].flatMap(({ id, owner }) => (owner === personId ? [id] : []));
		return [...new Set([...this.#byOwner.get(personId), ...claiming])];
	}

	/** Returns the ids of the sensors that were ever assigned to a person or a name. */
	wornBy(wearerId: string): string[] {
		return [...this.#byWearer.get(wearerId)];
	}

	/** Returns the ids of the sensors that have an open assignment. */
	wornNow(): ReadonlySet<string> {
		return this.#wornNow;
	}

	/** Subscribes to changes of any sensor's wearers. Returns a function that unsubscribes. */
	onWearers(listener: (sensorId: string) => void): () => void {
		return this.#wearerListeners.add(listener);
	}

	/** Clears the owner of a deleted account's sensors. The removed sensors keep their entries until they are purged. */
	release(personId: string): void {
		for (const id of [...this.#byOwner.get(personId)]) {
			const owned = this.#owned.get(id)!;
			this.#own(owned, null);
			this.#ownerListeners.emit(owned.id);
			this.audience.sensorChanged(owned.id);
		}
	}

	/** Releases the id of a purged sensor. The next device that uses the id creates a new sensor. */
	forget(id: string): void {
		if (this.#owned.has(id) && !this.#context.isKnown(id)) this.#purge(id);
	}

	#purge(id: string): void {
		const owned = this.#owned.get(id)!;
		this.#goneListeners.emit(id);
		this.#drop(owned);
	}

	#drop(sensor: Owned): void {
		const { id, unfollow } = sensor;
		unfollow?.();
		this.#own(sensor, null);
		this.#setWearers(sensor, undefined);
		this.#owned.delete(id);
		this.#publicIds.delete(id);
		this.unsaved.delete(id);
		this.audience.sensorRemoved(id);
	}

	/** Subscribes to purged sensors. Returns a function that unsubscribes. */
	onPurged(listener: (sensorId: string) => void): () => void {
		return this.#goneListeners.add(listener);
	}

	/** Subscribes to owner changes of all sensors. Returns a function that unsubscribes. */
	onOwner(listener: (sensorId: string) => void): () => void {
		return this.#ownerListeners.add(listener);
	}

	#apply(row: OwnerRow): void {
		const { external_id, guest_id, id, owner_id, public_sharing, replay, visibility } = row;
		const sensor = this.#assign(external_id, owner_id ?? guest_id, visibility);
		sensor.introduced = null;
		sensor.rowId = id;
		sensor.publicSharing = public_sharing ?? undefined;
		sensor.linkSharing = row.link_sharing ?? undefined;
		sensor.wasWithdrawn = row.was_withdrawn;
		this.#setWearers(sensor, row.wearers ?? undefined);
		if (replay !== null) this.#link(sensor, replay as ReplayLink);
	}

	#link(sensor: Owned, { originalId, replayed }: ReplayLink): void {
		if (replayed !== undefined) sensor.replayed = replayed;
		sensor.original = this.#computed(originalId) ?? this.#entry(originalId);
		sensor.unfollow?.();
		sensor.unfollow = this.audience.onChange(originalId, () => this.audience.sensorChanged(sensor.id));
	}

	/**
	 * Inserts the sensor's row unless another node has already done so, and then loads the stored row. Returns false
	 * during a database outage.
	 */
	async #claimInDatabase(sensor: Introduced, owner: string, visibility: Visibility): Promise<boolean> {
		const { id } = sensor;
		const claim = { id, owner };
		this.#claiming.add(claim);
		try {
			await this.#context.rows.claim(sensor, owner, visibility);
			await this.reload([id]);
			return true;
		} catch {
			return this.resource(id).isNew !== true;
		} finally {
			this.#claiming.delete(claim);
		}
	}

	#assign(id: string, owner: string | null, visibility: Visibility): Owned {
		const sensor = this.#entry(id);
		this.#own(sensor, owner);
		this.#setVisibility(sensor, visibility);
		sensor.isUnclaimed = false;
		return sensor;
	}

	#setVisibility(sensor: Owned, visibility: Visibility): void {
		sensor.visibility = visibility;
		// A replay can be purged while its link is being stored.
		if (visibility === "public" && this.#owned.has(sensor.id)) this.#publicIds.add(sensor.id);
		else this.#publicIds.delete(sensor.id);
	}

	#setWearers(sensor: Owned, wearers: readonly Wearing[] | undefined): void {
		for (const { wearerId } of sensor.wearers ?? []) this.#byWearer.delete(wearerId ?? "", sensor.id);
		for (const { wearerId } of wearers ?? []) if (wearerId !== null) this.#byWearer.add(wearerId, sensor.id);
		this.#wornNow[wearers?.some(({ period }) => period.until === null) ? "add" : "delete"](sensor.id);
		sensor.wearers = wearers;
	}

	#own(sensor: Owned, owner: string | null): void {
		this.idResolver.ownerChanged(sensor.id, sensor.owner, owner);
		if (sensor.owner !== null) this.#byOwner.delete(sensor.owner, sensor.id);
		if (owner !== null) this.#byOwner.add(owner, sensor.id);
		sensor.owner = owner;
	}

	#entry(id: string): Owned {
		let owned = this.#owned.get(id);
		if (owned === undefined) {
			owned = {
				kind: "sensor",
				id,
				owner: null,
				visibility: "room",
				rooms: new Map(),
				isUnclaimed: true,
				introduced: null,
			};
			this.#owned.set(id, owned);
		}
		return owned;
	}

	/** Inserts a sensor's row unless it exists. A claim never overwrites a stored owner. */
	async #insert(sensor: Owned): Promise<void> {
		if (sensor.introduced === null) return;
		await this.#context.rows.insert(sensor.introduced, sensor.owner, this.accessOf(sensor.id).visibility);
		sensor.introduced = null;
	}
}
