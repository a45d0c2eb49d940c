import { expect, it } from "vitest";
import { at, liveSensors, TestDevice } from "../../domain/sensors/testing/live-sensors.ts";
import type { StoredSensor } from "../../storage/history/sensor-store.ts";
import type { AttributeDefaults } from "../../storage/history/tables.ts";
import { ChannelRig } from "./testing/channel-rig.ts";

const DEFAULTS: readonly AttributeDefaults[] = [
	{ attribute_id: "fill", display_name: "Water depth", unit: "cm", min: 0, max: 200 },
	{ attribute_id: "temperature", display_name: "Water", unit: "F", min: 32, max: 212 },
	{ attribute_id: "tank_temp", display_name: "Tank", unit: null, min: null, max: 50 },
];

function define({ defaults }: Pick<ChannelRig["live"], "defaults">): void {
	for (const each of DEFAULTS) defaults.set(each.attribute_id, each);
}

async function start(attributes?: unknown): Promise<ChannelRig> {
	const rig = await ChannelRig.start(attributes);
	define(rig.live);
	return rig;
}

/** Returns an attribute's name, unit, last value and initial range. */
function shown(rig: ChannelRig, id: string): unknown[] {
	const { display_name, last_value, unit } = rig.summary.attributes.find(
		({ attribute_id }) => attribute_id === id,
	)!;
	return [display_name, unit, last_value?.payload, rig.live.ranges.get(id)];
}

const send = (rig: ChannelRig, id: string, payload: unknown) =>
	rig.send("measurement", at(id, payload, rig.now));

it.each([
	["a measurement", undefined, (rig: ChannelRig) => send(rig, "fill", 250)],
	["a declared attribute", ["fill"], (rig: ChannelRig) => send(rig, "fill", 250)],
	["a message", undefined, (rig: ChannelRig) => rig.publish({ fill: 250 })],
])(
	"gives %s the type's name, unit and range, and stores a value outside the range",
	async (_way, declared, act) => {
		const rig = await start(declared);
		await act(rig);
		expect(shown(rig, "fill")).toEqual(["Water depth", "cm", 250, { min: 0, max: 200 }]);
	},
);

it("replaces the catalogue's unit and a name that was derived from the key, but no value", async () => {
	const rig = await start();
	await rig.publish({ temperature: 68, tank_temp: 20 });
	expect(shown(rig, "temperature")).toEqual(["Water", "°F", 68, { min: 32, max: 212 }]);
	expect(shown(rig, "tank_temp")).toEqual(["Tank", null, 20, { min: null, max: 50 }]);
});

it("keeps what the device declares, and converts the range to its unit", async () => {
	const rig = await start({ fill: { display_name: "Well", unit: "m" } });
	await send(rig, "fill", 1.5);
	expect(shown(rig, "fill")).toEqual(["Well", "m", 1.5, { min: 0, max: 2 }]);
});

it.each([[undefined], [["fill"]]])(
	"keeps the unit of a first value that has another quantity (declared: %o)",
	async (declared) => {
		const rig = await start(declared);
		await send(rig, "fill", "5 V");
		expect(shown(rig, "fill").slice(0, 3)).toEqual(["Water depth", "V", 5]);
	},
);

it("leaves an attribute as it is when the type is defined later", async () => {
	const rig = await ChannelRig.start(["temperature"]);
	await send(rig, "temperature", 20);
	define(rig.live);
	rig.disconnect();
	rig.wait(1_000);
	await send(rig, "temperature", 21);
	expect(shown(rig, "temperature")).toEqual([null, null, 21, undefined]);
});

const STORED = {
	sensorId: "tank",
	lastSeenMs: 1,
	attributes: [
		{
			attributeId: "fill",
			attributeType: "numeric",
			displayName: null,
			unit: null,
			provenance: "real",
			last: null,
		},
	],
} as unknown as StoredSensor;

it.each([
	["has loaded them", async () => [STORED], [null, "°F"]],
	["cannot load them", () => Promise.reject(new Error("outage")), [null, null]],
])(
	"never relabels the stored attributes of an evicted sensor, if the server %s",
	async (_case, find, units) => {
		const live = await liveSensors(undefined, find);
		define(live);
		const record = await live.join("tank", new TestDevice());
		const now = live.clock.now();
		record.sensor!.ingest([at("fill", 1, now), at("temperature", 2, now)], now);
		expect(["fill", "temperature"].map((id) => record.store!.get(id)!.meta.unit)).toEqual(units);
		await live.root.stop();
	},
);
