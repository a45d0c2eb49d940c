import type { ExportedSignal } from "./exported-signals.ts";

/** The powers of ten whose product with a 32-bit float is exact. */
const POWERS = Float64Array.from({ length: 13 }, (_, exponent) => 10 ** exponent);

/** Rounds a 32-bit float to the fewest digits that still round-trip. Returns other numbers unchanged. */
export function shortNumber(value: number, precision: ExportedSignal["precision"]): number {
	if (precision !== 32 || Number.isInteger(value) || !Number.isFinite(value)) return value;
	const decimals = 6 - Math.floor(Math.log10(Math.abs(value)));
	const scale = POWERS[decimals] ?? 10 ** decimals;
	const seven = Math.floor(value * scale + 0.5) / scale;
	if (Math.fround(seven) === value) return seven;
	const eight = toDigits(value, 8, decimals + 1);
	return Math.fround(eight) === value ? eight : toDigits(value, 9, decimals + 2);
}

/** Rounds like `toPrecision`, but mostly without a string. */
function toDigits(value: number, digits: number, decimals: number): number {
	const scale = POWERS[decimals];
	if (scale === undefined) return Number(value.toPrecision(digits));
	return (Math.sign(value) * Math.floor(Math.abs(value) * scale + 0.5)) / scale;
}

/** Converts an elapsed time to seconds, without the rounding error of a multiple of a step. */
export function elapsedSeconds(ms: number): number {
	return Math.round(ms * 1e5) / 1e8;
}

/** Formats a time as ISO 8601 in UTC, including any fraction of a millisecond. */
export function utcText(ms: number): string {
	const integerMs = Math.floor(ms);
	const text = new Date(integerMs).toISOString();
	if (integerMs === ms) return text;
	const digits = Math.round((ms - integerMs) * 10_000);
	return `${text.slice(0, -1)}${String(Math.min(digits, 9_999)).padStart(4, "0")}Z`;
}
