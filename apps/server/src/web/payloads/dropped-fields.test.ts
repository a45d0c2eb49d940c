import type { Recipe } from "@sensocto/formats";
import { JsonReader } from "@sensocto/formats/messages";
import { describe, expect, it } from "vitest";
import { TestDevice } from "./testing/test-device.ts";
import { emptyMessage, NOW } from "./testing.ts";

async function deviceAfter(
	messages: readonly object[],
	recipe?: Omit<Recipe, "version">,
): Promise<TestDevice> {
	const device = new TestDevice(recipe && { recipe: { version: 1, ...recipe } });
	for (const message of messages) await device.send("/s", message);
	return device;
}

describe.each([1, 2, 16, 17, 200])("a list of %i records", (length) => {
	const listOf = (fields: object): object => ({
		log: Array.from({ length }, (_, k) => ({ ts: NOW - 1_000 * k, level: k, ...fields })),
	});

	it.each([
		[{ taken: "15.01.2027 08:00" }, 'The time in "log_taken"'],
		[{ day: "Jan 15, 2027" }, 'The time in "log_day"'],
		[{ measured_at: "2027-01-10T08:00:00Z" }, 'The time in "log_measured_at"'],
		[{ region: "Europe/Berlin" }, 'The time zone in "log_region"'],
		[{ tz: "AEST" }, 'The time zone in "log_tz"'],
		[{ tank: "north" }, 'The name in "log_tank"'],
	])("warns once of the dropped %j", async (fields, warning) => {
		expect((await deviceAfter([listOf(fields)])).misfits).toEqual([expect.stringContaining(warning)]);
	});

	it("does not warn of a status, or of a field that the recipe uses or skips", async () => {
		const message = listOf({ status: "fine", tank: "north" });
		const used = { rows: { path: "$.log[*]", name_field: "tank" } };
		for (const recipe of [used, { columns: { log_tank: { skip: true } } }])
			expect((await deviceAfter([message], recipe)).misfits).toEqual([]);
	});
});

it.each([{ n: 1 }, { value: 1 }])(
	"reads a record with %j in time proportional to its dropped fields",
	(reading) => {
		const readsFor = (length) => {
			let reads = 0;
			const texts = Object.fromEntries(Array.from({ length }, (_, k) => [`f${k}`, "text"]));
			const get = (record, key) => {
				reads++;
				return record[key];
			};
			const x = new Proxy({ ...reading, ...texts }, { get });
			new JsonReader(emptyMessage(), { sensorId: "s" }).document({ x });
			return reads;
		};
		expect(readsFor(400) / readsFor(40)).toBeLessThan(11);
	},
);

it("warns of a time that cannot be read", async () => {
	const { misfits } = await deviceAfter([{ time: "yesterday", level: 1 }]);
	expect(misfits).toEqual([expect.stringContaining("not a point in time")]);
});

describe("named values", () => {
	const named = (...paths: string[]): object => ({
		values: paths.map((path) => ({ path, value: path.length })),
	});
	const valuesOf = ({ signals }: TestDevice): unknown[] => signals.map(([, id, , , values]) => [id, values]);

	it("get the same signals whether they arrive alone or together", async () => {
		const hub = (update: object): object => ({ updates: [{ timestamp: NOW, ...update }] });
		const device = await deviceAfter([named("keel"), named("galley"), named("keel", "galley")].map(hub));
		expect(valuesOf(device)).toEqual([
			["updates_keel", [4, 4]],
			["updates_galley", [6, 6]],
		]);
	});
});

it.each([
	["VO2/kg", null],
	["price/kWh", null],
	["Weight/kg", "kg"],
	["Rain/mm", "mm"],
])("gives %s the unit %s", async (name, unit) => {
	for (const message of [{ [name]: 41 }, { test: { [name]: 41 } }]) {
		expect((await deviceAfter([message])).signals[0]![3]).toBe(unit);
	}
});
