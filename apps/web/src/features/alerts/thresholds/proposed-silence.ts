import { type AttributeSummary, alarmScale, type StoppedArriving, typeOfAttribute } from "@sensocto/protocol";

/** A device that sends less often usually sleeps in between, and would count as offline, in ms. */
const MAX_AWAKE_INTERVAL_MS = 120_000;

/** Returns the conditions with which a new alarm notices a dead device. The benchmark `alarms` tries them on real logs. */
export function proposedSilence(attribute: AttributeSummary | undefined): {
	offline: boolean;
	stopped_arriving: StoppedArriving;
} {
	return { offline: attribute === undefined || !sleeps(attribute), stopped_arriving: "automatic" };
}

function sleeps(attribute: AttributeSummary): boolean {
	const isDoor = alarmScale(typeOfAttribute(attribute), attribute.last_value?.payload) === "open_closed";
	return isDoor || attribute.interval_ms > MAX_AWAKE_INTERVAL_MS;
}
