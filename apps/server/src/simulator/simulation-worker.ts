import { type RecordingStore, SimulationRun } from "@sensocto/simulator";
import type { Scope, Worker } from "@sensocto/supervision";
import type { HostContext } from "./host-worker.ts";
import { type RoomPacersContext, watchPacers } from "./room-pacers.ts";
import { restoreRun, saveRun } from "./run-state.ts";
import type { LibraryEntry } from "./scenario-library.ts";
import type { SimulatorStateStore } from "./simulator-state-store.ts";

/** Dependencies of a simulation. */
export interface SimulationContext extends HostContext {
	readonly store: SimulatorStateStore;
	readonly recordings: RecordingStore;
	/** Without it, simulated people see no pacer. */
	readonly pacers?: RoomPacersContext;
}

/** Interval at which a run's state is saved, in ms. */
const SAVE_INTERVAL_MS = 10_000;

/** Runs one scenario, whose devices connect like real ones. After a crash it resumes from the saved state. */
export class SimulationWorker implements Worker {
	readonly entry: LibraryEntry;
	readonly #context: SimulationContext;
	#run: SimulationRun | null = null;

	constructor(entry: LibraryEntry, context: SimulationContext) {
		this.entry = entry;
		this.#context = context;
	}

	/** The run, or null before the worker has started. */
	get run(): SimulationRun | null {
		return this.#run;
	}

	async start(scope: Scope): Promise<void> {
		const { clock, pacers, random, recordings, store, token, url } = this.#context;
		const { name, scenario } = this.entry;
		this.#run = new SimulationRun({
			scenario,
			url: url(),
			clock,
			token,
			random,
			recordings,
			...(pacers && { pacer: watchPacers(scope, scenario, pacers) }),
			snapshot: await restoreRun(store, name),
			onError: (error) => scope.fail(error),
		});
		await this.#run.start();
		scope.every(SAVE_INTERVAL_MS, () => this.saveState());
	}

	async stop(): Promise<void> {
		const run = this.#run;
		if (run === null) return;
		await this.saveState();
		await run.stop();
	}

	/** Saves the run's state now, so that it survives a crash. */
	async saveState(): Promise<void> {
		if (this.#run !== null) await saveRun(this.#context.store, this.entry.name, this.#run.snapshot());
	}
}
