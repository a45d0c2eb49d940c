import { readSwitch } from "./catalogue/alarm-scale.ts";
import { isRecord } from "./json.ts";
import { HOUR_MS } from "./time-units.ts";

/** The commands that a signal accepts. The limits of a number are in the signal's unit. */
export type Control =
	| { kind: "switch" }
	| { kind: "number"; min: number; max: number; step?: number }
	| { kind: "choice"; choices: string[] }
	| { kind: "button" };

/** A boolean for a switch, a number, the text of a choice, or `true` for a button. */
export type CommandValue = boolean | number | string;

/** The states of a command. All but `waiting` are final. */
export const COMMAND_STATES = ["waiting", "confirmed", "refused", "replaced", "expired"] as const;

/** The state of a command. */
export type CommandState = (typeof COMMAND_STATES)[number];

/** A command as a device receives it: the push `command`, or an element of `commands` in an HTTP response. */
export interface DeviceCommand {
	id: string;
	attribute_id: string;
	value: CommandValue;
}

/** Payload of the event `command_refused`. */
export interface CommandRefusal {
	id: string;
	reason?: string;
}

/** Limits of controls and commands. Lengths are in UTF-16 units. */
export const CONTROL_LIMITS = {
	choices: 64,
	choiceLength: 100,
	/** A longer reason for a refusal is truncated. */
	reasonLength: 200,
	/** Highest rate at which a client should send the values of a dragged slider. */
	commandsPerSecond: 20,
	/** Longest time for which a command may wait for its device: one week. */
	expiresInS: 7 * 24 * 3_600,
	/** Longest time for which a button's command waits. */
	buttonMs: 10_000,
	/** Longest time for which a request may wait for a command's final state. */
	waitS: 30,
	/** How long the final state of a command stays readable. */
	keptMs: HOUR_MS,
} as const;

/** Control characters, line separators and unpaired surrogates. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]/u;

/** Returns whether a text can be a choice: one line without space at its ends, which every transport carries unchanged. */
export function isChoice(text: unknown): text is string {
	if (typeof text !== "string" || text === "" || text.length > CONTROL_LIMITS.choiceLength) return false;
	return text === text.trim() && !UNPRINTABLE.test(text);
}

const isNumber = (value: unknown): value is number => Number.isFinite(value);

/** Parses a control. Returns undefined if it is invalid. */
export function readControl(value: unknown): Control | undefined {
	if (!isRecord(value)) return undefined;
	const { choices, kind, max, min, step } = value;
	if (kind === "switch" || kind === "button") return { kind };
	if (kind === "choice") {
		if (!Array.isArray(choices) || choices.length === 0 || choices.length > CONTROL_LIMITS.choices)
			return undefined;
		const isValid = choices.every(isChoice) && new Set(choices).size === choices.length;
		return isValid ? { kind, choices: [...choices] } : undefined;
	}
	if (kind !== "number" || !isNumber(min) || !isNumber(max) || !isNumber(max - min) || min >= max)
		return undefined;
	if (step === undefined || step === null) return { kind, min, max };
	return isNumber(step) && step > 0 && step <= max - min ? { kind, min, max, step } : undefined;
}

/** Returns whether two controls, either of which may be absent, accept the same commands. */
export function isSameControl(one: Control | undefined, other: Control | undefined): boolean {
	return one === other || JSON.stringify(readControl(one)) === JSON.stringify(readControl(other));
}

/**
 * Returns the value of a command for a control, or undefined if the control does not accept it. A switch also takes 0
 * and 1, and a button takes 1 or no value. A number must be `max`, or a whole number of steps above `min`.
 */
export function readCommandValue(control: Control, value: unknown): CommandValue | undefined {
	switch (control.kind) {
		case "switch":
			return typeof value === "boolean" || value === 0 || value === 1 ? Boolean(value) : undefined;
		case "button":
			return value === undefined || value === null || value === true || value === 1 ? true : undefined;
		case "choice":
			return control.choices.find((choice) => choice === value);
		case "number": {
			const { max, min, step } = control;
			if (!isNumber(value) || value < min || value > max) return undefined;
			const steps = step === undefined || value === max ? 0 : (value - min) / step;
			return Math.abs(steps - Math.round(steps)) < 1e-6 ? value : undefined;
		}
	}
}

/** Returns whether a switch's sample means on. Undefined if it is neither on nor off. */
export function isSwitchedOn(payload: unknown): boolean | undefined {
	const state = readSwitch(payload);
	return state && (state === "on" || state === "open");
}
