import {
	type CommandState,
	type CommandValue,
	type Control,
	isSwitchedOn,
	readNumber,
} from "@sensocto/protocol";
import { ON_TIME_MS } from "../samples/times/sample-clock.ts";

/** A command to one signal. Times are server times in ms. */
export interface Command {
	readonly id: string;
	readonly sensorId: string;
	readonly attributeId: string;
	/** The control at the time of the command. */
	readonly control: Control;
	/** In the signal's unit. */
	readonly value: CommandValue;
	readonly createdAt: number;
	readonly expiresAt: number;
	readonly state: CommandState;
	/** Set for a button once its only delivery has begun. */
	readonly isSpent: boolean;
	readonly endedAt: number | null;
	readonly reason: string | null;
}

/** Something that happens to a command at the time `now`. */
export type CommandEvent = { readonly now: number } & (
	| { readonly type: "time passes" }
	| { readonly type: "device is reachable" }
	| { readonly type: "newer command" }
	| { readonly type: "refusal"; readonly reason: string | null }
	| {
			readonly type: "sample";
			readonly value: unknown;
			/** The sample's time on the server's clock. */
			readonly at: number;
			/** Whether the signal has no later sample. */
			readonly isNewest: boolean;
	  }
);

/** The result of an event. */
export interface Step {
	/** The same object if nothing has changed. */
	readonly command: Command;
	/** Whether to send the command to the device, after the change has been stored. */
	readonly sends: boolean;
}

/** Relative error of a number that a device holds in 32 bits. */
const FLOAT_ERROR = 1e-6;

/**
 * The state machine of a command.
 *
 * 1. A final state never changes, and only a waiting command is sent.
 * 2. Every event from `expiresAt` on ends the command.
 * 3. A button is sent at most once.
 */
export function step(command: Command, event: CommandEvent): Step {
	const unchanged: Step = { command, sends: false };
	const end = (state: CommandState, endedAt = event.now, reason: string | null = null): Step => ({
		command: { ...command, state, endedAt, reason },
		sends: false,
	});
	if (command.state !== "waiting") return unchanged;
	if (event.now >= command.expiresAt) return end("expired", command.expiresAt);
	const isButton = command.control.kind === "button";
	switch (event.type) {
		case "time passes":
			return unchanged;
		case "newer command":
			return end("replaced");
		case "refusal":
			return end("refused", event.now, event.reason);
		case "device is reachable":
			if (command.isSpent) return unchanged;
			return { command: isButton ? { ...command, isSpent: true } : command, sends: true };
		case "sample": {
			// A clock may have whole seconds, or be slightly behind without the server knowing.
			const isLater = event.at >= command.createdAt - (event.isNewest ? ON_TIME_MS : 0);
			const confirms = isLater && hasValue(command, event.value) && (command.isSpent || !isButton);
			return confirms ? end("confirmed") : unchanged;
		}
	}
}

/** Returns whether a sample has a command's value. A number may differ by less than half a step. */
export function hasValue({ control, value }: Command, sample: unknown): boolean {
	if (typeof value === "boolean") return isSwitchedOn(sample) === value;
	if (control.kind !== "number") {
		// A transport without types turns the choices `2.50` and `true` into a number and a boolean.
		if (typeof sample === "number") return Number(value) === sample;
		return typeof sample !== "object" && String(sample) === value;
	}
	const error = Math.abs((readNumber(sample) ?? Number.NaN) - Number(value));
	if (control.step !== undefined) return error < control.step / 2;
	return error <= FLOAT_ERROR * Math.max(Math.abs(Number(value)), Math.min(1, control.max - control.min));
}
