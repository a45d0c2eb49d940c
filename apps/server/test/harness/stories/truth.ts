import { convertUnit, isRecord } from "@sensocto/protocol";
import { URL_WITH_TOKEN } from "./generate.ts";
import type { StoredSignal } from "./household.ts";
import { RUNS, type Step, type Story } from "./story.ts";

/** Whether a signal got its first value after the upgrade. */
export const isNew = (signal: StoredSignal): boolean => !RUNS[0].some((round) => signal.values.has(round));

/** Whether two numbers are equal within the precision of 32 bits. */
function isNear(a: unknown, b: unknown): boolean {
	return typeof a === "number" && typeof b === "number" && Math.abs(a - b) <= 1e-6 * Math.abs(b) + 1e-10;
}

/** Returns a signal's values in a round. A battery's level, or a number with its unit, can be stored as an object. */
function valuesIn(signal: StoredSignal, round: number): unknown[] {
	return (signal.values.get(round) ?? []).map((each) =>
		isRecord(each) ? (each.level ?? each.value ?? each) : each,
	);
}

/** Whether a signal has the reading of a round: as it was sent, or converted from the unit that the device has stated. */
export function hasReading(signal: StoredSignal, { steps }: Story, round: number): boolean {
	const { statesUnit, unit, value } = steps[round]!;
	const values = valuesIn(signal, round);
	if (value === URL_WITH_TOKEN) return values.includes(value.replace(/=.*/, "=…"));
	if (typeof value !== "number") return values.includes(value);
	const hasOwnUnit = signal.values.get(round)?.some((each) => isRecord(each) && each.unit === unit);
	const isAsSent = hasOwnUnit || !statesUnit || signal.unit === null || signal.unit === unit;
	return values.some((each) => isNear(each, isAsSent ? value : convertUnit(value, unit, signal.unit!)));
}

/** Whether a signal has a credential, or a number that the device has not sent in that round or in that unit. */
export function isWrong(signal: StoredSignal, story: Story, round: number): boolean {
	const step = story.steps[round]!;
	if (signal.values.get(round)?.includes(URL_WITH_TOKEN)) return true;
	if (typeof step.value !== "number" || hasReading(signal, story, round)) return false;
	const isSent = (value: unknown) => otherNumbers(step).some((other) => isNear(value, other));
	return valuesIn(signal, round).some((value) => typeof value === "number" && !isSent(value));
}

/** Returns the numbers of a step's other fields, such as a link quality. */
function otherNumbers({ messages, value }: Step): number[] {
	const numbers = messages.flatMap(({ payload }) => payload.match(/(?<=[:=])-?[\d.]+/g) ?? []);
	return numbers.map(Number).filter((number) => number !== value);
}

/** Whether a signal has readings of both the device and its neighbour. */
export function isMixed(signal: StoredSignal, story: Story): boolean {
	const rounds = [...signal.values.keys()].filter((round) => hasReading(signal, story, round));
	return new Set(rounds.map((round) => story.steps[round]!.isNeighbour)).size > 1;
}

/**
 * Whether a signal from before the upgrade has a fraction as a percentage. Its stored samples do not show whether it relies on
 * that, so an upgrade may continue it.
 */
export function isRescaled(signal: StoredSignal | undefined, { steps }: Story, round: number): boolean {
	if (signal === undefined || isNew(signal)) return false;
	return valuesIn(signal, round).some((value) => isNear(value, 100 * Number(steps[round]!.value)));
}
