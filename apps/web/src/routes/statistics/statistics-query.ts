import { type AttributeSummary, DAY_MS } from "@sensocto/protocol";

/** The choices in the page's URL that the API takes under the same name. */
const PARAMETERS = ["from", "to", "field", "meter", "max_gap_s"];

const dateText = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

/**
 * Returns the API's query for the page's. By default, it covers two days of hours, 30 days or 12 months.
 *
 * @param lastMs the time whose day ends the default range
 */
export function statisticsQuery(page: URLSearchParams, lastMs: number, localZone: string): URLSearchParams {
	const every = page.get("every") ?? "day";
	const zone = page.get("zone") ?? localZone;
	const to = Date.parse(page.get("to") ?? "") || dayOf(lastMs, zone);
	const query = new URLSearchParams({ every, zone, from: dateText(firstDay(every, to)), to: dateText(to) });
	for (const [name, value] of page) if (PARAMETERS.includes(name)) query.set(name, value);
	return query;
}

/** Adds the kind of meter that a Home Assistant entity states to the page's query, unless the user has chosen a value. */
export function withStatedMeter(
	page: URLSearchParams,
	attributeId: string,
	signals: readonly AttributeSummary[],
): URLSearchParams {
	const stated = (id: string): unknown =>
		signals.find((each) => each.attribute_id === id)?.last_value?.payload;
	const stateClass = String(stated("state_class_str"));
	if (attributeId !== "value" || !stateClass.startsWith("total")) return page;
	if (page.has("meter") || page.has("show")) return page;
	const resets = stateClass === "total_increasing" || stated("last_reset_str") !== undefined;
	return new URLSearchParams([...page, ["meter", resets ? "resetting" : "lifetime"]]);
}

function firstDay(every: string, to: number): number {
	if (every === "hour") return to - DAY_MS;
	if (every === "day") return to - 29 * DAY_MS;
	const date = new Date(to);
	return Date.UTC(date.getUTCFullYear(), date.getUTCMonth() - 11);
}

function dayOf(ms: number, timeZone: string): number {
	try {
		// Swedish dates have the ISO format.
		return Date.parse(new Date(ms).toLocaleDateString("sv", { timeZone }));
	} catch {
		// The server reports the unknown zone.
		return ms;
	}
}
