import { Supervisor, type Worker } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { Retries } from "../../infrastructure/retries.ts";
import type { BioContext } from "../bio-context.ts";
import { DecisionLog } from "../decision-log.ts";
import { ModuleModes } from "../module-modes.ts";
import { Wires } from "../wires.ts";
import { MemoryStates } from "./memory-states.ts";

/** Runs modules of the biomimetic layer under a supervisor, with a fake clock. */
export class BioRig implements BioContext {
	readonly clock = new FakeClock();
	readonly wires = new Wires();
	readonly decisions = new DecisionLog();
	readonly modes = new ModuleModes();
	readonly retries = new Retries({ warn: () => {} });
	readonly states = new MemoryStates();
	/** Errors that crashed a module. */
	readonly crashes: unknown[] = [];
	#supervisor: Supervisor | undefined;

	/** Starts one module, which the supervisor restarts after a crash. */
	async start(create: () => Worker): Promise<void> {
		this.#supervisor = new Supervisor(
			"test",
			{
				strategy: "one_for_one",
				clock: this.clock,
				onEvent: (event) => {
					if (event.event === "crash") this.crashes.push(event.error);
				},
			},
			[
				{ id: "Retries", create: () => this.retries },
				{ id: "module", create },
			],
		);
		await this.#supervisor.start();
		await this.clock.advance(0);
	}

	/** Stops the module gracefully. */
	async stop(): Promise<void> {
		const stopped = this.#supervisor?.stop();
		await this.clock.advance(0);
		await stopped;
		this.#supervisor = undefined;
	}
}
