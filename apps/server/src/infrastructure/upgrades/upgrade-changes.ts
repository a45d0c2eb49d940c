import { type Phrase, phrase } from "@sensocto/protocol";

/** A kind of change that an upgrade reports. */
export interface UpgradeChange {
	/** What has changed for the listed sensors, signals, alarms, settings or tokens. */
	readonly summary: Phrase;
	/** What the operator or the owner should do. */
	readonly step: Phrase;
}

/** The changes by kind. The database stores the kinds, so a released one keeps its name. */
export const UPGRADE_CHANGES = {
	moved_dates: {
		summary: phrase`Earlier versions replaced the timestamps of these sensors with the arrival time. New samples keep the timestamps that the device sends.`,
		step: phrase`Set the device's clock, or remove the time from its messages.`,
	},
	recipe_completed: {
		summary: phrase`The recipes of these sensors now state that they use the arrival time, or that all messages belong to one sensor, as before.`,
		step: phrase`To use the time or the device ID in the messages, change the recipe.`,
	},
	unit_read: {
		summary: phrase`The unit that the device states for these signals is now applied, so their values may change. Their alarm limits are suspended.`,
		step: phrase`Convert or keep the limits, and rescale the older samples if they differ.`,
	},
	signal_succeeded: {
		summary: phrase`These signals may have mixed several quantities, which now get signals of their own. Their alarm limits are suspended.`,
		step: phrase`If the sensor's page names a newer signal, create the alarm there. Otherwise keep the limits.`,
	},
	single_destination: {
		summary: phrase`An MQTT state topic that fed two sensors now feeds only the older one, and its alarms have moved there.`,
		step: phrase`Check the alarms, use the older sensor in rooms, formulas and programs, and delete the other one.`,
	},
	single_topic: {
		summary: phrase`These alarms watch a signal that several MQTT state topics could feed, and that now belongs to the topic in the domain number.`,
		step: phrase`If a sensor with the same name appears for the domain sensor, create the alarm there.`,
	},
	fraction_kept: {
		summary: phrase`These signals are sent as fractions, such as 0.97 for 97 %, so their recipes now state the unit ratio.`,
		step: phrase`If the device sends percentages, remove that unit in the sensor's recipe.`,
	},
	unit_now_stated: {
		summary: phrase`These signals had an assumed unit. Their values are now converted from the unit that the device states.`,
		step: phrase`If the stored values are in another unit than the signal shows, set that unit. Then confirm the alarm limits.`,
	},
	battery_not_split: {
		summary: phrase`The numbers of these batteries are no longer divided into percent and volts by their size.`,
		step: phrase`Set the unit of the field in the sensor's recipe, and confirm the alarm limits.`,
	},
	expiring_tokens: {
		summary: phrase`These access tokens have a former default lifetime of 14 or 90 days. They still expire, because their owners may have chosen that.`,
		step: phrase`If a device should keep sending, its owner selects "Remove expiry" in Settings, or you run "sensocto token keep ID".`,
	},
} as const satisfies Record<string, UpgradeChange>;

/** The name of a kind of change. */
export type UpgradeChangeKind = keyof typeof UPGRADE_CHANGES;
