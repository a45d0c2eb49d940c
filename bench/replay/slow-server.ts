import { type BackpressureConfig, backpressureConfig } from "@sensocto/protocol";
import type { DemandClass } from "../../apps/server/src/bio/budget/allocate.ts";
import { windowMs } from "../../apps/server/src/bio/budget/allocate-stream.ts";
import { BudgetController } from "../../apps/server/src/bio/budget/budget-controller.ts";
import { messageCost } from "../../apps/server/src/bio/budget/budget-cost.ts";
import { saturationOf } from "../../apps/server/src/bio/budget/rate-ceilings.ts";
import { SET_POINT, targetPressure } from "../../apps/server/src/bio/budget/set-point.ts";
import { type Allocation, INTEREST_WEIGHTS } from "../../apps/server/src/bio/wires.ts";
import { LevelWindows } from "../../apps/server/src/domain/delivery/level-windows.ts";
import { LANES_MS, WATCHED } from "../../apps/server/src/domain/delivery/topics/delivery-class.ts";
import { EventLoopDelay } from "../../apps/server/src/domain/load/signals/event-loop-delay.ts";
import { IngressSojourn } from "../../apps/server/src/domain/load/signals/ingress-sojourn.ts";
import { SystemLoad } from "../../apps/server/src/domain/load/system-load.ts";
import { ConfigPusher } from "../../apps/server/src/domain/sensors/pacing/config-pusher.ts";
import { SeededRng } from "../../packages/testkit/src/seeded-rng.ts";
import { type CrowdSize, chooseShown } from "../overload/crowd.ts";
import { VirtualTimers } from "./virtual-timers.ts";

/** CPU time in ms, from a profile of the benchmark `overload`. */
const COST_MS = { message: 0.05, sample: 0.005, encodedSample: 0.004, frame: 0.03 } as const;

const STEP_MS = 5;
const PROBE_MS = 25;
const READING_MS = 500;
const SHARE_MS = 1_000;

const WEIGHTS = { high: INTEREST_WEIGHTS.focus, medium: INTEREST_WEIGHTS.view, none: INTEREST_WEIGHTS.none };

type Watch = "focus" | "view";

interface Sensor {
	readonly level: keyof typeof WEIGHTS;
	readonly viewers: Readonly<Record<Watch, readonly number[]>>;
	readonly stream: DemandClass;
	windowMs: number;
	/** Time of the newest sample that the device has sent, that the server has stored, and that each lane has sent. */
	sentAt: number;
	storedAt: number;
	readonly deliveredAt: Record<Watch, number>;
}

/** Mean ages in ms. */
export interface Ages {
	readonly focus: number;
	readonly view: number;
}

/**
 * Simulates the event loop of a server with a share of a core, on a virtual clock. Unlike the fluid model of `simulate`,
 * it handles single messages and frames, so bursts delay other work. The load monitor and the controller are the real ones.
 */
export class SlowServer {
	readonly #rateHz: number;
	readonly #share: number;
	readonly #controller: BudgetController | undefined;
	readonly #timers = new VirtualTimers(STEP_MS);
	readonly #load = new SystemLoad("production");
	readonly #delay = new EventLoopDelay();
	readonly #ingress = new IngressSojourn();
	readonly #lanes = new LevelWindows();
	readonly #sensors: Sensor[];
	readonly #pushers: ConfigPusher[];
	readonly #dirty: Record<Watch, Set<Sensor>> = { focus: new Set(), view: new Set() };
	readonly #lastAt = { focus: 0, view: 0, probe: 0, reading: 0, share: Number.NEGATIVE_INFINITY };
	/** Integral of the age over time and viewers. */
	readonly #ageSum = { focus: 0, view: 0 };
	#allocation: Allocation | undefined;
	#isShareDue = true;
	#busyMs = 0;
	#now = 0;

	constructor(size: CrowdSize, share: number, hasArbiter: boolean, seed: number) {
		const random = new SeededRng(seed);
		this.#rateHz = size.rateHz;
		this.#share = share;
		this.#controller = hasArbiter ? new BudgetController() : undefined;
		this.#sensors = crowdOf(size, random);
		this.#pushers = this.#sensors.map((sensor) => {
			const config = (): BackpressureConfig => this.#config(sensor);
			const send = ({ recommended_batch_window }: BackpressureConfig): void => {
				sensor.windowMs = recommended_batch_window;
			};
			send(config());
			sensor.sentAt = -random.next() * sensor.windowMs;
			return new ConfigPusher(this.#timers.scope, {
				pace: config,
				config,
				send,
				random: () => random.next(),
			});
		});
	}

	/** Runs for a time, and returns the mean ages of the focused and the other visible values during it. */
	run(durationMs: number): Ages {
		const [start, before] = [this.#now, this.#ageIntegrals()];
		while (this.#now < start + durationMs) this.#turn();
		const after = this.#ageIntegrals();
		const mean = (watch: Watch): number => (after[watch] - before[watch]) / (this.#now - start);
		return { focus: mean("focus"), view: mean("view") };
	}

	#turn(): void {
		const start = this.#now;
		for (const sensor of this.#sensors) {
			const messages = Math.floor((start - sensor.sentAt) / sensor.windowMs);
			if (messages > 0) this.#receive(sensor, messages);
		}
		this.#flushIfDue("focus");
		this.#flushIfDue("view");
		this.#now = Math.max(this.#now, start + STEP_MS);
		this.#timers.advance(this.#now);
		if (this.#now >= this.#lastAt.probe + PROBE_MS) {
			const delayMs = Math.max(0, this.#now - this.#lastAt.probe - PROBE_MS - STEP_MS);
			this.#delay.probe(delayMs);
			this.#ingress.probe(delayMs, this.#now);
			this.#lastAt.probe = this.#now;
		}
		if (this.#now >= this.#lastAt.reading + READING_MS) this.#read();
	}

	#receive(sensor: Sensor, messages: number): void {
		sensor.sentAt += messages * sensor.windowMs;
		this.#work(messages * COST_MS.message + this.#samples(sensor.storedAt, sensor.sentAt) * COST_MS.sample);
		sensor.storedAt = sensor.sentAt;
		if (sensor.viewers.view.length > 0) this.#dirty.view.add(sensor);
		if (sensor.viewers.focus.length > 0) this.#dirty.focus.add(sensor);
	}

	#flushIfDue(watch: Watch): void {
		const dirty = this.#dirty[watch];
		if (dirty.size === 0 || this.#now < this.#lastAt[watch] + LANES_MS[this.#lanes.lane(WATCHED[watch])]!)
			return;
		this.#lastAt[watch] = this.#now;
		const receivers = new Set<number>();
		for (const { deliveredAt, storedAt, viewers } of dirty) {
			this.#work(this.#samples(deliveredAt[watch], storedAt) * COST_MS.encodedSample);
			for (const viewer of viewers[watch]) receivers.add(viewer);
		}
		this.#work(receivers.size * COST_MS.frame);
		for (const { deliveredAt, storedAt, viewers } of dirty) {
			this.#ageSum[watch] += viewers[watch].length * (storedAt - deliveredAt[watch]) * this.#now;
			deliveredAt[watch] = storedAt;
		}
		dirty.clear();
	}

	/** Returns the integral of a viewer's age of a value since the start: ∫ (t − newest(t)) dt, integrated by parts. */
	#ageIntegrals(): Ages {
		const integral = (watch: Watch): number => {
			let [sum, count] = [this.#ageSum[watch], 0];
			for (const { deliveredAt, viewers } of this.#sensors) {
				sum -= viewers[watch].length * deliveredAt[watch] * this.#now;
				count += viewers[watch].length;
			}
			return this.#now ** 2 / 2 + sum / count;
		};
		return { focus: integral("focus"), view: integral("view") };
	}

	#read(): void {
		const [at, dtMs] = [this.#now, this.#now - this.#lastAt.reading];
		const signals = {
			"event loop": this.#busyMs / dtMs,
			"event-loop delay": this.#delay.read(),
			ingress: this.#ingress.read(),
		};
		const delays = { sojournMs: this.#ingress.sojournMs, loopDelayP99Ms: this.#delay.p99Ms };
		const reading = this.#load.observe({ at, monotonic: at, signals, ...delays });
		this.#lastAt.reading = at;
		this.#busyMs = 0;
		if (this.#controller !== undefined) {
			const setPoint = targetPressure(SET_POINT.initial, reading.label);
			if (this.#controller.observe({ ...reading, saturation: saturationOf(reading), setPoint, dtMs }))
				this.#isShareDue = true;
			if (this.#isShareDue && at >= this.#lastAt.share + SHARE_MS) this.#allocate(this.#controller);
		}
		for (const pusher of this.#pushers) pusher.changed(true);
	}

	#allocate(controller: BudgetController): void {
		const shares = controller.share(this.#sensors.map(({ stream }) => stream));
		this.#allocation = { at: this.#now, epoch: 0, budget: 0, reason: "", ...shares };
		this.#lanes.update(this.#allocation);
		this.#lastAt.share = this.#now;
		this.#isShareDue = false;
	}

	/** No device pauses, as on a real server with few samples that have no viewers. */
	#config({ level, stream }: Sensor): BackpressureConfig {
		const offer = this.#controller && { offeredMs: windowMs(this.#allocation, stream) };
		const input = { level, load: this.#load.label, memoryProtection: false, timestamp: 0, ...offer };
		return { ...backpressureConfig(input), paused: false };
	}

	#samples(fromMs: number, toMs: number): number {
		return (Math.max(0, toMs - fromMs) * this.#rateHz) / 1_000;
	}

	#work(cpuMs: number): void {
		this.#now += cpuMs / this.#share;
		this.#busyMs += cpuMs / this.#share;
	}
}

function crowdOf(size: CrowdSize, random: SeededRng): Sensor[] {
	const screens = Array.from({ length: size.viewers }, () => chooseShown(size, random));
	const viewersWhere = (isWanted: (shown: readonly number[]) => boolean): number[] =>
		screens.flatMap((shown, viewer) => (isWanted(shown) ? [viewer] : []));
	return Array.from({ length: size.sensors }, (_, index) => {
		const focus = viewersWhere((shown) => shown[0] === index);
		const view = viewersWhere((shown) => shown.includes(index, 1));
		const level = levelOf(focus.length, view.length);
		const stream = {
			level,
			weight: WEIGHTS[level],
			cost: messageCost(0, focus.length + view.length),
			count: 1,
		};
		const deliveredAt = { focus: 0, view: 0 };
		return { level, viewers: { focus, view }, stream, windowMs: 0, sentAt: 0, storedAt: 0, deliveredAt };
	});
}

function levelOf(focusing: number, viewing: number): keyof typeof WEIGHTS {
	if (focusing > 0) return "high";
	return viewing > 0 ? "medium" : "none";
}
