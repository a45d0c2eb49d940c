import type { Scope, Worker } from "@sensocto/supervision";
import { type BioContext, decisionRecorder, type RecordDecision } from "./bio-context.ts";
import { dayOutlook, NEUTRAL, type Outlook } from "./day/day-outlook.ts";
import { DemandModel } from "./day/demand-model.ts";
import { LearnedStates } from "./learned-states.ts";
import { LocalWeek } from "./prediction/local-week.ts";
import type { DayForecast } from "./wires.ts";

const NAME = "CircadianScheduler";

/** Interval between updates of the outlook, in ms. */
const UPDATE_MS = 60_000;

/** Minimum change of the headroom that is published. */
const MIN_HEADROOM_CHANGE = 0.05;

export interface CircadianSchedulerOptions {
	/** IANA name of the users' time zone. */
	readonly timeZone: string;
}

/**
 * Tracks the node's daily rhythm (modelled on the suprachiasmatic nucleus). Learns the weekly profile of demand and
 * budget, classifies the phase of the day, and signals when deferrable work may run.
 *
 * Invariants:
 * 1. Until two days have been learned, and in every mode except `on`, deferrable work may always run and the set-point
 *    is not shifted.
 * 2. The time of day never throttles a stream directly. The scheduler only postpones deferrable work and shifts the
 *    set-point by at most 0.05.
 */
export class CircadianScheduler implements Worker {
	readonly #context: BioContext;
	readonly #record: RecordDecision;
	readonly #models: { readonly demand: DemandModel; readonly budget: DemandModel };
	readonly #states: LearnedStates;
	#send: (day: DayForecast) => void = () => {};
	#outlook: Outlook = NEUTRAL;
	#published: Outlook | undefined;

	constructor(context: BioContext, { timeZone }: CircadianSchedulerOptions) {
		const { clock, retries, states } = context;
		const week = new LocalWeek(timeZone);
		const models = { demand: new DemandModel(week), budget: new DemandModel(week) };
		this.#context = context;
		this.#record = decisionRecorder(context, NAME);
		this.#models = models;
		this.#states = new LearnedStates({
			states,
			retries,
			module: NAME,
			collect: () => [
				["demand", models.demand.snapshot()],
				["budget", models.budget.snapshot()],
			],
			restore: (subject, state) => {
				if (subject !== "demand" && subject !== "budget") throw new Error("unknown model");
				models[subject].restore(state, clock.now());
			},
			problem: (reason) => this.#record("learned state", 0, reason),
		});
	}

	/** The computed outlook, regardless of the mode. */
	get outlook(): Outlook {
		return this.#outlook;
	}

	start(scope: Scope): void {
		const { modes, wires } = this.#context;
		this.#send = wires.day.produceIn(scope, NAME);
		scope.defer(() => this.#publish(NEUTRAL));
		const { allocation, budget } = wires;
		allocation.consumeIn(scope, NAME, (shares) => this.#observe("demand", shares.demanded));
		budget.consumeIn(scope, NAME, ({ unitsPerSecond }) => this.#observe("budget", unitsPerSecond));
		if (allocation.latest !== undefined) this.#observe("demand", allocation.latest.demanded);
		if (budget.latest !== undefined) this.#observe("budget", budget.latest.unitsPerSecond);
		scope.defer(modes.onChange(scope.bind((module) => module === NAME && this.#update())));
		this.#states.start(scope);
		this.#update();
		scope.every(UPDATE_MS, () => this.#update());
	}

	stop(): Promise<void> {
		return this.#states.stop();
	}

	#observe(model: "demand" | "budget", unitsPerSecond: number): void {
		if (this.#context.modes.of(NAME) !== "off")
			this.#models[model].observe(this.#context.clock.now(), unitsPerSecond);
	}

	#update(): void {
		const mode = this.#context.modes.of(NAME);
		if (mode === "off") {
			this.#outlook = NEUTRAL;
		} else {
			const { budget, demand } = this.#models;
			const now = this.#context.clock.now();
			demand.advance(now);
			budget.advance(now);
			const before = this.#outlook;
			this.#outlook = dayOutlook(demand, budget, now, before);
			this.#recordChanges(before);
		}
		this.#publish(mode === "on" ? this.#outlook : NEUTRAL);
	}

	#publish(outlook: Outlook): void {
		const previous = this.#published;
		if (
			previous !== undefined &&
			previous.phase === outlook.phase &&
			previous.quiet === outlook.quiet &&
			previous.setPointShift === outlook.setPointShift &&
			previous.risesAt === outlook.risesAt &&
			Math.abs(previous.headroom - outlook.headroom) < MIN_HEADROOM_CHANGE
		)
			return;
		this.#published = outlook;
		this.#send({ at: this.#context.clock.now(), ...outlook });
	}

	#recordChanges(before: Outlook): void {
		const { headroom, phase, quiet, setPointShift } = this.#outlook;
		const free = `${Math.round(100 * headroom)} % of the budget is expected to stay free`;
		if (before.phase !== phase) this.#record("phase", headroom, `Current phase: ${phase}; ${free}.`);
		if (before.quiet !== quiet)
			this.#record("deferrable work", Number(quiet), `${quiet ? "Allowed" : "Deferred"}: ${free}.`);
		if (before.setPointShift !== setPointShift)
			this.#record(
				"set-point shift",
				setPointShift,
				`Demand is expected to ${setPointShift < 0 ? "approach" : "stay below"} the budget.`,
			);
	}
}
