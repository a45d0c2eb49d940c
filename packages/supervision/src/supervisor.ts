import type { Child } from "./child.ts";
import { type Clock, systemClock } from "./clock.ts";
import { Lane } from "./lane.ts";
import { Recovery, type RecoveryHost } from "./recovery.ts";
import { RestartBudget } from "./restart-budget.ts";
import type { Scope } from "./scope.ts";
import { Siblings } from "./siblings.ts";
import { SupervisionError } from "./supervision-error.ts";
import type { SupervisionEvent } from "./supervision-event.ts";
import type { Strategy, SupervisorState, TreeNode } from "./tree-node.ts";
import type { ChildSpec, SupervisingWorker, Worker } from "./worker.ts";
import { type ScopeEnd, WorkerScope } from "./worker-scope.ts";

/** Default restart intensity: the number of restarts, and the window in milliseconds. */
const DEFAULT_MAX_RESTARTS = 3;
const DEFAULT_WITHIN_MS = 5_000;
/** Default maximum number of children. */
const DEFAULT_MAX_CHILDREN = 100_000;

/** A supervisor's restart strategy, limits and callbacks. */
export interface SupervisorOptions {
	readonly strategy: Strategy;
	/** Restarts allowed within `withinMs`; one more makes the supervisor give up. Default 3. */
	readonly maxRestarts?: number;
	/** Length of the sliding window in milliseconds. Default 5 000. */
	readonly withinMs?: number;
	/** Maximum number of children, static and dynamic together. Default 100 000. */
	readonly maxChildren?: number;
	/** Stops all children concurrently instead of in reverse order. Intended for many independent children. */
	readonly stopTogether?: boolean;
	/** Default: the parent's clock, or the system clock. */
	readonly clock?: Clock;
	/** Receives the events of this supervisor and of descendants that have no `onEvent` of their own. */
	readonly onEvent?: (event: SupervisionEvent) => void;
	/** Called after a root supervisor has given up and stopped its children. */
	readonly onGiveUp?: (error: SupervisionError) => void;
}

/**
 * Starts children in order, stops them in reverse order, and restarts children that exit.
 *
 * 1. A child that exits is restarted alone (`one_for_one`), with the children started after it (`rest_for_one`), or
 *    with all children (`one_for_all`). The group stops in reverse order and starts in order.
 * 2. A failed start during a restart counts as another restart. The supervisor's other work runs before the retry.
 * 3. The supervisor tolerates `maxRestarts` restarts within `withinMs`. On the next one, it stops its children and
 *    crashes its own scope, or calls `onGiveUp` if it is the root.
 * 4. An exit reported by an outdated incarnation has no effect and does not count as a restart.
 * 5. With `one_for_one`, children are handled independently: a slow start or stop does not delay siblings.
 * 6. Stopping cancels starts in progress and waits for each child no longer than its timeouts.
 */
export class Supervisor implements SupervisingWorker {
	readonly id: string;
	readonly kind = "supervisor";
	readonly #options: SupervisorOptions;
	readonly #specs: readonly ChildSpec[];
	readonly #lane = new Lane();
	readonly #children: Siblings;
	readonly #budget: RestartBudget;
	readonly #recovery: Recovery;
	readonly #host: RecoveryHost;
	#clock: Clock;
	#scope: Scope | undefined;
	#state: SupervisorState = "down";
	#since: number;
	#shutDown: Promise<void> | undefined;
	#gaveUp: SupervisionError | undefined;

	constructor(id: string, options: SupervisorOptions, children: readonly ChildSpec[] = []) {
		this.id = id;
		this.#options = options;
		this.#specs = children;
		this.#clock = options.clock ?? systemClock;
		this.#since = this.#clock.now();
		this.#host = new Supervisor.#Host(this);
		this.#children = new Siblings(options.strategy, options.maxChildren ?? DEFAULT_MAX_CHILDREN, this.#lane);
		this.#budget = new RestartBudget(
			options.maxRestarts ?? DEFAULT_MAX_RESTARTS,
			options.withinMs ?? DEFAULT_WITHIN_MS,
		);
		this.#recovery = new Recovery(this.#children, this.#budget, this.#host);
	}

	/** Starts the children in order. If one fails to start, stops the others and rejects. */
	async start(scope?: Scope): Promise<void> {
		if (this.#state !== "down" && this.#state !== "gave_up") {
			throw new SupervisionError("already_started", `${this.id} is ${this.#state}; stop it first`);
		}
		this.#scope = scope;
		this.#clock = this.#options.clock ?? scope?.clock ?? systemClock;
		this.#shutDown = undefined;
		this.#gaveUp = undefined;
		this.#budget.clear();
		this.#children.clear();
		this.#enter("starting");
		scope?.defer(() => this.#abandon());
		try {
			await this.#lane.run(() => this.#startAll());
			this.#assertRunning();
		} catch (error) {
			await this.#stopAll();
			throw this.#gaveUp ?? error;
		}
		this.#enter("up");
	}

	/** Stops the children in reverse order. Never rejects. */
	async stop(): Promise<void> {
		if (this.#state !== "down" && this.#state !== "gave_up") await this.#stopAll();
	}

	/**
	 * Appends a dynamic child and starts it. The child is removed when it exits and is not restarted.
	 *
	 * @throws SupervisionError `not_running`, `already_started` (a child with that ID exists), `too_many_children` or
	 *   `stopping`, or the error from the worker's start. The child is then not added.
	 */
	async startChild(spec: ChildSpec): Promise<Worker> {
		if (!this.#host.running) throw new SupervisionError("not_running", `${this.id} is ${this.#state}`);
		const child = this.#children.add(spec, this.#host, true);
		return this.#children.laneOf(child).run(async () => {
			try {
				this.#assertRunning();
				return await child.start();
			} catch (error) {
				this.#children.remove(child);
				throw error;
			}
		});
	}

	/** Stops a child and removes it. Returns whether the child existed. */
	async stopChild(id: string): Promise<boolean> {
		const child = this.#children.get(id);
		if (child === undefined) return false;
		if (child.lane !== undefined) child.cancelStart();
		await this.#children.laneOf(child).run(async () => {
			await child.stop("down");
			this.#children.remove(child);
		});
		return true;
	}

	/**
	 * Crashes a running child with `error`, unless its restart would make this supervisor give up.
	 *
	 * @returns whether the child has crashed
	 * @throws SupervisionError `unavailable` if the child is not running
	 */
	crashChild(id: string, error: unknown): boolean {
		const child = this.#children.get(id);
		if (child?.state !== "up") throw new SupervisionError("unavailable", `${id} is not running`);
		// The budget counts a crash only when its recovery begins.
		const pending = this.#children.inOrder().filter(({ state }) => state === "crashed").length;
		if (this.#budget.remaining(this.#clock.monotonic()) <= pending) return false;
		child.crash(error);
		return true;
	}

	/** Returns a child's running worker, or undefined if the child does not exist or is down. */
	child(id: string): Worker | undefined {
		return this.#children.get(id)?.worker;
	}

	/** Returns a snapshot of the subtree rooted at this supervisor. */
	tree(): TreeNode {
		return {
			id: this.id,
			kind: this.kind,
			state: this.#state,
			strategy: this.#options.strategy,
			restarts: 0,
			since: this.#since,
			...(this.#gaveUp === undefined ? {} : { lastError: this.#gaveUp.message }),
			children: this.#children.inOrder().map((child) => child.node()),
		};
	}

	async #startAll(): Promise<void> {
		for (const spec of this.#specs) this.#children.add(spec, this.#host, false);
		for (const child of this.#children.inOrder()) {
			this.#assertRunning();
			// Start the child on its own lane, if it has one. Its recovery can begin while later children are still starting.
			if (child.lane === undefined) await child.start();
			else await child.lane.run(() => child.start());
		}
	}

	#stopAll(): Promise<void> {
		if (this.#shutDown === undefined) {
			const { promise, resolve } = Promise.withResolvers<void>();
			this.#shutDown = promise;
			this.#enter("stopping");
			void this.#stopEach().then(() => {
				this.#enter(this.#gaveUp === undefined ? "down" : "gave_up");
				resolve();
			});
		}
		return this.#shutDown;
	}

	async #stopEach(): Promise<void> {
		const children = this.#children.inReverse();
		for (const child of children) child.cancelStart();
		const stop = (child: Child) => this.#children.laneOf(child).run(async () => child.stop("down"));
		if (this.#options.stopTogether === true) await Promise.all(children.map(stop));
		else for (const child of children) await stop(child);
	}

	/** Kills the remaining children when the parent's timeout for this supervisor's start or stop expires. */
	#abandon(): void {
		for (const child of this.#children.inReverse()) child.kill();
	}

	async #giveUp(child: Child, cause: unknown): Promise<void> {
		const { maxRestarts = DEFAULT_MAX_RESTARTS, withinMs = DEFAULT_WITHIN_MS, onGiveUp } = this.#options;
		const reason = `${child.spec.id} needed more than ${maxRestarts} restarts in ${withinMs} ms`;
		const error = new SupervisionError("restart_intensity_exceeded", `${this.id} gave up: ${reason}`, cause);
		this.#gaveUp = error;
		this.#host.emit(child.spec.id, "give_up", error);
		await this.#stopAll();
		if (this.#scope !== undefined) this.#scope.fail(error);
		else onGiveUp?.(error);
	}

	#assertRunning(): void {
		if (!this.#host.running) throw new SupervisionError("stopping", `${this.id} is ${this.#state}`);
	}

	#enter(state: SupervisorState): void {
		this.#state = state;
		this.#since = this.#clock.now();
	}

	#observe(event: SupervisionEvent): void {
		const { onEvent } = this.#options;
		if (onEvent === undefined) {
			if (this.#scope instanceof WorkerScope) this.#scope.owner.observe(event);
			return;
		}
		try {
			onEvent(event);
		} catch (error) {
			// An observer's error must not affect the children. Rethrow it asynchronously for the application to handle.
			queueMicrotask(() => {
				throw error;
			});
		}
	}

	/**
	 * The supervisor's interface to its children and to `Recovery`. It is a class so that supervisors share its methods
	 * instead of allocating closures.
	 */
	static readonly #Host = class implements RecoveryHost {
		readonly #supervisor: Supervisor;

		constructor(supervisor: Supervisor) {
			this.#supervisor = supervisor;
		}

		get clock(): Clock {
			return this.#supervisor.#clock;
		}

		get running(): boolean {
			const state = this.#supervisor.#state;
			return state === "up" || state === "starting";
		}

		emit(child: string, event: SupervisionEvent["event"], error?: unknown): void {
			const supervisor = this.#supervisor.id;
			this.#supervisor.#observe({ supervisor, child, event, ...(error === undefined ? {} : { error }) });
		}

		observe(event: SupervisionEvent): void {
			this.#supervisor.#observe(event);
		}

		childEnded(child: Child, end: ScopeEnd): void {
			if (end.kind === "crash") this.emit(child.spec.id, "crash", end.error);
			else this.emit(child.spec.id, "finish");
			this.#supervisor.#recovery.begin(child, end);
		}

		giveUp(child: Child, cause: unknown): void {
			void this.#supervisor.#giveUp(child, cause);
		}
	};
}
