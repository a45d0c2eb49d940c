/** A reading whose largest step is this many times that of another reading has a jump that the other one explains. */
const JUMP = 40;

const largest = (steps: readonly number[]): number =>
	steps.reduce((max, step) => Math.max(max, Math.abs(step)), 0);

/**
 * Decides between two readings of ambiguous cells, given the steps between their consecutive values. Measurements and
 * times are continuous, so the other reading wins if only the usual one jumps. An invalid step counts as a jump.
 */
export const isMoreContinuous = (other: readonly number[], usual: readonly number[]): boolean =>
	largest(other) > 0 && !(largest(usual) < JUMP * largest(other));
