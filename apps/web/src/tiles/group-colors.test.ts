import { SERIES_COLORS } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { seriesStyle } from "../charts/series-color.ts";
import { groupColors } from "./group-colors.ts";

const PEOPLE = Array.from({ length: 10 }, (_, index) => `person-${index}`);

describe("groupColors", () => {
	it("gives ten people ten colours, and the first person their default colour", () => {
		const colors = groupColors(PEOPLE);
		expect(new Set(colors.values()).size).toBe(10);
		expect(colors.get("person-0")).toBe(seriesStyle("person-0").token);
	});

	it("gives a custom colour precedence, even for the last id", () => {
		const preferred = seriesStyle("person-0").token;
		const color = SERIES_COLORS[Number(preferred.slice(3)) - 1]!;
		const colors = groupColors(PEOPLE, (id) => (id === "person-9" ? color : null));
		expect(colors.get("person-9")).toBe(preferred);
		expect(new Set(colors.values()).size).toBe(10);
	});
});
