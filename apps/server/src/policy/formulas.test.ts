import { expect, it } from "vitest";
import { ANONYMOUS, type Identity, ignoringStops, OPEN } from "./identity.ts";
import { may, readableRanges } from "./may.ts";
import { allowed, GUEST, sensor, user } from "./testing/fixtures.ts";

const formula = sensor({ id: "f", owner: "ann", visibility: "private", formulaOf: ["a", "b"] });
const viewer = (id: string, ...sensors: string[]): Identity => ({
	kind: "view",
	person: { id, role: "user" },
	sensors: new Set(sensors),
});

it("lets the author and operator tokens read a formula, and no one feed, change or share it", () => {
	const local: Identity = { kind: "open", localUserId: "ann" };
	for (const who of [user("ann"), user("ann", "admin"), local, { kind: "token", name: "lab" } as const]) {
		expect(allowed(who, formula)).toBe("see");
		expect(may(who, "share", formula)).toBe(false);
	}
});

it("hides a formula from everyone else, also from an admin with full access", () => {
	for (const who of [ANONYMOUS, GUEST, user("bob"), user("eve", "admin"), OPEN].flatMap((each) => [
		each,
		ignoringStops(each),
	])) {
		expect(allowed(who, formula)).toBe("");
		expect(readableRanges(who, formula)).toEqual([]);
	}
});

it("needs a viewer token that names the formula and all of its inputs", () => {
	expect(may(viewer("ann", "f", "a", "b"), "see", formula)).toBe(true);
	expect(may(viewer("ann", "f", "a"), "see", formula)).toBe(false);
	expect(may(viewer("ann", "a", "b"), "see", formula)).toBe(false);
	expect(may(viewer("bob", "f", "a", "b"), "see", formula)).toBe(false);
});
