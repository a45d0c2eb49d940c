import { type ExportedSignal, leadingTimes, measuredRateHz } from "@sensocto/formats";
import { typeOfAttribute } from "@sensocto/protocol";

/** Number of leading samples from which a rate is measured. */
export const RATE_SAMPLES = 4_096;

/** The fraction by which a stored rate may differ from the measured one. A type's default needs closer agreement. */
const TOLERANCE = { stored: 0.05, default: 0.005 };

/**
 * Returns the sampling rate that an export may state, in Hz, or null if none was declared or measured.
 *
 * The history stores the rate at which it expects samples, to detect gaps. For a device that declares none, this is at
 * most the default of the signal's type, so the samples must confirm it.
 */
export async function statedRateHz(signal: ExportedSignal): Promise<number | null> {
	const { attributeId, attributeType, rateHz } = signal;
	if (rateHz === null) return null;
	const type = typeOfAttribute({ attribute_id: attributeId, attribute_type: attributeType });
	const isDefault = Math.abs((rateHz * type.intervalMs) / 1_000 - 1) < 1e-9;
	const times = await leadingTimes(signal, RATE_SAMPLES);
	const measuredHz = type.delivery === "event" ? null : measuredRateHz(times, rateHz);
	const tolerance = isDefault ? TOLERANCE.default : TOLERANCE.stored;
	if (measuredHz !== null && Math.abs(rateHz / measuredHz - 1) < tolerance) return rateHz;
	// One interval can confirm a rate, but is too little to replace it.
	if (measuredHz !== null && times.length > 2) return measuredHz;
	return isDefault ? null : rateHz;
}
