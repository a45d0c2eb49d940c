import { describe, expect, it } from "vitest";
import type { StoredAttribute, StoredSensor } from "../../../storage/history/sensor-store.ts";
import { at, GRACE_MS, liveSensors, TestDevice } from "../testing/live-sensors.ts";
import { RECALLS_WAITING } from "./sensor-recall.ts";

function attribute(attributeId: string, sample: number): StoredAttribute {
	return {
		attributeId,
		attributeType: attributeId,
		unit: null,
		samplingRateHz: 1,
		displayName: null,
		provenance: "real",
		delivery: "latest",
		precision: 32,
		stride: 1,
		last: { timestamp: 7, sample },
	};
}

function stored(sensorId: string): StoredSensor {
	return {
		sensorId,
		name: sensorId,
		type: "t",
		connectorId: "c",
		connectorName: "C",
		connectorType: null,
		provenance: "real",
		source: null,
		lastSeenMs: 5,
		attributes: [attribute("temperature", 21), attribute("humidity", 40)],
	};
}

/** A fake database that contains every sensor not named `new`, and records its queries. */
function database() {
	const lookups: (readonly string[])[] = [];
	const state = { away: false };
	const find = async (ids: readonly string[]): Promise<StoredSensor[]> => {
		lookups.push(ids);
		if (state.away) throw new Error("away");
		return ids.filter((id) => !id.startsWith("new")).map(stored);
	};
	return { lookups, find, state };
}

/** Returns a sensor's last values by attribute, as lists show them after its processes stop. */
async function lastValues(rig: Awaited<ReturnType<typeof liveSensors>>, id: string, device: TestDevice) {
	const record = rig.registry.lookup(id)!;
	rig.sensors.get().detach(record, device);
	await rig.clock.advance(GRACE_MS + 1);
	return Object.fromEntries(
		record.lastSummary!.attributes.map((each) => [each.attribute_id, each.last_value?.payload]),
	);
}

const TEMPERATURE = { temperature: { attribute_id: "temperature", attribute_type: "temperature" } };

describe("a stored sensor that reconnects after eviction", () => {
	it("regains its attributes and last values, prefers its new values, and stays registered", async () => {
		const rig = await liveSensors(undefined, database().find);
		const device = new TestDevice();
		const record = await rig.join("s", device, TEMPERATURE);
		record.sensor!.ingest([at("temperature", 25, 9)], 9);
		await rig.clock.advance(0);
		expect([record.isStored, record.lastSeenAt]).toEqual([true, 9]);
		expect(rig.changed.at(-1)).toBe("s");
		await expect(lastValues(rig, "s", device)).resolves.toEqual({ temperature: 25, humidity: 40 });
		expect(rig.registry.lookup("s")).toBe(record);
	});

	it("is looked up once, and a sensor that was never stored gets nothing", async () => {
		const { lookups, find } = database();
		const rig = await liveSensors(undefined, find);
		const fresh = await rig.join("new", new TestDevice());
		await rig.join("new", new TestDevice());
		expect([lookups, fresh.isStored, fresh.lastSummary]).toEqual([[["new"]], false, null]);
	});

	it("is looked up after a database outage, unless it has left by then", async () => {
		const { lookups, find, state } = database();
		const rig = await liveSensors(undefined, find);
		state.away = true;
		const devices = [new TestDevice(), new TestDevice()];
		const [record, gone] = [await rig.join("s", devices[0]!), await rig.join("gone", devices[1]!)];
		rig.sensors.get().detach(gone, devices[1]!);
		await rig.clock.advance(GRACE_MS + 1);
		expect(rig.registry.lookup("gone")).toBeUndefined();
		state.away = false;
		expect(record.lastSummary).toBeNull();
		await rig.clock.advance(10_000);
		expect(lookups.at(-1)).toEqual(["s"]);
		await expect(lastValues(rig, "s", devices[0]!)).resolves.toEqual({ temperature: 21, humidity: 40 });
	});

	it("waits in a bounded queue and is looked up in batches of 100", async () => {
		const { lookups, find, state } = database();
		const rig = await liveSensors(undefined, find);
		state.away = true;
		const device = new TestDevice();
		for (let k = 0; k <= RECALLS_WAITING; k++) await rig.join(`s${k}`, device);
		state.away = false;
		lookups.length = 0;
		await rig.clock.advance(10_000);
		await rig.clock.advance(0);
		expect(new Set(lookups.map((ids) => ids.length))).toEqual(new Set([100]));
		expect(lookups.flat()).toHaveLength(RECALLS_WAITING);
		expect(rig.registry.lookup(`s${RECALLS_WAITING - 1}`)!.isStored).toBe(true);
		expect(rig.registry.lookup(`s${RECALLS_WAITING}`)!.isStored).toBe(false);
	});
});
