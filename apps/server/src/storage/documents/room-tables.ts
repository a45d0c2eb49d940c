import type { Annotation } from "@sensocto/protocol";
import type { RoomProjection } from "@sensocto/room-doc";
import type { AnnotationRights, ListReview } from "./document-guard.ts";
import type { ListState } from "./document-messages.ts";

/** A list as it is stored in the tables. */
export interface StoredList {
	readonly list: ListState["list"];
	readonly items: ListState["items"];
	readonly item_id: string | null;
	/** The playback state or the camera. Absent if an earlier version stored the list. */
	readonly player?: ListState["player"];
}

/**
 * The tables that mirror room documents for the rest of the server.
 *
 * A new document is initialised from the tables. From then on, the tables follow the document.
 */
export interface RoomTables {
	/** Returns the lists, and the annotations that are not private. */
	read(
		roomId: string,
	): Promise<{ readonly lists: readonly StoredList[]; readonly annotations: readonly Annotation[] }>;
	/** Returns the metadata, members and sensors of a room that every reader of its document may know. */
	projection(roomId: string): RoomProjection | undefined;
	/** Calls `listener` whenever the {@link projection} may have changed. Returns an unsubscribe function. */
	watch(roomId: string, listener: () => void): () => void;
	/** Returns the ids of a room's deleted annotations. */
	removedAnnotations(roomId: string): Promise<string[]>;
	annotationRights(roomId: string): AnnotationRights;
	/** Returns the name of a person who has changed it, and who may write annotations in a room. */
	newName?(roomId: string, personId: string): string | undefined;
	/** Returns the rules for list edits, given the room's current settings and controllers. Never rejects. */
	listReview(roomId: string): Promise<ListReview>;
	/** Returns a list without the items and the player state that the room channel would reject from anyone. */
	validList(state: ListState): ListState;
	/** Stores the name that the room has on its leader. */
	storeName(roomId: string, name: string): void;
	/** Reports that a document was opened, or that its attached recordings have changed. */
	followRecordings?(roomId: string, hasRecordings: boolean): void;
	storeList(roomId: string, list: StoredList): void;
	/**
	 * Stores an annotation, or deletes it if null. An annotation about a sensor is not deleted, because it outlives its
	 * entry in the document. Returns false if a peer wrote an invalid annotation.
	 */
	storeAnnotation(roomId: string, id: string, annotation: Annotation | null): Promise<boolean>;
}
