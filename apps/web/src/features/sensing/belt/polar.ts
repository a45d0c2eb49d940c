import { onValue } from "./bluetooth.ts";
import type { PulseInterval, VendorService } from "./vendor-service.ts";

const CONTROL_POINT = "fb005c81-02e7-f387-1cad-8acd2d8df0c8";
const DATA = "fb005c82-02e7-f387-1cad-8acd2d8df0c8";

/** Control point operation that starts a measurement. */
const START = 0x02;
/** First byte of a control point response. The operation, the measurement type and the status follow. */
const RESPONSE = 0xf0;
/** Measurement types: the ECG, and the pulse-to-pulse intervals of the Verity Sense and the OH1. */
const ECG = 0x00;
const PPI = 0x03;

const STATUS = {
	success: 0,
	invalidMeasurementType: 2,
	notSupported: 3,
	alreadyStarted: 6,
	invalidMtu: 10,
	inCharger: 13,
} as const;

/** A data message starts with the measurement type, an 8-byte timestamp and the frame type. */
const HEADER_BYTES = 10;

/** A pulse interval has the heart rate (1 byte), the interval and its estimated error in ms (2 bytes each), and these flags. */
const PPI_BYTES = 6;
const PPI_FLAGS = { moved: 1, hasContact: 2, detectsContact: 4 } as const;

/**
 * Polar's measurement data service, as documented in its public SDK. The ECG has 130 Hz and a resolution of one microvolt.
 * A model that rejects the ECG is asked for pulse intervals.
 */
export const POLAR: VendorService = {
	uuid: "fb005c80-02e7-f387-1cad-8acd2d8df0c8",
	ecgRateHz: 130,
	async start(service, listener) {
		const { ecg } = listener;
		if (ecg === undefined) return;
		await onValue(service, DATA, (value) => {
			if (isFrameOf(ECG, value)) ecg(readEcg(value));
			else if (isFrameOf(PPI, value)) listener.pulses(readPulses(value));
		});
		const commands = await service.getCharacteristic(CONTROL_POINT);
		let lastWrite: Promise<unknown> = Promise.resolve();
		// A response can arrive before its write has ended, and Bluetooth allows one operation at a time.
		const request = (...measurement: number[]): Promise<unknown> => {
			lastWrite = lastWrite.then(() =>
				commands.writeValueWithResponse(new Uint8Array([START, ...measurement])),
			);
			return lastWrite;
		};
		// The write succeeds even if the strap rejects the request. Only its response contains the result.
		await onValue(service, CONTROL_POINT, (value) => {
			if (hasStarted(statusOf(PPI, value))) listener.pulsesStarted();
			const status = statusOf(ECG, value);
			if (status === undefined || hasStarted(status)) return;
			listener.rejected(rejectionText(status));
			// If this fails too, the reason for the missing ECG stays on the screen.
			if (status !== STATUS.inCharger) request(PPI).catch(() => {});
		});
		const sampleRate = [0x00, 0x01, this.ecgRateHz, 0x00];
		const resolutionBits = [0x01, 0x01, 14, 0x00];
		await request(ECG, ...sampleRate, ...resolutionBits);
	},
};

/** Returns the status of the response to a measurement's start; undefined for any other message. */
function statusOf(type: number, value: DataView): number | undefined {
	const isResponse =
		value.byteLength >= 4 && [RESPONSE, START, type].every((byte, at) => value.getUint8(at) === byte);
	return isResponse ? value.getUint8(3) : undefined;
}

const hasStarted = (status: number | undefined): boolean =>
	status === STATUS.success || status === STATUS.alreadyStarted;

/** Explains why the strap did not start the ECG. */
function rejectionText(status: number): string {
	switch (status) {
		case STATUS.invalidMeasurementType:
		case STATUS.notSupported:
			return "This Polar model has no ECG.";
		case STATUS.invalidMtu:
			return "No ECG: this device's Bluetooth packets are too small. Try another phone or computer.";
		case STATUS.inCharger:
			return "No ECG while the sensor is charging.";
		default:
			return `The chest strap did not start the ECG (Polar error ${status}). Close other apps that use it, then reconnect.`;
	}
}

/** Only frames of type 0 are read, which are not compressed. */
const isFrameOf = (type: number, value: DataView): boolean =>
	value.byteLength >= HEADER_BYTES && value.getUint8(0) === type && value.getUint8(9) === 0;

function readEcg(value: DataView): number[] {
	const millivolts: number[] = [];
	for (let at = HEADER_BYTES; at + 3 <= value.byteLength; at += 3)
		millivolts.push((value.getUint16(at, true) + value.getInt8(at + 2) * 65_536) / 1_000);
	return millivolts;
}

function readPulses(value: DataView): PulseInterval[] {
	const pulses: PulseInterval[] = [];
	for (let at = HEADER_BYTES; at + PPI_BYTES <= value.byteLength; at += PPI_BYTES) {
		const lengthMs = value.getUint16(at + 1, true);
		const has = (flag: number): boolean => (value.getUint8(at + 5) & flag) !== 0;
		const isWorn = has(PPI_FLAGS.hasContact) || !has(PPI_FLAGS.detectsContact);
		pulses.push({
			lengthMs,
			isValid: lengthMs > 0 && isWorn && !has(PPI_FLAGS.moved),
			rate: value.getUint8(at),
		});
	}
	return pulses;
}
