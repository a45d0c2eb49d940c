/** A kind of change that an upgrade reports. */
export interface UpgradeChange {
	/** What has changed for the listed sensors, signals, alarms or settings. */
	readonly summary: string;
	/** What the operator or the owner should do. */
	readonly step: string;
}

/** The changes by kind. The database stores the kinds, so a released one keeps its name. */
export const UPGRADE_CHANGES = {
	single_destination: {
		summary:
			"An MQTT state topic that fed two sensors now feeds only the older one, and its alarms have moved there.",
		step: "Check the alarms, use the older sensor in rooms, formulas and programs, and delete the other one.",
	},
	single_topic: {
		summary:
			"These alarms watch a signal that several MQTT state topics could feed, and that now belongs to the topic in the domain number.",
		step: "If a sensor with the same name appears for the domain sensor, create the alarm there.",
	},
} as const satisfies Record<string, UpgradeChange>;

/** The name of a kind of change. */
export type UpgradeChangeKind = keyof typeof UPGRADE_CHANGES;
