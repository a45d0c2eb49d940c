import { describe, expect, it } from "vitest";
import { isSkipped, vendorColumn } from "../recipe/apply-vendor.ts";
import { SHELLY } from "../recipe/families/shelly.ts";
import { TASMOTA } from "../recipe/families/tasmota.ts";
import type { ReadOptions } from "../recording/recording.ts";
import { fileOf, readAll } from "../testing/read-all.ts";

const read = async (lines: string[], options?: ReadOptions) =>
	(await readAll([fileOf("export.csv", lines.join("\n"))], options)).signals;

const timed = (head: string, cells: string[]) => [
	`time;${head}`,
	...cells.map((cell, at) => `2024-05-14T10:00:0${at}Z;${cell}`),
];

describe("ambiguous files", () => {
	it.each([
		[
			["2.100", "950", "2.300"],
			[2_100, 950, 2_300],
		],
		[
			["1.250", "2", "3.125"],
			[1.25, 2, 3.125],
		],
	])("get the more continuous reading of %j", async (cells, values) => {
		expect((await read(timed("flow", cells)))[0]!.values).toEqual(values);
	});

	it("get their largest table, wherever it is", async () => {
		const samples = timed("flow", [..."123456789"]);
		const lines = [...timed("marker", ["1"]), "", ...samples, "", ...timed("event", ["2"])];
		expect((await read(lines)).map(({ signal, values }) => `${signal.name} ${values.join("")}`)).toEqual([
			"flow 123456789",
		]);
	});

	it.each([
		["14:30:00", "14:30:00"],
		["00:05:00", "14:05:00"],
	])("that start at 14:00 place a first row of %s at %s", async (first, expected) => {
		const [flow] = await read(["time,flow", `${first},1`], { startMs: Date.parse("2024-05-14T14:00:00Z") });
		expect(flow!.times[0]).toBe(Date.parse(`2024-05-14T${expected}Z`));
	});

	it.each([1_023, 4_095, 99_999])("lose the field limit %d among plausible values", async (code) => {
		expect((await read(timed("spo2", ["95", `${code}`, "96"])))[0]!.values).toEqual([95, Number.NaN, 96]);
	});

	it.each([
		["temp;temp_unit", "70;F", "F"],
		["value;unit", "70;ICU", null],
	])("use only a real unit beside the value in %s", async (head, row, unit) => {
		expect((await read(timed(head, [row, row])))[0]!.signal.unit).toBe(unit);
	});
});

describe("the recipes of vendors", () => {
	it("match names with wildcards and exceptions", () => {
		const names = ["sys", "system", "wifi_ssid", "wifi_rssi", "meter_ts"];
		expect(names.filter((name) => isSkipped(SHELLY.recipes[0], name))).toEqual([
			"sys",
			"wifi_ssid",
			"meter_ts",
		]);
	});

	it("apply a column to a numbered channel", () => {
		expect(vendorColumn(TASMOTA.recipes[1], "SR04_Distance_2")?.unit).toBe("cm");
	});
});
