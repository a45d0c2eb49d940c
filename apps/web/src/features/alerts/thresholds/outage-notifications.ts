import { isPartOfOutage, outageWaitMs, type SilenceAlarm } from "@sensocto/protocol";

interface Outage {
	readonly firstAlarmAt: number;
	/** Number of notifications so far. */
	sent: number;
	/** The timers of the alarms that wait, by threshold id. */
	readonly waiting: Map<string, ReturnType<typeof setTimeout>>;
}

/** Combines a tab's browser notifications about one outage, by the same rules as the server's emails. */
export class OutageNotifications {
	readonly #show: (thresholdIds: readonly string[]) => boolean;
	#latest: Outage | undefined;

	/** @param show Shows one notification for some thresholds. Returns false if none of them needs it any more. */
	constructor(show: (thresholdIds: readonly string[]) => boolean) {
		this.#show = show;
	}

	/** Shows an alarm now if it starts an outage, and otherwise with the next summary. */
	add(thresholdId: string, alarm: SilenceAlarm): void {
		const outage = this.#latest;
		if (outage === undefined || !isPartOfOutage(alarm, outage.firstAlarmAt)) {
			if (this.#show([thresholdId])) this.#latest = { firstAlarmAt: alarm.at, sent: 1, waiting: new Map() };
		} else if (!outage.waiting.has(thresholdId)) {
			const timer = setTimeout(() => this.#summarise(outage), outageWaitMs(alarm, outage.sent));
			outage.waiting.set(thresholdId, timer);
		}
	}

	#summarise(outage: Outage): void {
		if (this.#show([...outage.waiting.keys()])) outage.sent++;
		for (const timer of outage.waiting.values()) clearTimeout(timer);
		outage.waiting.clear();
	}
}
