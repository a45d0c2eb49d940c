import { initSyncState, type SyncState } from "@automerge/automerge/slim";
import type { EpochDoc } from "../epochs/epoch-doc.ts";
import { type EpochRoot, readRoot } from "../epochs/epoch-root.ts";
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

/**
 * The remote peer's access level. `read` may publish only ephemeral values, `write` may also change the document, and
 * `lead` may also start epochs. The peer with `lead` access is called the leader.
 */
export type Access = "read" | "write" | "lead";

/** Whether a peer may publish an ephemeral value with this kind and id. */
export type MayShow = (kind: string, id: string) => boolean;

/** Whether the leader is known to have started an epoch with this first change, so that any peer may pass it on. */
export type IsAuthorisedRoot = (root: Uint8Array) => boolean;

/** The reason why a frame was rejected. */
export type Refusal = "too_large" | "unreadable";

/**
 * A synchronisation problem with a peer:
 *
 * - `fork`: the peer has a different document with the same epoch. They never merge; one must be reopened.
 * - `ahead`: the peer is in a later epoch, but is not allowed to start epochs.
 * - `left_behind`: too many epochs have passed since the last sync. The edits made since then stay local.
 */
export interface SyncProblem {
	readonly kind: "fork" | "ahead" | "left_behind";
	readonly epoch: number;
}

/** The document that a link synchronises. */
export interface LinkHost {
	readonly doc: EpochDoc;
	/** Whether the leader has stored all local changes. */
	readonly isSaved: boolean;
	/** Heads up to which this document is stored. */
	readonly savedHeads: readonly string[];
	/** Announces newly applied changes. They need not be sent to `from`. */
	grown(changes: readonly DocChange[], from?: DocLink): void;
	begin(root: EpochRoot, from: DocLink): void;
	/** Records that the leader has stored everything up to these heads. */
	leaderSaved(heads: readonly string[]): void;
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
 */
export class DocLink {
	readonly #host: LinkHost;
	readonly #send: (bytes: Uint8Array<ArrayBuffer>) => void;
	readonly #access: Access;
	readonly #mayShow: MayShow;
	readonly #isAuthorisedRoot: IsAuthorisedRoot;
	#isOpen = true;
	#peerSaved: readonly string[] = [];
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
		this.#access = access;
		this.#mayShow = mayShow;
		this.#isAuthorisedRoot = isAuthorisedRoot;
		this.#sync = this.#newSync();
	}

	/** Heads of this epoch up to which the peer has stored everything. */
	get peerSaved(): readonly string[] {
		return this.#peerSaved;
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

	#take(frame: Frame): void {
		const { doc } = this.#host;
		if (frame.kind === "ephemeral") this.#takeEphemeral(frame);
		else if (frame.kind === "root") this.#takeRoot(frame);
		else if (frame.kind === "changes" && frame.parts.length > MAX_CHANGES) throw new Unreadable();
		else if (frame.epoch > doc.epoch) this.#requestMissing();
		else if (frame.epoch < doc.epoch) this.#takeLate(frame);
		else if (frame.root !== this.#root) this.#host.report({ kind: "fork", epoch: doc.epoch });
		else if (frame.kind === "heads") this.#takeHeads(frame);
		else if (frame.kind === "changes") this.#takeChanges(frame);
		else if (frame.kind === "saved") this.#takeSaved(frame);
		else this.#takeSync(frame);
	}

	#takeEphemeral({ parts }: Frame): void {
		const message = read(() => decodeJson(parts[0]!));
		if (!isEphemeralMessage(message)) throw new Unreadable();
		// Peers relay the values of others, so a disallowed value is ignored rather than rejected.
		if (this.#mayShow(message.kind, message.id)) this.#host.show(message, this);
	}

	#takeRoot({ epoch, parts: [bytes, oldest] }: Frame): void {
		const { doc, isSaved } = this.#host;
		if (epoch < doc.epoch) return;
		if (this.#access !== "lead" && (bytes === undefined || !this.#isAuthorisedRoot(bytes))) {
			if (epoch > doc.epoch) this.#host.report({ kind: "ahead", epoch });
			return;
		}
		const root = bytes && readRoot(bytes);
		if (root?.epoch !== epoch) throw new Unreadable();
		if (epoch === doc.epoch) {
			if (root.hash !== doc.rootHash) this.#host.report({ kind: "fork", epoch });
			return;
		}
		// Edits must pass through every epoch in order. If an epoch were skipped, a value that was rebased into it and then
		// deleted could reappear.
		if (epoch === doc.epoch + 1 || isSaved) this.#host.begin(root, this);
		else if (read(() => decodeNumber(oldest!)) > doc.epoch + 1)
			this.#host.report({ kind: "left_behind", epoch });
	}

	/** Handles a frame from an earlier epoch: rebases the peer's changes and sends it the missing roots. */
	#takeLate({ epoch, kind, parts }: Frame): void {
		const { doc } = this.#host;
		if (kind === "changes" && epoch === doc.epoch - 1 && this.#access !== "read")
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
		if (String(heads) === String(this.#host.doc.heads)) return;
		if (!this.#isMoving) this.#restart(this.#session + 1);
		this.#isMoving = false;
		this.#sendSync();
	}

	#takeChanges({ parts }: Frame): void {
		if (this.#access !== "read") this.#forward(this.#host.doc.accept(parts, this.#isTrusted), this);
	}

	#takeSaved({ parts }: Frame): void {
		const heads = readHeads(parts);
		this.#peerSaved = heads;
		if (this.#access === "lead") this.#host.leaderSaved(heads);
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
		if (problem === "unsound") throw new Unreadable();
	}

	/** The leader's changes are not validated, because it could start an epoch with any content anyway. */
	get #isTrusted(): boolean {
		return this.#access === "lead";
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
		return initSyncState({ readOnly: this.#access === "read" });
	}

	#sendHeads(): void {
		this.#sendFrame("heads", [encodeJson(this.#host.doc.heads)]);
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
		return Number.parseInt(this.#host.doc.rootHash.slice(0, 8), 16);
	}
}
