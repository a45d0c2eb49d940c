import { documentTopic, type PresentPerson } from "@sensocto/protocol";
import type { Clock, Scope } from "@sensocto/supervision";
import type { Bus } from "../../../infrastructure/cluster/bus.ts";
import type { DocumentContent, DocumentMessage } from "../../../storage/documents/document-messages.ts";
import type { DocumentRegistry } from "../../../storage/documents/document-registry.ts";
import { LISTS, storedList } from "../../../storage/documents/list-changes.ts";
import type { SavedStates } from "../live/saved-states.ts";
import { type ListSurface, SharedList, surfaceOf } from "./shared-list.ts";

/**
 * Interval for publishing presence to other servers, in ms. It is less than half the time after which they expire it.
 */
const PRESENCE_INTERVAL_MS = 20_000;

/** Dependencies of {@link RoomDocument}. */
export interface RoomDocumentContext {
	readonly bus: Bus;
	readonly clock: Clock;
	readonly documents: Pick<DocumentRegistry, "call" | "has" | "isInUse" | "callIfRunning">;
	readonly savedStates: Pick<SavedStates, "read">;
}

/** Connects the surfaces of a live room to the room's document. */
export class RoomDocument {
	readonly #roomId: string;
	readonly #context: RoomDocumentContext;
	readonly #lists = new Map<string, SharedList>();
	#exists = false;

	constructor(roomId: string, context: RoomDocumentContext) {
		this.#roomId = roomId;
		this.#context = context;
	}

	/** Returns the saved states of the named surfaces: from the document if it contains them, otherwise from the tables. */
	async read(surfaces: readonly string[]): Promise<Readonly<Record<string, object>>> {
		const { documents, savedStates } = this.#context;
		this.#exists = await documents.has(this.#roomId);
		if (!this.#exists) return await savedStates.read(this.#roomId);
		const { lists } = (await documents.call(this.#roomId, { kind: "read" })) as DocumentContent;
		const states = Object.fromEntries(lists.map((state) => [surfaceOf(state.list), storedList(state)]));
		if (surfaces.every((name) => name in states)) return states;
		const stored = await savedStates.read(this.#roomId).catch((error: unknown) => {
			// During a database outage, the room opens without its other states if no playlist would be lost.
			if (LISTS.every((list) => surfaceOf(list) in states)) return {};
			throw error;
		});
		return { ...stored, ...states };
	}

	/** Starts synchronising the surfaces with the document. */
	follow(surfaces: ReadonlyMap<string, object>, scope: Scope): void {
		const { clock, documents } = this.#context;
		for (const list of LISTS) {
			const surface = surfaces.get(surfaceOf(list)) as ListSurface | undefined;
			if (surface === undefined) continue;
			this.#lists.set(
				surfaceOf(list),
				new SharedList(surface, (call) => documents.call(this.#roomId, call), clock),
			);
		}
		this.#listen((message) => {
			if (message.kind === "list") this.#lists.get(surfaceOf(message.state.list))?.received(message.state);
		}, scope);
	}

	/**
	 * Exchanges presence with the other servers that share the room.
	 *
	 * This also keeps the document in use, and thus connected to its leader. The timer starts only if the document
	 * exists or publishes a message, so a room without a document has no timer.
	 */
	exchangePresence(
		here: () => readonly PresentPerson[],
		met: (people: readonly PresentPerson[]) => void,
		scope: Scope,
	): void {
		const { documents } = this.#context;
		let isShowing = false;
		const show = (): void => {
			if (isShowing) return;
			isShowing = true;
			scope.every(PRESENCE_INTERVAL_MS, async () => {
				// While the database is down, other servers temporarily miss these people.
				await documents.call(this.#roomId, { kind: "show people", people: here() }).catch(() => {});
			});
		};
		if (this.#exists) show();
		this.#listen((message) => {
			show();
			if (message.kind === "people") met(message.people);
		}, scope);
	}

	/** Publishes a presence change. `here` is called only if the room has a document. */
	async publishPresence(here: () => readonly PresentPerson[]): Promise<void> {
		if (!(await this.#hasDocument())) return;
		await this.#context.documents.callIfRunning(this.#roomId, { kind: "show people", people: here() });
	}

	/** Writes a local change of a surface to the document. Returns false if no document contains the surface. */
	async changed(surface: string, by: string | null): Promise<boolean> {
		const list = this.#lists.get(surface);
		if (list === undefined) return false;
		const hasDocument = await this.#hasDocument();
		if (hasDocument) await list.changed(by);
		else list.skip();
		return hasDocument;
	}

	#listen(take: (message: DocumentMessage) => void, scope: Scope): void {
		const receive = scope.bind((message: object) => take(message as DocumentMessage));
		scope.defer(this.#context.bus.subscribe(documentTopic(this.#roomId), receive));
	}

	async #hasDocument(): Promise<boolean> {
		this.#exists ||= await this.#context.documents.isInUse(this.#roomId);
		return this.#exists;
	}
}
