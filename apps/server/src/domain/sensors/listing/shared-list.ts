import { setImmediate as nextTurn } from "node:timers/promises";
import { promisify } from "node:util";
import { constants, gzip } from "node:zlib";
import { SerialQueue } from "../../../infrastructure/serial-queue.ts";
import { joinChunks, jsonChunks } from "./json-chunks.ts";

const gzipped = promisify(gzip);

/** Compresses a large list with gzip, off the event loop. */
export const compressList = (json: Buffer): Promise<Buffer> =>
	gzipped(json, { level: constants.Z_BEST_SPEED });

/** A serialised list, available as plain or compressed JSON. */
export class SerialisedList {
	readonly json: Buffer;
	#compressed: Promise<Buffer> | undefined;

	constructor(json: Buffer) {
		this.json = json;
	}

	/** Returns a copy whose JSON object has further fields. */
	with(fields: object): SerialisedList {
		const end = Buffer.from(`,${JSON.stringify(fields).slice(1)}`);
		return new SerialisedList(Buffer.concat([this.json.subarray(0, -1), end]));
	}

	/** Returns the gzipped JSON. It is compressed once, off the event loop. */
	compressed(): Promise<Buffer> {
		this.#compressed ??= compressList(this.json);
		return this.#compressed;
	}
}

/**
 * A large list that many callers may request concurrently.
 *
 * 1. It is serialised in chunks, once for all waiting callers, and never before they requested it.
 * 2. Callers receive it one per event loop turn, so that other work can run.
 */
export class SharedList {
	readonly #name: string;
	readonly #items: () => Iterable<unknown>;
	/** The pending list that new callers share. */
	#next: Promise<SerialisedList> | undefined;
	/** Gives each caller its list in a separate turn of the event loop. */
	readonly #queue = new SerialQueue();

	/**
	 * @param name The JSON key of the list.
	 * @param items Consumed lazily, chunk by chunk.
	 */
	constructor(name: string, items: () => Iterable<unknown>) {
		this.#name = name;
		this.#items = items;
	}

	/** Whether a caller is waiting for serialisation to start. */
	get isAwaited(): boolean {
		return this.#next !== undefined;
	}

	/** Resolves with the list when it is the caller's turn. Rejects if serialisation fails. */
	async get(): Promise<SerialisedList> {
		this.#next ??= this.#writeAfter(this.#queue.settled);
		const list = await this.#next;
		await this.#queue.run(() => nextTurn());
		return list;
	}

	async #writeAfter(queue: Promise<unknown>): Promise<SerialisedList> {
		await queue;
		await nextTurn();
		this.#next = undefined;
		const pieces: Buffer[] = [];
		for (const piece of jsonChunks(this.#items())) {
			pieces.push(piece);
			await nextTurn();
		}
		return new SerialisedList(joinChunks(`{"${this.#name}":[`, pieces, "]}"));
	}
}
