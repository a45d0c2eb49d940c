import { ListenerSet } from "@sensocto/protocol";
import type { AutomergeDoc } from "./epochs/automerge-doc.ts";
import { EpochDoc, type SavedDoc } from "./epochs/epoch-doc.ts";
import { type Contents, contentsOf, type EpochRoot, readRoot } from "./epochs/epoch-root.ts";
import type { Edit } from "./epochs/late-edits.ts";
import { type DocChange, MAX_WRITES } from "./epochs/take-changes.ts";
import {
	type Access,
	DocLink,
	type IsAuthorisedRoot,
	type LinkHost,
	type MayShow,
	type Refusal,
	type SyncProblem,
} from "./sync/doc-link.ts";
import { type EphemeralMessage, EphemeralValues } from "./sync/ephemeral-values.ts";
import { LeaderProgress, type LeaderRecord } from "./sync/leader-progress.ts";
import { NO_PROJECTION, type Projection, readProjection } from "./sync/projection.ts";
import { Recoveries } from "./sync/recoveries.ts";
import { type Difference, differences } from "./values/differences.ts";
import { countValues, isMap, type Json, type JsonMap, type Path, valueAt } from "./values/json.ts";

/** Reads and validates the content of a document type. Any peer may have written it, so it may contain anything. */
export interface DocModel<Stored extends object, Shown extends object> {
	read(content: JsonMap): Stored;
	/** Reads the values that have no history. @param projection Null if the leader projects nothing. */
	readEphemeral(values: JsonMap, projection: Json): Shown;
}

/** Options for opening a document. */
export interface DocOptions {
	/**
	 * The Automerge actor id: 32 random hexadecimal digits, new for every instance. With a reused id, a new change could
	 * get the same sequence number as a change that this copy has lost.
	 */
	readonly session: string;
	/** Returns the time in ms since 1970. */
	readonly now: () => number;
	/** The stored document. If absent, a new document is created. */
	readonly saved?: SavedDoc;
	/** The last stored {@link SyncedDoc.leaderRecord}. Without it, all changes of the stored epoch count as unsaved. */
	readonly leaderRecord?: LeaderRecord | undefined;
	/** Whether the leader accepts no changes from this copy at present. Default: it accepts them. */
	readonly isReadOnly?: () => boolean;
	readonly report?: (problem: SyncProblem) => void;
}

/** The source of a change: this document's own methods or a peer. */
export type Origin = "local" | "remote";

type Subscriber = (path: Path, value: Json | undefined, origin: Origin) => void;

/** The transport's handle to a link with one peer. */
export interface Link {
	/** Handles a frame. If it is rejected, the link is closed, and the transport should close its connection too. */
	receive(bytes: Uint8Array): Refusal | undefined;
	close(): void;
	/** Whether this copy has everything that the peer has stored. False until the peer has announced its heads. */
	readonly isCurrent: boolean;
	/** Whether the peer has stored every change of this copy. */
	readonly isSaved: boolean;
}

/** Maximum length of a written value, in characters of JSON. */
const MAX_VALUE_LENGTH = 256 * 1024;

const SESSION = /^[0-9a-f]{32}$/;

/**
 * A replicated document that many peers edit concurrently, in Node and in browsers.
 *
 * Invariants:
 *
 * - All new documents are byte-for-byte identical, so that any two can merge.
 * - Subscribers are notified of each difference once, in order, after the state has been updated.
 * - State objects that a change does not touch keep their identity.
 * - The state conforms to its type, whatever peers have written.
 * - Reopening the stored snapshot and changes yields the same document.
 * - A rejected write changes nothing.
 * - A copy that cannot merge with the leader's document takes the leader's content, and applies its unsaved edits again.
 *   It does so under a new actor id, so a peer that has used its id cannot block it.
 */
export class SyncedDoc<Stored extends object, Shown extends object> {
	readonly #model: DocModel<Stored, Shown>;
	readonly #doc: EpochDoc;
	readonly #values: EphemeralValues;
	readonly #links = new Set<DocLink>();
	readonly #recoveries: Recoveries;
	readonly #replacements = new ListenerSet();
	/** If set, a recovery also applies the edits that this function returns for the copy and for its replacement. */
	protected findLostEdits: ((copy: Contents, leader: Contents) => Edit[]) | undefined;
	#projection: Projection;
	/** Maps each subscriber to its origin filter, if any. */
	readonly #subscribers = new Map<Subscriber, Origin | undefined>();
	/** Pending notifications. */
	#events: Parameters<Subscriber>[] = [];
	#isNotifying = false;
	readonly #stores = new ListenerSet<[changes: readonly DocChange[]]>();
	readonly #host: LinkHost;
	readonly #saves = new ListenerSet();
	readonly #leader: LeaderProgress;
	readonly #records = new ListenerSet();
	/** Heads up to which this document is stored. */
	#savedHeads: readonly string[] = [];
	#state: Stored & Shown;
	/**
	 * Set when a local change is not in {@link #state} yet. The state is rebuilt lazily, because that takes time
	 * proportional to the document's size.
	 */
	#isStale = false;

	/** @throws Error if the stored data is corrupt */
	constructor(model: DocModel<Stored, Shown>, options: DocOptions) {
		const { isReadOnly = () => false, leaderRecord, now, report = () => {}, saved, session } = options;
		if (!SESSION.test(session)) throw new RangeError("expected a session of 32 hexadecimal digits");
		this.#model = model;
		this.#doc = new EpochDoc(session, model.read({}) as JsonMap, saved);
		this.#leader = new LeaderProgress(this.#doc, isReadOnly, leaderRecord);
		this.#projection = readProjection(leaderRecord?.projection ?? NO_PROJECTION.text);
		this.#values = new EphemeralValues(session, now);
		this.#state = this.#read();
		const self = this;
		this.#host = {
			doc: this.#doc,
			maySkipTo: (root) => this.unsaved === 0 && this.#lostEdits(() => contentsOf(root)).length === 0,
			grown: (changes, from) => this.#onApplied(changes, "remote", from),
			begin: (root, from) => this.#begin(root, "remote", from),
			get savedHeads() {
				return self.#savedHeads;
			},
			leaderSaved: (heads) => {
				this.#leader.announce(heads);
				this.#saves.emit();
			},
			recover: (from, isForced = false) => this.#recoveries.start(from, isForced),
			get projection() {
				return self.#projection;
			},
			project: (projection, from) => this.#project(projection, "remote", from),
			show: (message, from) => this.#show(message, "remote", from),
			report,
		};
		const emptyContent = (): JsonMap => model.read({}) as JsonMap;
		this.#recoveries = new Recoveries({ emptyContent, host: this.#host, links: this.#links, session });
	}

	/** The full read-only state. Objects that a change does not touch keep their identity. */
	get state(): Stored & Shown {
		this.#refresh();
		return this.#state;
	}

	get epoch(): number {
		return this.#doc.epoch;
	}

	/** Hashes of the latest changes. Equal heads mean equal documents. */
	get heads(): readonly string[] {
		return this.#doc.heads;
	}

	/** Number and total size of the changes since the epoch started. */
	get growth(): { readonly changes: number; readonly bytes: number } {
		return this.#doc.growth;
	}

	/** The changes since the epoch started. */
	get changes(): DocChange[] {
		return this.#doc.changesSince([this.#doc.rootHash]);
	}

	/** Size of the epoch's first change, which approximates the size of a new epoch. */
	get baseSize(): number {
		return this.#doc.rootSize;
	}

	/** Number of changes that the leader has not yet confirmed as stored. */
	get unsaved(): number {
		return this.#doc.hashesSince(this.#leader.saved).length;
	}

	/** Hash of the first change that the leader has not yet confirmed as stored. */
	get oldestUnsaved(): string | undefined {
		return this.#doc.hashesSince(this.#leader.saved)[0];
	}

	/** The value to store for {@link DocOptions.leaderRecord}. */
	get leaderRecord(): LeaderRecord {
		return { ...this.#leader.record, projection: this.#projection.text };
	}

	/** The bytes in which the projection is sent. */
	get projectionBytes(): Uint8Array {
		return new TextEncoder().encode(this.#projection.text);
	}

	/** Whether this copy has everything that the leader has stored. False until the leader has announced its heads. */
	get isCurrent(): boolean {
		return this.#leader.isCurrent;
	}

	/** The first changes of the retained epochs, oldest first. */
	get roots(): Uint8Array[] {
		return this.#doc.rootsAfter(-1).map(({ bytes }) => bytes);
	}

	/** Calls `callback` whenever the leader announces its stored heads. Returns an unsubscribe function. */
	onSaved(callback: () => void): () => void {
		return this.#saves.add(callback);
	}

	/** Calls `callback` whenever {@link leaderRecord} has changed. Returns an unsubscribe function. */
	onLeaderRecord(callback: () => void): () => void {
		return this.#records.add(callback);
	}

	/**
	 * Calls `callback` when a recovery has replaced the document. A {@link snapshot} must then replace all stored data.
	 * Returns an unsubscribe function.
	 */
	onReplaced(callback: () => void): () => void {
		return this.#replacements.add(callback);
	}

	/** Announces that everything up to these {@link heads} is stored. */
	announceSaved(heads: readonly string[]): void {
		this.#savedHeads = heads;
		for (const link of this.#links) link.sendSaved();
	}

	/** Calls `subscriber` for each difference, after the state has been updated. Returns an unsubscribe function. */
	subscribe(subscriber: Subscriber, only?: Origin): () => void {
		this.#refresh();
		this.#subscribers.set(subscriber, only);
		return () => this.#subscribers.delete(subscriber);
	}

	/** Calls `store` with all new changes, so that it can append them. Returns an unsubscribe function. */
	onChanges(store: (changes: readonly DocChange[]) => void): () => void {
		return this.#stores.add(store);
	}

	/** Serialises the full document. The snapshot replaces all previously stored changes. */
	snapshot(): Uint8Array<ArrayBuffer> {
		return this.#doc.save();
	}

	/** Writes a value, or deletes it if undefined. @throws RangeError, TypeError if it is too large or not JSON */
	set(path: Path, value: Json | undefined): void {
		// Peers would reject a larger value.
		if (
			value !== undefined &&
			(countValues(value) > MAX_WRITES || JSON.stringify(value).length > MAX_VALUE_LENGTH)
		)
			throw new RangeError(`expected at most ${MAX_WRITES} values, ${MAX_VALUE_LENGTH} characters of JSON`);
		this.write([[path, value]]);
	}

	/** Returns the value at a path without validation, now or as of these heads. */
	protected read(path: Path, heads?: readonly string[]): Json | undefined {
		return this.#doc.read(path, heads);
	}

	/** Whether a change of this epoch deletes an entry of the map at a path. */
	protected deletesFrom(path: Path, change: DocChange): boolean {
		return this.#doc.deletesFrom(path, change);
	}

	/** Whether an edit can be applied to a new epoch that may already include it, without undoing a later edit. */
	protected isSafeToRepeat(_edit: Edit): boolean {
		return false;
	}

	/** Calls the callbacks of {@link onLeaderRecord}. */
	protected announceRecord(): void {
		this.#records.emit();
	}

	/** Discards earlier epochs, and with them everything that was deleted before the current one began. */
	forgetEarlierEpochs(): void {
		this.#doc.forgetEarlierEpochs();
	}

	/** Writes several values as one change. @throws RangeError, TypeError for a non-JSON value */
	protected write(values: readonly Difference[]): void {
		// `put` recreates missing parent maps from the state. Refresh the state before the edit, because a refresh during
		// the edit would include uncommitted writes.
		if (this.#isStale && !values.every(([path]) => this.#doc.hasMap(path.slice(0, -1)))) this.#refresh();
		const state = this.#state as JsonMap;
		const changes = this.#doc.edit((doc) => {
			for (const [path, value] of values) put(doc, path, value, state);
		});
		this.#onApplied(changes, "local");
	}

	/** Publishes an ephemeral value to all peers without storing it in the document. Null withdraws it. */
	protected showValue(kind: string, id: string, value: Json, lifetimeMs: number): void {
		this.#show(this.#values.show(kind, id, value, lifetimeMs), "local");
	}

	/** Replaces the projection. Peers accept it only from the leader. Null removes it. */
	protected setProjection(value: Json): void {
		const text = JSON.stringify(value);
		if (text !== this.#projection.text) this.#project(readProjection(text), "local");
	}

	/**
	 * Builds the first change of the next epoch from the current state.
	 *
	 * The leader stores the change under the unique key (document, epoch) before calling {@link closeEpoch}, so that two
	 * competing leaders cannot both start the epoch.
	 */
	nextRoot(): DocChange {
		return changeOf(this.#doc.nextRoot(this.#content));
	}

	/**
	 * Like {@link nextRoot}, but without blocking: a document with thousands of entries takes about a second.
	 *
	 * @param pause Awaited after every few ms of work.
	 * @param forgets Whether every copy discards the earlier epochs, as {@link forgetEarlierEpochs} does.
	 */
	async prepareRoot(pause: () => Promise<void>, forgets = false): Promise<DocChange> {
		const steps = this.#doc.nextRootSteps(this.#content, forgets);
		for (;;) {
			const step = steps.next();
			if (step.done) return changeOf(step.value);
			await pause();
		}
	}

	/**
	 * Starts the next epoch, in which the document has its current state and no history.
	 *
	 * Only the document's leader calls this; all other peers follow. Changes made since {@link nextRoot} are rebased.
	 */
	closeEpoch(next: Pick<DocChange, "bytes"> = this.nextRoot()): void {
		const root = readRoot(next.bytes);
		if (root?.epoch !== this.epoch + 1)
			throw new RangeError(`expected the first change of epoch ${this.epoch + 1}`);
		this.#begin(root, "local");
	}

	/**
	 * Opens a link to a peer.
	 *
	 * @param send Sends a frame to the peer's `receive`. Frames may be lost.
	 * @param access The peer's access level. Default: `write`.
	 * @param mayShow Which ephemeral values the peer may publish. Default: all.
	 * @param isAuthorisedRoot Which of the leader's {@link roots} and {@link projectionBytes} a peer without `lead` access
	 * may pass on. Default: none.
	 */
	connect(
		send: (bytes: Uint8Array<ArrayBuffer>) => void,
		access: Access = "write",
		mayShow: MayShow = () => true,
		isAuthorisedRoot: IsAuthorisedRoot = () => false,
	): Link {
		const self = this;
		const link = new DocLink(this.#host, send, access, mayShow, isAuthorisedRoot);
		this.#links.add(link);
		this.#recoveries.resume(link);
		link.beat();
		for (const message of this.#values.messages) link.sendEphemeral(message);
		return {
			receive: (bytes) => {
				this.#refresh();
				const refusal = link.receive(bytes);
				if (refusal === undefined) this.#afterFrame(link);
				else this.#disconnect(link);
				return refusal;
			},
			close: () => this.#disconnect(link),
			get isCurrent() {
				return self.#links.has(link) && self.#doc.contains(link.peerSaved);
			},
			get isSaved() {
				return self.#doc.hashesSince(link.peerSaved).length === 0;
			},
		};
	}

	/**
	 * Sends the heads to all peers, so that they can detect and recover lost messages. Also removes expired ephemeral
	 * values.
	 */
	beat(): void {
		this.#refresh();
		for (const link of [...this.#links, ...this.#recoveries.beat()]) link.beat();
		this.#values.expire();
		this.#doc.unloadEndedEpoch();
		this.#update("remote");
	}

	#disconnect(link: DocLink): void {
		link.close();
		this.#links.delete(link);
		this.#recoveries.discard(link);
	}

	#afterFrame(link: DocLink): void {
		const replacement = this.#recoveries.finish(link);
		if (replacement !== undefined) this.#replace(link, replacement);
		if (this.#leader.confirm()) this.#records.emit();
		if (!this.#leader.hasOwnEdits) this.#recoveries.dropOrphans();
	}

	#replace(from: DocLink, replacement: EpochDoc): void {
		const doc = this.#doc;
		const others = [...this.#links];
		const lost = this.#lostEdits(() => replacement.contents);
		doc.replaceWith(replacement, this.#leader.hasOwnEdits ? this.#leader.saved : doc.heads, lost);
		this.#leader.reset();
		if (from.access === "lead") this.#leader.announce(from.peerSaved);
		this.#leader.confirm();
		this.#savedHeads = [];
		this.#links.add(from);
		this.#replacements.emit();
		for (const link of [from, ...others]) link.attach(this.#host);
		this.#recoveries.endAll();
		this.#stores.emit(doc.changesSince([]));
		this.#update("remote");
		this.#records.emit();
		this.#saves.emit();
	}

	#lostEdits(readLeader: () => Contents): Edit[] {
		return this.findLostEdits?.(this.#doc.contents, readLeader()) ?? [];
	}

	#project(projection: Projection, origin: Origin, from?: DocLink): void {
		if (projection.version === this.#projection.version) return;
		this.#projection = projection;
		for (const link of this.#links) if (link !== from) link.sendProjection();
		this.#update(origin);
		this.#records.emit();
	}

	#onApplied(changes: readonly DocChange[], origin: Origin, from?: DocLink): void {
		if (changes.length === 0) return;
		const bytes = changes.map((change) => change.bytes);
		for (const link of this.#links) if (link !== from) link.sendChanges(bytes);
		this.#stores.emit(changes);
		this.#update(origin);
	}

	#begin(root: EpochRoot, origin: Origin, from?: DocLink): void {
		const doubtful = this.#leader.hasOwnEdits ? this.#doc.doubtfulEdits(root, this.#leader.saved) : [];
		const changes = this.#doc.begin(root);
		changes.push(...this.#doc.reapply(doubtful.filter((edit) => this.isSafeToRepeat(edit))));
		this.#leader.reset();
		this.#savedHeads = [];
		for (const link of this.#links) {
			link.renew();
			if (link !== from) link.sendRoots(root.epoch - 1);
		}
		const remade = changes.slice(1).map(({ bytes }) => bytes);
		for (const link of this.#links) link.sendChanges(remade);
		this.#recoveries.endAll();
		this.#stores.emit(changes);
		this.#update(origin);
	}

	#show(message: EphemeralMessage, origin: Origin, from?: DocLink): void {
		if (origin === "remote" && !this.#values.take(message)) return;
		for (const link of this.#links) if (link !== from) link.sendEphemeral(message);
		this.#update(origin);
	}

	/** The stored content, completed with the model's defaults. */
	get #content(): JsonMap {
		const { state } = this.#doc;
		return { ...state, ...(this.#model.read(state) as JsonMap) };
	}

	#read(): Stored & Shown {
		return {
			...this.#model.read(this.#doc.state),
			...this.#model.readEphemeral(this.#values.state, this.#projection.value),
		};
	}

	#refresh(): void {
		if (this.#isStale) this.#state = this.#read();
		this.#isStale = false;
	}

	#update(origin: Origin): void {
		this.#isStale = origin === "local" && [...this.#subscribers.values()].every((only) => only === "remote");
		if (this.#isStale) return;
		const before = this.#state;
		this.#state = this.#read();
		if (this.#subscribers.size === 0) return;
		for (const [path, value] of differences(before as JsonMap, this.#state as JsonMap))
			this.#events.push([path, value, origin]);
		if (!this.#isNotifying) this.#notify();
	}

	/** Changes that subscribers make during a notification are delivered after the current ones. */
	#notify(): void {
		this.#isNotifying = true;
		try {
			for (const event of this.#events)
				for (const [subscriber, only] of this.#subscribers)
					if (only === undefined || only === event[2]) subscriber(...event);
		} finally {
			this.#events = [];
			this.#isNotifying = false;
		}
	}
}

const changeOf = ({ bytes, epoch, hash }: EpochRoot): DocChange => ({ epoch, hash, bytes });

/** Writes a value. Parent maps that a peer has deleted are recreated from `state`. */
function put(doc: AutomergeDoc, path: Path, value: Json | undefined, state: JsonMap): void {
	for (let length = 1; length < path.length; length++) {
		const place = path.slice(0, length);
		if (doc.hasMap(place)) continue;
		const missing = valueAt(state, place);
		if (!isMap(missing)) throw new RangeError(`there is nothing at ${place.join(".")}`);
		doc.write(place, missing);
	}
	doc.write(path, value);
}
