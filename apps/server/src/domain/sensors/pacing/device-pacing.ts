import {
	ATTENTION_LEVELS,
	type AttentionLevel,
	type AttributePacing,
	type BackpressureConfig,
	BoundedMap,
	backpressureConfig,
	SYSTEM_LOADS,
	type SystemLoad,
} from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { windowMs } from "../../../bio/budget/allocate-stream.ts";
import { RATE_BOUNDS } from "../../../bio/budget/rate-bounds.ts";
import type { ModuleModes } from "../../../bio/module-modes.ts";
import type { LoadReading, Wires } from "../../../bio/wires.ts";
import type { AttentionTable } from "../../attention/attention-table.ts";
import { deviceCap } from "../../attention/device-battery.ts";
import { streamOf } from "../../attention/streams-demand.ts";
import { boundedBy } from "../../attention/viewer-cap.ts";
import type { Attribute } from "../../samples/attribute.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import { CONFIG_TTL_MS, type Pace } from "./config-pusher.ts";
import { PauseRelief } from "./pause-relief.ts";

/** Dependencies of {@link DevicePacing}. */
export interface DevicePacingContext {
	readonly clock: Clock;
	readonly attention: AttentionTable;
	readonly wires: Wires;
	readonly modes: ModuleModes;
	readonly registry: Pick<Registry<SensorRecord>, "active">;
	/** Has the ids of the sensors with an alarm. */
	readonly watchers: Pick<ReadonlySet<string>, "has">;
}

/** Rate in Hz to which a device downsamples a waveform that has no viewers, while the server is overloaded. */
const SPARSE_HZ = 10;

/** Stands for a batch window that the budget cannot afford. It is longer than any real window, in ms. */
const UNAFFORDABLE_MS = 2 ** 24;

/** The longest window of a sensor that may not be paused, in ms. A longer one could overflow its buffer, as a pause can. */
export const MAX_UNPAUSED_MS: number = 1_000 / RATE_BOUNDS.none.max;

/** Maximum number of cached paces. There is one for each combination of window, level and load. */
const MAX_PACES = 2_048;

/** The pacing of an event, and of a control, whose sample may confirm a command. */
const IMMEDIATELY: AttributePacing = { max_age_ms: 0, keep: "all" };

const WHY: Record<AttentionLevel, string> = {
	high: "in focus",
	medium: "visible on a screen",
	low: "the sensor list is open",
	none: "not being viewed",
};

/**
 * Computes the configuration for a sensor's devices from attention, battery level, load and budget.
 *
 * The protocol's backpressure table gives the longest batch window. The window is shortened if the ResourceArbiter has
 * budget to spare. The table applies unchanged while memory is low, while the load level is overridden, and while the
 * arbiter is off. A pause in the table applies only if it relieves the server, or if the load level is overridden.
 */
export class DevicePacing {
	readonly #context: DevicePacingContext;
	/** Cache of pace objects, so that recomputing the paces of all sensors allocates no new ones. */
	readonly #paces = new BoundedMap<number, Pace>(MAX_PACES);
	readonly #relief = new PauseRelief(() => this.#unviewed());

	constructor(context: DevicePacingContext) {
		this.#context = context;
	}

	/** Applies a load reading. Returns whether it may have changed which sensors can be paused. */
	observe(load: LoadReading): boolean {
		return this.#relief.observe(load, this.#context.clock.monotonic());
	}

	/** Returns the part of the configuration that determines whether it is sent. Cheap to call. */
	pace(record: SensorRecord): Pace {
		const { attention, wires } = this.#context;
		const load = wires.load.latest;
		const offeredMs = this.#offeredMs(record);
		const level = requestedLevel(record, attention.level(record.id), load, offeredMs);
		const protection = load?.memoryProtection === true ? 1 : 0;
		const mayPause = this.#mayPause(record);
		const key = 2 * paceKey(level, load?.label ?? "normal", protection, offeredMs) + Number(mayPause);
		let pace = this.#paces.get(key);
		if (pace === undefined) {
			const { attention_level, paused, recommended_batch_window } = table(level, load, 0, offeredMs);
			pace = { attention_level, paused: paused && mayPause, recommended_batch_window };
			this.#paces.set(key, pace);
		}
		return pace;
	}

	/** Returns the current configuration. */
	config(record: SensorRecord, epoch: number): BackpressureConfig {
		const { attention, clock, wires } = this.#context;
		const load = wires.load.latest;
		const wanted = attention.level(record.id);
		const offeredMs = this.#offeredMs(record);
		const level = requestedLevel(record, wanted, load, offeredMs);
		const config = table(level, load, clock.now(), offeredMs);
		config.paused &&= this.#mayPause(record);
		const attributes = pacings(record, config);
		const why = level === wanted ? [WHY[wanted]] : [WHY[wanted], "its battery is low"];
		return {
			...config,
			epoch,
			ttl_ms: CONFIG_TTL_MS,
			reason: [
				...why,
				...reasons(load, offeredMs === undefined ? "" : (wires.allocation.latest?.reason ?? "")),
			],
			...(attributes && { attributes }),
		};
	}

	#mayPause(record: SensorRecord): boolean {
		const load = this.#context.wires.load.latest;
		if (load?.injected === true && load.label === "critical") return true;
		// A pause would hold back the samples that an alarm checks.
		if (this.#context.watchers.has(record.id) && load?.memoryProtection !== true) return false;
		return this.#relief.helps(record);
	}

	*#unviewed(): Generator<SensorRecord> {
		const { attention, registry } = this.#context;
		for (const record of registry.active()) {
			if (record.devices.size > 0 && RATE_BOUNDS[attention.level(record.id)].pausable) yield record;
		}
	}

	/** Returns the window that the budget allows, or undefined if only the table applies. */
	#offeredMs(record: SensorRecord): number | undefined {
		const { attention, modes, wires } = this.#context;
		const allocation = wires.allocation.latest;
		const load = wires.load.latest;
		const isTable = load?.injected === true || load?.memoryProtection === true;
		if (allocation === undefined || isTable || modes.of("ResourceArbiter") !== "on") return undefined;
		const offeredMs = windowMs(allocation, streamOf(record, attention));
		if (!this.#mayPause(record)) return Math.min(offeredMs, MAX_UNPAUSED_MS);
		// The pause itself lowers the load level, which must not end all pauses together.
		const staysPaused = record.sensor?.sentPace.paused && RATE_BOUNDS[attention.level(record.id)].pausable;
		return staysPaused ? Number.POSITIVE_INFINITY : offeredMs;
	}
}

/** Returns the level to request from devices: `wanted`, capped by the battery, but never pausing a viewed sensor. */
function requestedLevel(
	record: SensorRecord,
	wanted: AttentionLevel,
	load: LoadReading | undefined,
	offeredMs: number | undefined,
): AttentionLevel {
	const level = boundedBy(wanted, deviceCap(record));
	if (level !== "low" || wanted === "low") return level;
	const pauses = isScarce(load?.label ?? "normal", load?.memoryProtection ?? false);
	return pauses || offeredMs === Number.POSITIVE_INFINITY ? "medium" : level;
}

/** Returns the table's configuration for a level and load, with the window shortened to `offeredMs`. */
function table(
	level: AttentionLevel,
	load: LoadReading | undefined,
	timestamp: number,
	offeredMs: number | undefined,
): BackpressureConfig {
	return backpressureConfig({
		level,
		load: load?.label ?? "normal",
		memoryProtection: load?.memoryProtection ?? false,
		timestamp,
		...(offeredMs !== undefined && { offeredMs, unaffordable: offeredMs === Number.POSITIVE_INFINITY }),
	});
}

/** Encodes all inputs of a pace as one number. Windows are sent as integer ms. */
function paceKey(
	level: AttentionLevel,
	load: SystemLoad,
	protection: 0 | 1,
	offeredMs: number | undefined,
): number {
	// "No offer" and "unaffordable" map to values outside the range of real windows (1 ms to a few minutes).
	const window = offeredMs === undefined ? 0 : Math.min(Math.trunc(offeredMs), UNAFFORDABLE_MS);
	const levelAndLoad = ATTENTION_LEVELS.indexOf(level) * SYSTEM_LOADS.length + SYSTEM_LOADS.indexOf(load);
	return (window * 2 + protection) * ATTENTION_LEVELS.length * SYSTEM_LOADS.length + levelAndLoad;
}

function reasons(load: LoadReading | undefined, contention: string): string[] {
	const why: string[] = [];
	if (load !== undefined && load.label !== "normal") {
		why.push(load.injected ? `load manually set to ${load.label}` : `server busy: ${load.bottleneck}`);
	}
	if (load?.memoryProtection === true) why.push("low memory");
	if (contention !== "") why.push(contention);
	return why;
}

/** Returns the per-attribute overrides of the window, or undefined if there are none. */
function pacings(
	record: SensorRecord,
	config: BackpressureConfig,
): Record<string, AttributePacing> | undefined {
	let pacing: Record<string, AttributePacing> | undefined;
	for (const attribute of record.store?.values() ?? []) {
		const own = record.controls?.has(attribute.id) ? IMMEDIATELY : pacingOf(attribute, config);
		if (own === undefined) continue;
		pacing ??= {};
		pacing[attribute.id] = own;
	}
	return pacing;
}

function pacingOf({ meta, type }: Attribute, config: BackpressureConfig): AttributePacing | undefined {
	if (meta.provenance === "derived") return undefined;
	if (type.delivery === "event") return IMMEDIATELY;
	if (!config.paused || !isScarce(config.system_load ?? "normal", config.memory_protection_active))
		return undefined;
	const keep = type.waveform ? (`minmax@${SPARSE_HZ}` as const) : "latest";
	return { max_age_ms: config.recommended_batch_window, keep };
}

/**
 * Whether devices should downsample data that has no viewers. This is a last resort, because dropped samples are
 * permanently missing from the history. It applies only to paused devices, so the change reaches them immediately
 * with the start or end of the pause.
 */
function isScarce(load: SystemLoad, memoryProtection: boolean): boolean {
	return load === "critical" || memoryProtection;
}
