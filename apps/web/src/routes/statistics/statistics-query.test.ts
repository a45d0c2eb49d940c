import { expect, it } from "vitest";
import { statisticsQuery, withStatedMeter } from "./statistics-query.ts";

const LAST_MS = Date.parse("2024-03-30T23:30Z");

it.each([
	["", { from: "2024-03-02", to: "2024-03-31", zone: "Europe/Berlin" }],
	["every=hour&zone=UTC", { from: "2024-03-29", to: "2024-03-30" }],
	["every=month&to=2020-02-10", { from: "2019-03-01", to: "2020-02-10" }],
	["zone=Mars&to=never", { zone: "Mars", to: "never" }],
])("completes the query %j", (search, expected) => {
	const query = statisticsQuery(new URLSearchParams(search), LAST_MS, "Europe/Berlin");
	expect(Object.fromEntries(query)).toMatchObject(expected);
});

it.each([
	["total_increasing", "", "resetting"],
	["total", "", "lifetime"],
	["measurement", "", null],
	["total", "show=mean", null],
])("reads an entity of the state class %s, with the query %j, as the meter %s", (payload, query, meter) => {
	const signals = [{ attribute_id: "state_class_str", last_value: { payload } }] as never;
	expect(withStatedMeter(new URLSearchParams(query), "value", signals).get("meter")).toBe(meter);
});
