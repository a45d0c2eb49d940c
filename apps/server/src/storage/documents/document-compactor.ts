import { setImmediate as nextTurn } from "node:timers/promises";
import { SensoctoError } from "@sensocto/protocol";
import type { RoomDoc } from "@sensocto/room-doc";
import type { Clock, Scope } from "@sensocto/supervision";
import type { Fence } from "../../infrastructure/cluster/owners.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import type { SerialQueue } from "../../infrastructure/serial-queue.ts";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { DocumentProjector } from "./document-projector.ts";
import type { DocumentSaver } from "./document-saver.ts";
import type { DocumentStore } from "./document-store.ts";
import type { Quarantine } from "./quarantine.ts";
import type { TableMirror } from "./table-mirror.ts";

/**
 * An epoch (one period of the document's change history) is closed after this many changes or bytes, once the changes
 * are at least as large as the epoch's initial content, and no sooner than `afterMs` after the previous one. Editing
 * pauses for at most `pauseMs`, even if the database is down.
 */
const EPOCH = { changes: 2_000, bytes: 64_000, afterMs: 60_000, pauseMs: 3_000 } as const;

/** Shortest time between an epoch's start and one that a client forces by naming a sensor or by connecting, in ms. */
const PURGE_GAP_MS = 1_000;

/** A failed step is repeated rarely, because each attempt can pause editing. */
const BACKOFF = { firstMs: 10_000, maxMs: 10_000 } as const;

/** Dependencies of {@link DocumentCompactor}. */
export interface CompactorContext {
	readonly clock: Clock;
	readonly scope: Scope;
	readonly retries: Pick<Retries, "run">;
	readonly store: Pick<DocumentStore, "activity" | "beginEpoch">;
	readonly fence: Fence;
	readonly mirror: Pick<TableMirror, "moveOutSensorAnnotations">;
	readonly projector: Pick<DocumentProjector, "publishRoots">;
	readonly quarantine: Pick<Quarantine, "end" | "isActive">;
	readonly saver: Pick<DocumentSaver, "compact" | "needsCompaction" | "settled">;
	/** Closes one epoch, or stores one snapshot, at a time. */
	readonly closing: SerialQueue;
	/** Applies the received frames in order. */
	readonly frames: SerialQueue;
	/** Whether this server leads the document. Only the leader starts epochs. */
	readonly isLeader: () => boolean;
}

/**
 * Discards the history of one open document: when it has grown, after an erasure, and to end a quarantine.
 *
 * The deletion of an annotation makes an epoch due, and a new reader waits for that epoch. The connected readers already
 * have the text, so a burst of deletions costs no epoch for each.
 */
export class DocumentCompactor {
	readonly #roomId: string;
	readonly #doc: RoomDoc;
	readonly #context: CompactorContext;
	#epochBeganAt = Number.NEGATIVE_INFINITY;
	/** Whether the epoch has deleted an annotation. The next one then makes every copy discard the earlier epochs. */
	#hasDeletions = false;
	/** Admit the readers that wait for the next epoch. */
	readonly #readers: (() => void)[] = [];

	constructor(roomId: string, doc: RoomDoc, context: CompactorContext) {
		this.#roomId = roomId;
		this.#doc = doc;
		this.#context = context;
	}

	/** Looks for deleted annotations in the stored changes, and from then on in the new ones. */
	async watchDeletions(): Promise<void> {
		const doc = this.#doc;
		if (!this.#context.isLeader()) return;
		doc.onChanges((changes) => {
			this.#hasDeletions ||= changes.some((change) => doc.deletesAnnotation(change));
		});
		for (const change of doc.changes) {
			await yieldIfBusy();
			this.#hasDeletions ||= doc.deletesAnnotation(change);
		}
	}

	/** Calls `admit` as soon as the history contains no annotation that has been deleted by now. Only the leader waits. */
	afterDeletions(admit: () => void): void {
		if (!this.#hasDeletions || !this.#context.isLeader()) admit();
		else if (this.#readers.push(admit) === 1) this.purgeSoon();
	}

	/** Closes the epoch, or stores a snapshot, if one of them is due. */
	async compactIfDue(): Promise<void> {
		const { saver } = this.#context;
		if (!this.#isEpochDue && !saver.needsCompaction) return;
		await this.#maintain("compact", async () => {
			if (this.#isEpochDue) await this.#closeEpoch(false);
			else if (saver.needsCompaction) await saver.compact();
		});
	}

	/** Starts the epoch that a quarantine or a reader waits for, if this server is the leader. */
	purge(): Promise<void> {
		const { isLeader, quarantine } = this.#context;
		return this.#maintain("purge", async () => {
			if (isLeader() && (quarantine.isActive || this.#readers.length > 0)) await this.#closeEpoch(false);
		});
	}

	/** Calls {@link purge} as soon as the current epoch is old enough. */
	purgeSoon(): void {
		const { clock, scope } = this.#context;
		scope.after(Math.max(0, this.#epochBeganAt + PURGE_GAP_MS - clock.monotonic()), () => this.purge());
	}

	/**
	 * Makes every copy discard its history, if this server is the leader. Returns an error after a failure, so that the
	 * caller keeps its erasure queued.
	 */
	async forgetHistory(): Promise<SensoctoError | undefined> {
		const { closing, isLeader } = this.#context;
		try {
			if (isLeader()) await closing.run(() => this.#closeEpoch(true));
			return undefined;
		} catch (cause) {
			return new SensoctoError("storage_unavailable", undefined, { cause });
		}
	}

	get #isEpochDue(): boolean {
		const { clock, isLeader } = this.#context;
		const { changes, bytes } = this.#doc.growth;
		const isGrown = (changes >= EPOCH.changes || bytes >= EPOCH.bytes) && bytes >= this.#doc.baseSize;
		const isOld = clock.monotonic() - this.#epochBeganAt >= EPOCH.afterMs;
		return isLeader() && (isGrown || this.#hasDeletions) && isOld;
	}

	/** Runs a step that may close an epoch. */
	#maintain(action: string, step: () => Promise<void>): Promise<void> {
		const { closing, retries, scope } = this.#context;
		const name = `${action} the document of room ${this.#roomId}`;
		return retries.run(name, () => closing.run(step), { backoff: BACKOFF, signal: scope.signal });
	}

	/** Frames wait meanwhile, because all changes that are applied after the root is built must be rebased in one turn. */
	#closeEpoch(forgetsEarlier: boolean): Promise<void> {
		const { frames, scope } = this.#context;
		return new Promise((resolve, reject) => {
			void frames.run(async () => {
				const closed = this.#beginEpoch(forgetsEarlier).then(resolve, reject);
				await Promise.race([closed, new Promise<void>((end) => scope.after(EPOCH.pauseMs, end))]);
			});
		});
	}

	async #beginEpoch(forgetsEarlier: boolean): Promise<void> {
		const { clock, fence, mirror, projector, quarantine, saver, scope, store } = this.#context;
		const doc = this.#doc;
		// The table writes for the latest frame start in a microtask.
		await nextTurn();
		const isPurge = quarantine.isActive;
		if (isPurge && !(await mirror.moveOutSensorAnnotations())) return;
		const earlierReaders = this.#readers.length;
		const root = await doc.prepareRoot(nextTurn, forgetsEarlier || this.#hasDeletions);
		if (!(await store.beginEpoch(this.#roomId, root, fence))) {
			const error = new Error("another server has already started the next epoch of this document");
			// A retry cannot help. The next worker loads that epoch.
			scope.fail(error);
			throw error;
		}
		projector.publishRoots([...doc.roots, root.bytes]);
		// A deletion that the root lacks is rebased, and so sets this again.
		this.#hasDeletions = false;
		if (isPurge) quarantine.end(() => doc.closeEpoch(root));
		else doc.closeEpoch(root);
		store.activity.epochs++;
		this.#epochBeganAt = clock.monotonic();
		for (const admit of this.#readers.splice(0, this.#hasDeletions ? earlierReaders : Infinity)) admit();
		if (this.#readers.length > 0) this.purgeSoon();
		await saver.settled;
		// `beat` serialises and frees the closed epoch, which takes as long as creating a snapshot.
		doc.beat();
		await nextTurn();
		await saver.compact();
	}
}
