import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type Grant, latestStartForAll, type ReadableRange, UNLIMITED } from "./grants.ts";
import { latestRanges, latestStart, liveStart, may, readableRanges, seesLatest } from "./may.ts";
import { followShift } from "./shifted-grants.ts";
import { room, sensor, shared, user } from "./testing/fixtures.ts";

const TIMES = Array.from({ length: 160 }, (_, index) => index - 40);

const range = fc.tuple(fc.nat(60), fc.nat(20)).map(([from, length]) => ({ from, to: from + length }));

/** A closed grant and a later open one, which may have an exception and follow a shift. */
const sharing = fc
	.record({
		first: range,
		pauseMs: fc.nat(10),
		except: fc.option(range, { nil: undefined }),
		shifts: fc.array(fc.tuple(range, fc.integer({ min: -30, max: 30 })), { maxLength: 2 }),
		history: fc.constantFrom("none", "hosts", "members"),
	})
	.map(({ except, first: { from, to }, history, pauseMs, shifts }) => {
		const grant = { ...UNLIMITED, audience: history };
		let grants: Grant[] = [
			{ ...grant, from, until: to, deviceFrom: from, deviceUntil: to },
			{ ...grant, except, from: to + pauseMs, deviceFrom: to + pauseMs },
		];
		for (const [source, by] of shifts) grants = grants.map((each) => followShift(each, source, by, 0));
		return shared("zoe", { history }, grants);
	});

const sensors = fc
	.tuple(
		fc.array(fc.tuple(sharing, fc.nat(100)), { maxLength: 2 }),
		sharing,
		fc.constantFrom("public", "room"),
	)
	.map(([ofRooms, publicSharing, visibility]) => {
		const rooms = ofRooms.map(([each, annJoinedAt]) => [
			{ ...room(false, { ann: "member", zoe: "member" }), joinedAt: new Map([["ann", annJoinedAt]]) },
			each,
		]);
		return sensor({ publicSharing, rooms, visibility, owner: "zoe" });
	});

const callers = fc.constantFrom(user("ann"), user("zoe"), user("stranger"), user("root", "admin"));

const isIn = (ranges: readonly ReadableRange[], time: number) =>
	ranges.some(({ from, to }) => from <= time && time <= to);

it("gives a new member none of a device's buffer from before they joined", () => {
	const joined = { ...room(false, { ann: "member", zoe: "member" }), joinedAt: new Map([["ann", 50]]) };
	const open = { ...UNLIMITED, audience: "members", from: 10, deviceFrom: 10 };
	const resource = sensor({ owner: "zoe", visibility: "room", rooms: [[joined, shared("zoe", {}, [open])]] });
	expect(liveStart(user("ann"), resource, 0)).toBe(50);
});

it("covers exactly the samples that a live viewer gets as the newest, or may read", async () => {
	await fc.assert(
		fc.property(sensors, callers, fc.integer({ min: -5, max: 5 }), (resource, who, offsetMs) => {
			const readable = readableRanges(who, resource, offsetMs);
			const isSeen = (time: number) => seesLatest(who, resource, time, offsetMs) || isIn(readable, time);
			const expected = may(who, "see", resource) ? TIMES.filter(isSeen) : [];
			const ranges = latestRanges(who, resource, offsetMs);
			expect(TIMES.filter((time) => isIn(ranges, time))).toEqual(expected);
			expect(latestStart(who, resource, offsetMs)).toBeLessThanOrEqual(latestStartForAll(resource, offsetMs));
		}),
	);
});
