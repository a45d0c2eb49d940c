import { attributeType, HOUR_MS } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { RetainedStates } from "./retained-states.ts";

/** A server with one signal, and the retained messages of its broker. */
function rig() {
	const clock = new FakeClock();
	const broker = new Map();
	const history = [];
	const sent = [];
	const names = { sensorId: "a/b", sensorName: "Freezer", attributeId: "temp", attributeName: null };
	const signal = { ...names, type: attributeType("temperature"), intervalMs: 1_000, clockOffsetMs: 0 };
	const values = {
		lastValues: () => [{ ...signal, samples: history.slice(-1) }],
		readHistory: async () => [...history],
	};
	function retain(topic, payload) {
		if (payload === "") return broker.delete(topic);
		broker.set(topic, payload);
		sent.push(JSON.parse(payload));
	}
	let states: RetainedStates;
	function connect(announced = new Map(), options = {}) {
		const ids = { installation: "0123abcd", instance: "original" };
		states = new RetainedStates({ clock, announced, retain, values, prefix: "ha", ...ids, ...options });
		for (const message of broker) states.adopt(...message);
		return announced;
	}
	function deliver(...pairs) {
		const samples = pairs.map(([inMs, value]) => ({ timestamp: clock.now() + inMs, value }));
		history.push(...samples);
		states.receive([{ ...signal, samples, isPast: false }]);
	}
	async function shownAfter(ms) {
		for (const step of [ms, 0]) {
			await clock.advance(step);
			states.updateAll();
		}
		const { expire_after, value } = Object.assign(
			{},
			...[...broker.values()].map((text) => JSON.parse(text)),
		);
		return [value, expire_after];
	}
	return { broker, connect, deliver, sent, shownAfter, signal, values };
}

it.each([
	["reconnect", 1_000, [undefined, 120]],
	["restart", 1_000, [undefined, 120]],
	["restart", HOUR_MS, [-18, 15_360]],
])("after a %s, expires a silent measurement by its interval of %d ms", async (event, intervalMs, shown) => {
	const { connect, deliver, shownAfter } = rig();
	const announced = connect();
	for (let k = 0; k < 10; k++) {
		deliver([0, -18]);
		await shownAfter(intervalMs);
	}
	connect(event === "reconnect" ? announced : new Map());
	expect(await shownAfter(HOUR_MS)).toEqual(shown);
});

it("follows a forecast, but shows the last value of a clock that is ahead", async () => {
	const { connect, deliver, shownAfter, signal } = rig();
	connect();
	deliver([-1, 1], [HOUR_MS, 2], [2 * HOUR_MS, 3]);
	expect([(await shownAfter(0))[0], (await shownAfter(HOUR_MS))[0]]).toEqual([1, 2]);
	signal.clockOffsetMs = -2 * HOUR_MS;
	deliver([2 * HOUR_MS, 4]);
	expect((await shownAfter(0))[0]).toBe(4);
});

it("shows the measurements of a logger that uploads them late", async () => {
	const { connect, deliver, shownAfter } = rig();
	connect();
	for (let k = 0; k < 10; k++) deliver([k - HOUR_MS, k]);
	expect(await shownAfter(1_000)).toEqual([9, 120]);
});

it("publishes each state of one delivery", () => {
	const { connect, deliver, sent } = rig();
	connect();
	deliver([0, false]);
	deliver([1, true], [2, false]);
	expect(sent.flatMap(({ value }) => value ?? [])).toEqual([false, true, false]);
});

it.each([{ installation: "ffffffff" }, { instance: "copy" }])(
	"clears the messages of an earlier run, but not as the server %j",
	async (other) => {
		const { broker, connect, deliver, shownAfter, values } = rig();
		connect();
		deliver([0, 1]);
		values.lastValues = () => undefined;
		connect(new Map(), other);
		await shownAfter(0);
		expect(broker.size).toBe(2);
		connect();
		await shownAfter(0);
		expect(broker.size).toBe(0);
	},
);
