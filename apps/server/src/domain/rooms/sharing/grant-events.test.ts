import { expect, it } from "vitest";
import { openGrant } from "../../../policy/grants.ts";
import { newSharing, settle } from "./grant-changes.ts";
import { afterEvent, type GrantEvent } from "./grant-events.ts";

const terms = { live: "hosts", history: "hosts", isStored: true } as const;
const first = newSharing("ann", terms, true);
const visitor = newSharing("ann", terms, false);

function apply(event, before, serverMs) {
	const now = { serverMs, offsetMs: 0, provenOffsetMs: null, nextDeviceMs: serverMs, newest: new Map() };
	const after = afterEvent(event, before, now);
	return after && settle(after, now, null);
}

const shared = apply({ kind: "share", first }, undefined, 10);
const STATES = [
	undefined,
	shared,
	apply({ kind: "begin visit", first: visitor }, undefined, 10),
	...["pause", "withdraw", "pause phone"].map((kind) => apply({ kind }, shared, 20)),
];

/** Returns the periods that the room can read after an event at 30 ms. */
function outcome(event, before): string {
	try {
		const after = apply(event, before, 30);
		if (after === undefined) return "none";
		if (after.leftAt !== null) return "left";
		expect(openGrant(after) === undefined).toBe(after.isPaused);
		const granted = after.grants.filter(({ audience }) => audience !== "none");
		return (
			granted.map(({ deviceFrom, deviceUntil }) => `${deviceFrom}-${deviceUntil ?? ""}`).join() || "empty"
		);
	} catch (error) {
		return error.code;
	}
}

const UNCHANGED = "none 10- 10- 10-20 left 10-20";

/** The outcomes for a sensor that is absent, shared, visiting, paused, withdrawn, and part of a paused phone. */
const TABLE: Record<GrantEvent["kind"], [outcomes: string, fields?: object]> = {
	share: ["30- 10- 10- 10-20,30- 30- 10-20,30-", { first }],
	update: ["not_in_room 10- 10- forbidden forbidden forbidden", { paused: false, mayResume: false }],
	"add public": ["empty 10- 10- forbidden forbidden forbidden", { owner: "ann" }],
	"add unowned": ["30- 10- 30- 10-20 30- 10-20", { terms }],
	"begin visit": ["30- 10- 10- 10-20 empty 10-20", { first: visitor }],
	"end visit": ["none 10- left 10-20 left 10-20"],
	agree: [UNCHANGED, { terms }],
	pause: ["none 10-30 10-30 10-20 left 10-20"],
	resume: ["none 10- 10- 10-20,30- left 10-20,30-"],
	withdraw: ["none left empty left left left"],
	remove: ["none none left left left left"],
	"restore room": ["none 10-25,30- 10-25,30- 10-20 left 10-20", { deletedAt: 25 }],
	split: ["none 10-15,15-30,30- 10-15,15-30,30- 10-15,15-20 left 10-15,15-20", { earlier: [15] }],
	"join phone": ["30- 10- 10- 10-20 left 10-20", { first, stops: [] }],
	"pause phone": ["none 10-30 10-30 10-20 left 10-20"],
	"resume phone": ["none 10- 10- 10-20 30- 10-20,30-"],
	"withdraw phone": ["none left empty left left left"],
	"hide phone": [UNCHANGED],
	"show phone": [UNCHANGED],
	"receive practice": ["none 10-25,25-30 10-25,25-30 10-20,25-30 left 10-20", { from: 25, until: 30 }],
	"withhold practice": ["none 15-30,30- 15-30,30- 15-20 left 15-20", { from: 0, until: 15 }],
};

it.each(Object.entries(TABLE))("applies '%s' to every state", (kind, [expected, fields]) => {
	expect(STATES.map((before) => outcome({ kind, ...fields }, before)).join(" ")).toBe(expected);
});
