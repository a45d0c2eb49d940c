import { expect, it } from "vitest";
import { coveredBy } from "../../../../policy/grants.ts";
import { followShift } from "../../../../policy/shifted-grants.ts";
import { withUpload } from "./upload-grants.ts";

const upload = (from, until, more = {}) => ({
	audience: "hosts",
	from,
	until,
	deviceFrom: from,
	deviceUntil: until,
	isUpload: true,
	...more,
});
const grantsAt = (grants, time) =>
	grants.filter((grant) => coveredBy(grant, 0).some(({ from, to }) => from <= time && time <= to));

it("leaves the grants of other times as they are", () => {
	const grants = [upload(100, 110), upload(110, 120), upload(50, 60)];
	expect(grants.reduce(withUpload, [])).toEqual([grants[2], grants[0], grants[1]]);
});

it("needs the consent of both where a guess lies on another practice, in either order", () => {
	const pair = [upload(200, 210), upload(205, 215, { from: 50, until: 1_000, audience: "none" })];
	for (const order of [pair, pair.toReversed()])
		expect(grantsAt(order.reduce(withUpload, []), 207)).toMatchObject([
			{ audience: "none", from: 50, until: 1_000 },
		]);
});

it("takes a guess out of a grant in which version 1.4 has joined many practices", () => {
	const grants = withUpload([upload(100, 400, { isUpload: undefined })], upload(200, 210, { from: 50 }));
	expect([199, 200, 209, 210].map((time) => grantsAt(grants, time).map(({ from }) => from))).toEqual([
		[100],
		[50],
		[50],
		[100],
	]);
});

it("needs the consent of both where a practice arrives on a shifted one", () => {
	const shifted = followShift(upload(100, 110), { from: 100, to: 109 }, 100, 0);
	expect(grantsAt(withUpload([shifted], upload(200, 210)), 205)).toMatchObject([{ from: 100, until: 210 }]);
});
