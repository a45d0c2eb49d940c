import type { SeededRng } from "@sensocto/testkit";

/** A message to the server. The placeholder {@link NOW} in its payload becomes the time of sending. */
export type Message =
	| { readonly topic: string; readonly payload: string; readonly retain?: true }
	| { readonly path: string; readonly payload: string };

/** Placeholder for a timestamp in ms. */
export const NOW = "<now>";

/** A measured quantity. A device starts with the first unit, and may change to another one. */
export interface Quantity {
	readonly name: string;
	readonly units: readonly string[];
	readonly min: number;
	readonly max: number;
}

/** The sender of a story. The digits of its ID are in the ID of every sensor that it feeds. */
export interface Device {
	readonly id: string;
	readonly quantity: Quantity;
}

/** Returns the ID of the device with this number. It is hexadecimal, and its digits suit a format with numeric IDs. */
export const idOf = (serial: number): string => `d${7_700_000 + serial}`;

/** Returns the ID of the device that feeds a sensor. */
export const deviceOf = (sensorId: string): string => `d${/77\d{5}/.exec(sensorId)}`;

/** One report of a device, independent of its format. */
export interface Reading {
	readonly kind: "number" | "small" | "huge" | "text" | "unavailable" | "empty";
	readonly value: number | string;
	readonly unit: string;
	/** Whether it comes from another entity, series or device that has the same name. */
	readonly isNeighbour: boolean;
	/** Whether the sender first announces itself: at its start, with a new unit, and after some restarts. */
	readonly announces: boolean;
}

/** Chooses the settings of a device, and returns the function that formats its readings. */
export type Source = (device: Device, rng: SeededRng) => (reading: Reading) => Message[];

/** A reading and its messages. */
export interface Step extends Reading {
	readonly messages: readonly Message[];
	/** Whether its messages, or an earlier announcement, state the unit. */
	readonly statesUnit: boolean;
}

/** The life of one device. */
export interface Story extends Device {
	readonly source: string;
	/** Whether the device sends its first message after the upgrade. */
	readonly isNew: boolean;
	/** One entry for each round. The device is silent in a round without a step. */
	readonly steps: readonly (Step | undefined)[];
}

/** The rounds of each run of a server. The upgrade follows the first run, and a restart the second. */
export const RUNS = [
	[0, 1, 2, 3, 4, 5, 6, 7],
	[8, 9, 10, 11],
	[12, 13, 14, 15],
] as const;
