import { HOUR_MS } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import type { InterestForecast, LoadReading, NoveltyAlarm, Wires } from "../../bio/wires.ts";
import { everyWhile, IDLE_TICK_MS } from "../../infrastructure/idle-timers.ts";
import type { AttentionTable } from "./attention-table.ts";
import { WHEEL_TICK_MS } from "./timer-wheel.ts";

/** How long a forecast adds weight unless it is renewed, in ms. */
export const FORECAST_TTL_MS = 6 * HOUR_MS;

/**
 * Expires grace periods, unresponsive viewers and granted leases, and publishes attention changes to the adaptive layer.
 *
 * All state is in the attention table, which survives a crash of the tracker. While the tracker is down, levels still
 * follow viewers' actions, but nothing expires. Changes made in the meantime are published after the restart.
 */
export class AttentionTracker implements Worker {
	readonly #attention: AttentionTable;
	readonly #wires: Wires;

	constructor(attention: AttentionTable, wires: Wires) {
		this.#attention = attention;
		this.#wires = wires;
	}

	start(scope: Scope): void {
		const { clock } = scope;
		const attention = this.#attention;
		const { forecast, interest, load, novelty } = this.#wires;
		const publish = interest.produceIn(scope, "AttentionTracker");
		const loaded = scope.bind(({ label }: LoadReading) => {
			attention.load = label;
		});
		if (load.latest !== undefined) loaded(load.latest);
		load.consumeIn(scope, "AttentionTracker", loaded);
		novelty.consumeIn(scope, "AttentionTracker", ({ attributeId, holdMs, sensorId }: NoveltyAlarm) => {
			if (holdMs > 0) attention.granted.novelty(sensorId, attributeId, clock.monotonic() + holdMs);
		});
		forecast.consumeIn(scope, "AttentionTracker", ({ expected, sensorId }: InterestForecast) =>
			attention.granted.predict(sensorId, expected, clock.monotonic() + FORECAST_TTL_MS),
		);
		scope.defer(attention.follow(scope.bind((change) => publish({ at: clock.now(), ...change }))));
		const { wheel } = attention;
		const isDue = (): boolean => wheel.hasDue(clock.monotonic() + IDLE_TICK_MS);
		everyWhile(scope, WHEEL_TICK_MS, isDue, () => wheel.advance(clock.monotonic()));
	}
}
