import type { AttentionLevel } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import { type BioContext, decisionRecorder, type RecordDecision } from "./bio-context.ts";
import type { BioModule } from "./decision-log.ts";
import { LearnedStates } from "./learned-states.ts";
import { ForecastBook } from "./prediction/forecast-book.ts";
import { ForecastGate, type Gate } from "./prediction/forecast-gate.ts";
import { LocalWeek } from "./prediction/local-week.ts";
import { MATERIAL } from "./prediction/material-forecast.ts";
import { type ModelledSensor, ModelledSensors } from "./prediction/modelled-sensors.ts";
import { interestOf } from "./prediction/scored-forecaster.ts";
import { Skill, type SkillReading } from "./prediction/skill.ts";
import type { Allocation, DayForecast, InterestChange, InterestForecast } from "./wires.ts";

const NAME = "PredictiveLoadBalancer";

/** Subject of the state shared by all sensors. It cannot collide with a sensor id, which is never empty. */
const NODE = "";

/** Each sensor is reviewed once per ROUND_TICKS ticks of TICK_MS. */
const TICK_MS = 5_000;
const ROUND_TICKS = 12;

/** Ticks between updates of the skill score. */
const SCORE_TICKS = 120;

/** Maximum number of sensors preloaded before an expected rise in demand, and the lead time in ms. */
const RISE = { sensors: 20, beforeMs: 300_000 } as const;

/** Minimum time between two preloads of a sensor, in ms. */
const WARM_AGAIN_MS = 600_000;

/**
 * Speeds up the first view of a sensor, e.g. by loading its recent history. Called at most once per sensor in ten
 * minutes.
 */
export interface SeedWarmer {
	warm(sensorId: string): void;
}

/** A sensor's current attention. */
export interface PresentInterest {
	readonly sensorId: string;
	readonly level: AttentionLevel;
	readonly viewers: number;
}

export interface PredictiveLoadBalancerOptions {
	/** IANA name of the users' time zone. */
	readonly timeZone: string;
	readonly warmer: SeedWarmer;
	/** Returns the sensors that currently have attention. */
	readonly present: () => Iterable<PresentInterest>;
}

/** The predictor's current status. */
export interface PredictorStatus extends SkillReading {
	/** Number of modelled sensors. */
	readonly sensors: number;
	/** Number of active forecasts. */
	readonly forecasts: number;
	/** Whether forecasting is allowed, with the reason. */
	readonly gate: Gate;
}

/**
 * Predicts which sensors will be viewed (modelled on the cerebellum). Learns each sensor's weekly profile of interest,
 * and publishes ten-minute forecasts for the sensors that are not being viewed.
 *
 * Invariants:
 * 1. A forecast only adds weight to an unviewed sensor. There are no forecasts during budget contention or for five
 *    minutes afterwards, so they never slow another stream.
 * 2. There are no forecasts unless the skill over the last seven days is above 0. Learning and scoring continue
 *    regardless.
 * 3. Stopping this worker or changing its mode cancels all active forecasts.
 */
export class PredictiveLoadBalancer implements Worker {
	readonly #context: BioContext;
	readonly #record: RecordDecision;
	readonly #options: PredictiveLoadBalancerOptions;
	readonly #week: LocalWeek;
	readonly #skill = new Skill();
	readonly #sensors: ModelledSensors;
	readonly #gate = new ForecastGate();
	readonly #book: ForecastBook;
	readonly #states: LearnedStates;
	#send: (forecast: InterestForecast) => void = () => {};
	#ticks = 0;
	#gateState: Gate["state"] = "learning";
	#reading: SkillReading;
	/** Time of the next expected rise in demand, and of the rise for which sensors were last preloaded, in ms. */
	#risesAt: number | undefined;
	#preparedFor: number | undefined;

	constructor(context: BioContext, options: PredictiveLoadBalancerOptions) {
		this.#context = context;
		this.#record = decisionRecorder(context, NAME);
		this.#options = options;
		this.#week = new LocalWeek(options.timeZone);
		this.#sensors = new ModelledSensors(this.#week, this.#skill);
		this.#reading = this.#skill.reading(context.clock.now());
		this.#book = new ForecastBook({
			decisions: context.decisions,
			send: (forecast) => this.#send(forecast),
			warm: (sensor, now) => this.#warm(sensor, now),
			moment: (at) => this.#week.name(at),
		});
		this.#states = this.#learnedStates();
	}

	/** The current status, for the dashboard. */
	get status(): PredictorStatus {
		const gate = this.#gate.at(this.#context.clock.now());
		return { ...this.#reading, sensors: this.#sensors.size, forecasts: this.#book.size, gate };
	}

	start(scope: Scope): void {
		const { clock, modes, wires } = this.#context;
		this.#send = wires.forecast.produceIn(scope, NAME);
		scope.defer(() => this.#book.endAll(clock.now(), "The predictor is stopping."));
		wires.interest.consumeIn(scope, NAME, (change: InterestChange) => this.#interest(change));
		const allocation = scope.bind((shares: Allocation) => this.#allocation(shares));
		wires.allocation.consumeIn(scope, NAME, allocation);
		if (wires.allocation.latest !== undefined) allocation(wires.allocation.latest);
		this.#risesAt = wires.day.latest?.risesAt;
		const day = ({ risesAt }: DayForecast): void => {
			this.#risesAt = risesAt;
		};
		wires.day.consumeIn(scope, NAME, day);
		scope.defer(modes.onChange(scope.bind((module) => this.#modeChanged(module))));
		this.#states.start(scope);
		this.#catchUp();
		scope.every(TICK_MS, () => this.#tick());
	}

	async stop(): Promise<void> {
		await this.#states.stop();
	}

	/** Discards what was learned about a purged sensor. */
	forget(sensorId: string): void {
		const sensor = this.#sensors.remove(sensorId);
		if (sensor !== undefined) this.#book.end(sensor, this.#context.clock.now(), "The sensor was deleted.");
	}

	#interest(change: InterestChange): void {
		if (this.#context.modes.of(NAME) === "off") return;
		this.#observe(change, change.at);
	}

	#observe(change: Pick<InterestChange, "level" | "sensorId" | "viewers">, at: number): void {
		const x = interestOf(change);
		if (x === 0 && this.#sensors.get(change.sensorId) === undefined) return;
		const { evicted, sensor } = this.#sensors.open(change.sensorId);
		if (evicted !== undefined) this.#book.end(evicted, at, "Too many sensors to model.");
		sensor.interest.forecaster.observe(at, x);
		if (x === 0) return;
		sensor.viewedAt = at;
		this.#book.end(sensor, at, "The sensor is now being viewed.");
	}

	/** Resynchronises with the current attention after a period in which changes were not received. */
	#catchUp(): void {
		if (this.#context.modes.of(NAME) === "off") return;
		const now = this.#context.clock.now();
		for (const { interest } of this.#sensors.all()) interest.forecaster.observe(now, 0);
		for (const present of this.#options.present()) this.#observe(present, now);
	}

	#modeChanged(module: BioModule): void {
		if (module !== NAME) return;
		this.#book.endAll(this.#context.clock.now(), "The mode was changed.");
		this.#catchUp();
	}

	/**
	 * Cancels all forecasts if the budget is contended. Throttling within the novelty or forecast pool does not count as
	 * contention, because it slows no other stream.
	 */
	#allocation({ ceilings, lambda, uplink }: Allocation): void {
		const now = this.#context.clock.now();
		const contended = lambda < Number.POSITIVE_INFINITY || ceilings !== undefined || uplink?.isFull === true;
		this.#gate.contention(contended, now);
		if (contended) this.#book.endAll(now, "The server is over budget.");
	}

	#tick(): void {
		const mode = this.#context.modes.of(NAME);
		if (mode === "off") return;
		const now = this.#context.clock.now();
		if (this.#ticks++ % SCORE_TICKS === 0) this.#updateSkill(now);
		const gate = this.#gate.at(now);
		this.#applyGate(gate, now);
		const terms = { allowed: gate.state === "open", shadow: mode === "shadow" };
		for (const sensor of this.#sensors.turn(Math.ceil(this.#sensors.size / ROUND_TICKS))) {
			sensor.interest.forecaster.advance(now);
			this.#book.review(sensor, now, terms);
		}
		if (terms.allowed && !terms.shadow) this.#prepareForRise(now);
	}

	#updateSkill(now: number): void {
		this.#reading = this.#skill.reading(now);
		this.#gate.setSkill(this.#reading);
	}

	#applyGate({ reason, state }: Gate, now: number): void {
		if (state === this.#gateState) return;
		this.#gateState = state;
		if (state !== "open") this.#book.endAll(now, reason);
		this.#record("skill", this.#reading.skill ?? 0, reason);
	}

	/** Five minutes before an expected rise in demand, preloads the sensors that are typically viewed at that time. */
	#prepareForRise(now: number): void {
		const at = this.#risesAt;
		if (at === undefined || at === this.#preparedFor || now < at - RISE.beforeMs || now >= at) return;
		this.#preparedFor = at;
		const typical = this.#sensors
			.all()
			.map((sensor) => [sensor, sensor.interest.forecaster.typical(at)] as const);
		const likely = typical.filter(([, x]) => x >= MATERIAL.begins).sort((a, b) => b[1] - a[1]);
		for (const [sensor] of likely.slice(0, RISE.sensors)) this.#warm(sensor, now);
	}

	#warm(sensor: ModelledSensor, now: number): void {
		const viewed = sensor.interest.forecaster.present > 0;
		if (viewed || now - sensor.warmedAt < WARM_AGAIN_MS || this.#context.modes.of(NAME) !== "on") return;
		sensor.warmedAt = now;
		this.#options.warmer.warm(sensor.id);
	}

	#learnedStates(): LearnedStates {
		const { clock, retries, states } = this.#context;
		const problem = (reason: string): void => this.#record("learned state", 0, reason);
		const [sensors, skill] = [this.#sensors, this.#skill];
		return new LearnedStates({
			states,
			retries,
			module: NAME,
			problem,
			*collect() {
				yield [NODE, skill.snapshot()];
				yield* sensors.snapshots();
			},
			restore: (subject, state) => {
				if (subject === NODE) {
					skill.restore(state);
					this.#updateSkill(clock.now());
				} else sensors.restore(subject, state, clock.now());
			},
		});
	}
}
