import type { AttributeSummary, SensorSummary } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { bodySignals, peopleOf } from "./people-of.ts";

function sensor(id: string, connector: string, ...types: string[]): SensorSummary {
	return {
		sensor_id: id,
		sensor_name: `Sensor ${id}`,
		connector_id: connector,
		attributes: types.map((type) => ({ attribute_id: type, attribute_type: type }) as AttributeSummary),
	} as SensorSummary;
}

describe("peopleOf", () => {
	it("groups one connector's sensors into one person, including motion and battery", () => {
		const [person, ...others] = peopleOf([
			sensor("phone", "anna", "accelerometer", "battery"),
			sensor("strap", "anna", "heartrate"),
			sensor("belt", "anna", "respiration", "breathing_rate"),
		]);
		expect(others).toEqual([]);
		expect(person).toMatchObject({ name: "Sensor strap", lead: { sensorId: "strap" } });
		expect(person?.signals).toEqual({
			heart: { sensorId: "strap", attributeId: "heartrate" },
			beats: { sensorId: "strap", attributeId: "heartrate" },
			breathing: { sensorId: "belt", attributeId: "respiration" },
			breaths: { sensorId: "belt", attributeId: "breathing_rate" },
			motion: { sensorId: "phone", attributeId: "accelerometer" },
			battery: { sensorId: "phone", attributeId: "battery" },
		});
	});

	it("finds a person whose strap sends only beat intervals", () => {
		expect(peopleOf([sensor("strap", "anna", "rr")])).toMatchObject([
			{ signals: { beats: { attributeId: "rr" } } },
		]);
	});

	it("treats two heart sensors on one connector as two people", () => {
		const people = peopleOf([
			sensor("1", "group", "ecg", "battery"),
			sensor("2", "group", "heartrate"),
			sensor("room", "group", "accelerometer"),
		]);
		expect(people.map(({ lead, sensors }) => [lead.sensorId, sensors.length])).toEqual([
			["1", 1],
			["2", 1],
		]);
		expect(people[1]?.signals.motion).toBeUndefined();
	});

	it("groups an owner's sensors and picks the best heart rate, unless there are too many for one person", () => {
		const owned = (...args: Parameters<typeof sensor>) => ({ ...sensor(...args), owner_id: "anna" });
		const own = [
			owned("watch", "1", "heartrate"),
			owned("belt", "2", "ecg", "ecg_heartrate"),
			sensor("x", "2", "ecg"),
		];
		Object.assign(own[1]!.attributes[1]!, { attribute_type: "heartrate", derived_from: "ecg" });
		const [anna, other] = peopleOf(own);
		expect(anna).toMatchObject({ ownerId: "anna", signals: { heart: { sensorId: "belt" } } });
		expect(other).toMatchObject({ ownerId: null, lead: { sensorId: "x" } });
		expect(peopleOf(["1", "2", "3", "4"].map((id) => owned(id, id, "heartrate")))).toHaveLength(4);
	});

	it("treats each replayed sensor as a separate person, unrelated to its owner", () => {
		const replayed = (id: string, type: string) =>
			Object.assign(sensor(id, "replay", type), { owner_id: "anna", provenance: "replayed" });
		const people = peopleOf([
			replayed("ben", "ecg"),
			{ ...sensor("watch", "1", "heartrate"), owner_id: "anna" },
			replayed("cleo", "respiration"),
		]);
		expect(people.map(({ lead, ownerId }) => [lead.sensorId, ownerId])).toEqual([
			["ben", null],
			["watch", "anna"],
			["cleo", null],
		]);
	});

	it("preserves the sensor order and omits sensors without body signals", () => {
		const sensors = [sensor("b", "2", "ecg"), sensor("weather", "3", "temperature"), sensor("a", "1", "ppg")];
		expect(peopleOf(sensors).map(({ lead }) => lead.sensorId)).toEqual(["b", "a"]);
		expect(bodySignals(sensors)).toEqual([
			{ sensorId: "b", attributeId: "ecg" },
			{ sensorId: "a", attributeId: "ppg" },
		]);
	});
});
