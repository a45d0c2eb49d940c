import { ATTENTION_LEVELS, type AttentionLevel, type BackpressureConfig } from "@sensocto/protocol";
import { ConfigPusher } from "../../apps/server/src/domain/sensors/pacing/config-pusher.ts";
import type { Policy } from "./policy.ts";
import { VirtualTimers } from "./virtual-timers.ts";

interface Device {
	level: AttentionLevel;
	config: BackpressureConfig;
	/** Time at which the device was paused, in ms. */
	pausedAt: number;
	/** Pushes configuration changes, or null if the policy sends every change to every device immediately. */
	pusher: ConfigPusher | null;
}

/** Simulated devices and the last configuration that each received. */
export class DeviceFleet {
	readonly #policy: Policy;
	readonly #random: () => number;
	readonly #timers: VirtualTimers;
	readonly #devices: Device[] = [];
	readonly counts: Record<AttentionLevel, number> = { high: 0, medium: 0, low: 0, none: 0 };
	#now = 0;
	#wanted = "";
	/** Total messages per second of all devices. */
	rateHz = 0;
	/** Number of configurations pushed, excluding each device's initial one. */
	pushes = 0;

	/** @param stepMs duration of a simulation step, in ms */
	constructor(policy: Policy, stepMs: number, random: () => number) {
		this.#policy = policy;
		this.#random = random;
		this.#timers = new VirtualTimers(stepMs);
		this.#wanted = this.#windows();
	}

	get devices(): readonly Readonly<Device>[] {
		return this.#devices;
	}

	/** Sets a sensor's attention level, and creates its device if the sensor is new. */
	setLevel(sensor: number, level: AttentionLevel): void {
		this.counts[level]++;
		const known = this.#devices[sensor];
		if (known === undefined) {
			this.#devices[sensor] = this.#create(level);
			return;
		}
		this.counts[known.level]--;
		known.level = level;
		if (known.pusher === null) this.#push(known, this.#policy.config(level));
		else known.pusher.changed(false);
	}

	/** Advances to time `t` in ms and pushes configuration changes to the devices. */
	step(t: number): void {
		this.#now = t;
		this.#timers.advance(t);
		const wanted = this.#windows();
		if (wanted === this.#wanted) return;
		this.#wanted = wanted;
		for (const device of this.#devices) {
			if (device.pusher === null) this.#push(device, this.#policy.config(device.level));
			else device.pusher.changed(true);
		}
	}

	#create(level: AttentionLevel): Device {
		const initial = this.#policy.config(level);
		this.rateHz += rateOf(initial);
		const device: Device = { level, config: initial, pausedAt: this.#now, pusher: null };
		if (this.#policy.usesConfigPusher) {
			device.pusher = new ConfigPusher(this.#timers.scope, {
				pace: () => this.#policy.config(device.level),
				config: () => this.#policy.config(device.level),
				send: (config) => this.#push(device, config),
				random: this.#random,
			});
		}
		return device;
	}

	#push(device: Device, config: BackpressureConfig): void {
		this.rateHz += rateOf(config) - rateOf(device.config);
		if (config.paused && !device.config.paused) device.pausedAt = this.#now;
		device.config = config;
		this.pushes++;
	}

	#windows(): string {
		return ATTENTION_LEVELS.map((level) => {
			const { paused, recommended_batch_window } = this.#policy.config(level);
			return `${recommended_batch_window}${paused}`;
		}).join();
	}
}

const rateOf = ({ paused, recommended_batch_window }: BackpressureConfig): number =>
	paused ? 0 : 1_000 / recommended_batch_window;
