import { initSyncState, type SyncState } from "@automerge/automerge/slim";
import type { EpochDoc } from "../epochs/epoch-doc.ts";
import { type EpochRoot, readRoot, shortHash } from "../epochs/epoch-root.ts";
import type { Accepted, DocChange } from "../epochs/take-changes.ts";
import { type EphemeralMessage, isEphemeralMessage } from "./ephemeral-values.ts";
import {
	decodeFrame,
	decodeJson,
	decodeNumber,
	encodeFrame,
	encodeJson,
	encodeNumber,
	type Frame,
	MAX_FRAME_BYTES,
} from "./frame.ts";
import { type Projection, readProjection } from "./projection.ts";

/**
 * The remote peer's access level. `read` may publish only ephemeral values, `write` may also change the document, and
 * `lead` may also start epochs. The peer with `lead` access is called the leader.
 */
export type Access = "read" | "write" | "lead";

/** Whether a peer may publish an ephemeral value with this kind and id. */
export type MayShow = (kind: string, id: string) => boolean;

/**
 * Whether the leader is known to have started an epoch with this first change, or to project these bytes at present, so
 * that any peer may pass them on.
 */
export type IsAuthorisedRoot = (root: Uint8Array) => boolean;

/** The reason why a frame was rejected. */
export type Refusal = "too_large" | "too_old" | "unreadable";

/**
 * A synchronisation problem with a peer, from which this copy cannot recover through that peer:
 *
 * - `fork`: the peer has a different document with the same epoch. They never merge.
 * - `ahead`: the peer is in a later epoch, but is not allowed to start epochs.
 * - `left_behind`: the peer no longer has the epochs that follow this one.
 * - `too_old`: the peer speaks a protocol without projections, and must be upgraded.
 */
export interface SyncProblem {
	readonly kind: "fork" | "ahead" | "left_behind" | "too_old";
	readonly epoch: number;
}

/** The document that a link synchronises. */
export interface LinkHost {
	readonly doc: EpochDoc;
	/** Heads up to which this document is stored. */
	readonly savedHeads: readonly string[];
	readonly projection: Projection;
	/** Announces newly applied changes. They need not be sent to `from`. */
	grown(changes: readonly DocChange[], from?: DocLink): void;
	begin(root: EpochRoot, from: DocLink): void;
	/** Whether no work is lost if the document starts this epoch without passing through those before it. */
	maySkipTo(root: EpochRoot): boolean;
	/** Records that the leader has stored everything up to these heads. */
	leaderSaved(heads: readonly string[]): void;
	/** Attaches the link to a new document, which will replace this one. Returns false if that is impossible. */
	recover(from: DocLink, isForced?: boolean): boolean;
	project(projection: Projection, from: DocLink): void;
	show(message: EphemeralMessage, from: DocLink): void;
	report(problem: SyncProblem): void;
}

/** Approximate maximum size of a frame of changes. */
const CHUNK_BYTES = 1024 * 1024;

/** Maximum number of changes per frame. Each is validated separately, which takes up to a millisecond. */
const MAX_CHANGES = 200;

/** Splits a frame of changes into frames with `count` of them, so that a server can do other work in between. */
export function splitFrame(bytes: Uint8Array, count: number): Uint8Array[] {
	const frame = decodeFrame(bytes);
	if (frame?.kind !== "changes" || frame.parts.length <= count || frame.parts.length > MAX_CHANGES)
		return [bytes];
	return Array.from({ length: Math.ceil(frame.parts.length / count) }, (_, index) =>
		encodeFrame({ ...frame, parts: frame.parts.slice(index * count, (index + 1) * count) }),
	);
}

/** Maximum number of tracked hashes of the changes that a peer has sent since its last heads. */
const MAX_PEER_HEADS = 1_000;

const HASH = /^[0-9a-f]{64}$/;

/** Thrown for malformed input from a peer. */
class Unreadable extends Error {}

/** Runs a parser on a peer's bytes, and treats any exception as malformed input. */
function read<T>(parse: () => T): T {
	try {
		return parse();
	} catch (cause) {
		throw new Unreadable("a frame cannot be read", { cause });
	}
}

function readHeads([json]: readonly Uint8Array[]): string[] {
	const heads = read(() => decodeJson(json!));
	if (!Array.isArray(heads) || !heads.every((hash) => typeof hash === "string" && HASH.test(hash)))
		throw new Unreadable();
	return heads;
}

/**
 * A link to one peer, which is trusted only as far as its access level allows.
 *
 * Both sides send their heads with every heartbeat, which reveals lost messages. If the heads differ, Automerge's
 * sync protocol runs. A stalled session is restarted under a new number, because the protocol would wait forever for
 * a lost message.
 *
 * Invariants:
 *
 * - A change is sent immediately, once to each peer, and is relayed by other peers.
 * - Lost changes are detected when the peer next sends its heads. A change's missing parents are requested immediately.
 * - Changes from a read-only peer are never applied.
 * - A malformed frame, or one with another format version, closes its link and has no other effect.
 * - No frame exceeds the size that peers accept.
 * - Changes with missing parents are not buffered.
 * - The leader announces which changes are stored.
 * - A copy that cannot merge with the leader's document starts a recovery.
 * - A projection is accepted only from the leader, or with its authorisation.
 */
export class DocLink {
	readonly access: Access;
	#host: LinkHost;
	readonly #send: (bytes: Uint8Array<ArrayBuffer>) => void;
	readonly #mayShow: MayShow;
	readonly #isAuthorisedRoot: IsAuthorisedRoot;
	#isOpen = true;
	#peerSaved: readonly string[] = [];
	#peerHeads: readonly string[] = [];
	/** The version of the peer's projection, as far as it is known. Undefined until it has sent its heads. */
	#peerProjection: string | undefined;
	#session = 0;
	#sync: SyncState;
	/** Whether the sync session has progressed since the last heads arrived. */
	#isMoving = false;
	/** Whether missing changes have been requested since the last heartbeat. */
	#hasRequested = false;
	/** Whether the roots have been sent since the last heartbeat. */
	#hasSentRoots = false;

	constructor(
		host: LinkHost,
		send: (bytes: Uint8Array<ArrayBuffer>) => void,
		access: Access,
		mayShow: MayShow,
		isAuthorisedRoot: IsAuthorisedRoot,
	) {
		this.#host = host;
		this.#send = send;
		this.access = access;
		this.#mayShow = mayShow;
		this.#isAuthorisedRoot = isAuthorisedRoot;
		this.#sync = this.#newSync();
	}

	/** Heads of this epoch up to which the peer has stored everything. */
	get peerSaved(): readonly string[] {
		return this.#peerSaved;
	}

	/** Hashes of changes of this epoch that the peer has. Empty until it has sent its heads. */
	get peerHeads(): readonly string[] {
		return this.#peerHeads;
	}

	/** Continues with another document, or with a replaced one. */
	attach(host: LinkHost): void {
		this.#host = host;
		this.renew();
		this.beat();
		this.#sendSync();
	}

	close(): void {
		this.#isOpen = false;
	}

	/** Handles a frame from the peer. A rejected frame closes the link and has no other effect. */
	receive(bytes: Uint8Array): Refusal | undefined {
		if (!this.#isOpen) return undefined;
		const frame = bytes.length <= MAX_FRAME_BYTES ? decodeFrame(bytes) : undefined;
		try {
			if (frame === undefined) throw new Unreadable();
			if (frame.kind === "heads" && frame.parts.length === 1) return this.#refuseAsTooOld(frame);
			this.#take(frame);
			return undefined;
		} catch (error) {
			if (!(error instanceof Unreadable)) throw error;
			this.close();
			return bytes.length > MAX_FRAME_BYTES ? "too_large" : "unreadable";
		}
	}

	/** Sends a heartbeat with the document's heads. */
	beat(): void {
		this.#hasRequested = false;
		this.#hasSentRoots = false;
		this.#sendHeads();
		this.sendSaved();
	}

	/** Resets the link after a new epoch has started. */
	renew(): void {
		this.#peerSaved = [];
		this.#peerHeads = [];
		this.#hasRequested = false;
		this.#hasSentRoots = false;
		this.#restart(this.#session + 1);
	}

	sendChanges(changes: readonly Uint8Array[]): void {
		let parts: Uint8Array[] = [];
		let size = 0;
		for (const change of changes) {
			if (parts.length === MAX_CHANGES || (size > 0 && size + change.length > CHUNK_BYTES)) {
				this.#sendFrame("changes", parts);
				parts = [];
				size = 0;
			}
			parts.push(change);
			size += change.length;
		}
		if (parts.length > 0) this.#sendFrame("changes", parts);
	}

	sendRoots(after: number): void {
		const roots = this.#host.doc.rootsAfter(after);
		const oldest = encodeNumber(this.#host.doc.rootsAfter(-1)[0]!.epoch);
		for (const { bytes, epoch } of roots) this.#sendFrame("root", [bytes, oldest], epoch);
	}

	sendSaved(): void {
		const { savedHeads } = this.#host;
		if (savedHeads.length > 0) this.#sendFrame("saved", [encodeJson(savedHeads)]);
	}

	sendEphemeral(message: EphemeralMessage): void {
		this.#sendFrame("ephemeral", [encodeJson(message)]);
	}

	/** Sends the projection to a peer that has another one. */
	sendProjection(): void {
		const { text, version } = this.#host.projection;
		if (this.access === "lead" || this.#peerProjection === undefined) return;
		if (this.#peerProjection === version) return;
		this.#peerProjection = version;
		this.#sendFrame("projection", [new TextEncoder().encode(text)]);
	}

	#refuseAsTooOld({ epoch }: Frame): Refusal {
		this.close();
		this.#host.report({ kind: "too_old", epoch });
		return "too_old";
	}

	#take(frame: Frame): void {
		const { doc } = this.#host;
		// The projection belongs to no epoch.
		if (frame.kind === "heads") this.#compareProjections(frame);
		if (frame.kind === "ephemeral") this.#takeEphemeral(frame);
		else if (frame.kind === "projection") this.#takeProjection(frame);
		else if (frame.kind === "root") this.#takeRoot(frame);
		else if (frame.kind === "changes" && frame.parts.length > MAX_CHANGES) throw new Unreadable();
		else if (frame.epoch > doc.epoch) this.#takeEarly(frame);
		else if (frame.epoch < doc.epoch) this.#takeLate(frame);
		else if (frame.root !== this.#root) this.#recoverOrReport(frame, "fork");
		else if (frame.kind === "heads") this.#takeHeads(frame);
		else if (frame.kind === "changes") this.#takeChanges(frame);
		else if (frame.kind === "saved") this.#takeSaved(frame);
		else this.#takeSync(frame);
	}

	/** Handles a frame from a document that cannot merge with the local one. */
	#recoverOrReport(frame: Frame, kind: "fork" | "left_behind"): void {
		// Another peer's document is the newer one only if it is in a later epoch, which the leader has authorised.
		const isNewer = this.access === "write" && frame.epoch > this.#host.doc.epoch;
		if ((this.access === "lead" || isNewer) && this.#host.recover(this)) this.#take(frame);
		else this.#host.report({ kind, epoch: frame.epoch });
	}

	#takeProjection({ parts: [bytes] }: Frame): void {
		if (bytes === undefined) throw new Unreadable();
		if (!this.#isTrusted && !this.#isAuthorisedRoot(bytes)) return;
		const projection = read(() => readProjection(new TextDecoder().decode(bytes)));
		this.#host.project(projection, this);
	}

	#takeEphemeral({ parts }: Frame): void {
		const message = read(() => decodeJson(parts[0]!));
		if (!isEphemeralMessage(message)) throw new Unreadable();
		// Peers relay the values of others, so a disallowed value is ignored rather than rejected.
		if (this.#mayShow(message.kind, message.id)) this.#host.show(message, this);
	}

	#takeRoot(frame: Frame): void {
		const { epoch } = frame;
		const [bytes, oldest] = frame.parts;
		const { doc } = this.#host;
		if (epoch < doc.epoch) return;
		if (this.access !== "lead" && (bytes === undefined || !this.#isAuthorisedRoot(bytes))) {
			if (epoch > doc.epoch) this.#host.report({ kind: "ahead", epoch });
			return;
		}
		const root = bytes && readRoot(bytes);
		if (root?.epoch !== epoch) throw new Unreadable();
		if (epoch === doc.epoch) {
			if (root.hash !== doc.rootHash) this.#recoverOrReport(frame, "fork");
			return;
		}
		if (epoch === doc.epoch + 1) {
			// After a restore, the leader's next epoch may follow another one than the local copy is in.
			if ((root.parent ?? this.#root) === this.#root) this.#host.begin(root, this);
			else this.#recoverOrReport(frame, "fork");
			return;
		}
		// Edits must pass through every epoch in order. If an epoch were skipped, a value that was rebased into it and then
		// deleted could reappear.
		if (this.#host.maySkipTo(root)) this.#host.begin(root, this);
		else if (read(() => decodeNumber(oldest!)) > doc.epoch + 1) this.#recoverOrReport(frame, "left_behind");
	}

	/** Handles a frame from a later epoch: requests the missing roots. */
	#takeEarly({ kind }: Frame): void {
		// A client need not send heartbeats, so each one of the leader repeats a request that was lost.
		if (kind === "heads" && this.access === "lead") this.#hasRequested = false;
		this.#requestMissing();
	}

	/** Handles a frame from an earlier epoch: rebases the peer's changes and sends it the missing roots. */
	#takeLate(frame: Frame): void {
		const { epoch, kind, parts } = frame;
		const { doc } = this.#host;
		// The leader was restored from a backup.
		if (kind === "heads" && this.access === "lead" && this.#host.recover(this)) {
			this.#take(frame);
			return;
		}
		if (kind === "changes" && epoch === doc.epoch - 1 && this.access !== "read")
			this.#forward(doc.acceptLate(parts, this.#isTrusted));
		if (this.#hasSentRoots) return;
		this.#hasSentRoots = true;
		this.sendRoots(epoch);
		// The peer ignored these while it was in an earlier epoch, and would otherwise wait for the next heartbeat.
		this.#sendHeads();
		this.sendSaved();
	}

	#takeHeads({ parts }: Frame): void {
		const heads = readHeads(parts);
		this.#peerHeads = heads;
		if (String(heads) === String(this.#host.doc.heads)) {
			// The heads request a lost projection, also for a client that sends no heartbeats.
			const { version } = this.#host.projection;
			if (this.access === "lead" && (this.#peerProjection ?? version) !== version) this.#sendHeads();
			return;
		}
		if (!this.#isMoving) this.#restart(this.#session + 1);
		this.#isMoving = false;
		this.#sendSync();
	}

	#compareProjections({ parts }: Frame): void {
		this.#peerProjection = String(read(() => decodeJson(parts[1]!)));
		this.sendProjection();
	}

	#takeChanges({ parts }: Frame): void {
		if (this.access === "read") return;
		const accepted = this.#host.doc.accept(parts, this.#isTrusted);
		// Another peer has written under the actor id of one of the local changes, and has reached the leader first.
		if (accepted.problem === "conflict" && this.#host.recover(this, true)) return;
		const hashes = accepted.changes.map(({ hash }) => hash);
		if (this.#peerHeads.length > 0) this.#peerHeads = [...this.#peerHeads, ...hashes].slice(-MAX_PEER_HEADS);
		this.#forward(accepted, this);
	}

	#takeSaved({ parts }: Frame): void {
		const heads = readHeads(parts);
		this.#peerSaved = heads;
		if (this.access === "lead") this.#host.leaderSaved(heads);
	}

	#takeSync({ parts: [number, message] }: Frame): void {
		const session = read(() => decodeNumber(number!));
		if (session < this.#session) return;
		if (session > this.#session) this.#restart(session);
		this.#isMoving = true;
		this.#sync = read(() => this.#host.doc.receiveSync(this.#sync, message!));
		this.#sendSync();
	}

	/** Forwards the new changes, even if others in the same frame were rejected. */
	#forward({ changes, problem }: Accepted, from?: DocLink): void {
		this.#host.grown(changes, from);
		if (problem === "gap") this.#requestMissing();
		else if (problem !== undefined) throw new Unreadable();
	}

	/** The leader's changes are not validated, because it could start an epoch with any content anyway. */
	get #isTrusted(): boolean {
		return this.access === "lead";
	}

	/** Sends the local heads, to which the peer responds with the missing changes. */
	#requestMissing(): void {
		if (this.#hasRequested) return;
		this.#hasRequested = true;
		this.#sendHeads();
	}

	#restart(session: number): void {
		this.#session = session;
		this.#sync = this.#newSync();
		this.#isMoving = false;
	}

	/** For a read-only peer, the sync protocol itself ignores incoming changes. */
	#newSync(): SyncState {
		return initSyncState({ readOnly: this.access === "read" });
	}

	#sendHeads(): void {
		const { doc, projection } = this.#host;
		this.#sendFrame("heads", [encodeJson(doc.heads), encodeJson(projection.version)]);
	}

	#sendSync(): void {
		const { changes, message, state } = this.#host.doc.generateSync(this.#sync);
		this.#sync = state;
		this.sendChanges(changes);
		if (message !== undefined) this.#sendFrame("sync", [encodeNumber(this.#session), message]);
	}

	#sendFrame(kind: Frame["kind"], parts: readonly Uint8Array[], epoch = this.#host.doc.epoch): void {
		if (this.#isOpen) this.#send(encodeFrame({ kind, epoch, root: this.#root, parts }));
	}

	get #root(): number {
		return shortHash(this.#host.doc.rootHash);
	}
}
