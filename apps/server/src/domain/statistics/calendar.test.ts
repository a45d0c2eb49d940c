import { expect, it } from "vitest";
import { boundariesOf, boundaryText } from "./calendar.ts";

it.each([
	["Europe/Berlin", "2025-03-30", 23, "00:00:00+01:00"],
	["Europe/Berlin", "2025-10-26", 25, "00:00:00+02:00"],
	["America/Havana", "2025-03-09", 23, "01:00:00-04:00"],
	["America/Havana", "2025-11-02", 25, "00:00:00-04:00"],
	["America/Santiago", "2025-04-05", 25, "00:00:00-03:00"],
	["Asia/Kathmandu", "2025-06-01", 24, "00:00:00+05:45"],
])("in %s, %s has %i hours from %s", (zone, date, hours, start) => {
	const boundaries = boundariesOf({ zone, from: date, to: date, every: "hour" });
	expect(boundaries).toHaveLength(hours + 1);
	expect(boundaryText(boundaries[0]!)).toBe(`${date}T${start}`);
});

it("cuts the first and the last month at the requested days", () => {
	const boundaries = boundariesOf({
		zone: "Europe/London",
		from: "2025-03-15",
		to: "2025-04-10",
		every: "month",
	});
	expect(boundaries.map(boundaryText)).toEqual([
		"2025-03-15T00:00:00+00:00",
		"2025-04-01T00:00:00+01:00",
		"2025-04-11T00:00:00+01:00",
	]);
});
