import { expect, it } from "vitest";
import { coveredBy, type Sharing } from "../../policy/grants.ts";
import { followShift } from "../../policy/shifted-grants.ts";
import { divideAt, newSharing } from "../rooms/sharing/grant-changes.ts";
import { withPastPractice } from "./past-practice.ts";

const NOW = { serverMs: 1_000, offsetMs: 0, provenOffsetMs: null, nextDeviceMs: null, newest: new Map() };
const FIRST = newSharing("ann", { live: "hosts", history: "hosts", isStored: true }, true);

const add = (before: Sharing, from: number, until: number, edges: number[] = [], earliestFrom?: number) =>
	withPastPractice(before, { from, until, earliestFrom, signals: ["rr"] }, edges, NOW);
const periodsOf = ({ grants }: Sharing) => grants.map(({ from, until }) => `${from}-${until}`);

it("needs one grant between two changes of the sharing, also for a repeated or late practice", () => {
	let sharing = FIRST;
	for (const from of [100, 200, 200, 300, 150, 400, 500]) sharing = add(sharing, from, from + 10, [405]);
	expect(periodsOf(sharing)).toEqual(["100-405", "405-510"]);
	expect(sharing.isPaused).toBe(true);
});

it("lets a guessed practice cover its samples, but span all its possible times", () => {
	const { grants } = add(add(FIRST, 200, 210, [], 50), 300, 310);
	expect(grants).toMatchObject([
		{ from: 50, until: 1_000, deviceFrom: 200, deviceUntil: 210 },
		{ from: 300 },
	]);
});

it("covers a guessed practice with no other grant, in whichever order the practices arrive", () => {
	const guess = (before: Sharing) => add(before, 200, 210, [], 50);
	const around = (before: Sharing) => add(add(before, 100, 110), 300, 310);
	for (const sharing of [guess(around(FIRST)), around(guess(FIRST)), add(around(guess(FIRST)), 200, 210)])
		expect(periodsOf(sharing)).toEqual(["50-1000", "100-200", "210-310"]);
});

it("extends no grant over the practice that a shift has moved there", () => {
	const before = add(add(FIRST, 100, 110, [150]), 200, 210, [150]);
	const grants = before.grants.map((grant) => followShift(grant, { from: 100, to: 109 }, 150, 0));
	expect(periodsOf(add({ ...before, grants }, 300, 310, [150]))).toEqual(["100-110", "200-250", "260-310"]);
});

it.each([
	["an earlier", 100, 200],
	["a later", 200, 100],
])("needs the consent of both times where a practice arrives on %s, shifted one", (_, source, target) => {
	const before = add(FIRST, source, source + 10, [150]);
	const range = { from: source, to: source + 9 };
	const grants = before.grants.map((grant) => followShift(grant, range, target - source, 0));
	const arrived = add({ ...before, grants }, target, target + 10, [150]);
	const isAtTarget = (grant) => coveredBy(grant, 0).some(({ from, to }) => from <= target && target <= to);
	for (const sharing of [arrived, add(arrived, target, target + 10, [150])])
		expect(sharing.grants.filter(isAtTarget)).toMatchObject([{ from: 100, until: 210 }]);
});

it("does not divide a guessed practice's grant at the deletion of a room", () => {
	const guessed = add(FIRST, 200, 210, [], 50);
	expect(divideAt(guessed, 300, NOW)).toEqual(guessed);
});

it("shares only the practice after the sensor was taken out of the room", () => {
	const withdrawn = { ...FIRST, isPaused: true, isWithdrawn: true, leftAt: 250 };
	expect(add(withdrawn, 200, 210)).toBe(withdrawn);
	expect(add(withdrawn, 300, 310)).toMatchObject({ leftAt: null, grants: [{ from: 300 }] });
});
