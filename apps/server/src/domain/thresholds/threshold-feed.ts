import type { FedViewer, ViewerFeed } from "../delivery/viewer-feed.ts";
import { thresholdView } from "./threshold-view.ts";
import type { ThresholdListener, Thresholds } from "./thresholds.ts";

/** Dependencies of {@link feedAlarms}. */
export interface ThresholdFeedContext {
	readonly thresholds: Thresholds;
	readonly nameOf: (sensorId: string) => string;
	/** Returns the caller's account id, or null if there is none. */
	readonly accountOf: (who: FedViewer["identity"]) => Promise<string | null>;
}

/** Sends a viewer all of its user's alarms whenever one changes. Sends nothing while there are no alarms. */
export function feedAlarms(
	{ accountOf, nameOf, thresholds }: ThresholdFeedContext,
	viewer: FedViewer,
): ViewerFeed {
	let owner: string | null = null;
	let hasSentAlarms = false;
	let hasEnded = false;
	const send = (): void => {
		if (owner === null) return;
		const alarms = thresholds
			.of(owner)
			.filter(({ alarm, sensorId }) => alarm !== null && (viewer.visibleSensors?.sees(sensorId) ?? true))
			.map((threshold) => thresholdView(threshold, nameOf(threshold.sensorId)));
		if (alarms.length === 0 && !hasSentAlarms) return;
		hasSentAlarms = alarms.length > 0;
		viewer.pushJson("alarms", JSON.stringify({ alarms }));
	};
	const listener: ThresholdListener = (threshold) => threshold.owner === owner && send();
	const stopListening = thresholds.listeners.add(listener);
	// The lookup fails if the database is unavailable. It is repeated on the client's next connection.
	accountOf(viewer.identity).then(
		(account) => {
			owner = account;
			if (!hasEnded) send();
		},
		() => {},
	);
	return {
		end: () => {
			hasEnded = true;
			stopListening();
		},
	};
}
