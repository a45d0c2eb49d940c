import type { SensorSummary } from "@sensocto/protocol";
import type { Threshold } from "@sensocto/protocol/schemas";
import { alarmText, reasonText, signalOf } from "../../features/alerts/thresholds/alarm-text.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import type { Concern } from "../../tiles/attention-list.ts";
import type { SharedDay } from "../people/shared-week.ts";

const PERSON_KINDS = ["unwell", "absent", "behind", "off_pace", "lower"] as const;
/** The kinds of lines, by decreasing urgency. */
const KINDS = ["alarm", "unchecked", "undelivered", ...PERSON_KINDS, "stale", "offline", "battery"] as const;

/** One line of Home's list of what needs attention. It need not be about a sensor. */
export interface AttentionItem {
	/** Identifies this occurrence. */
	readonly key: string;
	readonly kind: (typeof KINDS)[number];
	readonly text: string;
	readonly detail?: string;
	/** A person's last seven days, if they share their practice. */
	readonly days?: readonly SharedDay[];
	/** The page on which the user can act. */
	readonly href: string;
	/** False for a line that stays for as long as its cause does. */
	readonly isDismissible: boolean;
}

/** Whether a line is about one of a host's people. */
export const isAboutPerson = ({ kind }: AttentionItem): boolean => PERSON_KINDS.some((each) => each === kind);

/** Returns the lines for the user's alarms, for the problems of sensors and for people, most urgent first. */
export function attentionItems(
	thresholds: readonly Threshold[],
	concerns: readonly Concern[],
	sensorOf: (sensorId: string) => SensorSummary | undefined,
	people: readonly AttentionItem[] = [],
): AttentionItem[] {
	const silentIds = new Set(thresholds.filter(reportsSilence).map(({ sensor_id }) => sensor_id));
	const unreported = concerns.filter(({ kind, sensorId }) => kind === "battery" || !silentIds.has(sensorId));
	const items = [
		...thresholds.flatMap((threshold) => alarmItems(threshold, sensorOf(threshold.sensor_id))),
		...people,
		...unreported.map(({ key, kind, sensorId, text }) => ({
			key,
			kind,
			text,
			href: sensorHref(sensorId),
			isDismissible: true,
		})),
	];
	return items.sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
}

function alarmItems(threshold: Threshold, sensor: SensorSummary | undefined): AttentionItem[] {
	const { failure, id, sensor_id, status } = threshold;
	const { title } = signalOf(threshold, sensor);
	const items: AttentionItem[] = [];
	const lasting = { key: id, isDismissible: false };
	if (status.state === "firing")
		items.push({
			...lasting,
			kind: "alarm",
			text: alarmText(threshold, sensor),
			href: sensorHref(sensor_id),
		});
	if (status.reason !== null && isUnchecked(threshold)) {
		const detail = reasonText(status.reason);
		items.push({ ...lasting, kind: "unchecked", text: `Cannot check: ${title}`, detail, href: "/alarms" });
	}
	if (failure !== null) {
		const key = [id, failure.at].join();
		items.push({
			key,
			kind: "undelivered",
			text: `Notification failed: ${title}`,
			href: "/alarms",
			isDismissible: true,
		});
	}
	return items;
}

/** Whether a threshold cannot be checked, for a reason that its owner has not chosen to ignore. */
function isUnchecked(threshold: Threshold): boolean {
	const { reason } = threshold.status;
	if (reason === null) return false;
	if (reason === "other_unit" || threshold.stopped_arriving !== "never") return true;
	return threshold.offline && reason !== "overdue";
}

function reportsSilence(threshold: Threshold): boolean {
	const { cause, reason } = threshold.status;
	return cause === "offline" || cause === "no_data" || (reason === "overdue" && isUnchecked(threshold));
}
