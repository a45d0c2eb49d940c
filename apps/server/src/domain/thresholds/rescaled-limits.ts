import { combineScales, isIdentityScale, type Scale, scaled } from "@sensocto/protocol";
import type { Bounds } from "./bounds.ts";

/** A change of a recipe after which a signal's numbers, or their unit, have another meaning. */
export interface SignalConversion extends Scale {
	readonly attributeId: string;
	readonly oldUnit: string | null;
	readonly unit: string | null;
}

/** How recipes have changed a signal since a threshold's limits were set. */
export interface Rescaling extends Scale {
	/** The signal's unit when the limits were set. */
	readonly unit: string | null;
	/** Server time of the last change, in ms. Samples that have arrived earlier are in another scale. */
	readonly at: number;
	/** Whether the limits have yet to be converted or confirmed. */
	readonly isPending: boolean;
}

/** The largest relative change of a factor that counts as a calibration. A change of the unit is usually much larger. */
const MAX_CALIBRATION = 0.1;

/** Returns whether a conversion only calibrates a signal. Its limits then still mean the same quantities. */
export function isCalibration(conversion: SignalConversion): boolean {
	const { factor, oldUnit, unit } = conversion;
	// A factor of 0 has no inverse, so such a change arrives with factor 1 and offset 0. It is not a calibration.
	return unit === oldUnit && !isIdentityScale(conversion) && Math.abs(factor - 1) < MAX_CALIBRATION;
}

/** Returns a threshold's rescaling after a conversion. One that reverts the earlier ones needs no confirmation. */
export function rescalingAfter(
	before: Rescaling | null,
	conversion: SignalConversion,
	nowMs: number,
): Rescaling {
	const earlier = before?.isPending ? before : { factor: 1, offset: 0, unit: conversion.oldUnit };
	const scale = combineScales(earlier, conversion);
	const isReverted = before?.isPending === true && isIdentityScale(scale) && earlier.unit === conversion.unit;
	return { ...scale, unit: earlier.unit, at: nowMs, isPending: !isReverted };
}

/** Returns the limits at which the same readings of the device raise an alarm, or null if no conversion is pending. */
export function convertedLimits(limits: Bounds, rescaling: Rescaling | null): Bounds | null {
	if (!rescaling?.isPending) return null;
	const convert = (limit: number | null): number | null => (limit === null ? null : scaled(limit, rescaling));
	const [above, below] = [convert(limits.above), convert(limits.below)];
	const margin = scaled(limits.margin, { factor: Math.abs(rescaling.factor), offset: 0 });
	return rescaling.factor < 0 ? { above: below, below: above, margin } : { above, below, margin };
}
