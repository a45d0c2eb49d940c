import { HOUR_MS } from "@sensocto/protocol";
import type { Scope } from "@sensocto/supervision";
import type { Retries } from "../infrastructure/retries.ts";
import type { BioStates } from "../storage/bio/bio-state-store.ts";

/** Interval between saves, in ms. An abrupt exit loses at most this much learning. */
const SAVE_MS = HOUR_MS;

/** Number of states written per batch. Other work can run between batches. */
const BATCH_SIZE = 100;

export interface LearnedStatesOptions {
	readonly states: BioStates;
	readonly retries: Pick<Retries, "run">;
	/** Name of the module that owns the states. */
	readonly module: string;
	/** Returns the current states by subject. An empty state deletes the stored one. */
	readonly collect: () => Iterable<[subject: string, state: string]>;
	/** Restores one state. If it throws, the state is reported as unreadable and skipped. */
	readonly restore: (subject: string, state: string) => void;
	/** Called with a description when a state cannot be read or saved. */
	readonly problem: (reason: string) => void;
}

/**
 * Persists a module's learned state: loads it at startup, and saves it every hour and at shutdown.
 *
 * Invariants:
 * 1. Nothing is saved until loading has succeeded, so a database outage at startup cannot overwrite earlier state.
 * 2. Nothing is saved after a crash, because the state itself may have caused it.
 * 3. Failures do not propagate to the module. It continues to learn, and the next save follows an hour later.
 */
export class LearnedStates {
	readonly #options: LearnedStatesOptions;
	#scope: Scope | undefined;
	#loaded = false;

	constructor(options: LearnedStatesOptions) {
		this.#options = options;
	}

	/** Loads the states, retrying until it succeeds, and schedules the hourly save. */
	start(scope: Scope): void {
		this.#scope = scope;
		const { module, retries } = this.#options;
		void retries.run(`load the learned state of ${module}`, () => this.#load(scope), {
			signal: scope.signal,
		});
		scope.every(SAVE_MS, () => this.save());
	}

	/** Saves one last time, unless the module has crashed. */
	async stop(): Promise<void> {
		if (this.#scope?.signal.aborted === false) await this.save();
	}

	/** Deletes one stored state, so that a restart does not restore it. */
	async delete(subject: string): Promise<void> {
		const { module, problem, states } = this.#options;
		try {
			await states.save(module, new Map([[subject, ""]]));
		} catch (error) {
			problem(`Failed to delete a learned state: ${(error as Error).message}`);
		}
	}

	/** Writes all states. */
	async save(): Promise<void> {
		if (!this.#loaded) return;
		const { collect, module, problem, states } = this.#options;
		try {
			let slice = new Map<string, string>();
			for (const [subject, state] of collect()) {
				slice.set(subject, state);
				if (slice.size < BATCH_SIZE) continue;
				await states.save(module, slice);
				slice = new Map();
			}
			if (slice.size > 0) await states.save(module, slice);
		} catch (error) {
			problem(`Failed to save the learned state: ${(error as Error).message}`);
		}
	}

	async #load(scope: Scope): Promise<void> {
		const { module, problem, restore, states } = this.#options;
		const stored = await states.load(module);
		if (scope.signal.aborted) return;
		for (const [subject, state] of stored) {
			if (state === "") continue;
			try {
				restore(subject, state);
			} catch (error) {
				problem(`Failed to read the learned state of ${subject}: ${(error as Error).message}`);
			}
		}
		this.#loaded = true;
	}
}
