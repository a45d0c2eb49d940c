import { LOCAL } from "./model.ts";
import type { Operation } from "./operations.ts";
import type { Fault } from "./runner.ts";

/** An operation with its arguments. The people in `check` then try every way of reading. */
export type ScriptedStep = readonly [
	operation: Operation,
	options: { name?: string; sensor?: string; index?: number; check?: string[]; fault?: Fault },
];

/** Ann, Bob and Gil share with the first room. The host's sensor visits the second room, which only Ann joins. */
export const SET_UP: readonly ScriptedStep[] = [
	["join", { name: "ann" }],
	["join", { name: "bob" }],
	["join", { name: "gil" }],
	["share", { sensor: "ann" }],
	["share", { sensor: "bob" }],
	["share", { sensor: "gil" }],
	["link a new device", { name: "host" }],
	["share all history", { sensor: "gil" }],
	["link a new device", { name: "host" }],
	["pair a phone", { name: "gil" }],
	["pair a phone", { name: "host" }],
	["pair a phone", { name: "bob", index: 1 }],
	["make a host", { name: "bob" }],
	["pair a phone", { name: "bob" }],
	["set an own plan", { name: "ann" }],
	["set a personal plan", { name: "bob", sensor: "gil" }],
	["set the room's plan", { name: "host" }],
	["set a personal plan", { name: "host", sensor: "bob" }],
	["set an own plan", { name: "gil" }],
	["hold a session", { name: "bob" }],
	["write a note", { name: "gil" }],
	["write a note for hosts", { name: "host" }],
	["share a note in the viewer", { name: "ann", sensor: "ann" }],
	["share a note in the viewer", { name: "host", sensor: "ann" }],
	["share a note in the viewer", { name: "host", sensor: "gil" }],
	["delete the sensor's notes", { name: "host", sensor: "gil" }],
	["delete the sensor's notes", { name: "gil", sensor: "gil" }],
	["hide a note in the viewer", { name: "ann", sensor: "ann" }],
	["write a private note", { name: "ann" }],
	["write a note about the sensor", { name: "host", sensor: "ann" }],
	["write a note about the sensor", { name: "host", sensor: "host" }],
	["record", { name: "bob", sensor: "ann" }],
	["issue a ticket", { name: LOCAL }],
	["get a ticket for the code", {}],
	["join", { name: "ann", index: 1 }],
	["issue a ticket", { name: "ann", index: 1 }],
	["join by ticket", { name: "gil", index: 1 }],
	["visit", { sensor: "host", index: 1 }],
	// The device reconnects at every step.
	["withdraw", { sensor: "host", index: 1 }],
	["resume", { sensor: "host", index: 1 }],
	["pause", { sensor: "host", index: 1, check: ["ann"] }],
	["resume", { sensor: "host", index: 1 }],
];

/** Each way of stopping and resuming, so that every seed covers them. */
export const STOPS: readonly ScriptedStep[] = [
	["end the visit", { sensor: "host", index: 1 }],
	["visit", { sensor: "host", index: 1 }],
	["delete samples", { sensor: "bob" }],
	// The first check attaches a recording with the name of Ann's device, which the second must not find.
	["change the name", { name: "gil" }],
	["pause", { sensor: "ann", check: ["bob"] }],
	["change the name", { name: "ann" }],
	["resume", { sensor: "ann", check: ["bob", "ann"] }],

	// An open grant does not cover practice. Only the hosts of a room with which it is shared read it.
	["practise", { sensor: "ann", check: ["bob", LOCAL] }],
	["share practice", { name: "ann", check: ["bob", "gil"] }],
	["pause all own sensors", { name: "ann", check: ["bob"] }],
	["send an earlier practice", { name: "ann" }],
	["resume", { sensor: "ann" }],
	["send an earlier practice", { name: "ann" }],
	// A phone's stop is a period, so it also applies to a practice that arrives after its end.
	["set the phone to Only me", { name: "ann" }],
	["show the phone again", { name: "ann" }],
	["send an earlier practice", { name: "ann", check: ["host"] }],
	["stop sharing practice", { name: "ann", check: ["host"] }],

	// Sharing with the second room must not reveal the sensor, or its private period, to the first.
	["make private", { sensor: "ann" }],
	["share", { sensor: "ann", index: 1, check: ["bob"], fault: "restart" }],
	["resume", { sensor: "ann" }],
	["make private", { sensor: "bob" }],
	["make visible to rooms", { sensor: "bob", check: ["host"] }],

	// A closed period keeps its audience, and a public one ends without a trace.
	["show history to hosts", {}],
	["agree", { sensor: "ann" }],
	["make public", { sensor: "ann" }],
	["pause in all rooms", { sensor: "ann" }],
	["show all to everyone", {}],
	["agree", { sensor: "ann", check: ["gil"] }],

	// A restored room gets neither the samples nor the practice of the time in between.
	["share practice", { name: "host" }],
	["practise", { sensor: "host" }],
	["delete the room", { check: ["bob"] }],
	["withdraw", { sensor: "gil" }],
	["restore the room", { check: ["bob"] }],
	["get a ticket for the code", {}],

	// Bob has started the session, and has a recording and a threshold of Ann's sensor.
	["withdraw all own sensors", { name: "ann", check: ["bob"] }],
	["rename the session's recording", {}],
	["remove", { name: "bob", check: ["host", "bob"] }],
	["rename the session's recording", {}],
	["delete the session's recording", {}],

	["share", { sensor: "ann" }],
	["transfer", { sensor: "ann", name: "bob", check: ["ann", "host", "bob"], fault: "kill" }],
	["renew the code", {}],
	["join", { name: "bob" }],
	["share", { sensor: "ann", check: ["host"] }],

	// A waiting room hides even a public room from Gil, who has its code.
	["open or close the room", { index: 1 }],
	["issue a ticket", { name: "gil", index: 1 }],
	["switch the waiting room", { index: 1 }],
	["join", { name: "gil", index: 1, check: ["gil"] }],
	["admit", { name: "gil", index: 1 }],

	// The public gets all samples before and after the private period.
	["make public", { sensor: "bob", check: ["gil"] }],

	// A stop applies to a host who is an admin. Bob's sensor is the only one that was never withdrawn.
	["share", { sensor: "bob" }],
	["make a host", { name: "ann" }],
	["promote or demote", { name: "ann" }],
	["hold a session", { name: "ann" }],
	["pause", { sensor: "bob", check: ["ann"] }],
	["resume", { sensor: "bob" }],
	["withdraw", { sensor: "bob", check: [LOCAL, "ann"] }],
	["promote or demote", { name: "ann" }],
	["share", { sensor: "bob" }],
];

/** Gil and then Bob wear Ann's sensor. The first check creates a live link to it. */
export const WEARING: readonly ScriptedStep[] = [
	["join", { name: "ann" }],
	["join", { name: "bob" }],
	["join", { name: "gil" }],
	["share", { sensor: "ann", check: ["ann"] }],
	["assign a wearer", { name: "gil" }],
	["write a note about the sensor", { name: "host" }],
	["end the wearer's recording", { check: ["bob", "gil"] }],
	["assign a wearer", { name: "bob", fault: "kill" }],
	["share a worn period", {}],
	["withdraw all own sensors", { name: "gil" }],
	["make public", { check: ["host", "ann", LOCAL] }],
];

/** The stops of a phone in the orders that have leaked practice. Gil takes each of these brief steps. */
export const PHONE_STOPS: readonly Operation[] = [
	"join",
	"share practice",
	"share",
	"send an earlier practice",
	"set the phone to Only me",
	"stream a practice",
	"show the phone again",
	"send an earlier practice",
	"stream a practice",
	"pause",
	"send a practice that spans an operation",
	"resume practice",
	"send a practice without a sensor",
	"send a practice with a guessed start",
	"withdraw the phone",
	"stream a practice",
	"send an earlier practice",
	"resume the phone",
	"repeat a practice with a feeling",
	"stream a practice",
	"delete the phone",
	"repeat a practice with a feeling",
	"send an earlier practice",
	"remove a practice",
];
