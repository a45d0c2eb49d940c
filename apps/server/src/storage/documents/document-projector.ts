import { isDeepStrictEqual } from "node:util";
import { rootDigest } from "@sensocto/peer";
import type { RoomDoc } from "@sensocto/room-doc";
import type { Scope } from "@sensocto/supervision";
import { DEBOUNCE_MS, type DocumentMessage } from "./document-messages.ts";
import type { RoomTables } from "./room-tables.ts";

/** Dependencies of {@link DocumentProjector}. */
export interface ProjectorContext {
	readonly scope: Scope;
	readonly tables: Pick<RoomTables, "projection">;
	/** Whether this server leads the document. */
	readonly isLeader: () => boolean;
	/** Whether tickets have been issued for the document. */
	readonly isShared: () => boolean;
	readonly publish: (message: DocumentMessage) => void;
}

/** Copies a shared room's metadata, members and sensors into its document, and announces what peers may pass on. */
export class DocumentProjector {
	readonly #roomId: string;
	readonly #doc: RoomDoc;
	readonly #context: ProjectorContext;
	#isDue = false;

	constructor(roomId: string, doc: RoomDoc, context: ProjectorContext) {
		this.#roomId = roomId;
		this.#doc = doc;
		this.#context = context;
	}

	/** Projects the room after a short delay, so that a burst of changes causes one projection. */
	projectSoon(): void {
		const { isShared, scope } = this.#context;
		if (this.#isDue || !isShared()) return;
		this.#isDue = true;
		scope.after(DEBOUNCE_MS, () => {
			this.#isDue = false;
			this.project();
		});
	}

	/** Projects the room if this server leads its document. A room that is no longer shared has no projection. */
	project(): void {
		const { isLeader, isShared, tables } = this.#context;
		if (!isLeader()) return;
		const room = isShared() ? tables.projection(this.#roomId) : undefined;
		if (isDeepStrictEqual(room, this.#doc.state.room)) return;
		this.#doc.project(room);
		this.publishRoots(this.#doc.roots);
	}

	/** Must precede the frames with these roots, so that a peer can pass on every epoch that it has received. */
	publishRoots(roots: readonly Uint8Array[]): void {
		const { isShared, publish } = this.#context;
		if (!isShared()) return;
		publish({ kind: "roots", roots: [...roots, this.#doc.projectionBytes].map(rootDigest) });
	}
}
