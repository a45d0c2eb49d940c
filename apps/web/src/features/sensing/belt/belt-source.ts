import type { ClientClock } from "@sensocto/client";
import { backoffMs } from "@sensocto/protocol";
import type { SampleClock } from "../sources/sample-clock.ts";
import { type SignalSource, SourceError, type SourceOutput } from "../sources/signal-source.ts";
import {
	type Bluetooth,
	type BluetoothDevice,
	type BluetoothServer,
	findService,
	onValue,
} from "./bluetooth.ts";
import { type HeartRateMeasurement, readHeartRate } from "./heart-rate-measurement.ts";
import { MOVESENSE } from "./movesense.ts";
import { POLAR } from "./polar.ts";
import { SampleTimeline } from "./sample-timeline.ts";
import type { VendorListener, VendorService } from "./vendor-service.ts";

const VENDOR_SERVICES: readonly VendorService[] = [POLAR, MOVESENSE];

/** Maximum time by which a beat's timestamp may exceed its arrival, in ms. The server treats more as a fast clock. */
const BEAT_LEAD_MS = 100;

const RECONNECT = { firstMs: 1_000, maxMs: 15_000 };

/** Number of connection attempts for a newly selected strap. */
const MAX_CONNECT_ATTEMPTS = 3;

/**
 * A Bluetooth chest strap that provides heart rate, beat-to-beat intervals and, for some vendors, an ECG.
 *
 * 1. The user selects the strap in the browser's dialog. The app sees no other nearby devices.
 * 2. A strap that goes out of range is reconnected automatically, without another selection.
 */
export class BeltSource implements SignalSource {
	readonly #bluetooth: Bluetooth;
	readonly #clock: ClientClock;
	readonly #time: SampleClock;

	constructor(bluetooth: Bluetooth, clock: ClientClock, time: SampleClock) {
		this.#bluetooth = bluetooth;
		this.#clock = clock;
		this.#time = time;
	}

	async start(output: SourceOutput): Promise<() => void> {
		const device = await this.#choose();
		const line = new BeltConnection(device, this.#clock, this.#time, output);
		await line.open();
		return () => line.close();
	}

	async #choose(): Promise<BluetoothDevice> {
		try {
			return await this.#bluetooth.requestDevice({
				filters: [{ services: ["heart_rate"] }, { namePrefix: "Polar" }, { namePrefix: "Movesense" }],
				optionalServices: ["heart_rate", ...VENDOR_SERVICES.map(({ uuid }) => uuid)],
			});
		} catch (error) {
			const isUnchosen = error instanceof Error && error.name === "NotFoundError";
			const message = isUnchosen
				? "No chest strap selected. Put it on and moisten its electrodes so that it appears in the list."
				: "Bluetooth is unavailable. Turn it on and allow this browser to use it.";
			throw new SourceError(message);
		}
	}
}

/** The connection to one chest strap. */
class BeltConnection {
	readonly #device: BluetoothDevice;
	readonly #clock: ClientClock;
	readonly #time: SampleClock;
	readonly #output: SourceOutput;
	readonly #listening = new AbortController();
	#retries = 0;
	#timer: unknown;
	/** Why the vendor's service sends no data; "" if there is no known problem. */
	#vendorProblem = "";

	constructor(device: BluetoothDevice, clock: ClientClock, time: SampleClock, output: SourceOutput) {
		this.#device = device;
		this.#clock = clock;
		this.#time = time;
		this.#output = output;
	}

	async open(): Promise<void> {
		this.#output.note("Connecting …");
		this.#device.addEventListener("gattserverdisconnected", () => this.#lost(), {
			signal: this.#listening.signal,
		});
		for (let tries = 1; ; tries++) {
			try {
				return await this.#connect();
			} catch (cause) {
				// The first attempt often fails if another app was connected to the strap before.
				if (tries < MAX_CONNECT_ATTEMPTS) continue;
				this.close();
				this.#output.note("");
				if (cause instanceof SourceError) throw cause;
				const message =
					"The chest strap is not responding. Check that you are wearing it and that no other app is connected to it.";
				throw new SourceError(message, { cause });
			}
		}
	}

	close(): void {
		this.#listening.abort();
		this.#clock.clearTimeout(this.#timer);
		this.#device.gatt?.disconnect();
	}

	get #isClosed(): boolean {
		return this.#listening.signal.aborted;
	}

	#lost(): void {
		this.#output.note(
			`${this.#device.name ?? "The chest strap"} is out of range. It will reconnect automatically.`,
		);
		this.#clock.clearTimeout(this.#timer);
		this.#timer = this.#clock.setTimeout(() => void this.#tryAgain(), backoffMs(RECONNECT, this.#retries++));
	}

	async #tryAgain(): Promise<void> {
		try {
			await this.#connect();
		} catch {
			// Still out of range.
			if (!this.#isClosed) this.#lost();
		}
	}

	async #connect(): Promise<void> {
		const server = await this.#device.gatt?.connect();
		if (server === undefined) throw new Error("the device has no GATT server");
		if (this.#isClosed) return server.disconnect();
		this.#vendorProblem = "";
		const beats = new SampleTimeline(BEAT_LEAD_MS);
		const takeHeartRate = (heart: HeartRateMeasurement | undefined): void =>
			this.#takeHeartRate(heart, beats);
		const standard = await findService(server, "heart_rate");
		if (standard !== undefined) {
			await onValue(standard, "heart_rate_measurement", (value) => takeHeartRate(readHeartRate(value)));
			await this.#startVendorService(server).catch((error: unknown) => {
				if (!server.connected) throw error;
				// The heart rate still works.
				this.#vendorProblem = "The ECG could not be started. Reconnect the chest strap to try again.";
			});
		} else if (!(await this.#startVendorService(server, takeHeartRate))) {
			const message = "This device offers neither a heart rate nor an ECG. It may need a firmware update.";
			throw new SourceError(message);
		}
		this.#retries = 0;
		this.#output.note(this.#vendorProblem);
	}

	#takeHeartRate(heart: HeartRateMeasurement | undefined, beats: SampleTimeline): void {
		if (heart === undefined || this.#isClosed) return;
		const now = this.#time.now();
		const isLoose = heart.hasContact === false;
		this.#output.note(isLoose ? "No skin contact. Moisten the strap's electrodes." : this.#vendorProblem);
		if (isLoose) return;
		if (heart.rate > 0) this.#output.record("heartrate", heart.rate, now);
		const times = beats.place(heart.intervals, now);
		for (const [index, interval] of heart.intervals.entries())
			this.#output.record("rr", interval, times[index]!);
	}

	/** Starts the vendor service that the strap has. Returns false if it has none. */
	async #startVendorService(
		server: BluetoothServer,
		heartRate?: VendorListener["heartRate"],
	): Promise<boolean> {
		for (const vendor of VENDOR_SERVICES) {
			const service = await findService(server, vendor.uuid);
			if (service === undefined) continue;
			const samples = new SampleTimeline();
			this.#output.declareRate("ecg", vendor.ecgRateHz);
			await vendor.start(service, {
				...(heartRate && { heartRate }),
				ecg: (millivolts) => this.#takeEcg(millivolts, vendor.ecgRateHz, samples),
				rejected: (reason) => {
					this.#vendorProblem = reason;
					this.#output.note(reason);
				},
			});
			return true;
		}
		return false;
	}

	#takeEcg(millivolts: readonly number[], rateHz: number, samples: SampleTimeline): void {
		if (this.#isClosed) return;
		const lengths = millivolts.map(() => 1_000 / rateHz);
		const times = samples.place(lengths, this.#time.now());
		for (const [index, value] of millivolts.entries()) this.#output.record("ecg", value, times[index]!);
	}
}
