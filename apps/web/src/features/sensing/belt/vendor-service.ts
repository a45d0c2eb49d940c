import type { BluetoothService } from "./bluetooth.ts";
import type { HeartRateMeasurement } from "./heart-rate-measurement.ts";

/** The time between two pulses, from an optical sensor. */
export interface PulseInterval {
	readonly lengthMs: number;
	/** False if the sensor was moved or had no skin contact. */
	readonly isValid: boolean;
	/** Beats per minute; 0 if unknown. */
	readonly rate: number;
}

/** Callbacks for the data of a vendor's service. */
export interface VendorListener {
	/** Receives the samples of one ECG message, in millivolts, oldest first. Without it, no ECG is requested. */
	ecg?: (millivolts: readonly number[]) => void;
	/** Set only if the strap lacks the standard heart rate service. */
	heartRate?: (measurement: HeartRateMeasurement) => void;
	/** Called when a sensor without an ECG has agreed to send pulse intervals instead. */
	pulsesStarted(): void;
	/** Receives the pulse intervals of about 5 s, oldest first. */
	pulses(intervals: readonly PulseInterval[]): void;
	/** Called with a user-facing message if the strap rejects a request. */
	rejected(reason: string): void;
}

/** A vendor-specific Bluetooth service of a chest strap that provides an ECG. */
export interface VendorService {
	readonly uuid: string;
	readonly ecgRateHz: number;
	/** Requests the data. The strap's response arrives later, through the listener. */
	start(service: BluetoothService, listener: VendorListener): Promise<void>;
}
