import { seriesColor } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { newGuestId } from "./guest-id.ts";

it("uses every colour once before it uses one again", () => {
	const ids = ["host"];
	while (ids.length < 30) {
		ids.push(newGuestId(ids));
		const uses = [...Map.groupBy(ids, seriesColor).values()].map(({ length }) => length);
		expect(Math.max(...uses)).toBe(Math.ceil(ids.length / 10));
	}
	expect(new Set(ids).size).toBe(30);
});
