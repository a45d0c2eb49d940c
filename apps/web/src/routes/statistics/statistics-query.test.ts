import { expect, it } from "vitest";
import { statisticsQuery } from "./statistics-query.ts";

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
