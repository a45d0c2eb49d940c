import { type DocChange, namesSensor, type RoomDoc } from "@sensocto/room-doc";
import type { Clock } from "@sensocto/supervision";
import type { StoredDocument } from "./document-store.ts";

/** Returns the ids of a document's annotations about sensors. */
export const sensorAnnotationIds = (doc: RoomDoc): string[] =>
	Object.entries(doc.state.annotations).flatMap(([id, { sensor_id }]) => (sensor_id === null ? [] : id));

/**
 * Withholds a document from clients while its history contains an annotation about a sensor, or one that was deleted and
 * then written again.
 *
 * Earlier versions store such annotations in the document, and their clients still write them. Deleting one is not
 * enough, because synchronisation sends the whole history of the current epoch. The quarantine therefore lasts until a
 * new epoch starts. Frames are dropped meanwhile, and the sync protocol recovers them afterwards.
 */
export class Quarantine {
	readonly #doc: RoomDoc;
	readonly #clock: Clock;
	/** Monotonic time at which the quarantine started, or undefined if there is none. */
	#since: number | undefined;
	/** Whether the retained roots of earlier epochs, which clients also receive, can contain such annotations. */
	#coversEarlierEpochs: boolean;
	/** The frames that wait for the result of {@link screen}. */
	#held: (() => void)[] | undefined;

	constructor(
		doc: RoomDoc,
		clock: Clock,
		{ needsPurge, saved }: Pick<StoredDocument, "needsPurge" | "saved">,
	) {
		this.#doc = doc;
		this.#clock = clock;
		this.#coversEarlierEpochs = needsPurge || sensorAnnotationIds(doc).length > 0;
		const changes = saved.changes.filter(({ epoch }) => epoch === doc.epoch);
		if (this.#coversEarlierEpochs || changes.some(namesSensor)) this.#since = clock.monotonic();
	}

	get isActive(): boolean {
		return this.#since !== undefined;
	}

	/** Duration of the quarantine in ms, or 0 if there is none. */
	get ageMs(): number {
		return this.#since === undefined ? 0 : this.#clock.monotonic() - this.#since;
	}

	/** Whether a snapshot of the document must be quarantined when it is opened. */
	get needsPurge(): boolean {
		return this.isActive || this.#coversEarlierEpochs;
	}

	/** Sends a frame to a client, unless the document is withheld. */
	send(deliver: () => void): void {
		if (this.#held !== undefined) this.#held.push(deliver);
		else if (!this.isActive) deliver();
	}

	/** Calls `receive`, which applies a client's changes, and forwards them only if none of them names a sensor. */
	screen(receive: () => void): void {
		const held: (() => void)[] = [];
		const changes: DocChange[] = [];
		const unsubscribe = this.#doc.onChanges((batch) => changes.push(...batch));
		this.#held = held;
		try {
			receive();
		} finally {
			this.#held = undefined;
			unsubscribe();
		}
		if (changes.some(namesSensor)) this.#since ??= this.#clock.monotonic();
		for (const deliver of held) this.send(deliver);
	}

	/** Withholds the document until a new epoch has replaced its whole history. */
	start(): void {
		this.#since ??= this.#clock.monotonic();
		this.#coversEarlierEpochs = true;
	}

	/**
	 * Ends the quarantine.
	 * @param beginEpoch Starts the epoch that has no such annotations, unless the leader has already done so.
	 */
	end(beginEpoch: () => void = () => {}): void {
		this.#since = undefined;
		beginEpoch();
		// A leader of an earlier version keeps the annotations in the document.
		if (!this.#coversEarlierEpochs || sensorAnnotationIds(this.#doc).length > 0) return;
		this.#doc.forgetEarlierEpochs();
		this.#coversEarlierEpochs = false;
	}
}
