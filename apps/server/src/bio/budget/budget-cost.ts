/** Fixed overhead per message, in cost units (one unit per byte). */
const FIXED_UNITS = 200;

/** Number of rounding steps per doubling of the cost. */
const STEPS_PER_OCTAVE = 4;

/**
 * Returns the cost of one message in cost units: (bytes + fixed overhead) × viewers, counting at least one viewer.
 *
 * The cost is rounded up to the next quarter octave. A busy node therefore has only a few cost classes, however many
 * streams it has, and a payload that grows by one digit does not change a device's window.
 *
 * @param bytes size of the message.
 * @param viewers number of connections that the message is forwarded to.
 */
export function messageCost(bytes: number, viewers: number): number {
	return stepUp((Math.max(0, bytes) + FIXED_UNITS) * Math.max(1, viewers));
}

/** Rounds up to the next step. The epsilon prevents a value that is exactly on a step from being rounded up. */
function stepUp(value: number): number {
	return 2 ** (Math.ceil(Math.log2(value) * STEPS_PER_OCTAVE - 1e-9) / STEPS_PER_OCTAVE);
}
