import wasm from "@automerge/automerge/automerge.wasm?url";
import type { Channel } from "@sensocto/client";
import { type Annotation, documentTopic } from "@sensocto/protocol";
import { type DocChange, loadAutomerge, RoomDoc, type Signer, syncOverChannel } from "@sensocto/room-doc";
import { randomUuid } from "../../../stores/random-uuid.ts";
import { session } from "../../../stores/session.svelte.ts";
import { cachePage } from "./cache-page.ts";
import { DocumentStore, type StorageState, type StoredOptions } from "./document-store.ts";
import { PeerConnections } from "./peer-connections.ts";

/** Heartbeat interval for detecting lost messages and retrying failed writes, in ms. */
const HEARTBEAT_MS = 10_000;

interface Callbacks {
	/** Called when the document or its state changes. */
	changed(): void;
	/** Called when the server denies access to the document or no longer has it. */
	refused(): void;
}

/** The client's copy of a room document, stored in the browser and synced with the server and with peers. */
export class RoomDocument {
	readonly #doc: RoomDoc;
	readonly #store: DocumentStore | undefined;
	readonly #channel: Channel;
	#signer: Signer | undefined;
	readonly #ends: readonly (() => void)[];

	private constructor(
		doc: RoomDoc,
		store: DocumentStore | undefined,
		roomId: string,
		{ changed, refused }: Callbacks,
	) {
		this.#doc = doc;
		this.#store = store;
		this.#signer = store?.signer;
		this.#channel = session.socket.channel(documentTopic(roomId), {
			// Some browsers have WebRTC disabled.
			meets: "RTCPeerConnection" in globalThis,
			signs: true,
		});
		const neighbours = new PeerConnections(doc, this.#channel);
		const write = (changes: readonly DocChange[]): void => void store?.add(changes).then(changed);
		const beat = setInterval(() => {
			doc.beat();
			if (store?.state === "failed") write([]);
		}, HEARTBEAT_MS);
		this.#ends = [
			this.#channel.onJoin((response) => {
				this.#signer = (response as { signer?: Signer }).signer;
				if (this.#signer !== undefined) store?.storeSigner(this.#signer);
			}),
			syncOverChannel(doc, this.#channel),
			() => neighbours.close(),
			() => clearInterval(beat),
			doc.onChanges((changes) => {
				write(changes);
				// Notify in a microtask, because the document applies the changes only after this callback returns.
				queueMicrotask(changed);
			}),
			doc.onReplaced(() => store?.replace(doc.snapshot())),
			doc.onLeaderRecord(() => store?.storeLeaderRecord(doc.leaderRecord)),
			() => store?.close(),
			doc.onSaved(changed),
			// Stop syncing with peers too if the member was removed or the server has disabled documents.
			this.#channel.onRefused(({ code }) => {
				if (code === "unauthorized" || code === "no_document") refused();
			}),
		];
	}

	/**
	 * Opens the document, including any data that this user previously stored in this browser.
	 *
	 * @throws Error if the browser does not support it
	 */
	static async open(roomId: string, personId: string, callbacks: Callbacks): Promise<RoomDocument> {
		const document = await RoomDocument.#load(roomId, personId, callbacks);
		// If the server is unreachable, the join stays pending until the connection returns.
		document.#channel.join().catch(callbacks.refused);
		// Only needed for later reloads, so it is not awaited and errors are ignored.
		cachePage().catch(() => {});
		return document;
	}

	/** Sends the stored changes that the server lacks. Returns false if the server refuses them, or `signal` aborts first. */
	static async save(roomId: string, personId: string, signal: AbortSignal): Promise<boolean> {
		const { promise, resolve } = Promise.withResolvers<boolean>();
		const changed = (): void => void (document.isSaved && resolve(true));
		const refused = (): void => resolve(false);
		const document = await RoomDocument.#load(roomId, personId, { changed, refused });
		if (document.isSaved || signal.aborted) resolve(document.isSaved);
		else document.#channel.join().catch(refused);
		signal.addEventListener("abort", refused);
		return promise.finally(() => document.close());
	}

	static async #load(roomId: string, personId: string, callbacks: Callbacks): Promise<RoomDocument> {
		await loadAutomerge(wasm);
		// Without storage, as in some private windows, edits last until the tab is reloaded.
		const store = await DocumentStore.open(personId, roomId).catch(() => undefined);
		const open = (stored: StoredOptions): RoomDoc =>
			new RoomDoc({
				// Always use a new session id. With a stored id, a new change could reuse the sequence number of an earlier
				// change that was not saved in time.
				session: randomUuid().replaceAll("-", ""),
				now: () => session.serverNow(),
				...stored,
			});
		const doc = store === undefined ? open({}) : await store.read(open);
		return new RoomDocument(doc, store, roomId, callbacks);
	}

	get annotations(): Readonly<Record<string, Annotation>> {
		return this.#doc.state.annotations;
	}

	/** Whether this copy has all changes that the server has stored. */
	get isCurrent(): boolean {
		return this.#doc.isCurrent;
	}

	/** Whether the server has stored all local changes. */
	get isSaved(): boolean {
		return this.#doc.unsaved === 0;
	}

	/** Whether all changes would survive a reload without the server. */
	get storageState(): StorageState {
		return this.#store?.state ?? "failed";
	}

	/** Whether this browser has a key to sign changes. The server undoes unsigned ones. */
	get canWrite(): boolean {
		return this.#signer !== undefined;
	}

	put(note: Omit<Annotation, "author">): void {
		const { id, name } = this.#signer!;
		this.#doc.putAnnotation({ ...note, author: { id, name } }, this.#signer);
	}

	remove(id: string): void {
		this.#doc.removeAnnotation(id, this.#signer);
	}

	close(): void {
		for (const end of this.#ends) end();
		void this.#channel.leave();
	}
}
