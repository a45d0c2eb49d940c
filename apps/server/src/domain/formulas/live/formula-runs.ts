import { Ref, type Scope, type Supervisor, type Worker } from "@sensocto/supervision";
import type { TopicTable } from "../../delivery/topics/topic-table.ts";
import type { FormulaStore } from "../formula-store.ts";
import { RESULT_ID } from "../saved-formula.ts";
import { FormulaRun, type FormulaRunContext } from "./formula-run.ts";

/** Interval at which runs are started for alarms that this node has taken over, and idle runs are stopped, in ms. */
const SWEEP_MS = 1_000;

/** Time for which a run outlasts its last viewer, so that it survives a page reload, in ms. */
const LINGER_MS = 5_000;

/** Dependencies of {@link FormulaRuns}. */
export interface FormulaRunsContext extends FormulaRunContext {
	readonly store: Pick<FormulaStore, "all" | "ofSensor">;
	readonly supervisor: Ref<Supervisor>;
	readonly topics: Pick<TopicTable, "bind" | "find">;
}

interface Running {
	readonly ref: Ref<FormulaRun>;
	/** Monotonic time at which it was last needed, in ms. */
	neededAt: number;
}

/** Runs a formula on each node on which it has a viewer, and on the node that evaluates its alarms. */
export class FormulaRuns implements Worker {
	readonly #context: FormulaRunsContext;
	/** The sensor ids of the formulas that have a lease or a run. No other formula costs any work. */
	readonly #attended = new Set<string>();
	readonly #running = new Map<string, Running>();
	#scope!: Scope;

	constructor(context: FormulaRunsContext) {
		this.#context = context;
	}

	get size(): number {
		return this.#running.size;
	}

	start(scope: Scope): void {
		const { attention, store } = this.#context;
		this.#scope = scope;
		scope.defer(attention.onLease((id) => store.ofSensor(id) && scope.after(0, () => this.consider(id))));
		scope.every(SWEEP_MS, () => {
			for (const id of this.#attended) this.consider(id);
		});
		for (const { sensorId } of store.all()) this.consider(sensorId);
	}

	/** Returns a formula's run, if it has one on this node. */
	find(sensorId: string): FormulaRun | undefined {
		return this.#running.get(sensorId)?.ref.peek();
	}

	/** Starts or stops a formula's run, or passes on its attention. */
	consider(sensorId: string): void {
		const { attention, store, supervisor } = this.#context;
		const now = this.#scope.clock.monotonic();
		const exists = store.ofSensor(sensorId) !== undefined;
		const running = this.#running.get(sensorId);
		if (exists && this.#isNeeded(sensorId)) {
			if (running === undefined) this.#start(sensorId, now);
			else running.neededAt = now;
		} else if (running !== undefined && (!exists || now - running.neededAt >= LINGER_MS)) {
			this.#running.delete(sensorId);
			this.#scope.run(supervisor.get().stopChild(sensorId));
		}
		this.find(sensorId)?.attend();
		const hasLease = exists && attention.localLevel(sensorId) !== "none";
		if (hasLease || this.#running.has(sensorId)) this.#attended.add(sensorId);
		else this.#attended.delete(sensorId);
	}

	/** A hidden tab has a topic but no lease, and later continues from its position in the results. */
	#isNeeded(sensorId: string): boolean {
		const { attention, topics, watchersOf } = this.#context;
		if (attention.viewers(sensorId) > 0 || topics.find(sensorId, RESULT_ID) !== undefined) return true;
		return watchersOf(sensorId).length > 0;
	}

	#start(id: string, now: number): void {
		const { registry, supervisor } = this.#context;
		const record = registry.lookup(id)!;
		const ref = new Ref<FormulaRun>(`the run of ${id}`);
		this.#running.set(id, { ref, neededAt: now });
		const create = (): FormulaRun => new FormulaRun(this.#context, record);
		this.#scope.run(supervisor.get().startChild({ id, create, ref: ref as Ref<Worker> }));
	}
}
