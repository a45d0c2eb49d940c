import { randomBytes } from "node:crypto";
import { DocumentPeers, isExpired, type PeerServices, type RoomTicket } from "@sensocto/peer";
import { documentTopic, SensoctoError } from "@sensocto/protocol";
import { type Link, type Path, RoomDoc, splitFrame } from "@sensocto/room-doc";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { Bus } from "../../infrastructure/cluster/bus.ts";
import type { Fence, Owners } from "../../infrastructure/cluster/owners.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import { SerialQueue } from "../../infrastructure/serial-queue.ts";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import { DocumentCompactor } from "./document-compactor.ts";
import { DocumentGuard, type DocumentWriter } from "./document-guard.ts";
import { DocumentLinks } from "./document-links.ts";
import type { DocumentCall, DocumentMessage, ListState } from "./document-messages.ts";
import { DocumentProjector } from "./document-projector.ts";
import { DocumentSaver } from "./document-saver.ts";
import type { DocumentStore, StoredDocument } from "./document-store.ts";
import { HealthReporter } from "./health-reporter.ts";
import { changeList, LISTS, readList, removeSources, storedList } from "./list-changes.ts";
import { Quarantine } from "./quarantine.ts";
import {
	type ListedRecordings,
	type OwnRecordings,
	projectRecordings,
	removeRecordings,
} from "./recording-changes.ts";
import type { RoomTables } from "./room-tables.ts";
import { SharedPresence } from "./shared-presence.ts";
import { TableMirror } from "./table-mirror.ts";

const CONFLICTING = "a peer's document conflicts with the local copy";
const TOO_OLD = "refused a peer whose protocol is too old; upgrade Sensocto there";

/**
 * Interval for sending peers the document's heads (the hashes of its latest changes), in ms. This lets peers recover
 * from lost messages.
 */
const HEARTBEAT_MS = 10_000;

/** Interval for checking the synchronisation with the leader, in ms. */
const HEALTH_MS = 1_000;

/** Idle time after which the worker stops, in ms. */
const IDLE_MS = 300_000;

/** Number of a peer's changes that are applied without a pause. */
const CHANGES_PER_STEP = 10;

/** Dependencies of {@link DocumentSyncWorker}. */
export interface DocumentSyncContext extends PeerServices {
	readonly log: Logger;
	readonly bus: Bus;
	readonly owners: Owners;
	readonly retries: Pick<Retries, "run">;
	readonly store: DocumentStore;
	readonly tables: RoomTables;
	/** Whether tickets have been issued for a room's document. */
	readonly isShared: (roomId: string) => boolean;
	/** This server's name, as shown to people on other servers. */
	readonly serverName: string;
}

/**
 * Owns one room's document: stores it and merges the changes of browsers, servers and other peers.
 *
 * 1. A change is stored before its call returns.
 * 2. Changes from peers are published. Changes from calls are not, because the caller knows them.
 * 3. A crash closes all links. The next worker continues from the stored state.
 * 4. Editing continues while the database is down. The tables catch up afterwards.
 * 5. Exactly one server leads the document, and only the leader starts epochs and projects the room.
 */
export class DocumentSyncWorker implements Worker {
	readonly #roomId: string;
	readonly #context: DocumentSyncContext;
	/** Parts of the document that peers have changed and that are not published yet. */
	readonly #changedParts = new Set<string>();
	#doc!: RoomDoc;
	#compactor!: DocumentCompactor;
	#links!: DocumentLinks;
	#guard!: DocumentGuard;
	#mirror!: TableMirror;
	#presence!: SharedPresence;
	#projector!: DocumentProjector;
	#quarantine!: Quarantine;
	#saver!: DocumentSaver;
	readonly #health: HealthReporter;
	/** Keeps received frames in order while they wait for the room's controllers. */
	readonly #frames = new SerialQueue();
	/** The leader's ticket, and the links to it and to its other peers. Undefined if this server leads the document. */
	#ticket: RoomTicket | undefined;
	#peers: DocumentPeers | undefined;
	#scope!: Scope;
	#fence: Fence = null;
	#usedAt = 0;

	constructor(roomId: string, context: DocumentSyncContext) {
		this.#roomId = roomId;
		this.#context = context;
		this.#health = new HealthReporter(roomId, context);
	}

	async start(scope: Scope): Promise<void> {
		this.#scope = scope;
		const { clock, isShared, log, owners, retries, store, tables } = this.#context;
		this.#fence = owners.fence(documentTopic(this.#roomId));
		const { leaderRecord, needsPurge, peerList, saved: stored, ticket } = await store.read(this.#roomId);
		this.#ticket = ticket;
		const saved = await this.#load(stored, leaderRecord);
		this.#presence = new SharedPresence(this.#doc, this.#context);
		this.#quarantine = new Quarantine(this.#doc, clock, { needsPurge, saved });
		const closing = new SerialQueue();
		const isLeader = (): boolean => this.#ticket === undefined;
		this.#saver = new DocumentSaver(this.#roomId, this.#doc, saved.changes, {
			closing,
			fence: this.#fence,
			log,
			quarantine: this.#quarantine,
			scope,
			store,
		});
		this.#projector = new DocumentProjector(this.#roomId, this.#doc, {
			isLeader,
			isShared: () => isShared(this.#roomId),
			publish: (message) => this.#publish(message),
			scope,
			tables,
		});
		this.#doc.onChanges((changes) => this.#saver.append(changes));
		this.#doc.onReplaced(() => this.#onReplaced());
		this.#doc.onLeaderRecord(
			() => this.#ticket && store.storeLeaderRecord(this.#roomId, this.#doc.leaderRecord),
		);
		const readList = (list: ListState["list"]) => this.#readList(list);
		this.#mirror = new TableMirror(this.#roomId, this.#doc, {
			readList,
			retries,
			signal: scope.signal,
			tables,
		});
		this.#compactor = new DocumentCompactor(this.#roomId, this.#doc, {
			clock,
			closing,
			fence: this.#fence,
			frames: this.#frames,
			isLeader,
			mirror: this.#mirror,
			projector: this.#projector,
			quarantine: this.#quarantine,
			retries,
			saver: this.#saver,
			scope,
			store,
		});
		await this.#compactor.watchDeletions();
		this.#guard = new DocumentGuard(
			this.#doc,
			tables.annotationRights(this.#roomId),
			await tables.removedAnnotations(this.#roomId),
		);
		this.#links = new DocumentLinks(this.#roomId, this.#doc, {
			clock,
			log,
			publish: (message) => this.#publish(message),
			send: (...frame) => this.#send(...frame),
			admit: (...reader) => this.#admit(...reader),
			apply: (...frame) => this.#applyInOrder(...frame),
			applied: () => this.#frames.settled,
		});
		this.#doc.subscribe((path) => this.#markChanged(path), "remote");
		if (saved.snapshot === undefined && saved.changes.length === 0) {
			await this.#mirror.fillDocument();
			await this.#saver.settled;
		} else await this.#repairTables();
		if (ticket === undefined) await this.#compactor.purge();
		this.#doc.onSaved(() => this.#onLeaderSaved());
		this.#doc.announceSaved(this.#doc.heads);
		store.activity.inUse.set(this.#roomId, () => this.#doc);
		scope.defer(() => store.activity.inUse.delete(this.#roomId));
		this.#usedAt = clock.monotonic();
		scope.every(HEARTBEAT_MS, () => this.#beat());
		scope.defer(tables.watch(this.#roomId, () => this.#projector.projectSoon()));
		scope.defer(() => this.#publish({ kind: "ended" }));
		const topic = documentTopic(this.#roomId);
		const claim = await owners.claim(
			topic,
			() => scope.bind((call) => this.#handle(call as DocumentCall)),
			() => scope.done(),
		);
		// Another server claimed the document first and will receive the calls.
		if (claim === undefined) return scope.done();
		scope.defer(() => void claim.release(this.#saver.settled));
		scope.defer(() => this.#peers?.close());
		tables.followRecordings?.(this.#roomId, this.#doc.state.recordings !== undefined);
		if (ticket !== undefined) this.#follow(ticket, peerList);
	}

	stop(): Promise<void> {
		return this.#saver.close();
	}

	/** Loads the stored document. A corrupt one is saved to a file and recreated from the tables. */
	async #load(
		saved: StoredDocument["saved"],
		leaderRecord: StoredDocument["leaderRecord"],
	): Promise<StoredDocument["saved"]> {
		const { clock, log, store } = this.#context;
		const make = (content: StoredDocument["saved"]) =>
			new RoomDoc({
				session: randomBytes(16).toString("hex"),
				now: () => clock.now(),
				saved: content,
				leaderRecord,
				isReadOnly: () => this.#ticket?.rights === "read",
				report: (problem) => this.#conflict(problem, problem.kind === "too_old" ? TOO_OLD : CONFLICTING),
			});
		try {
			this.#doc = make(saved);
			return saved;
		} catch (error) {
			const file = await store.setAside(this.#roomId, saved, this.#fence);
			log.error(
				{ err: error, file, room: this.#roomId },
				"a room document was corrupt and has been recreated",
			);
			const nothing = { changes: [] };
			this.#doc = make(nothing);
			return nothing;
		}
	}

	#follow(ticket: RoomTicket, storedList: string | undefined): void {
		const { store, tables } = this.#context;
		if (this.#peers === undefined) this.#scope.every(HEALTH_MS, () => this.#checkHealth());
		this.#peers?.close();
		this.#ticket = ticket;
		this.#doc.protectFromRestores();
		this.#peers = new DocumentPeers(ticket, this.#context, {
			doc: this.#doc,
			storedList,
			storeList: (text) => store.storePeerList(this.#roomId, text),
			onFrame: (...frame) => this.#links.logFrame(...frame),
			named: (name) => tables.storeName(this.#roomId, name),
			send: (deliver, rights) => this.#send(deliver, rights === "read"),
			receive: (link, frame) => this.#applyInOrder(link, undefined, frame),
		});
		this.#peers.status.confirmations.add(() => this.#checkHealth());
	}

	#checkHealth(): void {
		if (this.#peers === undefined) return;
		this.#health.update(this.#peers);
		// No withdrawal or erasure can reach this copy any longer.
		if (this.#health.isCutOff) this.#doc.project(undefined);
	}

	/**
	 * Only the leader undoes the changes of other servers, because several judges could undo each other's corrections
	 * forever. The others hide invalid entries until it has done so.
	 */
	#readList(list: ListState["list"]): ListState {
		const state = readList(this.#doc, list);
		return this.#ticket === undefined ? state : this.#context.tables.validList(state);
	}

	async #repairTables(): Promise<void> {
		const repaired = await this.#mirror.repair();
		if (repaired > 0) this.#conflict({ repaired }, "repaired tables that had missed document changes");
	}

	#conflict(fields: object, message: string): void {
		const { log, store } = this.#context;
		store.activity.conflict(this.#roomId);
		log.warn({ event: "sensocto.iroh.sync.conflict", room: this.#roomId, ...fields }, message);
	}

	#handle(call: DocumentCall): unknown {
		this.#usedAt = this.#context.clock.monotonic();
		const doc = this.#doc;
		const isReadOnly = this.#ticket?.rights === "read";
		switch (call.kind) {
			case "change list":
				// If this server's copy is read-only, return the unchanged list, which makes the caller revert its change.
				if (!isReadOnly) changeList(doc, call.change);
				return this.#saver.settled.then(() => this.#readList(call.change.list));
			case "put annotations":
				if (isReadOnly) return new SensoctoError("looking_only");
				for (const annotation of call.annotations) doc.putAnnotation(annotation);
				return this.#saver.settled;
			case "remove annotation":
				// An annotation about a sensor is only in this server's table, so a read-only copy does not protect it.
				if (isReadOnly)
					return call.id in doc.state.annotations ? new SensoctoError("looking_only") : undefined;
				this.#guard.removed(call.id);
				doc.removeAnnotation(call.id);
				return this.#saver.settled;
			case "rename author":
				if (!isReadOnly) for (const id of call.ids) doc.renameAuthor(id, call.author);
				return this.#saver.settled;
			case "list recordings":
				return this.#listRecordings(call.own);
			case "remove files":
				return this.#removeFiles(call.sources);
			case "forget history":
				return this.#compactor.forgetHistory();
			case "read":
				return {
					lists: LISTS.map((list) => this.#readList(list)),
					annotations: Object.values(doc.state.annotations),
				};
			case "read projection":
				this.#checkHealth();
				return doc.state.room;
			case "is withheld":
				return this.#isWithheld;
			case "compare":
				return this.#repairTables();
			case "show people": {
				// When sharing ends, the published people must go too, or their entries would become outdated.
				const isShared = this.#ticket !== undefined || this.#context.isShared(this.#roomId);
				return this.#presence.show(isShared ? call.people : []);
			}
			case "connect":
				return this.#links.connect({ ...call, access: isReadOnly ? "read" : call.access });
			case "receive":
				return this.#links.receive(call.link, call.frame);
			case "signal":
				return this.#links.signal(call);
			case "disconnect":
				return this.#links.disconnect(call.link);
			case "follow":
				this.#follow(call.ticket, this.#peers?.list?.text);
				// The clients' access may have changed, so they must reconnect.
				return this.#links.disconnectAll();
			case "end":
				return this.#scope.done();
		}
	}

	/** A new reader must not get an annotation that was deleted, or a sensor that was withdrawn, a moment ago. */
	#admit(writer: DocumentWriter, open: () => void): void {
		this.#compactor.afterDeletions(() => {
			this.#projector.project();
			if (writer.kind === "peer") this.#projector.publishRoots(this.#doc.roots);
			open();
		});
	}

	/** Batches a peer's changes, so that each changed list or annotation is published once. */
	#markChanged([part, id]: Path): void {
		if (this.#changedParts.size === 0) queueMicrotask(this.#scope.bind(() => this.#publishChanges()));
		this.#changedParts.add(part === "annotations" ? `annotations/${id}` : part!);
	}

	#publishChanges(): void {
		const { log, tables } = this.#context;
		const merged = {
			event: "sensocto.iroh.document.merge",
			room: this.#roomId,
			parts: this.#changedParts.size,
		};
		log.debug(merged, "merged a peer's changes into the document");
		for (const key of this.#changedParts) {
			const [part, id] = key.split("/");
			if (part === "participants") this.#publish({ kind: "people", people: this.#presence.elsewhere });
			if (part === "recordings") tables.followRecordings?.(this.#roomId, true);
			const list = LISTS.find((each) => each === part);
			if (list !== undefined) {
				const state = this.#readList(list);
				tables.storeList(this.#roomId, storedList(state));
				this.#publish({ kind: "list", state });
			}
			if (id !== undefined) this.#scope.run(this.#mirror.storeAnnotation(id));
		}
		this.#changedParts.clear();
	}

	/** Sends a frame unless the document is withheld. A read-only peer gets it once its changes are stored. */
	#send(deliver: () => void, isReadOnlyPeer: boolean): void {
		// The document sends a change before it passes the change to the store.
		const whenStored = () =>
			Promise.resolve()
				.then(() => this.#saver.settled)
				.then(deliver);
		this.#quarantine.send(isReadOnlyPeer ? () => this.#scope.run(whenStored) : deliver);
	}

	/**
	 * Applies the allowed changes of a frame. Returns false if the frame is malformed.
	 * @param writer Undefined for another follower of the document, whose changes the leader checks.
	 */
	#applyInOrder(link: Link, writer: DocumentWriter | undefined, frame: Uint8Array): Promise<boolean> {
		return this.#frames.run(async () => {
			for (const part of splitFrame(frame, CHANGES_PER_STEP))
				if (!(await this.#apply(link, writer, part))) return false;
			return true;
		});
	}

	async #apply(link: Link, writer: DocumentWriter | undefined, frame: Uint8Array): Promise<boolean> {
		const { tables } = this.#context;
		await yieldIfBusy();
		const review = writer && (await tables.listReview(this.#roomId));
		if (this.#quarantine.isActive || this.#scope.signal.aborted) return true;
		let isTaken = false;
		const receive = (): void => {
			isTaken = link.receive(frame) === undefined;
		};
		this.#quarantine.screen(() => {
			if (writer === undefined || review === undefined) return receive();
			const { resurrections } = this.#guard;
			for (const [part, isChanged] of this.#guard.check(writer, review, receive))
				if (isChanged) this.#markChanged(part.split("/"));
				else this.#changedParts.delete(part);
			if (this.#guard.resurrections > resurrections) this.#quarantine.start();
		});
		if (this.#quarantine.isActive) this.#compactor.purgeSoon();
		return isTaken;
	}

	/** Ends a quarantine once the leader has confirmed all changes, which it does only after its own purge. */
	#onLeaderSaved(): void {
		if (!this.#quarantine.needsPurge || this.#doc.unsaved > 0) return;
		const wasActive = this.#quarantine.isActive;
		this.#quarantine.end();
		if (wasActive) this.#doc.beat();
	}

	/** Whether a quarantine has waited so long for the leader that clients should use the REST API instead. */
	get #isWithheld(): boolean {
		return this.#ticket !== undefined && this.#quarantine.ageMs >= HEARTBEAT_MS;
	}

	#removeFiles(sources: readonly string[]): Promise<void> {
		if (this.#ticket?.rights === "read") return this.#saver.settled;
		for (const list of LISTS) if (removeSources(this.#doc, list, sources)) this.#markChanged([list]);
		if (removeRecordings(this.#doc, sources)) this.#markChanged(["recordings"]);
		return this.#saver.settled;
	}

	async #listRecordings(own: OwnRecordings | undefined): Promise<ListedRecordings> {
		// Another node may have changed the caller's list meanwhile, so every change causes one more comparison.
		if (own !== undefined && this.#ticket?.rights !== "read" && projectRecordings(this.#doc, own))
			this.#markChanged(["recordings"]);
		const listed = Object.fromEntries(this.#doc.recordings);
		await this.#saver.settled;
		return listed;
	}

	#onReplaced(): void {
		this.#saver.replace();
		this.#conflict(
			{ kind: "recovered", epoch: this.#doc.epoch },
			"replaced a document that could not merge with its leader's",
		);
	}

	async #beat(): Promise<void> {
		this.#projector.project();
		this.#doc.beat();
		this.#peers?.beat();
		if (this.#isWithheld && this.#links.size > 0) this.#links.disconnectAll();
		if (this.#quarantine.isActive) await this.#compactor.purge();
		const now = this.#context.clock.monotonic();
		await this.#compactor.compactIfDue();
		// The other peers depend on this copy while the leader is down.
		const isNeeded = this.#links.size > 0 || this.#isWaiting || this.#peers?.list !== undefined;
		if (!isNeeded && now - this.#usedAt >= IDLE_MS) this.#scope.done();
	}

	/** Whether there are local changes that the leader has not yet confirmed as stored. */
	get #isWaiting(): boolean {
		const ticket = this.#ticket;
		return ticket !== undefined && !isExpired(ticket, this.#context.clock.now()) && this.#doc.unsaved > 0;
	}

	#publish(message: DocumentMessage): void {
		this.#context.bus.publish(documentTopic(this.#roomId), message);
	}
}
