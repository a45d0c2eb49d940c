/** A measured value. `unit` is empty for a ratio. */
export interface Metric {
	value: number;
	unit: string;
	/** The lowest and highest value of the turns whose median is `value`. */
	range?: { min: number; max: number };
	/** The value of the previous release in the same run. */
	previous?: { release: string; value: number };
}

/** Result of a benchmark run. The targets of its metrics are in `targets.ts`. */
export interface Result {
	/** Rename a metric if its workload changes, because it is compared with that of the previous release by name. */
	metrics: Record<string, Metric>;
	/** Peers that could not be started, each with the reason. */
	missingPeers?: readonly string[];
	/** Context that a reader needs to interpret the results. */
	notes?: readonly string[];
}

export interface BenchContext {
	/** The repository root. */
	root: string;
	/** Prints a progress message. */
	log(line: string): void;
	/** Number of times each measurement is repeated. The reported values are medians. */
	repeats: number;
	/** Names of the peers to compare with. Defaults to all. */
	peers?: readonly string[];
}

/** The exports of a `NAME.bench.ts`. */
export interface Benchmark {
	name: string;
	description: string;
	/** Runs the benchmark. Throws `Unavailable` if the system under test cannot be started. */
	run(context: BenchContext): Promise<Result>;
}

/** Thrown when the system under test cannot be started. The runner reports this instead of skipping silently. */
export class Unavailable extends Error {
	override name = "Unavailable";
}
