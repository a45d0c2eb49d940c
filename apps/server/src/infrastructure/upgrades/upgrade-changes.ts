/** A kind of change that an upgrade reports. */
export interface UpgradeChange {
	/** What has changed for the listed sensors, signals, alarms or settings. */
	readonly summary: string;
	/** What the operator or the owner should do. */
	readonly step: string;
}

/** The changes by kind. The database stores the kinds, so a released one keeps its name. */
export const UPGRADE_CHANGES = {} as const satisfies Record<string, UpgradeChange>;

/** The name of a kind of change. */
export type UpgradeChangeKind = keyof typeof UPGRADE_CHANGES;
