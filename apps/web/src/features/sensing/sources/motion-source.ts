import type { ClientClock } from "@sensocto/client";
import { roundTo } from "@sensocto/protocol";
import { upFromAngles, type Vector } from "@sensocto/signals";
import { GravitySign } from "./gravity-sign.ts";
import type { MotionAccess, MotionWindow } from "./motion-access.ts";
import type { SampleClock } from "./sample-clock.ts";
import type { SignalSource, SourceOutput } from "./signal-source.ts";

/** If no event arrives within this many ms, the device is assumed to lack the sensor. */
const SILENCE_MS = 2_500;

/** Dependencies of the motion-based sources. */
export interface MotionDependencies {
	readonly window: MotionWindow;
	readonly access: MotionAccess;
	readonly clock: ClientClock;
	readonly time: SampleClock;
}

/** A source's callbacks for motion and orientation events. */
interface MotionListener {
	moved?(acceleration: Vector, rotation: Vector | undefined, timeMs: number): void;
	turned?(event: DeviceOrientationEvent, timeMs: number): void;
}

/** Listens to motion and orientation events once permitted. Resolves with a function that stops listening. */
export async function listenToMotion(
	{ access, clock, time, window }: MotionDependencies,
	output: SourceOutput,
	listener: MotionListener,
): Promise<() => void> {
	await access.ask();
	const sign = new GravitySign();
	const listening = new AbortController();
	const silent = clock.setTimeout(
		() => output.note("This device does not report motion. Use a phone or tablet."),
		SILENCE_MS,
	);
	let hasEvents = false;
	const onFirstEvent = (): void => {
		if (hasEvents) return;
		hasEvents = true;
		clock.clearTimeout(silent);
		output.note("");
	};
	const { signal } = listening;
	window.addEventListener(
		"devicemotion",
		(event) => {
			const { accelerationIncludingGravity, rotationRate, timeStamp } = event as DeviceMotionEvent;
			const measured = vector(
				accelerationIncludingGravity?.x,
				accelerationIncludingGravity?.y,
				accelerationIncludingGravity?.z,
			);
			const acceleration = measured && sign.read(measured);
			if (acceleration === undefined) return;
			onFirstEvent();
			// The rates are about x, y and z (W3C), although the orientation angles of the same names are about z, x and y.
			const turning = vector(rotationRate?.alpha, rotationRate?.beta, rotationRate?.gamma);
			listener.moved?.(acceleration, turning && radians(turning), time.at(timeStamp));
		},
		{ signal },
	);
	window.addEventListener(
		"deviceorientation",
		(event) => {
			const turned = event as DeviceOrientationEvent;
			if (turned.beta === null || turned.gamma === null) return;
			sign.see(upFromAngles(turned.beta, turned.gamma));
			onFirstEvent();
			listener.turned?.(turned, time.at(turned.timeStamp));
		},
		{ signal },
	);
	return () => {
		clock.clearTimeout(silent);
		listening.abort();
	};
}

/** Acceleration and rotation of the phone. */
export class MotionSource implements SignalSource {
	readonly #dependencies: MotionDependencies;

	constructor(dependencies: MotionDependencies) {
		this.#dependencies = dependencies;
	}

	start(output: SourceOutput): Promise<() => void> {
		return listenToMotion(this.#dependencies, output, {
			moved: (acceleration, rotation, timeMs) => {
				output.record("accelerometer", axes(acceleration), timeMs);
				if (rotation !== undefined) output.record("gyroscope", axes(rotation), timeMs);
			},
		});
	}
}

/** The phone's orientation angles. */
export class AttitudeSource implements SignalSource {
	readonly #dependencies: MotionDependencies;

	constructor(dependencies: MotionDependencies) {
		this.#dependencies = dependencies;
	}

	start(output: SourceOutput): Promise<() => void> {
		return listenToMotion(this.#dependencies, output, {
			turned: ({ alpha, beta, gamma }, timeMs) =>
				output.record(
					"euler",
					{ roll: rounded(gamma!), pitch: rounded(beta!), yaw: rounded(alpha ?? 0) },
					timeMs,
				),
		});
	}
}

function vector(x?: number | null, y?: number | null, z?: number | null): Vector | undefined {
	return typeof x === "number" && typeof y === "number" && typeof z === "number" ? [x, y, z] : undefined;
}

const radians = ([x, y, z]: Vector): Vector => [
	(x * Math.PI) / 180,
	(y * Math.PI) / 180,
	(z * Math.PI) / 180,
];

/** Three decimals exceed any phone's precision and take a third of the space. Adding 0 turns -0 into 0. */
const rounded = (value: number): number => roundTo(value, 3) + 0;

const axes = ([x, y, z]: Vector) => ({ x: rounded(x), y: rounded(y), z: rounded(z) });
