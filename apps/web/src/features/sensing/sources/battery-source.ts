import type { ClientClock } from "@sensocto/client";
import type { Battery } from "../../../stores/device-condition.ts";
import type { SampleClock } from "./sample-clock.ts";
import type { SignalSource, SourceOutput } from "./signal-source.ts";

/** Interval for resending an unchanged battery level, in ms. Otherwise the silence would look like a fault. */
const REPEAT_MS = 60_000;

/** The device's own battery. */
export class BatterySource implements SignalSource {
	readonly #battery: () => Promise<Battery>;
	readonly #clock: ClientClock;
	readonly #time: SampleClock;

	constructor(battery: () => Promise<Battery>, clock: ClientClock, time: SampleClock) {
		this.#battery = battery;
		this.#clock = clock;
		this.#time = time;
	}

	async start(output: SourceOutput): Promise<() => void> {
		const battery = await this.#battery();
		const listening = new AbortController();
		let timer: unknown;
		const reportLevel = (): void => {
			this.#clock.clearTimeout(timer);
			timer = this.#clock.setTimeout(reportLevel, REPEAT_MS);
			const level = Math.round(battery.level * 100);
			output.record("battery", { level, charging: battery.charging }, this.#time.now());
		};
		reportLevel();
		for (const event of ["levelchange", "chargingchange"])
			battery.addEventListener(event, reportLevel, { signal: listening.signal });
		return () => {
			this.#clock.clearTimeout(timer);
			listening.abort();
		};
	}
}
