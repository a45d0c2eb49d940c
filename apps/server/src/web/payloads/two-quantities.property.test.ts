import * as fc from "fast-check";
import { expect, it } from "vitest";
import { DryRun } from "./dry-run.ts";
import { TestDevice } from "./testing/test-device.ts";
import { NOW } from "./testing.ts";

// Reading `round` of source `n` has the value `1000 * (n + 1) + round`, so each stored number shows where it came from.

interface Reading {
	readonly label: string;
	readonly value: number;
	readonly time: number;
}

type Message = [topic: string, body: string | object];

const escaped = (text: string): string => text.replaceAll(" ", "\\ ");
const fields = (round: Reading[]) => Object.fromEntries(round.map(({ label, value }) => [label, value]));
const rows = (round: Reading[], key: string) =>
	round.map(({ label, time, value }) => ({ [key]: label, time, level: value }));

/** Ways to send one reading of each source. */
const WAYS: Record<string, (round: Reading[]) => Message[]> = {
	fields: (round) => [["/s", fields(round)]],
	"nested fields": (round) => [["/s", { tank: fields(round), count: "x" }]],
	rooms: (round) => [["/s", rows(round, "room")]],
	"rows with any label": (round) => [["/s", rows(round, "shelf")]],
	"a nested series": (round) => [["/s", { log: rows(round, "room") }]],
	"a list without times": (round) => [
		["/s", { log: round.map(({ label, value }) => ({ room: label, level: value })) }],
	],
	"one room per message": (round) => rows(round, "room").map((row) => ["sensocto/s", row]),
	"a nested room": (round) =>
		round.map(({ label, value }) => ["/s", { location: { floor: "x", room: label }, level: value }]),
	"the ID of a part": (round) => rows(round, "tank_id").map((row) => ["/s", row]),
	"a room on a signal's topic": (round) =>
		round.map(({ label, value }) => ["sensocto/s/level", { value, room: label }]),
	"named values": (round) => [["/s", round.map(({ label, value }) => ({ name: label, value }))]],
	table: (round) => [
		["/s", ["room,time,level", ...rows(round, "room").map((row) => Object.values(row).join())].join("\n")],
	],
	SenML: (round) => [["/s", round.map(({ label, value }) => ({ n: label, v: value }))]],
	"SenML base names": (round) => round.map(({ label, value }) => ["/s", [{ bn: label, n: "x", v: value }]]),
	"tag values": (round) => round.map(({ label, value }) => ["/s", `m,at=${escaped(label)} x=${value}`]),
	"tag keys": (round) => round.map(({ label, value }) => ["/s", `m,${escaped(label)}=a x=${value}`]),
	series: (round) => round.map(({ label, value }) => ["/write", `m,${escaped(label)}=a x=${value}`]),
	"line fields": (round) => [
		["/write", `m ${round.map(({ label, value }) => `${escaped(label)}=${value}`)}`],
	],
};

const LABELS = [
	"t",
	"T",
	"h",
	"a b",
	"a_b",
	"a.b",
	"Level (in)",
	"Level in",
	"Level (out)",
	"uptime",
	"count",
	"mic",
];

/** Three rounds, each with the same sources in another order. */
const ROUNDS = fc.shuffledSubarray(LABELS, { minLength: 2, maxLength: 6 }).chain((labels) =>
	fc.tuple(
		...[0, 1, 2].map((round) =>
			fc.shuffledSubarray(
				labels.map((label, n) => ({
					label,
					value: 1_000 * (n + 1) + round,
					time: NOW - 9_000 + 1_000 * round,
				})),
				{ minLength: labels.length },
			),
		),
	),
);

function expectOneSignalEach(stored: unknown[][], rounds: Reading[][]): void {
	const sent = Map.groupBy(rounds.flat(), ({ label }) => label).values();
	expect(stored.filter(([first]) => typeof first === "number").sort()).toEqual(
		Array.from(sent, (readings) => readings.map(({ value }) => value)).sort(),
	);
}

it.each(Object.keys(WAYS))("stores each source in a signal of its own: %s", (way) =>
	fc.assert(
		fc.property(ROUNDS, async (rounds) => {
			const device = new TestDevice();
			for (const message of rounds.flatMap(WAYS[way]!)) await device.send(...message);
			expectOneSignalEach(
				device.signals.map((signal) => signal[4]),
				rounds,
			);
		}),
		{ numRuns: 40 },
	),
);

it("stores each field of a channel's message in a signal of its own", () =>
	fc.assert(
		fc.property(ROUNDS, (rounds) => {
			const channel = new DryRun([], { assign: ({ samples }) => samples });
			for (const round of rounds)
				channel.take({ event: "data", payload: { data: fields(round) } }, NOW, "stream");
			expectOneSignalEach(
				Array.from(channel.samples.values(), ({ values }) => values),
				rounds,
			);
		}),
	));

it.each([
	["a row counter", (n: number) => ({ id: n + 1 })],
	["a state", (n: number) => ({ mode: n < 2 ? "heating" : "idle" })],
	["a reading under a tag's name", (n: number) => ({ room: 20 + n })],
	["a radio cell", (n: number) => ({ cell_id: 4_000 + n })],
	["a scanned tag", (n: number) => ({ tag_id: `04A3F${n}` })],
	["the ID of a message", (n: number) => ({ id: `msg-${n}` })],
])("keeps a batch of one quantity together, in spite of %s", async (_, other) => {
	const device = new TestDevice();
	const batch = [0, 1, 2].map((n) => ({ time: NOW - 9_000 + 1_000 * n, level: n, ...other(n) }));
	for (const row of batch) await device.send("/single", row);
	expect(device.signals.find(([, id]) => id === "level")?.[4]).toEqual([0, 1, 2]);
	if (typeof batch[0].id === "string") return;
	await device.send("/list", batch);
	expect(device.signals.findLast(([, id]) => id === "level")).toEqual(
		expect.arrayContaining(["list", [0, 1, 2]]),
	);
});

it("keeps numbered rooms apart, in a list and in separate messages", async () => {
	const device = new TestDevice();
	const batch = [101, 102, 101].map((room, n) => ({ time: NOW - 9_000 + 1_000 * n, room, temp: n }));
	for (const row of batch) await device.send("/single", row);
	await device.send("/list", batch);
	expect(
		device.signals.flatMap(([sensor, id, , , values]) =>
			/temp/.test(id) ? `${sensor} ${id} ${values}` : [],
		),
	).toEqual(["single temp 0,2", "single 102_temp 1", "list 101_temp 0,2", "list 102_temp 1"]);
});

it("keeps messages apart that differ in a short ID", async () => {
	const device = new TestDevice();
	for (const [level, id] of ["1A", "28-aa", "1A"].entries()) await device.send("/s", { id, level });
	const levels = device.signals.flatMap(([, id, , , values]) => (/level/.test(id) ? [values] : []));
	expect(levels).toEqual([[0, 2], [1]]);
});

it("reads the power of a site as a reading", async () => {
	const device = new TestDevice();
	for (const site of [1_500, 1_620]) await device.send("/s", { site, power: 300 });
	expect(device.signals.map(([, id, , , values]) => `${id} ${values}`)).toEqual([
		"site 1500,1620",
		"power 300,300",
	]);
});

it("names the successor of a signal that has mixed several quantities", async () => {
	const device = new TestDevice(undefined, [
		["s", "level", "numeric", null],
		["s", "1_measurementValue", "numeric", null],
	]);
	await device.send("/s", [
		{ room: "a", level: 1 },
		{ room: "b", level: 2 },
	]);
	await device.send("/s", { readings: [{ type: "Wind", measurementValue: 3 }] });
	expect(device.recipes.get("s").successors).toEqual({
		a_level: "level",
		b_level: "level",
		Wind: "1_measurementValue",
	});
});

it.each([
	["room", [101, 102]],
	["building", ["A", "B"]],
	["tank", [1, 2]],
	["tags", [{ room: "a" }, { room: "b" }]],
])("keeps records apart that differ in %s", async (key, labels) => {
	const device = new TestDevice();
	const reading = (co2) => (key === "tags" ? { fields: { co2 } } : { co2 });
	await device.send(
		"/s",
		labels.map((label, n) => ({ ts: NOW - 9_000, [key]: label, ...reading(500 + n) })),
	);
	expect(device.signals.flatMap(([, id, , , values]) => (/co2/.test(id) ? [values] : []))).toEqual([
		[500],
		[501],
	]);
});
