import { expect, it } from "vitest";
import { covers } from "./attachable.ts";

const iso = (ms: number): string => new Date(ms).toISOString();

it.each([
	["all samples", "walk", 1_000, 3_001, true],
	["only the start", "walk", 1_000, 3_000, false],
	["only the end", "walk", 1_001, 4_000, false],
	["another sensor", "run", 0, 4_000, false],
	["no end yet", "walk", 0, null, false],
])("decides whether a recording with %s covers an import", (_, sensor, from, to, isCovered) => {
	const recording = {
		id: "1",
		name: "Part",
		sensors: [sensor],
		from: iso(from),
		to: to === null ? null : iso(to),
	};
	expect(covers(recording, "walk", { fromMs: 1_000, toMs: 3_000 })).toBe(isCovered);
});
