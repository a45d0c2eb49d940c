/** Minimum and maximum signal speed. */
export const SPEED_LIMITS = { slowest: 0.25, fastest: 16 } as const;

/** A pair of corresponding wall-clock and signal times, and the speed from that point onward. */
export interface SignalAnchor {
	/** Wall-clock time and signal time, seconds since the simulation's epoch. */
	wall_s: number;
	signal_s: number;
	speed: number;
}

const REAL_TIME: SignalAnchor = { wall_s: 0, signal_s: 0, speed: 1 };

/**
 * Maps wall-clock time to signal time, the simulated time that can run faster or slower.
 *
 * 1. Signal time is continuous and monotonic. A speed change alters only its slope.
 * 2. Until the speed is changed, both times are identical.
 */
export class SignalClock {
	#anchor: SignalAnchor;
	/**
	 * The anchor before the last speed change. A sample also needs the signal time of its predecessor, which may precede
	 * that change.
	 */
	#before: SignalAnchor;

	constructor(anchor: SignalAnchor = REAL_TIME) {
		this.#anchor = anchor;
		this.#before = anchor;
	}

	get speed(): number {
		return this.#anchor.speed;
	}

	/** The state from which a new clock can resume. */
	get anchor(): SignalAnchor {
		return { ...this.#anchor };
	}

	/** Returns the signal time for a wall-clock time, both in seconds since the simulation's epoch. */
	at(wallS: number): number {
		const { signal_s, speed, wall_s } = wallS < this.#anchor.wall_s ? this.#before : this.#anchor;
		return signal_s === wall_s && speed === 1 ? wallS : signal_s + speed * (wallS - wall_s);
	}

	/** Returns the wall-clock time for a signal time at the current speed, both in seconds since the simulation's epoch. */
	wallAt(signalS: number): number {
		const { signal_s, speed, wall_s } = this.#anchor;
		return wall_s + (signalS - signal_s) / speed;
	}

	/** Changes the signal speed from the given wall-clock time (in s) onward. */
	setSpeed(speed: number, wallS: number): void {
		if (speed === this.#anchor.speed) return;
		const signal = this.at(wallS);
		this.#before = this.#anchor;
		this.#anchor = { wall_s: wallS, signal_s: signal, speed };
	}
}

/** Returns whether a value is a speed within {@link SPEED_LIMITS}. */
export function isSpeed(speed: unknown): speed is number {
	return typeof speed === "number" && speed >= SPEED_LIMITS.slowest && speed <= SPEED_LIMITS.fastest;
}

/** Validates a stored anchor. Returns undefined if it is invalid. */
export function readAnchor(value: unknown): SignalAnchor | undefined {
	const { signal_s, speed, wall_s } = (value ?? {}) as Partial<SignalAnchor>;
	if (!Number.isFinite(signal_s) || !Number.isFinite(wall_s) || !isSpeed(speed)) return undefined;
	return { wall_s: wall_s as number, signal_s: signal_s as number, speed };
}
