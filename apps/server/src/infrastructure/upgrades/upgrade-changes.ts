import { type Phrase, phrase } from "@sensocto/protocol";

/** A kind of change that an upgrade reports. */
export interface UpgradeChange {
	/** What has changed for the listed sensors, signals, alarms or settings. */
	readonly summary: Phrase;
	/** What the operator or the owner should do. */
	readonly step: Phrase;
}

/** The changes by kind. The database stores the kinds, so a released one keeps its name. */
export const UPGRADE_CHANGES = {
	moved_dates: {
		summary:
			"The dates of these sensors were moved to their arrival, and are now stored as the device sends them.",
		step: "Set the device's clock, or remove the time from its messages.",
	},
	single_destination: {
		summary: phrase`An MQTT state topic that fed two sensors now feeds only the older one, and its alarms have moved there.`,
		step: phrase`Check the alarms, use the older sensor in rooms, formulas and programs, and delete the other one.`,
	},
	single_topic: {
		summary: phrase`These alarms watch a signal that several MQTT state topics could feed, and that now belongs to the topic in the domain number.`,
		step: phrase`If a sensor with the same name appears for the domain sensor, create the alarm there.`,
	},
} as const satisfies Record<string, UpgradeChange>;

/** The name of a kind of change. */
export type UpgradeChangeKind = keyof typeof UPGRADE_CHANGES;
