import type { Scope, Worker } from "@sensocto/supervision";
import { type BioContext, decisionRecorder, type RecordDecision } from "./bio-context.ts";
import {
	clampSetPoint,
	INITIAL_SET_POINT,
	SET_POINT,
	type SetPointState,
	stepSetPoint,
	waitedForCores,
	watched,
} from "./budget/set-point.ts";
import { LearnedStates } from "./learned-states.ts";
import type { OutcomeMinute, SetPoint } from "./wires.ts";

const NAME = "HomeostaticTuner";

/** Subject of the stored state. */
const STATE = "set-point";

/**
 * Adjusts the budget's target pressure once a minute, based on the service that viewers received (homeostasis).
 *
 * Invariants:
 * 1. The set-point depends only on outcomes and stays between 0.55 and 0.85. A minute of overload never raises it. A
 *    minute in which the process waited for a CPU core does not change it.
 * 2. In `shadow` mode the tuner learns, but the budget uses the default set-point. In `off` mode it does not learn.
 * 3. The set-point is stored on every change and survives a server restart. After a crash, the tuner continues from the
 *    last published value.
 */
export class HomeostaticTuner implements Worker {
	readonly #context: BioContext;
	readonly #record: RecordDecision;
	readonly #learned: LearnedStates;
	#scope!: Scope;
	#send!: (setPoint: SetPoint) => void;
	#state: SetPointState = INITIAL_SET_POINT;
	#isWaitingForCpu = false;

	constructor(context: BioContext) {
		this.#context = context;
		this.#record = decisionRecorder(context, NAME);
		this.#learned = new LearnedStates({
			states: context.states,
			retries: context.retries,
			module: NAME,
			collect: () => [[STATE, JSON.stringify({ pressure: this.#state.pressure })]],
			restore: (_subject, state) => this.#restore(state),
			problem: (reason) => this.#record(STATE, this.#state.pressure, reason),
		});
	}

	start(scope: Scope): void {
		const { modes, wires } = this.#context;
		this.#scope = scope;
		this.#send = wires.setPoint.produceIn(scope, NAME);
		wires.outcome.consumeIn(scope, NAME, (outcome: OutcomeMinute) => this.#learn(outcome));
		const changed = scope.bind((module: string) => {
			if (module === NAME) this.#publish();
		});
		scope.defer(modes.onChange(changed));
		const inForce = wires.setPoint.latest;
		if (inForce !== undefined && modes.of(NAME) === "on")
			this.#state = { ...this.#state, pressure: inForce.pressure };
		this.#learned.start(scope);
		this.#publish();
	}

	async stop(): Promise<void> {
		await this.#learned.stop();
	}

	#learn(outcome: OutcomeMinute): void {
		if (this.#context.modes.of(NAME) === "off") return;
		const before = this.#state.pressure;
		this.#state = stepSetPoint(this.#state, outcome);
		const { pressure } = this.#state;
		const held = this.#isWaitingForCpu;
		this.#isWaitingForCpu = waitedForCores(outcome);
		if (this.#isWaitingForCpu && !held) this.#record(STATE, pressure, cpuWaitReason(outcome));
		if (pressure === before) return;
		this.#record(
			STATE,
			pressure,
			pressure < before
				? overloadReason(outcome)
				: "streams were throttled although there was no overload for ten minutes",
		);
		this.#publish();
		this.#scope.run(this.#learned.save());
	}

	#publish(): void {
		const { clock, modes, wires } = this.#context;
		const pressure = modes.of(NAME) === "on" ? this.#state.pressure : SET_POINT.initial;
		if (wires.setPoint.latest?.pressure !== pressure) this.#send({ at: clock.now(), pressure });
	}

	#restore(state: string): void {
		const { pressure } = JSON.parse(state) as { pressure: unknown };
		if (typeof pressure !== "number" || Number.isNaN(pressure)) {
			throw new Error(`expected a pressure, got ${state}`);
		}
		this.#state = { ...this.#state, pressure: clampSetPoint(pressure) };
		this.#publish();
	}
}

function overloadReason(outcome: OutcomeMinute): string {
	const { ageHighP95Ms, loopDelayP99Ms } = outcome;
	const service = watched(outcome)
		? `viewed values were ${Math.round(ageHighP95Ms)} ms old (p95)`
		: "no stream had high attention";
	return `in the last minute the event loop delay was ${Math.round(loopDelayP99Ms)} ms (p99) and ${service}`;
}

function cpuWaitReason({ loopDelayP99Ms, ownLoopDelayP99Ms }: OutcomeMinute): string {
	const [late, own] = [Math.round(loopDelayP99Ms), Math.round(ownLoopDelayP99Ms)];
	return `unchanged: other processes were using the CPU; the event loop delay was ${late} ms (p99), ${own} ms excluding CPU wait`;
}
