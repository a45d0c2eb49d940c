import {
	ATTENTION_LEVELS,
	type AttentionLevel,
	type BackpressureConfig,
	backpressureConfig,
} from "@sensocto/protocol";
import { windowMs } from "../../apps/server/src/bio/budget/allocate-stream.ts";
import { BudgetController } from "../../apps/server/src/bio/budget/budget-controller.ts";
import { saturationOf } from "../../apps/server/src/bio/budget/rate-ceilings.ts";
import { SET_POINT, targetPressure } from "../../apps/server/src/bio/budget/set-point.ts";
import { INTEREST_WEIGHTS } from "../../apps/server/src/bio/wires.ts";
import { onScale } from "../../apps/server/src/domain/load/signals/scale.ts";
import { SystemLoad } from "../../apps/server/src/domain/load/system-load.ts";
import { MAX_UNPAUSED_MS } from "../../apps/server/src/domain/sensors/pacing/device-pacing.ts";
import { BEHIND_MS } from "../../apps/server/src/domain/sensors/pacing/pause-relief.ts";
import type { Measurement, Policy } from "./policy.ts";

/**
 * Cost units per message. Chosen so that the simulated server's capacity lies between the controller's minimum estimate
 * and its default for an unknown server.
 */
const COST = 1e5;

/** Weight of a stream at each attention level: focused, visible, background and none. */
const WEIGHTS: Readonly<Record<AttentionLevel, number>> = {
	high: INTEREST_WEIGHTS.focus,
	medium: INTEREST_WEIGHTS.view,
	low: INTEREST_WEIGHTS.background,
	none: INTEREST_WEIGHTS.none,
};

/** Maps the queueing delay of frames, in ms, to pressure. */
const INGRESS = [
	[5, 0.5],
	[50, 0.75],
	[200, 1],
] as const;

/** Maps the same delay to the signal of event-loop delay. */
const DELAY = [
	[50, 0.75],
	[150, 1],
] as const;

/** Minimum interval between two allocations, in ms. */
const SHARE_MS = 1_000;

const same = (
	one: Readonly<Record<AttentionLevel, number>>,
	other: Readonly<Record<AttentionLevel, number>>,
): boolean => ATTENTION_LEVELS.every((level) => one[level] === other[level]);

/** A policy that uses the server's real load label, budget and allocator, within the device contract. */
export class BudgetPolicy implements Policy {
	readonly name = "budget";
	readonly usesConfigPusher = true;
	readonly #load = new SystemLoad("production");
	readonly controller = new BudgetController();
	/** The target pressure. */
	setPoint: number = SET_POINT.initial;
	#counts: Readonly<Record<AttentionLevel, number>> = { high: 0, medium: 0, low: 0, none: 0 };
	#readAt: number | undefined;
	#sharedAt = Number.NEGATIVE_INFINITY;
	#due = false;

	/** The current load label. */
	get label(): string {
		return this.#load.label;
	}

	measured(
		{ sojournMs, utilisation }: Measurement,
		now: number,
		counts: Readonly<Record<AttentionLevel, number>>,
	): void {
		const signals = {
			"event loop": utilisation,
			"event-loop delay": onScale(sojournMs, DELAY),
			ingress: onScale(sojournMs, INGRESS),
		};
		const reading = this.#load.observe({
			at: now,
			monotonic: now,
			signals,
			sojournMs,
			loopDelayP99Ms: sojournMs,
		});
		const { emergency, label, memoryProtection, pressure } = reading;
		const dtMs = now - (this.#readAt ?? now);
		this.#readAt = now;
		const moved = this.controller.observe({
			pressure,
			saturation: saturationOf(reading),
			emergency,
			sojournMs,
			label,
			memoryProtection,
			setPoint: targetPressure(this.setPoint, label),
			dtMs,
		});
		this.#due ||= moved || !same(counts, this.#counts);
		if (!this.#due || now - this.#sharedAt < SHARE_MS) return;
		this.#due = false;
		this.#sharedAt = now;
		this.#counts = { ...counts };
		this.controller.share(
			ATTENTION_LEVELS.map((level) => ({ weight: WEIGHTS[level], cost: COST, level, count: counts[level] })),
		);
	}

	config(level: AttentionLevel): BackpressureConfig {
		const allocation = { at: 0, epoch: 0, budget: 0, reason: "", ...this.controller.shares };
		const offeredMs = windowMs(allocation, { weight: WEIGHTS[level], cost: COST, level });
		const mayPause = (this.#load.reading?.loopDelayP99Ms ?? 0) >= BEHIND_MS;
		const config = backpressureConfig({
			level,
			load: this.#load.label,
			memoryProtection: false,
			timestamp: 0,
			offeredMs: mayPause ? offeredMs : Math.min(offeredMs, MAX_UNPAUSED_MS),
			unaffordable: offeredMs === Number.POSITIVE_INFINITY,
		});
		return { ...config, paused: config.paused && mayPause };
	}
}
