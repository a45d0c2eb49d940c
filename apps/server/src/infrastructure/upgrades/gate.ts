/**
 * The migration whose row stores the state of this release's gate, the minimum version once the gate is open, and the
 * migration of the previous release's gate.
 */
export const GATE = {
	migration: "0700-upgrade-gate",
	version: "1.8.0",
	previous: "0600-upgrade-gate",
} as const;
