import { HOUR_MS } from "@sensocto/protocol";
import type { SampleRange } from "../../../api/sensor-api.ts";

/** Labels of the time ranges whose samples can be deleted. */
export const REMOVAL_RANGES = {
	hour: "the last hour",
	day: "the last 24 hours",
	span: "a custom time range",
	all: "all stored data",
} as const;

/** A key of {@link REMOVAL_RANGES}. */
export type RemovalRangeKind = keyof typeof REMOVAL_RANGES;

/** The user's selection. Times are input field values: local time with minute precision. */
export interface RemovalChoice {
	readonly attribute: string;
	readonly period: RemovalRangeKind;
	readonly from: string;
	readonly to: string;
}

/** Returns the selected sample range, or undefined if a time is missing or the end is not after the start. */
export function rangeOf(choice: RemovalChoice, nowMs: number): SampleRange | undefined {
	const attribute = choice.attribute === "" ? {} : { attribute: choice.attribute };
	if (choice.period === "all") return attribute;
	if (choice.period !== "span")
		return { ...attribute, from: nowMs - (choice.period === "hour" ? 1 : 24) * HOUR_MS, to: nowMs };
	const [from, to] = [Date.parse(choice.from), Date.parse(choice.to)];
	return from < to ? { ...attribute, from, to } : undefined;
}
