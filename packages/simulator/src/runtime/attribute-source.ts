import { type CommandValue, type Control, readCommandValue } from "@sensocto/protocol";
import type { Disturbance } from "../events/disturbance.ts";
import { type Generator, Occurrence } from "../generators/generator.ts";
import { type SampleClock, simulationTime } from "./sample-clock.ts";
import type { SignalClock } from "./signal-clock.ts";

/** Maximum age of the samples that are still generated after a run has stalled, in ms. */
const CATCH_UP_MS = 5_000;

/** Receives a sample: its payload, its time in ms since 1970, and an event name for buttons and similar inputs. */
export type SampleCallback = (payload: unknown, timestampMs: number, event?: string) => void;

export interface AttributeSourceOptions {
	id: string;
	clock: SampleClock;
	signal: SignalClock;
	generator: Generator;
	disturbances: readonly Disturbance[];
	/** Sampling starts with the first sample after this time. */
	nowMs: number;
}

/** Produces the samples of one attribute of a running sensor, in order and without duplicates. */
export class AttributeSource {
	readonly id: string;
	readonly #options: AttributeSourceOptions;
	#last: number;

	constructor(options: AttributeSourceOptions) {
		this.id = options.id;
		this.#options = options;
		this.#last = options.clock.lastIndex(options.nowMs);
	}

	/** Set if the attribute accepts commands. */
	get control(): Control | undefined {
		return this.#options.generator.control;
	}

	/** Carries out a command, and returns the new state. @throws Error if the control does not accept the value. */
	command(value: CommandValue, nowMs: number): CommandValue {
		const { generator, signal } = this.#options;
		// The owner can define a control that is wider than the device's.
		const accepted = generator.control && readCommandValue(generator.control, value);
		if (accepted === undefined) throw new Error("The simulated device does not accept this value.");
		generator.command?.(accepted, signal.at(simulationTime(nowMs)));
		return accepted;
	}

	/** Passes every sample that is due by `nowMs` to `take`. */
	due(nowMs: number, take: SampleCallback): void {
		const { clock } = this.#options;
		const until = clock.lastIndex(nowMs);
		if (until <= this.#last) return;
		const from = Math.max(this.#last + 1, clock.lastIndex(nowMs - CATCH_UP_MS) + 1);
		for (let index = from; index <= until; index++) this.#sample(index, take);
		this.#last = until;
	}

	/** Skips every sample that is due by `nowMs`. */
	skip(nowMs: number): void {
		// Do not repeat samples if the clock was set back.
		this.#last = Math.max(this.#last, this.#options.clock.lastIndex(nowMs));
	}

	/** Returns the state to persist across restarts, or undefined if the output depends only on time. */
	state(nowMs: number): unknown {
		const { generator, signal } = this.#options;
		return generator.state?.(signal.at(simulationTime(nowMs)));
	}

	#sample(index: number, take: SampleCallback): void {
		const { clock, disturbances, generator, signal } = this.#options;
		const timeS = signal.at(clock.timeS(index));
		const generated = generator.sample(index, timeS, timeS - signal.at(clock.timeS(index - 1)));
		if (generated === undefined) return;
		const timestampMs = clock.timestamp(index);
		let payload = generated instanceof Occurrence ? generated.payload : generated;
		for (const disturbance of disturbances) {
			payload = disturbance.apply(payload, timestampMs, index);
			if (payload === undefined) return;
		}
		if (generated instanceof Occurrence) take(payload, timestampMs, generated.event);
		else take(payload, timestampMs);
	}
}
