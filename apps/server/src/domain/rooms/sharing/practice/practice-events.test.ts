import { expect, it } from "vitest";
import { afterPracticeEvent } from "./practice-events.ts";

const ALL = [{ from: null, until: null }];
const merge = (ofGuest) => ({
	kind: "merge",
	ofGuest,
	rooms: { account: ["own"], guest: ["guest"] },
});

/** Applies one event every 10 ms, from 10 ms on. */
const after = (events) =>
	events
		.map((event) => (typeof event === "string" ? { kind: event } : event))
		.reduce(
			(grants, event, index) => afterPracticeEvent(event, { grants, roomDeletedAt: null }, 10 * (index + 1)),
			ALL,
		);

it.each([
	[["pause", "resume"], "-10 20-"],
	[["stop", "resume"], "-10"],
	[["stop", "end stop"], "-10 20-"],
	[["pause", "stop", "end stop"], "-10"],
	[["stop", "pause", "end stop"], "-10"],
	[["pause", "stop", "resume", "end stop"], "-10 40-"],
	[["pause", "stop", "end stop and pause"], "-10 30-"],
	[["stop", "share all"], "-"],
	[["stop", { kind: "restore room", deletedAt: 15 }], "-10"],
	[["withdraw", "stop", "end stop and pause"], ""],
	[["stop", { kind: "withhold", periods: ALL }, "end stop"], "20-20 30-"],
	[["stop", merge(ALL), "resume"], "-10"],
	[[merge(after(["stop"])), "resume"], "-10"],
	[[merge([])], "-"],
])("shares after %j the periods '%s'", (events, expected) => {
	expect(
		after(events)
			.map(({ from, until }) => `${from ?? ""}-${until ?? ""}`)
			.join(" "),
	).toBe(expected);
});

it("keeps a guest's unshared practice private until the person shares all", () => {
	const events = [merge([]), "pause", "stop", "end stop and pause", merge(ALL)];
	expect(after(events).at(-1).starts).toEqual({ guest: 10 });
	expect(after([...events, "share all"])).toEqual(ALL);
});
