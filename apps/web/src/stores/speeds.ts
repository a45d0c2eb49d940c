/** Speeds a person can choose for replays and simulations: how many times as fast as in life the signals run. */
export const SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4, 8, 16];
