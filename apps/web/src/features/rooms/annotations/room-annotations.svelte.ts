import type { Channel } from "@sensocto/client";
import { type Annotation, belongsInDocument, LOBBY_ROOM_ID, withMembership } from "@sensocto/protocol";
import { SvelteMap } from "svelte/reactivity";
import { roomApi } from "../../../api/room-api.ts";
import { person as self } from "../../../stores/account/me.svelte.ts";
import { offlineWork } from "../../../stores/offline-work.svelte.ts";
import { randomUuid } from "../../../stores/random-uuid.ts";
import { session } from "../../../stores/session.svelte.ts";
import type { StorageState } from "../document/document-store.ts";
import type { RoomDocument } from "../document/room-document.ts";
import { throttleLatest } from "../throttle-latest.ts";
import { RoomMemberIds } from "./room-member-ids.svelte.ts";

/** The fields of an {@link Annotation} that the user provides. */
type NewAnnotation = Pick<Annotation, "type" | "at" | "data" | "sensor_id" | "audience">;

/** Annotation state read from the room document. */
interface Shared {
	readonly annotations: readonly Annotation[];
	/** Whether the server has stored all changes. */
	readonly isSaved: boolean;
	readonly storageState: StorageState;
}

/** The document loads this long after the first samples, in ms, so that the tiles are drawn first. */
const AFTER_SAMPLES_MS = 500;

/** Maximum time to wait for samples before loading the document, in ms. A room may have no live sensor. */
const MAX_WAIT_MS = 3_000;

/** Shortest interval between reloads of the list that sensor changes cause, in ms. */
const RELOAD_MS = 500;

/**
 * A room's annotations.
 *
 * They are read from and written to the room document, which also works offline. The REST API is used until the
 * document is loaded, if it is unavailable, and for private annotations and those about a sensor.
 */
export class RoomAnnotations {
	readonly #roomId: string;
	readonly #mayWrite: () => boolean;
	/** Undefined in the lobby, which has no members. */
	readonly #members: RoomMemberIds | undefined;
	/** Annotations as listed by the server. */
	readonly #listed = new SvelteMap<string, Annotation>();
	#isListed = $state(false);
	#shared = $state.raw<Shared | undefined>(undefined);
	#document: RoomDocument | undefined;
	#isOpening = false;
	#isOpen = false;
	/** The channel events that have arrived during each pending request for the list, and may be missing from it. */
	readonly #updates = new Set<(() => unknown)[]>();
	readonly #reloads = throttleLatest<void>(RELOAD_MS, () => this.#isOpen && void this.read());

	/**
	 * @param channel the room's channel
	 * @param mayWrite returns whether the current user can write; without that permission, changes would stay in this
	 * tab
	 */
	constructor(roomId: string, channel: Channel, mayWrite: () => boolean) {
		this.#roomId = roomId;
		this.#mayWrite = mayWrite;
		this.#members = roomId === LOBBY_ROOM_ID ? undefined : new RoomMemberIds(roomId, channel);
		// Reload on every join: annotations may have been added or deleted while disconnected.
		channel.on("room_state", () => void this.read());
		// Annotations about a sensor become visible and invisible with that sensor.
		for (const event of ["sensor_added", "sensor_removed"]) channel.on(event, () => this.#reloads.put());
		channel.on("annotation_added", (payload) => {
			const annotation = payload as Annotation;
			this.#apply(() => this.#listed.set(annotation.id, annotation));
			void this.#members?.load();
		});
		channel.on("annotation_removed", (payload) =>
			this.#apply(() => this.#listed.delete((payload as { id: string }).id)),
		);
	}

	values(): Iterable<Annotation> {
		const isMember = (id: string): boolean => this.#members?.mayInclude(id) ?? true;
		return Array.from(this.#all(), (note) => withMembership(note, isMember));
	}

	#all(): Iterable<Annotation> {
		// Without write access, prefer the server's list. The document may contain local changes that were never synced.
		const shared = this.#mayWrite() || !this.#isListed ? this.#shared : undefined;
		if (shared === undefined) return this.#listed.values();
		return [...shared.annotations, ...[...this.#listed.values()].filter((note) => !belongsInDocument(note))];
	}

	/** Whether the server has stored all annotations; undefined if annotations only appear once they are stored. */
	get isSaved(): boolean | undefined {
		return this.#mayWrite() ? this.#shared?.isSaved : undefined;
	}

	/** Whether this browser has stored all annotations; undefined without a document. */
	get storageState(): StorageState | undefined {
		return this.#shared?.storageState;
	}

	/** Allows the room document to be opened. Returns a function that closes it. */
	open(): () => void {
		this.#isOpen = true;
		return () => {
			this.#isOpen = false;
			this.#close();
		};
	}

	async add(noted: NewAnnotation): Promise<void> {
		const document = this.#written;
		if (document === undefined || !belongsInDocument(noted)) await roomApi.annotate(this.#roomId, noted);
		else
			document.put({
				...noted,
				id: randomUuid(),
				created_at: new Date(session.serverNow()).toISOString(),
			});
	}

	async remove(id: string): Promise<void> {
		const listed = this.#listed.get(id);
		if (this.#written === undefined || (listed !== undefined && !belongsInDocument(listed)))
			await roomApi.removeAnnotation(this.#roomId, id);
		else this.#written.remove(id);
	}

	/** Loads the annotations from the server, then switches to the document. */
	async read(): Promise<void> {
		const updates: (() => unknown)[] = [];
		this.#updates.add(updates);
		// If the request fails, keep the current list. The next join retries.
		const read = await roomApi.annotations(this.#roomId).catch(() => undefined);
		this.#updates.delete(updates);
		if (read !== undefined) {
			this.#isListed = true;
			this.#listed.clear();
			for (const annotation of read) this.#listed.set(annotation.id, annotation);
			for (const update of updates) update();
			if (read.length > 0) void this.#members?.load();
		}
		// The lobby's document stays on the server.
		if (this.#roomId !== LOBBY_ROOM_ID) await this.#openDocument();
	}

	/**
	 * The document to write annotations to. Undefined unless the user can write and the displayed annotations come from
	 * it.
	 */
	get #written(): RoomDocument | undefined {
		return this.#mayWrite() && this.#shared !== undefined && this.#document?.canWrite
			? this.#document
			: undefined;
	}

	#apply(update: () => unknown): void {
		update();
		for (const pending of this.#updates) pending.push(update);
	}

	async #openDocument(): Promise<void> {
		if (this.#isOpening || this.#document !== undefined) return;
		this.#isOpening = true;
		try {
			await afterFirstSamples();
			const { RoomDocument } = await import("../document/room-document.ts");
			if (self.me === undefined || !this.#isOpen) return;
			const document = await RoomDocument.open(this.#roomId, self.me.id, {
				changed: () => this.#update(),
				refused: () => this.#close(),
			});
			this.#document = document;
			if (this.#isOpen) this.#update();
			else this.#close();
		} catch {
			// Fall back to the REST API while the server is reachable. The next join retries.
		} finally {
			this.#isOpening = false;
		}
	}

	#close(): void {
		this.#document?.close();
		this.#document = undefined;
		this.#shared = undefined;
		offlineWork.offer(undefined);
	}

	#update(): void {
		const document = this.#document;
		if (document === undefined) return;
		// Until the document has caught up, the server's list is newer.
		if (this.#shared === undefined && this.#isListed && !document.isCurrent) return;
		// Another browser can send an annotation about a sensor directly.
		const annotations = Object.values(document.annotations).filter(({ sensor_id }) => sensor_id === null);
		this.#shared = { annotations, isSaved: document.isSaved, storageState: document.storageState };
		offlineWork.offer(this.#mayWrite() ? "You can still add annotations." : undefined);
	}
}

/** Waits for the room's first samples. The document's WebAssembly is four times the size of everything they need. */
function afterFirstSamples(): Promise<void> {
	return new Promise((resolve) => {
		const finish = (delayMs: number): void => {
			unsubscribe();
			clearTimeout(timer);
			setTimeout(resolve, delayMs);
		};
		const unsubscribe = session.viewer.onBatch(() => finish(AFTER_SAMPLES_MS));
		const timer = setTimeout(finish, MAX_WAIT_MS, 0);
	});
}
