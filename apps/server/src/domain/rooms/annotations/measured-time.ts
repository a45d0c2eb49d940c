import { ClockMap, type ClockPeriod, recordedPeriods } from "@sensocto/protocol";

const ALWAYS = { from: 0, to: Number.POSITIVE_INFINITY };

/**
 * Returns when the sample was measured that a plot shows at a time, in ms on both clocks. A plot does not apply an inferred
 * offset, but consent does.
 *
 * @param plottedAt Server time in ms at which the plot was shown.
 */
export function measuredTime(
	periods: readonly ClockPeriod[],
	shownMs: number,
	plottedAt: number,
): { serverMs: number; deviceMs: number } {
	const plot = new ClockMap(periods, plottedAt);
	if (!periods.some(({ offset_ms, source }) => source === "inferred" && offset_ms !== 0))
		return { serverMs: shownMs, deviceMs: plot.toDevice(shownMs) };
	const deviceMs = plot.spans({ from: shownMs, to: shownMs })[0]?.device.from ?? plot.toDevice(shownMs);
	return { deviceMs, serverMs: new ClockMap(recordedPeriods(periods, ALWAYS), plottedAt).toServer(deviceMs) };
}
