import { MINUTE_MS, type SensorSummary } from "@sensocto/protocol";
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

interface Line extends AttentionItem {
	/** The sensor, if the line reports that it sends nothing. */
	readonly silent?: SensorSummary | undefined;
	/** The name of an alarm's signal. */
	readonly signal?: string;
}

/** Maximum number of further names in a merged line. */
const MAX_NAMES = 5;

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
	const items: Line[] = [
		...thresholds.flatMap((threshold) => alarmItems(threshold, sensorOf(threshold.sensor_id))),
		...people,
		...unreported.map(({ key, kind, sensorId, text }) => ({
			key,
			kind,
			text,
			href: sensorHref(sensorId),
			isDismissible: true,
			silent: kind === "battery" ? undefined : sensorOf(sensorId),
		})),
	];
	return mergeSilences(items.sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind)));
}

/** Gives a device that has stopped one line: its most urgent one, which names the other affected sensors and signals. */
function mergeSilences(lines: readonly Line[]): AttentionItem[] {
	const groups: Line[][] = [];
	const byConnector = new Map<string, Line[]>();
	for (const line of lines) {
		const { silent } = line;
		const group = silent && byConnector.get(silent.connector_id);
		if (group && stoppedTogether(group[0]!.silent!, silent)) group.push(line);
		else {
			groups.push([line]);
			if (silent) byConnector.set(silent.connector_id, groups.at(-1)!);
		}
	}
	return groups.map((group) => {
		const [{ silent, signal, ...first }, ...others] = group as [Line, ...Line[]];
		if (others.length === 0) return first;
		const names = [...new Set(others.map((each) => each.signal ?? each.silent!.sensor_name))];
		const listed = names.slice(0, MAX_NAMES).join(", ") + (names.length > MAX_NAMES ? ", …" : "");
		return {
			...first,
			key: group.map(({ key }) => key).join(),
			detail: `Also affected (${names.length}): ${listed}`,
			isDismissible: group.every(({ isDismissible }) => isDismissible),
		};
	});
}

/** A connector such as a broker also serves devices that have nothing to do with each other. */
function stoppedTogether(a: SensorSummary, b: SensorSummary): boolean {
	return a.owner_id === b.owner_id && Math.abs((a.last_seen_at ?? 0) - (b.last_seen_at ?? 0)) <= MINUTE_MS;
}

function alarmItems(threshold: Threshold, sensor: SensorSummary | undefined): Line[] {
	const { failure, id, sensor_id, status } = threshold;
	const { title } = signalOf(threshold, sensor);
	const items: Line[] = [];
	const isSilent = reportsSilence(threshold) || (status.state !== "firing" && sensor?.status === "offline");
	const lasting = { key: id, isDismissible: false, signal: title, silent: isSilent ? sensor : undefined };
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
