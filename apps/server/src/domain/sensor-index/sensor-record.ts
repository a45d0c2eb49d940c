import type {
	BackpressureConfig,
	ClockPeriod,
	Control,
	SensorRefusal,
	SensorSummary,
} from "@sensocto/protocol";
import type { StoredClock } from "../../storage/history/stored-clock.ts";
import type { AttributeStore } from "../samples/attribute-store.ts";
import type { DeviceClock } from "../samples/times/device-clock.ts";
import type { DisplaySettings } from "./display-settings.ts";
import type { LastRequest } from "./last-request.ts";

/** A sensor's identity, as reported by its device. */
export interface SensorIdentity {
	readonly name: string;
	readonly type: string;
	readonly connectorId: string;
	readonly connectorName: string;
	readonly connectorType: string | null;
	readonly provenance: "real" | "simulated" | "replayed";
	/** Attribution of a recording, or null. */
	readonly source: string | null;
	/** Set if the connected device has reported one. */
	readonly macAddress?: string | undefined;
}

/** The state retained for a sensor while its processes are not running. The identity is in its record. */
export type LastSummary = Pick<
	SensorSummary,
	"attributes" | "window_ms" | "clock_offset_ms" | "clock_set_ms" | "time_corrections"
>;

/** A connection that has been silent for this many ms while others sent data no longer counts as feeding the sensor. */
const FEEDING_MS = 120_000;

/** Number of clock periods in a summary. Viewers need them for live samples only. */
const LISTED_PERIODS = 4;

const NO_PERIODS: readonly ClockPeriod[] = [];

/** The offset between a device's clock and the server's, with its uncertainty. */
export interface OffsetEstimate {
	/** Server time minus device time in ms: add it to a device time to get server time. */
	readonly offsetMs: number;
	/** Half-width of the interval that contains the true offset, in ms. */
	readonly uncertaintyMs: number;
}

/** One channel that feeds a sensor. */
export interface DeviceLink {
	/** Sends the device its backpressure configuration, including the batch window. */
	pushConfig(config: BackpressureConfig): void;
	/** Closes the channel. A device that keeps sending opens a new one. */
	end?(): void;
	/** Offset between the device's clock and the server's, or null while unknown. */
	readonly clockOffset: OffsetEstimate | null;
	/** Server times in ms of the join and of the last message. Absent if the channel does not track them. */
	readonly joinedAt?: number;
	readonly lastFrameAt?: number;
}

/** The process of a sensor. This folder only holds it; `sensors` adds its members by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface RunningSensor {}

/** The other node that owns a sensor. */
export interface RemoteOwner {
	readonly node: string;
	/** When the node became the owner. See `Tenure`. */
	readonly since: number;
	readonly evictions: readonly number[];
	/** The parts of the sensor's state that only the owner node can compute. */
	readonly state: Pick<SensorSummary, "attention_level" | "connections" | "paused">;
	/**
	 * Copies the samples of all attributes from the owner node into the record's store for the next ten seconds. For
	 * server-side readers, which have no viewer subscription.
	 */
	mirror(): void;
	/** Disconnects the sensor's devices from the owner node, and makes this node the owner. */
	takeOver(): Promise<void>;
}

/**
 * The registry entry of one sensor. It outlives the sensor's processes.
 *
 * Invariants:
 * 1. `devices` contains every open channel of the sensor. The sensor is online while there is one, and for a grace
 *    period afterwards.
 * 2. `sensor` and `store` are the running processes, or null while they restart or are not needed.
 * 3. A sensor without stored data is evicted when its grace period ends. A sensor with stored data is evicted when the
 *    registry has too many offline sensors, least recently seen first.
 */
export class SensorRecord {
	readonly id: string;
	/** Serial number that gives sensors a stable order in lists and frames. */
	readonly order: number;
	identity: SensorIdentity;
	/** User-defined display settings, or null if there are none. */
	given: DisplaySettings | null = null;
	/** The controls by attribute id, if it has any. */
	controls: ReadonlyMap<string, Control> | undefined;
	/** Id of the owning user or guest. Null if the sensor no longer has an owner, undefined if it never had one. */
	ownerId: string | null | undefined;
	/** Whether a device is connected to any node. */
	get isConnected(): boolean {
		return this.remote === null ? this.devices.size > 0 : this.status === "online";
	}

	/** The name that the owner gave the connector, or null to use the connector's own name. */
	givenConnectorName: string | null = null;
	readonly devices = new Set<DeviceLink>();
	/** Set while another node owns the sensor. In that case `store` is null or a mirror of the owner's samples. */
	remote: RemoteOwner | null = null;
	sensor: RunningSensor | null = null;
	store: AttributeStore | null = null;
	status: "online" | "disconnected" | "offline" = "offline";
	/**
	 * Whether the last device disconnected deliberately, so that the user need not be warned that the sensor is offline.
	 */
	leftDeliberately = false;
	/** Server time of the change to online in ms, or null. */
	onlineSince: number | null = null;
	/** Server time of the newest sample in ms, or null. */
	lastSeenAt: number | null = null;
	/** Null unless this node has received its data by HTTP. */
	lastRequest: LastRequest | null = null;
	/**
	 * Whether any of its data is stored or queued for storage. If so, it stays registered after its devices disconnect.
	 */
	isStored = false;
	/** Clock state of the most recently connected device. Null before the first one connects. */
	clock: DeviceClock | null = null;
	storedClock: StoredClock | undefined;
	/** The latest periods. Summaries are compared by identity, so they share this list. */
	listedPeriods: readonly ClockPeriod[] | undefined;
	/** Clock offset of the last device to disconnect, in ms. Null if unknown, or once another device connects. */
	leftOffsetMs: number | null = null;
	/** The times of the latest run of samples that have no date and may have waited at a broker, in ms. */
	late: { readonly from: number; readonly to: number } | null = null;
	/** The corrections in its last summary. Summaries are compared by identity, so an equal list is reused. */
	timeCorrections: SensorSummary["time_corrections"];
	/** The most recent rejection of its devices' data, or null if there was none. */
	refusal: SensorRefusal | null = null;
	/** The samples that its devices have dropped, or null if there are none. */
	dropped: NonNullable<SensorSummary["dropped"]> | null = null;
	/** Whether several connections ever fed it at the same time. */
	wasShared = false;
	/** Last known state, used while the sensor's processes are not running. */
	lastSummary: LastSummary | null = null;
	/** The attributes whose numbers were followed by a gap. They keep their types, although their last values are unknown. */
	interrupted: Set<string> | undefined;
	/** False while the sensor may have stored attributes that {@link lastSummary} lacks. */
	isPastKnown = true;
	/** Set if the sensor is a formula. It then has no devices or processes, and is never evicted. */
	formula: Required<Pick<SensorSummary, "formula_id" | "formula_status">> | null = null;

	constructor(id: string, order: number, identity: SensorIdentity) {
		this.id = id;
		this.order = order;
		this.identity = identity;
	}

	/** The display name. */
	get name(): string {
		return this.given?.name ?? this.identity.name;
	}

	/**
	 * Number of connections that currently feed the sensor. A dead connection whose close went unnoticed is not counted,
	 * because it has sent nothing since the newest one joined.
	 */
	get feeders(): number {
		if (this.devices.size < 2) return this.devices.size;
		let since = 0;
		for (const { joinedAt = 0 } of this.devices) since = Math.max(since, joinedAt);
		since = Math.max(since, (this.lastSeenAt ?? 0) - FEEDING_MS);
		let count = 0;
		for (const { lastFrameAt = 0 } of this.devices) if (lastFrameAt > since) count++;
		return count;
	}

	/** The last known offset of its device's clock in ms, before the server's correction. 0 while unknown. */
	get uncorrectedOffsetMs(): number {
		if (this.clock !== null) return this.clock.offsetMs + this.clock.addedMs;
		return (this.lastSummary?.clock_offset_ms ?? 0) + (this.lastSummary?.clock_set_ms ?? 0);
	}

	/** Clock offset in ms of the connected device, or of the last one if none is connected. Null while unknown. */
	get clockOffsetMs(): number | null {
		for (const device of this.devices) if (device.clockOffset !== null) return device.clockOffset.offsetMs;
		return this.leftOffsetMs ?? this.lastSummary?.clock_offset_ms ?? null;
	}

	/** The periods of its device's clock, oldest first. A change replaces the list. */
	get clockPeriods(): readonly ClockPeriod[] {
		return this.storedClock?.periods ?? NO_PERIODS;
	}

	/** Replaces the periods. Only `SensorClocks` calls it. */
	setClock(clock: StoredClock | undefined): void {
		this.storedClock = clock;
		this.listedPeriods = clock?.periods
			.slice(-LISTED_PERIODS)
			// The first period also applies to earlier times. Without its start, most sensors' lists suit every viewer.
			.map((period, index) => (index === 0 && !period.drifts ? { ...period, from: 0 } : period));
	}

	/** Adds an attribute to {@link interrupted}. */
	interrupt(attributeId: string): void {
		this.interrupted ??= new Set();
		this.interrupted.add(attributeId);
	}
}
