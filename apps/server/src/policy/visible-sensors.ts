import { createHash } from "node:crypto";
import { ListenerSet } from "@sensocto/protocol";

/** Called when a sensor becomes visible or hidden. */
export type VisibilityListener = (sensorId: string, isSeen: boolean) => void;

/** Decides which signals a viewer finds in lists; see `isSignalWithheld`. */
export interface SignalAccess {
	/** @param lastMs Device time of the signal's newest sample, if it has one. */
	lists(sensorId: string, attributeId: string, lastMs: number | undefined): boolean;
	/** Whether the viewer may find signals or values that other viewers of the same sensors do not. */
	isPersonal(): boolean;
}

const ALL_SIGNALS: SignalAccess = { lists: () => true, isPersonal: () => false };

let lastSerial = 0;

/**
 * The set of sensors that one viewer may see, updated as permissions change.
 *
 * Invariant: {@link sees} returns the same result as `may` would, with a single set lookup.
 */
export class VisibleSensors {
	/** Whether the viewer sees the sensors that are not in {@link #exceptions}, as an admin does. */
	readonly seesByDefault: boolean;
	readonly #exceptions: Set<string>;
	readonly #listeners = new ListenerSet<Parameters<VisibilityListener>>();
	readonly #release: (visibleSensors: VisibleSensors) => void;
	#key: string | null = null;
	/** Unique number of this instance. */
	readonly serial = ++lastSerial;

	/** Returns the device time from which the viewer may read a sensor's past; see `historyStart`. */
	readonly historyStart: (sensorId: string, clockOffsetMs?: number) => number;
	/** Whether the viewer gets a signal's newest sample, which has this device time; see `seesLatest`. */
	readonly seesLatest: (sensorId: string, deviceMs: number, clockOffsetMs: number) => boolean;
	/** Returns the device time from which the viewer gets a device's buffer; see `liveStart`. */
	readonly liveStart: (sensorId: string, clockOffsetMs: number) => number;
	/** Returns the server time from which the viewer gets the periods of a device's clock; see `clockStart`. */
	readonly clockStart: (sensorId: string) => number;
	readonly signals: SignalAccess;

	/** @param visible The only sensors that the viewer may see, or the only ones that are hidden. */
	constructor(
		visible: Iterable<string> | { readonly allExcept: Iterable<string> },
		release: (visibleSensors: VisibleSensors) => void,
		historyStart: VisibleSensors["historyStart"],
		seesLatest: VisibleSensors["seesLatest"] = () => false,
		signals = ALL_SIGNALS,
		liveStart: VisibleSensors["liveStart"] = historyStart,
		clockStart: VisibleSensors["clockStart"] = historyStart,
	) {
		this.clockStart = clockStart;
		this.liveStart = liveStart;
		this.signals = signals;
		this.historyStart = historyStart;
		this.seesLatest = seesLatest;
		this.seesByDefault = "allExcept" in visible;
		this.#exceptions = new Set("allExcept" in visible ? visible.allExcept : visible);
		this.#release = release;
	}

	/** Hash of the visible set. Viewers with the same key can share one serialised sensor list. */
	get key(): string {
		if (this.signals.isPersonal()) return String(this.serial);
		this.#key ??= createHash("sha256")
			.update(JSON.stringify([this.seesByDefault, ...[...this.#exceptions].sort()]))
			.digest("base64");
		return this.#key;
	}

	/** The ids of the visible sensors, which follow later changes. Null for a viewer who sees sensors by default. */
	get onlyIds(): ReadonlySet<string> | null {
		return this.seesByDefault ? null : this.#exceptions;
	}

	get seesAll(): boolean {
		return this.seesByDefault && this.#exceptions.size === 0;
	}

	sees(sensorId: string): boolean {
		return this.#exceptions.has(sensorId) !== this.seesByDefault;
	}

	/** Sets whether a sensor is visible, and notifies the listeners of a change. */
	set(sensorId: string, isSeen: boolean): void {
		if (isSeen === this.sees(sensorId)) return;
		if (isSeen === this.seesByDefault) this.#exceptions.delete(sensorId);
		else this.#exceptions.add(sensorId);
		this.#key = null;
		this.#listeners.emit(sensorId, isSeen);
	}

	/** Drops a sensor that no longer exists. */
	forget(sensorId: string): void {
		if (!this.seesByDefault) this.set(sensorId, false);
		else if (this.#exceptions.delete(sensorId)) this.#key = null;
	}

	/** Calls `listener` on every change. Returns a function that unsubscribes. */
	onChange(listener: VisibilityListener): () => void {
		return this.#listeners.add(listener);
	}

	/** Releases this instance, which stops its updates. */
	close(): void {
		this.#release(this);
	}
}
