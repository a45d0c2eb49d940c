/** Names of the modules of the biomimetic layer. */
export const BIO_MODULES = [
	"NoveltyDetector",
	"PredictiveLoadBalancer",
	"HomeostaticTuner",
	"ResourceArbiter",
	"CircadianScheduler",
] as const;

export type BioModule = (typeof BIO_MODULES)[number];

/** A module's decision and its reason. */
export interface Decision {
	/** Server time in ms. */
	readonly at: number;
	readonly module: BioModule;
	/** Sensor id, or empty if the decision concerns the whole node. */
	readonly subject: string;
	/** The quantity that was decided, e.g. `set-point`. */
	readonly factor: string;
	readonly value: number;
	/** Human-readable explanation. */
	readonly reason: string;
	/** Whether the decision was only logged, because the module runs in shadow mode. */
	readonly shadow: boolean;
}

/** Number of decisions retained per module. */
const MAX_DECISIONS = 100;

/** The most recent decisions of each module, newest first. */
export class DecisionLog {
	readonly #recent = new Map<BioModule, Decision[]>();
	readonly #totals = new Map<BioModule, number>();

	record(decision: Decision): void {
		const decisions = this.#recent.get(decision.module) ?? [];
		decisions.unshift(decision);
		if (decisions.length > MAX_DECISIONS) decisions.length = MAX_DECISIONS;
		this.#recent.set(decision.module, decisions);
		this.#totals.set(decision.module, this.total(decision.module) + 1);
	}

	/** Deletes the decisions about a purged sensor. */
	forget(sensorId: string): void {
		for (const [module, decisions] of this.#recent)
			this.#recent.set(
				module,
				decisions.filter(({ subject }) => subject !== sensorId),
			);
	}

	/** Returns up to `count` of a module's most recent decisions. */
	last(module: BioModule, count: number = MAX_DECISIONS): Decision[] {
		return (this.#recent.get(module) ?? []).slice(0, count);
	}

	/** Returns the number of decisions a module has made since startup. */
	total(module: BioModule): number {
		return this.#totals.get(module) ?? 0;
	}
}
