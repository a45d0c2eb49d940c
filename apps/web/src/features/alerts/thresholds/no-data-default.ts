import { type AttributeSummary, DEFAULT_OVERDUE_MS, HOUR_MS, OVERDUE_INTERVALS } from "@sensocto/protocol";
import { catalogued } from "../../../charts/readout/primary-attribute.ts";
import { scaleOf } from "./alarm-text.ts";

/** Battery-powered sensors send a heartbeat about once an hour, however often they report changes. */
const MIN_HOURS = 2;

/** Whether a signal is a switch, a door or an event, which may be silent for days. */
export function reportsChanges(attribute: AttributeSummary | undefined): boolean {
	if (attribute === undefined) return false;
	const { scale } = scaleOf(attribute);
	return scale === "on_off" || scale === "open_closed" || catalogued(attribute).delivery === "event";
}

/** Returns the no-data time that notices a dead device without the offline condition, in s. */
export function defaultNoDataS(attribute: AttributeSummary | undefined): number {
	if (attribute === undefined || reportsChanges(attribute)) return DEFAULT_OVERDUE_MS / 1_000;
	const hours = Math.max(MIN_HOURS, Math.ceil((OVERDUE_INTERVALS * attribute.interval_ms) / HOUR_MS));
	return Math.min(DEFAULT_OVERDUE_MS, hours * HOUR_MS) / 1_000;
}
