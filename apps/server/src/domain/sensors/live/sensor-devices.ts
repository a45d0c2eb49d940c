import type { BackpressureConfig } from "@sensocto/protocol";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import type { SensorChangeKind } from "../listing/sensors-state-agent.ts";
import type { ConfigPusherContext, Pace } from "../pacing/config-pusher.ts";
import type { SensorHistory } from "./sensor-history.ts";

/** Dependencies of {@link SensorDevices}, shared by all sensors. */
export interface SensorDevicesContext {
	/** Returns a uniform random number in 0..1. */
	readonly random: () => number;
	/** Computes the configuration for devices. */
	readonly pacing: {
		pace(record: SensorRecord): Pace;
		config(record: SensorRecord, epoch: number): BackpressureConfig;
	};
	readonly history: Pick<SensorHistory, "paced">;
	/** Records that a device has dropped samples. */
	dropped(record: SensorRecord, samples: number): void;
	/** Notifies the directory that the sensor has changed. */
	changed(record: SensorRecord, what: SensorChangeKind): void;
}

/** Connects a ConfigPusher to the devices of one sensor. It is a class because there is one instance per sensor. */
export class SensorDevices implements ConfigPusherContext {
	readonly #record: SensorRecord;
	readonly #context: SensorDevicesContext;

	constructor(record: SensorRecord, context: SensorDevicesContext) {
		this.#record = record;
		this.#context = context;
	}

	pace(): Pace {
		return this.#context.pacing.pace(this.#record);
	}

	config(epoch: number): BackpressureConfig {
		return this.#context.pacing.config(this.#record, epoch);
	}

	send(config: BackpressureConfig): void {
		const { paused, timestamp } = config;
		const pauses = this.#record.store?.pauses;
		pauses?.setPaused(paused, timestamp);
		if (paused) pauses?.onDropped((samples) => this.#context.dropped(this.#record, samples));
		this.#context.history.paced(this.#record, paused, timestamp);
		for (const device of this.#record.devices) device.pushConfig(config);
		this.#context.changed(this.#record, "pace");
	}

	random(): number {
		return this.#context.random();
	}
}
