// Designs Butterworth filters as SciPy's `butter` does: an analogue prototype, moved to prewarped frequencies, and the
// bilinear transform s = (1 − z⁻¹) / (1 + z⁻¹).

type Triple = readonly [number, number, number];

/** A filter of first or second order. Numerator and denominator are in ascending powers of z⁻¹. */
export interface Section {
	readonly b: Triple;
	readonly a: Triple;
}

/** The share of a disturbance that remains when a filter counts as settled. */
const SETTLED = 1e-9;

const prewarp = (rateHz: number, hz: number): number => Math.tan((Math.PI * hz) / rateHz);

/** Transforms s2·s² + s1·s + s0. */
const quadratic = (s2: number, s1: number, s0: number): Triple => [s2 + s1 + s0, 2 * (s0 - s2), s2 - s1 + s0];

/** Transforms s1·s + s0. */
const linear = (s1: number, s0: number): Triple => [s1 + s0, s0 - s1, 0];

/** Returns one pole of each conjugate pair of the prototype, the most damped first. An odd order also has the pole −1. */
function polePairs(order: number): { re: number; im: number }[] {
	const pairs = order >> 1;
	return Array.from({ length: pairs }, (_, index) => {
		const angle = (Math.PI * (2 * (pairs - index) - 1)) / (2 * order);
		return { re: -Math.sin(angle), im: Math.cos(angle) };
	});
}

function cutoffSections(cutoff: number, order: number, single: Triple, paired: Triple): Section[] {
	const sections = polePairs(order).map(({ re }) => ({
		b: paired,
		a: quadratic(1, -2 * re * cutoff, cutoff ** 2),
	}));
	return order % 2 === 0 ? sections : [{ b: single, a: linear(1, cutoff) }, ...sections];
}

export function lowPass(rateHz: number, hz: number, order: number): Section[] {
	const cutoff = prewarp(rateHz, hz);
	return cutoffSections(cutoff, order, linear(0, cutoff), quadratic(0, 0, cutoff ** 2));
}

export function highPass(rateHz: number, hz: number, order: number): Section[] {
	return cutoffSections(prewarp(rateHz, hz), order, linear(1, 0), quadratic(1, 0, 0));
}

/** Returns the denominators of a band filter. Each pole p of the prototype becomes the roots of s² − p·width·s + low·high. */
function bandDenominators(low: number, high: number, order: number): Triple[] {
	const width = high - low;
	const product = low * high;
	const denominators = polePairs(order).flatMap((pole) => {
		const re = (pole.re * width) / 2;
		const im = (pole.im * width) / 2;
		const discriminant = { re: re * re - im * im - product, im: 2 * re * im };
		const size = Math.sqrt(Math.hypot(discriminant.re, discriminant.im));
		const angle = Math.atan2(discriminant.im, discriminant.re) / 2;
		return [size, -size].map((offset) => {
			const root = { re: re + offset * Math.cos(angle), im: im + offset * Math.sin(angle) };
			return quadratic(1, -2 * root.re, root.re ** 2 + root.im ** 2);
		});
	});
	return order % 2 === 0 ? denominators : [quadratic(1, width, product), ...denominators];
}

export function bandPass(rateHz: number, lowHz: number, highHz: number, order: number): Section[] {
	const low = prewarp(rateHz, lowHz);
	const high = prewarp(rateHz, highHz);
	return bandDenominators(low, high, order).map((a) => ({ b: quadratic(0, high - low, 0), a }));
}

export function bandStop(rateHz: number, lowHz: number, highHz: number, order: number): Section[] {
	const low = prewarp(rateHz, lowHz);
	const high = prewarp(rateHz, highHz);
	return bandDenominators(low, high, order).map((a) => ({ b: quadratic(1, 0, low * high), a }));
}

/** Returns the number of samples in which the slowest pole decays to 10⁻⁹. */
export function settlingSamples(sections: readonly Section[]): number {
	const radius = Math.max(...sections.map(poleRadius));
	if (!(radius < 1)) return Number.POSITIVE_INFINITY;
	// Each section also remembers two samples, even if its poles are at 0.
	return Math.ceil(Math.log(SETTLED) / Math.log(radius)) + 2 * sections.length;
}

function poleRadius({ a }: Section): number {
	const centre = Math.abs(a[1] / a[0]) / 2;
	const product = a[2] / a[0];
	const discriminant = centre ** 2 - product;
	return discriminant < 0 ? Math.sqrt(product) : centre + Math.sqrt(discriminant);
}
