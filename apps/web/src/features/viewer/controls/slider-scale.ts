import type { Control } from "@sensocto/protocol";

/** A control that accepts a number. */
export type NumberControl = Extract<Control, { kind: "number" }>;

/** Returns the control's step, or else the power of ten that gives 100 to 999 positions. */
export function stepOf({ max, min, step }: NumberControl): number {
	return step ?? 10 ** Math.floor(Math.log10((max - min) / 100));
}

/** Returns the accepted value that is nearest to a position on the track, from 0 to 1. */
export function valueAt(control: NumberControl, share: number): number {
	const { max, min } = control;
	const step = stepOf(control);
	const exact = Math.max(0, share) * (max - min);
	// Rounding both parts to the larger one's precision removes the noise of the sum, as in -0.3 + 3 × 0.1.
	const digits = 14 - Math.floor(Math.log10(Math.max(Math.abs(min), Math.abs(max))));
	const stepped = Number((min + Math.round(exact / step) * step).toFixed(Math.min(100, Math.max(0, digits))));
	const isAtEnd = stepped > max || max - min - exact <= Math.abs(stepped - min - exact);
	return isAtEnd ? max : Math.max(min, stepped) + 0;
}

/** Returns a value's position on the track, from 0 to 1. */
export function shareOf({ max, min }: NumberControl, value: number): number {
	return Math.min(1, Math.max(0, (value - min) / (max - min)));
}
