import { readSignals, signalKey } from "../../../charts/compare/compare-query.ts";
import { filtered, type Lane, MAX_VIEW_SIGNALS } from "./view.ts";

/**
 * Parses the `lanes` parameter, as in `a/ecg;tall,a/temp|b/temp;min=10;max=30`. Skips invalid and repeated parts.
 *
 * @param sensorId the sensor of the signals that name none
 */
export function readLanes(text: string | null, sensorId = ""): Lane[] {
	const lanes = (text ?? "").split(",").map((part): Lane => {
		const [names = "", ...options] = part.split(";");
		const keys = names.split("|").map((name) => (name.includes("/") ? name : prefixOf(sensorId) + name));
		return {
			signals: keys.flatMap((key) => readSignals(key)).map(signalKey),
			isTall: options.includes("tall"),
			low: readLimit(options, "min="),
			high: readLimit(options, "max="),
		};
	});
	const seen = new Set<string>();
	return filtered(lanes, (key) => {
		const isNew = !seen.has(key);
		seen.add(key);
		return isNew && seen.size <= MAX_VIEW_SIGNALS;
	});
}

/** Encodes lanes in the format that {@link readLanes} parses. */
export function writeLanes(lanes: readonly Lane[], sensorId = ""): string {
	const prefix = prefixOf(sensorId);
	const written = lanes.map(({ high, isTall, low, signals }) => {
		const parts = [signals.map((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : key)).join("|")];
		if (isTall) parts.push("tall");
		if (low !== null) parts.push(`min=${low}`);
		if (high !== null) parts.push(`max=${high}`);
		return parts.join(";");
	});
	return written.join(",");
}

const prefixOf = (sensorId: string): string => signalKey({ sensorId, attributeId: "" });

function readLimit(options: readonly string[], name: string): number | null {
	const limit = Number.parseFloat(
		options.find((option) => option.startsWith(name))?.slice(name.length) ?? "",
	);
	return Number.isFinite(limit) ? limit : null;
}
