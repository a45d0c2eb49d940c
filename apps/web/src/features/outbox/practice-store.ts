import type { SampleChunk, StoredPractice } from "./stored-practice.ts";

/** Returns the next state of a practice, which is undefined if it is not stored. Undefined changes nothing. */
export type PracticeChange = (before: StoredPractice | undefined) => StoredPractice | undefined;

/** Holds the practice of a device, for all of its tabs. */
export interface PracticeStore {
	list(): Promise<StoredPractice[]>;
	/** Changes a practice and appends samples to it, atomically. Returns what `change` has returned. */
	update(
		id: string,
		change: PracticeChange,
		chunks?: readonly SampleChunk[],
	): Promise<StoredPractice | undefined>;
	/** Returns the chunks in the order in which they were appended. */
	samples(id: string): Promise<SampleChunk[]>;
	removeSamples(id: string): Promise<void>;
	/** Removes a practice with its samples. */
	remove(id: string): Promise<void>;
}

/** A store that lasts as long as the page. */
export class MemoryStore implements PracticeStore {
	readonly #practices = new Map<string, StoredPractice>();
	readonly #samples = new Map<string, SampleChunk[]>();

	has(id: string): boolean {
		return this.#practices.has(id);
	}

	async list(): Promise<StoredPractice[]> {
		return [...this.#practices.values()];
	}

	async update(id: string, change: PracticeChange, chunks: readonly SampleChunk[] = []) {
		const after = change(this.#practices.get(id));
		if (after === undefined) return undefined;
		this.#practices.set(id, after);
		this.#samples.set(id, (this.#samples.get(id) ?? []).concat(chunks));
		return after;
	}

	async samples(id: string): Promise<SampleChunk[]> {
		return this.#samples.get(id) ?? [];
	}

	async removeSamples(id: string): Promise<void> {
		this.#samples.delete(id);
	}

	async remove(id: string): Promise<void> {
		this.#practices.delete(id);
		this.#samples.delete(id);
	}
}

/**
 * A store whose writes never fail. A practice that the durable store rejects continues in memory, so it still reaches
 * the server if the page stays open.
 */
export class FallbackStore implements PracticeStore {
	readonly #durable: PracticeStore;
	readonly #memory = new MemoryStore();
	/** The last state of each practice in the durable store. */
	readonly #known = new Map<string, StoredPractice>();

	constructor(durable: PracticeStore) {
		this.#durable = durable;
	}

	/** Whether a reload would lose all or a part of a practice. */
	isVolatile(id: string): boolean {
		return this.#memory.has(id);
	}

	async list(): Promise<StoredPractice[]> {
		// Storage that is unavailable holds nothing.
		const durable = await this.#durable.list().catch(() => []);
		for (const practice of durable) this.#known.set(practice.id, practice);
		return [...durable.filter(({ id }) => !this.#memory.has(id)), ...(await this.#memory.list())];
	}

	async update(id: string, change: PracticeChange, chunks?: readonly SampleChunk[]) {
		if (this.#memory.has(id)) return this.#memory.update(id, change, chunks);
		try {
			const after = await this.#durable.update(id, change, chunks);
			if (after !== undefined) this.#known.set(id, after);
			return after;
		} catch {
			return this.#memory.update(id, () => change(this.#known.get(id)), chunks);
		}
	}

	async samples(id: string): Promise<SampleChunk[]> {
		const durable = this.#known.has(id) ? await this.#durable.samples(id) : [];
		return [...durable, ...(await this.#memory.samples(id))];
	}

	async removeSamples(id: string): Promise<void> {
		await this.#memory.removeSamples(id);
		if (this.#known.has(id)) await this.#durable.removeSamples(id);
	}

	async remove(id: string): Promise<void> {
		if (this.#known.has(id)) await this.#durable.remove(id);
		this.#known.delete(id);
		await this.#memory.remove(id);
	}
}
