import type { Report } from "@sensocto/protocol/schemas";

/** A point of a chart. `x` is from 0 to 1, and a null `y` interrupts the line. */
export type Point = readonly [x: number, y: number | null];

/** A part of the horizontal axis, from 0 to 1. */
export interface Band {
	readonly from: number;
	readonly to: number;
}

/** Returns the smallest of 1, 2, 5, 10, 20 … that is at least `least`. */
export function roundStep(least: number): number {
	const power = 10 ** Math.floor(Math.log10(least));
	return power * [1, 2, 5, 10].find((factor) => power * factor >= least)!;
}

/** Returns round ticks that enclose the values. They span at least `minSpan`, so that small changes look small. */
export function valueTicks(values: readonly number[], minSpan: number): number[] {
	const [min, max] = [Math.min(...values), Math.max(...values)];
	const margin = Math.max(0, minSpan - (max - min)) / 2;
	const step = roundStep((max - min + 2 * margin) / 3);
	const [first, last] = [Math.max(0, Math.floor((min - margin) / step)), Math.ceil((max + margin) / step)];
	return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * step);
}

/** Returns the labels of an axis in minutes. */
export function minuteTicks(lengthMs: number): { x: number; label: string }[] {
	const minutes = lengthMs / 60_000;
	const step = roundStep(Math.max(1, minutes / 5));
	return Array.from({ length: Math.floor(minutes / step) + 1 }, (_, index) => ({
		x: (index * step) / minutes,
		label: index === 0 ? "0 min" : String(index * step),
	}));
}

/** Returns the length of a session or phase in ms. */
export const lengthOf = ({ from, to }: { from: string; to: string }): number =>
	Date.parse(to) - Date.parse(from);

/** Returns the length of a phase without its pauses, in ms. */
export const activeLengthOf = (phase: Report["phases"][number]): number =>
	(phase.paused ?? []).reduce((ms, pause) => ms - lengthOf(pause), lengthOf(phase));

/** Returns the position of each phase on the session's axis; none if there is only one phase. */
export function phaseBands(report: Report): (Band & { name: string; paced: boolean })[] {
	if (report.phases.length === 1) return [];
	const place = (to: string): number => lengthOf({ from: report.from, to }) / lengthOf(report);
	return report.phases.map(({ from, name, paced, to }) => ({
		from: place(from),
		to: place(to),
		name,
		paced,
	}));
}

/** Places one value per step at the middle of its step. */
export const stepPoints = (values: readonly (number | null)[], stepMs: number, lengthMs: number): Point[] =>
	values.map((y, index) => [(index * stepMs + Math.min(lengthMs, (index + 1) * stepMs)) / 2 / lengthMs, y]);
