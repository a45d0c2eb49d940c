import { type SystemLoad as Label, ListenerSet } from "@sensocto/protocol";
import type { LoadReading, LoopDelay } from "../../bio/wires.ts";
import { LoadLabel } from "./load-label.ts";
import { MemoryProtection, PROTECTION_AT } from "./memory-protection.ts";
import { type LoadSignals, Pressure } from "./pressure.ts";

/** A standing delay of incoming frames above this value (ms) is an emergency. */
const EMERGENCY_MS = 200;

/** One raw measurement of the node's load. */
export interface LoadMeasurement {
	/** Server time in ms. */
	readonly at: number;
	/** Monotonic time in ms. */
	readonly monotonic: number;
	readonly signals: LoadSignals;
	/** Standing delay of frames waiting for the event loop, in ms. */
	readonly sojournMs: number;
	readonly loopDelayP99Ms: number;
	/** All event-loop delays since the last measurement. */
	readonly loopDelays?: readonly LoopDelay[];
}

/**
 * The node's current load, which any part can read in constant time.
 *
 * It outlives the worker that measures the load, so a restart of that worker loses neither the label nor an override.
 *
 * Invariants:
 * 1. `label` is the manual override if there is one, otherwise the measured label. Measuring continues during an
 *    override.
 * 2. Memory protection cannot be overridden.
 */
export class SystemLoad {
	readonly #pressure = new Pressure();
	readonly #label = new LoadLabel();
	readonly #memory: MemoryProtection;
	readonly #listeners = new ListenerSet<[reading: LoadReading]>();
	#injected: Label | null = null;
	#reading: LoadReading | undefined;
	#lastAt: number | undefined;

	constructor(environment: keyof typeof PROTECTION_AT) {
		this.#memory = new MemoryProtection(PROTECTION_AT[environment]);
	}

	/** The effective label. */
	get label(): Label {
		return this.#injected ?? this.#label.value;
	}

	/** The measured label, ignoring any override. */
	get measuredLabel(): Label {
		return this.#label.value;
	}

	/** Smoothed maximum of all signals, 0..1. */
	get pressure(): number {
		return this.#pressure.value;
	}

	get memoryProtection(): boolean {
		return this.#memory.active;
	}

	/** Whether memory is so low that background work must stop. */
	get memoryCritical(): boolean {
		return this.#memory.critical;
	}

	/** The latest reading, or undefined before the first. */
	get reading(): LoadReading | undefined {
		return this.#reading;
	}

	/** Overrides the label for a load drill, or clears the override with null. Listeners are notified immediately. */
	inject(label: Label | null): void {
		this.#injected = label;
		if (this.#reading === undefined) return;
		this.#reading = { ...this.#reading, label: this.label, injected: label !== null };
		this.#listeners.emit(this.#reading);
	}

	/** Subscribes to the readings caused by setting or clearing an override. Returns a function that unsubscribes. */
	onInject(listener: (reading: LoadReading) => void): () => void {
		return this.#listeners.add(listener);
	}

	/** Applies a measurement and returns the resulting reading. */
	observe(measurement: LoadMeasurement): LoadReading {
		const { at, loopDelayP99Ms, loopDelays, monotonic, signals, sojournMs } = measurement;
		const elapsedMs = this.#lastAt === undefined ? 0 : monotonic - this.#lastAt;
		this.#lastAt = monotonic;
		const pressure = this.#pressure.update(signals, elapsedMs);
		const emergency = sojournMs > EMERGENCY_MS;
		this.#label.update(pressure, monotonic, emergency);
		this.#memory.update(Math.max(signals.heap ?? 0, signals.memory ?? 0));
		this.#reading = {
			at,
			pressure,
			emergency,
			sojournMs,
			loopDelayP99Ms,
			signals,
			...(loopDelays && { loopDelays }),
			bottleneck: this.#pressure.bottleneck,
			label: this.label,
			injected: this.#injected !== null,
			memoryProtection: this.#memory.active,
			memoryCritical: this.#memory.critical,
		};
		return this.#reading;
	}
}
