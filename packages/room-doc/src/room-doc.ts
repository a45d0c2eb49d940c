import type {
	Annotation,
	Camera,
	MediaItem,
	Object3DItem,
	Object3DState,
	PlayerState,
} from "@sensocto/protocol";
import { proofOfRemoval, proofOfWriting, type Signer } from "./annotation-proof.ts";
import { keysOfNewMaps, writesText } from "./epochs/automerge-doc.ts";
import type { Edit } from "./epochs/late-edits.ts";
import type { DocChange } from "./epochs/take-changes.ts";
import { LostWork } from "./lost-work.ts";
import { isAnnotation, ROOM_MODEL } from "./room-model.ts";
import type {
	EphemeralRoom,
	Listed,
	ListedRecording,
	ProjectedRoom,
	RecordingEntry,
	RoomProjection,
	SharedRoom,
} from "./room-state.ts";
import type { LeaderRecord } from "./sync/leader-progress.ts";
import { type DocOptions, SyncedDoc } from "./synced-doc.ts";
import type { Difference } from "./values/differences.ts";
import { isMap, type Json, type Path } from "./values/json.ts";
import { keysOf } from "./values/renew.ts";

/** The player state types, by the key of their list in the document. */
interface Players {
	media: PlayerState;
	object_3d: Object3DState;
}

interface Items {
	media: MediaItem;
	object_3d: Object3DItem;
}

/** Whether a change writes an annotation about a sensor, even if a later change removes it. */
export const namesSensor = ({ bytes }: Pick<DocChange, "bytes">): boolean => writesText(bytes, "sensor_id");

/**
 * The shared state of a room: media playlist, scenes, annotations and ephemeral presence.
 *
 * Invariants, in addition to those of {@link SyncedDoc}:
 *
 * - Annotations are stored individually.
 * - A playlist has the same order everywhere, and keeps items that two people add concurrently.
 * - Of two concurrent updates of the player state, one wins entirely. Their fields are never mixed.
 */
export class RoomDoc extends SyncedDoc<SharedRoom, EphemeralRoom & ProjectedRoom> {
	readonly #now: () => number;
	readonly #isReadOnly: () => boolean;
	readonly #lostWork: LostWork;

	constructor(options: DocOptions) {
		super(ROOM_MODEL, options);
		this.#now = options.now;
		this.#isReadOnly = options.isReadOnly ?? (() => false);
		this.#lostWork = new LostWork(options.leaderRecord);
	}

	override get leaderRecord(): LeaderRecord {
		return { ...super.leaderRecord, ...this.#lostWork.record };
	}

	/**
	 * Makes this copy give its leader the work that the leader loses in a restore, as long as the copy is writable. This
	 * is for other servers and command-line peers. A browser's work belongs to its server, and is restored with it.
	 */
	protectFromRestores(): void {
		if (this.findLostEdits !== undefined) return;
		this.findLostEdits = (copy, leader) => (this.#isReadOnly() ? [] : this.#lostWork.compare(copy, leader));
		this.#lostWork.learnOrigins(this.state.room);
		this.subscribe((path, value) => this.#onRemoteChange(path, value), "remote");
	}

	/**
	 * Makes the deletion of an annotation final, if {@link protectFromRestores} applies. After a restore, several copies
	 * can add the same annotation again, and a deletion removes only the versions that have arrived.
	 */
	keepDeleted(annotationId: string): void {
		if (this.findLostEdits === undefined) return;
		this.#lostWork.keepDeleted(annotationId);
		this.announceRecord();
	}

	/** Only adding a missing annotation and removing one are safe. Writing an existing one could undo its deletion. */
	protected override isSafeToRepeat({ path, value }: Edit): boolean {
		if (path[0] !== "annotations" || path.length !== 2) return false;
		return this.read(path) === undefined || !isAnnotation(value);
	}

	#onRemoteChange(path: Path, value: Json | undefined): void {
		if (path[0] === "room") this.#lostWork.learnOrigins(this.state.room);
		else if (isMap(value) && !this.#isReadOnly()) {
			// The first recording arrives together with its map.
			const keys = path.length === 1 ? Object.keys(value) : path.slice(-1);
			if (keys.some((key) => this.#lostWork.isDeleted(key)))
				this.write(this.#lostWork.takeDeletions(this.state));
		}
	}

	/** Number of valid annotations. */
	get annotationCount(): number {
		return keysOf(this.state.annotations).length;
	}

	/** Adds or replaces an annotation. With a signer, it carries a `proof` of its author. */
	putAnnotation(annotation: Annotation, signer?: Signer): void {
		const proof = signer && { proof: proofOfWriting(signer.key, annotation) };
		this.set(["annotations", annotation.id], { ...annotation, ...proof } as unknown as Json);
	}

	/**
	 * Removes an annotation. With a signer, the annotation is replaced by `{removed_by, proof}` until the server has
	 * verified the proof.
	 */
	removeAnnotation(id: string, signer?: Signer): void {
		this.set(
			["annotations", id],
			signer && { removed_by: { id: signer.id, name: signer.name }, proof: proofOfRemoval(signer.key, id) },
		);
	}

	/** Whether a change of this epoch deletes an annotation, whose text then remains in the history. */
	deletesAnnotation(change: DocChange): boolean {
		return this.deletesFrom(["annotations"], change);
	}

	/** Corrects the name in an annotation if it is by this author. A concurrent removal of the annotation prevails. */
	renameAuthor(annotationId: string, { id, name }: Annotation["author"]): void {
		const author = this.state.annotations[annotationId]?.author;
		if (author?.id === id && author.name !== name)
			this.set(["annotations", annotationId, "author", "name"], name);
	}

	/** Sets several annotations in one change; undefined removes one. */
	restoreAnnotations(annotations: ReadonlyMap<string, Annotation | undefined>): void {
		this.write(
			Array.from(
				annotations,
				([id, annotation]): Difference => [["annotations", id], annotation as unknown as Json | undefined],
			),
		);
	}

	/** Returns the stored value under an annotation's id, even if it is not a valid annotation. */
	rawAnnotation(id: string): Json | undefined {
		return this.read(["annotations", id]);
	}

	/**
	 * Returns a function for each annotation that these changes created, by id. The function reads the annotation as it
	 * was first written, ignoring later changes.
	 */
	annotationsCreatedBy(changes: readonly DocChange[]): Map<string, () => Annotation | undefined> {
		const created = new Map<string, () => Annotation | undefined>();
		for (const { bytes, hash } of changes)
			for (const id of keysOfNewMaps(bytes))
				if (!created.has(id))
					created.set(id, () => {
						const value = this.read(["annotations", id], [hash]);
						return isAnnotation(value) ? value : undefined;
					});
		return created;
	}

	/** The attached recordings by id, without the removed ones. */
	get recordings(): Map<string, ListedRecording> {
		const listed = new Map<string, ListedRecording>();
		for (const [id, entry] of Object.entries(this.state.recordings ?? {}))
			if (!("is_removed" in entry)) listed.set(id, entry);
		return listed;
	}

	/** Sets the entry of an attached recording, or deletes it if undefined. */
	setRecording(id: string, entry: RecordingEntry | undefined): void {
		const value = entry as Json | undefined;
		if (this.state.recordings !== undefined) this.set(["recordings", id], value);
		else if (value !== undefined) this.set(["recordings"], { [id]: value });
	}

	/** Returns the items of a playlist in order. */
	items<L extends keyof Items>(list: L): Listed<Items[L]>[] {
		const items = Object.values<Listed<MediaItem | Object3DItem>>(this.state[list].items);
		return items.sort((a, b) => a.order - b.order || (a.id < b.id ? -1 : 1)) as Listed<Items[L]>[];
	}

	/** Appends an item to a playlist, or updates it in place. */
	putItem<L extends keyof Items>(list: L, item: Items[L]): void {
		const order = this.state[list].items[item.id]?.order ?? (this.items(list).at(-1)?.order ?? -1) + 1;
		this.set([list, "items", item.id], { ...item, order } as unknown as Json);
	}

	removeItem(list: keyof Items, id: string): void {
		this.set([list, "items", id], undefined);
	}

	/** Reorders the items. Unlisted items follow in their previous order. */
	reorder(list: keyof Items, ids: readonly string[]): void {
		const items = this.items(list);
		const places = new Map([...new Set(ids)].map((id, place) => [id, place]));
		const place = ({ id }: { id: string }): number => places.get(id) ?? places.size;
		const ordered = [...items].sort((a, b) => place(a) - place(b));
		this.write(
			ordered.flatMap(({ id, order }, index): Difference[] =>
				order === index ? [] : [[[list, "items", id, "order"], index]],
			),
		);
	}

	/** Replaces the player state atomically. Of two updates, the later one wins. */
	setPlayer<L extends keyof Players>(list: L, player: Players[L], by: string | null): void {
		const register = { ...player, updated_by: by, updated_at: this.#now() };
		this.set([list, "player"], register as unknown as Json);
	}

	/** Sets the scene's camera. Null resets it to the default. */
	look(camera: Camera | null, by: string | null): void {
		const { updated_at: _, updated_by: __, ...player } = this.state.object_3d.player;
		this.setPlayer("object_3d", { ...player, camera }, by);
	}

	/** Sets `state.room`, or removes it if undefined. Other copies accept it only from their leader. */
	project(room: RoomProjection | undefined): void {
		this.setProjection((room ?? null) as Json);
	}

	/** Publishes an ephemeral value to all peers for at most a minute. See {@link EphemeralRoom}. */
	show<K extends keyof EphemeralRoom>(
		kind: K,
		id: string,
		value: EphemeralRoom[K][string],
		lifetimeMs: number,
	): void {
		this.showValue(kind, id, value as Json, lifetimeMs);
	}

	hide(kind: keyof EphemeralRoom, id: string): void {
		this.showValue(kind, id, null, 0);
	}
}
