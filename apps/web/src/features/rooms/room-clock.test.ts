import { expect, it } from "vitest";
import { RoomClock } from "./room-clock.ts";

it("keeps a good estimate after a slow measurement, and replaces it after a clock has jumped", async () => {
	const world = { local: 0, offset: 5_000, upMs: 10, downMs: 300 };
	const clock = new RoomClock(
		async () => {
			const server = world.local + world.upMs + world.offset;
			world.local += world.upMs + world.downMs;
			return server;
		},
		() => world.local,
	);
	const errorAfter = async (change: Partial<typeof world>): Promise<number> => {
		Object.assign(world, change);
		await clock.measure();
		return Math.abs(clock.now() - world.local - world.offset);
	};
	expect(clock.isKnown).toBe(false);
	expect(await errorAfter({})).toBeCloseTo(145);
	// The fastest request and the fastest response may belong to different round trips.
	expect(await errorAfter({ upMs: 300, downMs: 10 })).toBeLessThan(1);
	expect(await errorAfter({ upMs: 900, downMs: 50 })).toBeLessThan(1);
	expect(clock.uncertaintyMs).toBeLessThan(12);
	expect(await errorAfter({ offset: 65_000, upMs: 20, downMs: 20 })).toBeLessThan(1);
});

it("uses a rough time only until it has measured one", async () => {
	const clock = new RoomClock(
		async () => 5_000,
		() => 0,
	);
	clock.assume(4_200);
	expect([clock.isKnown, clock.now()]).toEqual([true, 4_200]);
	await clock.measure();
	clock.assume(4_200);
	expect(clock.now()).toBe(5_000);
});
