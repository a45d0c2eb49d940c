import type { CommandValue, Control } from "@sensocto/protocol";

/**
 * Generates the samples of one attribute.
 *
 * A sample depends only on its index, its time and earlier commands. It does not depend on earlier samples, viewers or the delivery rate.
 */
export interface Generator {
	/**
	 * Returns the payload that a device would send, an {@link Occurrence}, or undefined if there is nothing to send.
	 *
	 * @param index index of the sample, counted from the simulation's epoch.
	 * @param timeS signal time of the sample, seconds since the simulation's epoch.
	 * @param stepS signal time since the previous sample, s. Events in that interval belong to this sample.
	 */
	sample(index: number, timeS: number, stepS: number): unknown;
	/** Returns the JSON state to persist across restarts. Omitted if the output depends only on time. */
	state?(timeS: number): unknown;
	/** Set if the attribute accepts commands. */
	readonly control?: Control;
	/** Carries out a command that the control accepts. */
	command?(value: CommandValue, timeS: number): void;
}

/** A payload with an event name, as sent by buttons. */
export class Occurrence {
	readonly payload: unknown;
	readonly event: string;

	constructor(payload: unknown, event: string) {
		this.payload = payload;
		this.event = event;
	}
}
