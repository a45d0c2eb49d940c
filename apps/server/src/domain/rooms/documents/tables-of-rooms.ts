import { type Annotation, roomTopic } from "@sensocto/protocol";
import type { RoomProjection } from "@sensocto/room-doc";
import type { Clock } from "@sensocto/supervision";
import type { Owners } from "../../../infrastructure/cluster/owners.ts";
import type { Retries } from "../../../infrastructure/retries.ts";
import type { AnnotationRights, ListReview } from "../../../storage/documents/document-guard.ts";
import type { ListState } from "../../../storage/documents/document-messages.ts";
import { LISTS } from "../../../storage/documents/list-changes.ts";
import type { RoomTables, StoredList } from "../../../storage/documents/room-tables.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { AnnotationPermissions } from "../annotations/annotation-permissions.ts";
import type { Annotations } from "../annotations/annotations.ts";
import type { AttachedRecordings } from "../files/attached-recordings.ts";
import type { FileCopies } from "../files/file-copies.ts";
import type { RoomCall } from "../live/room-messages.ts";
import type { SavedStates } from "../live/saved-states.ts";
import { roomDetails } from "../room-resources.ts";
import type { RoomStore } from "../room-store.ts";
import { SURFACES } from "../surfaces/registry.ts";
import { reviewList, validList } from "../surfaces/review-list.ts";
import { projectRoom } from "./project-room.ts";
import { surfaceOf } from "./shared-list.ts";

interface Services {
	readonly attached: Pick<AttachedRecordings, "check" | "follow">;
	readonly clock: Clock;
	/** Returns the name of a person who has changed it. */
	readonly newNameOf: (personId: string) => string | undefined;
	readonly owners: Owners;
	readonly ownership: Pick<Ownership, "resource">;
	readonly retries: Pick<Retries, "run">;
}

/** Reads and writes shared room state in the tables `room_states` and `room_annotations`. */
export class TablesOfRooms implements RoomTables {
	readonly #annotations: Annotations;
	readonly #savedStates: SavedStates;
	readonly #permissions: AnnotationPermissions;
	readonly #copies: Pick<FileCopies, "listed">;
	readonly #store: Pick<RoomStore, "change" | "find" | "onChange">;
	readonly #live: Services;

	constructor(
		annotations: Annotations,
		permissions: AnnotationPermissions,
		savedStates: SavedStates,
		copies: Pick<FileCopies, "listed">,
		store: Pick<RoomStore, "change" | "find" | "onChange">,
		live: Services,
	) {
		this.#annotations = annotations;
		this.#savedStates = savedStates;
		this.#permissions = permissions;
		this.#copies = copies;
		this.#store = store;
		this.#live = live;
	}

	async read(roomId: string): Promise<{ lists: StoredList[]; annotations: Annotation[] }> {
		const states = await this.#savedStates.read(roomId);
		const lists = LISTS.map((list) => {
			const { item_id = null, items = [], player } = (states[surfaceOf(list)] ?? {}) as Partial<StoredList>;
			return { list, items, item_id, ...(player !== undefined && { player }) };
		});
		return { lists, annotations: await this.#annotations.all(roomId) };
	}

	projection(roomId: string): RoomProjection | undefined {
		const room = this.#store.find(roomId);
		return room && projectRoom(room, this.#live.ownership);
	}

	watch(roomId: string, listener: () => void): () => void {
		return this.#store.onChange(({ id }) => id === roomId && listener());
	}

	removedAnnotations(roomId: string): Promise<string[]> {
		return this.#annotations.removedIds(roomId);
	}

	annotationRights(roomId: string): AnnotationRights {
		return this.#permissions.rightsIn(roomId);
	}

	newName(roomId: string, personId: string): string | undefined {
		const room = this.#store.find(roomId);
		// Another server can write any author's id, and must not learn the name of a person who is not in the room.
		if (!room?.members.has(personId) || !room.offers("editing")) return undefined;
		return this.#live.newNameOf(personId);
	}

	async listReview(roomId: string): Promise<ListReview> {
		const { clock, owners } = this.#live;
		const topic = roomTopic(roomId);
		// Control is free while the room is not live.
		const controllers = (
			(await owners.find(topic)) === undefined
				? {}
				: await owners.call(topic, { kind: "controllers" } satisfies RoomCall).catch(() => undefined)
		) as Readonly<Record<string, string | null>> | undefined;
		return (before, after, personId) => {
			const [room, name] = [this.#store.find(roomId), surfaceOf(before.list)];
			// The channel also refuses requests while the room's server is unreachable.
			if (room === undefined || controllers === undefined) return before;
			const surface = { isOn: SURFACES[name]!.isOn(room), controllerId: controllers[name] ?? null };
			return reviewList(before, after, { clock, personId, surface });
		};
	}

	validList(state: ListState): ListState {
		return validList(state, this.#live.clock);
	}

	storeName(roomId: string, text: string): void {
		const { data: name } = roomDetails.shape.name.safeParse(text);
		if (name === undefined) return;
		void this.#live.retries.run(`rename room ${roomId}`, async () => {
			const room = this.#store.find(roomId);
			if (room !== undefined && name !== room.details.name) await this.#store.change(room, { name });
		});
	}

	followRecordings(roomId: string, hasRecordings: boolean): void {
		if (hasRecordings) this.#live.attached.follow(roomId);
		else this.#live.attached.check(roomId);
	}

	storeList(roomId: string, { item_id, items, list, player }: StoredList): void {
		this.#savedStates.keep(roomId, surfaceOf(list), () => ({ items, item_id, player }));
		this.#copies.listed(roomId, items);
	}

	storeAnnotation(roomId: string, id: string, annotation: Annotation | null): Promise<boolean> {
		return this.#annotations.follow(roomId, id, annotation);
	}
}
