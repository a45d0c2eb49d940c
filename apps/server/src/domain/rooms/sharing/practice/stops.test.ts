import { expect, it } from "vitest";
import { isStoppedDuring } from "../../../../policy/grants.ts";
import { newSharing } from "../grant-changes.ts";
import { afterEvent } from "../grant-events.ts";
import { phoneStops } from "./practice-pauses.ts";

const FIRST = newSharing("ann", { live: "hosts", history: "hosts", isStored: true }, true);

/** Applies one event every 10 ms, from 10 ms on. */
const after = (events) =>
	events.reduce(
		(before, event, index) => afterEvent({ kind: `${event} phone` }, before, { serverMs: 10 * (index + 1) }),
		FIRST,
	);

it("withholds the times of the stops that it no longer lists", () => {
	const sharing = after(Array(300).fill(["pause", "resume"]).flat());
	const isStopped = (from) => isStoppedDuring(sharing, { from, until: from + 1 });
	expect(sharing.stops).toHaveLength(200);
	expect([15, 5_985, 5_995, 6_005].map(isStopped)).toEqual([true, false, true, false]);
});

it("withholds a practice from before a withdrawal that arrives after the resume", () => {
	const receive = (events, from) =>
		afterEvent({ kind: "receive practice", from, until: from + 2, signals: [] }, after(events), {
			serverMs: 50,
		}).grants[0].audience;
	expect([5, 15, 25].map((from) => receive(["withdraw", "resume"], from))).toEqual(["none", "none", "hosts"]);
	expect([5, 15, 25].map((from) => receive(["pause", "resume"], from))).toEqual(["hosts", "none", "hosts"]);
});

it("shows a phone's pause only until another phone shares a practice", () => {
	const sharing = new Map([["old", after(["pause"])]]);
	expect(phoneStops([{ sharing }])).toMatchObject([{ from: 10, until: null }]);
	sharing.set("new", { ...FIRST, grants: [{ audience: "hosts", from: 50, until: 60, isUpload: true }] });
	expect(phoneStops([{ sharing }])).toMatchObject([{ from: 10, until: 50 }]);
});
