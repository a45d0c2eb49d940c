import type { Scope, Worker } from "@sensocto/supervision";
import type { BioContext } from "./bio-context.ts";
import { BIO_MODULES, type BioModule } from "./decision-log.ts";
import { LearnedStates } from "./learned-states.ts";
import { MODULE_MODES, type ModuleMode } from "./module-modes.ts";

/** Module name under which the modes are stored. */
const NAME = "ModuleModes";

/** Dependencies of {@link KeptModes}. */
export interface KeptModesContext extends Pick<BioContext, "modes" | "retries" | "states"> {
	/** Called with a description when a mode cannot be read or saved. */
	readonly problem: (reason: string) => void;
}

/**
 * Persists which modules are in shadow mode or off, so that the modes survive a server restart.
 *
 * Invariants:
 * 1. A mode set manually since startup takes precedence over the stored one.
 * 2. Each change is stored immediately. If the database is unavailable, the change still takes effect, and storing is
 *    retried within an hour.
 */
export class KeptModes implements Worker {
	readonly #modes: KeptModesContext["modes"];
	readonly #learned: LearnedStates;
	readonly #switched = new Set<BioModule>();

	constructor({ modes, problem, retries, states }: KeptModesContext) {
		this.#modes = modes;
		this.#learned = new LearnedStates({
			states,
			retries,
			problem,
			module: NAME,
			collect: () => BIO_MODULES.map((module) => [module, storedMode(modes.of(module))]),
			restore: (subject, state) => this.#restore(subject, state),
		});
	}

	start(scope: Scope): void {
		const changed = (module: BioModule): void => {
			this.#switched.add(module);
			scope.run(this.#learned.save());
		};
		scope.defer(this.#modes.onChange(scope.bind(changed)));
		this.#learned.start(scope);
	}

	async stop(): Promise<void> {
		await this.#learned.stop();
	}

	#restore(subject: string, state: string): void {
		const module = BIO_MODULES.find((each) => each === subject);
		const mode = MODULE_MODES.find((each) => each === state);
		if (module === undefined || mode === undefined) throw new Error(`unknown module or mode "${state}"`);
		if (!this.#switched.has(module)) this.#modes.set(module, mode);
	}
}

/** Applies the modes that any node has stored. */
export async function reloadModes(
	{ modes, states }: Pick<BioContext, "modes" | "retries" | "states">,
	changed: readonly string[],
): Promise<void> {
	if (!changed.includes(NAME)) return;
	const stored = await states.load(NAME);
	for (const module of BIO_MODULES)
		modes.set(module, MODULE_MODES.find((mode) => mode === stored.get(module)) ?? "on");
}

/** The default mode is not stored: an empty state deletes the entry. */
function storedMode(mode: ModuleMode): string {
	return mode === "on" ? "" : mode;
}
