import type { Release, Scope, Worker } from "@sensocto/supervision";
import { type BioContext, decisionRecorder, type RecordDecision } from "./bio-context.ts";
import type { DemandClass, Shares } from "./budget/allocate.ts";
import { sameShares, uncontended } from "./budget/allocate-shares.ts";
import { BudgetController } from "./budget/budget-controller.ts";
import { saturationOf } from "./budget/rate-ceilings.ts";
import { clampSetPoint, SET_POINT, targetPressure } from "./budget/set-point.ts";
import { LearnedStates } from "./learned-states.ts";
import type { Watched } from "./wire.ts";
import type { Allocation, Budget, DayForecast, LoadReading, SetPoint, UplinkReading } from "./wires.ts";

/** Provides the current demand to the arbiter. */
export interface DemandSource {
	/** Returns the current streams, grouped by class. The result is only iterated, at most once per second. */
	classes(): Iterable<DemandClass>;
	/** Subscribes to changes, which may be frequent. Returns a function that unsubscribes. */
	onChange(listener: () => void): () => void;
}

export interface ResourceArbiterOptions {
	/** Limit on the bytes per second that this node sends to viewers. The lens router enforces it. */
	readonly uplinkBytesPerSecond?: number;
}

const NAME = "ResourceArbiter";

/** Minimum time between two computations, in ms. */
const INTERVAL_MS = 1_000;

/** Delay for coalescing changes in demand, in ms. A client that opens a page requests many streams together. */
const COALESCE_MS = 50;

/** Subject of the stored state. */
const STATE = "budget";

/**
 * Divides the node's capacity among competing streams (modelled on lateral inhibition). One budget determines how often
 * each stream is sent.
 *
 * Invariants:
 * 1. The budget is adjusted to the pressure on every load reading. The shares follow budget and demand at most once per
 *    second.
 * 2. No stream is throttled while all demand fits, or in `shadow` or `off` mode.
 * 3. The epoch increments when the shares change noticeably. Smaller changes leave the current shares in place.
 * 4. A crash loses no state: the restarted worker continues from the last published budget and allocation.
 */
export class ResourceArbiter implements Worker {
	readonly #context: BioContext;
	readonly #record: RecordDecision;
	readonly #demand: DemandSource;
	readonly #options: ResourceArbiterOptions;
	readonly #learned: LearnedStates;
	#scope!: Scope;
	#sendBudget!: (budget: Budget) => void;
	#sendAllocation!: (allocation: Allocation) => void;
	#target!: Watched<SetPoint>;
	#day!: Watched<DayForecast>;
	readonly #controller = new BudgetController();
	#load: LoadReading | undefined;
	#epoch = 0;
	#computedAt = Number.NEGATIVE_INFINITY;
	#pending: Release | null = null;

	constructor(context: BioContext, demand: DemandSource, options: ResourceArbiterOptions = {}) {
		this.#context = context;
		this.#record = decisionRecorder(context, NAME);
		this.#demand = demand;
		this.#options = options;
		this.#learned = new LearnedStates({
			states: context.states,
			retries: context.retries,
			module: NAME,
			collect: () => [[STATE, JSON.stringify({ capacity: Math.round(this.#controller.budget.capacity) })]],
			restore: (_subject, state) => this.#restore(state),
			problem: (reason) => this.#record("state", 0, reason),
		});
	}

	start(scope: Scope): void {
		const { modes, wires } = this.#context;
		this.#scope = scope;
		this.#sendBudget = wires.budget.produceIn(scope, NAME);
		this.#sendAllocation = wires.allocation.produceIn(scope, NAME);
		this.#controller.resume(wires.budget.latest, wires.allocation.latest);
		if (wires.allocation.latest !== undefined) {
			this.#epoch = wires.allocation.latest.epoch;
			this.#computedAt = this.#context.clock.monotonic();
		}
		// These wires are polled, so a new set-point takes effect with the next load reading.
		this.#target = wires.setPoint.watch(NAME);
		this.#day = wires.day.watch(NAME);
		scope.defer(this.#target.end);
		scope.defer(this.#day.end);
		wires.load.consumeIn(scope, NAME, (reading: LoadReading) => this.#read(reading));
		wires.uplink.consumeIn(scope, NAME, (reading: UplinkReading) => this.#uplinkChanged(reading));
		scope.defer(this.#demand.onChange(scope.bind(() => this.#request())));
		const changed = scope.bind((module: string) => {
			if (module === NAME) this.#compute();
		});
		scope.defer(modes.onChange(changed));
		this.#learned.start(scope);
		this.#request();
	}

	async stop(): Promise<void> {
		await this.#learned.stop();
	}

	/** Returns the current target pressure: the tuner's set-point plus the circadian shift. */
	#setPoint({ injected, label }: LoadReading): number {
		const wanted =
			(this.#target.latest?.pressure ?? SET_POINT.initial) + (this.#day.latest?.setPointShift ?? 0);
		return targetPressure(clampSetPoint(wanted), injected ? "normal" : label);
	}

	#read(reading: LoadReading): void {
		const before = this.#load;
		this.#load = reading;
		const mode = this.#context.modes.of(NAME);
		if (mode === "off") return;
		const { at, emergency, label, memoryProtection, pressure, sojournMs } = reading;
		const dtMs = before === undefined ? 0 : at - before.at;
		const saturation = saturationOf(reading);
		const due = this.#controller.observe(
			{
				pressure,
				saturation,
				emergency,
				sojournMs,
				label,
				memoryProtection,
				setPoint: this.#setPoint(reading),
				dtMs,
			},
			mode === "on",
		);
		const { capacity, unitsPerSecond } = this.#controller.budget;
		this.#sendBudget({ at, unitsPerSecond, capacity });
		if (due) this.#request();
	}

	#uplinkChanged({ isFull }: UplinkReading): void {
		this.#record("uplink", Number(isFull), isFull ? "uplink full" : "viewers are no longer rationed");
		this.#request();
	}

	/** Schedules a computation. It is delayed to coalesce changes, and runs at most once per second. */
	#request(): void {
		if (this.#pending !== null) return;
		const due = this.#computedAt + INTERVAL_MS - this.#context.clock.monotonic();
		this.#pending = this.#scope.after(Math.max(COALESCE_MS, due), () => this.#compute());
	}

	#compute(): void {
		this.#pending?.();
		this.#pending = null;
		this.#computedAt = this.#context.clock.monotonic();
		const mode = this.#context.modes.of(NAME);
		const before = this.#controller.shares;
		const classes = mode === "off" ? [] : [...this.#demand.classes()];
		const shares = this.#controller.share(classes);
		const reason = this.#reason(shares);
		const changed = before.contended !== shares.contended || before.pauseBelow > 0 !== shares.pauseBelow > 0;
		if (changed && mode !== "off") this.#recordContention(shares, reason);
		this.#publish(mode === "on" ? shares : uncontended(shares.demanded), mode === "on" ? reason : "");
	}

	#publish(shares: Shares, reason: string): void {
		const { clock, wires } = this.#context;
		const latest = wires.allocation.latest;
		const uplink = this.#uplink();
		if (latest === undefined || !sameShares(latest, shares)) this.#epoch++;
		this.#sendAllocation({
			at: clock.now(),
			epoch: this.#epoch,
			lambda: shares.lambda,
			pauseBelow: shares.pauseBelow,
			pools: shares.pools,
			...(shares.ceilings && { ceilings: shares.ceilings }),
			...(uplink && { uplink }),
			contended: shares.contended || uplink?.isFull === true,
			demanded: shares.demanded,
			granted: shares.granted,
			budget: this.#controller.budget.unitsPerSecond,
			reason: reason || (uplink?.isFull ? "uplink full" : ""),
		});
	}

	#uplink(): Allocation["uplink"] {
		const { modes, wires } = this.#context;
		const bytesPerSecond = this.#options.uplinkBytesPerSecond;
		if (bytesPerSecond === undefined || modes.of(NAME) !== "on") return undefined;
		return { bytesPerSecond, isFull: wires.uplink.latest?.isFull === true };
	}

	/** Returns a human-readable reason for throttling. */
	#reason({ ceilings, contended, lambda, pauseBelow }: Shares): string {
		if (!contended) return "";
		const isOnlyPools = !Number.isFinite(lambda) && pauseBelow === 0 && ceilings === undefined;
		if (isOnlyPools) return "capacity reserved for alerts and forecasts";
		if (this.#load === undefined || this.#load.pressure < this.#setPoint(this.#load) / 2)
			return "recovering from load";
		return `server busy: ${this.#load.bottleneck}`;
	}

	#recordContention(shares: Shares, reason: string): void {
		if (!shares.contended) this.#record("share granted", 1, "all streams run at full rate");
		else {
			const granted = shares.demanded > 0 ? shares.granted / shares.demanded : 1;
			const paused = shares.pauseBelow > 0 ? "; lowest-priority streams are paused" : "";
			this.#record("share granted", granted, `${reason}${paused}`);
		}
	}

	/**
	 * Restores the stored capacity, unless a budget has already been published. A published budget has a more recent
	 * estimate.
	 */
	#restore(state: string): void {
		const { capacity } = JSON.parse(state) as { capacity: unknown };
		if (typeof capacity !== "number" || !(capacity > 0))
			throw new Error(`expected a capacity above 0, got ${state}`);
		if (this.#context.wires.budget.latest === undefined) this.#controller.restoreCapacity(capacity);
	}
}
