import { describe, expect, it } from "vitest";
import { circleLayout } from "./circle-layout.ts";

const BOXES = {
	"a small phone": [304, 230],
	"a phone": [374, 340],
	"a phone on its side": [420, 370],
	"a laptop": [820, 600],
};

describe("circleLayout", () => {
	it.each(Object.entries(BOXES))(
		"keeps up to 32 rings inside %s, apart and off the pacer",
		(_, [width, height]) => {
			for (let count = 2; count <= 32; count++) {
				const { pacer, ring, seats } = circleLayout(count, width!, height!);
				expect(seats).toHaveLength(count);
				for (const [index, { x, y }] of seats.entries()) {
					const next = seats[(index + 1) % count]!;
					expect(Math.abs(x) + ring / 2).toBeLessThanOrEqual(width! / 2);
					expect(Math.abs(y) + ring / 2).toBeLessThanOrEqual(height! / 2);
					expect(Math.hypot(x - next.x, y - next.y)).toBeGreaterThan(ring);
					expect(Math.hypot(x, y)).toBeGreaterThan((pacer + ring) / 2);
				}
			}
		},
	);

	it("gives 24 people on a phone rings that a finger can hit, and on a laptop their names", () => {
		expect(circleLayout(24, 374, 340).ring).toBeGreaterThan(24);
		expect(circleLayout(24, 820, 600).names).toBe("outside");
	});

	it("seats the first person at the bottom, and a single person around the pacer", () => {
		const { orbit, seats } = circleLayout(6, 374, 340);
		expect(seats[0]!.y).toBe(orbit.y);
		const alone = circleLayout(1, 374, 340);
		expect(alone.seats).toEqual([{ x: 0, y: 0 }]);
		expect(alone.ring).toBeGreaterThan(alone.pacer);
	});
});
