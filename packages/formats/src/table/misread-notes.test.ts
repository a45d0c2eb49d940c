import { describe, expect, it } from "vitest";
import { openRecordings } from "../open/open-recordings.ts";
import { check } from "../recipe/check.ts";
import { Reading, type ReadOptions } from "../recording/recording.ts";
import { fileOf, NOW, readAll } from "../testing/read-all.ts";

const read = (text: string, options: ReadOptions = {}, name = "a.csv"): ReturnType<typeof readAll> =>
	readAll([fileOf(name, text)], options);

const rows = (row: (k: number) => string, length = 20): string =>
	Array.from({ length }, (_, k) => `${row(k)}\n`).join("");

describe("a table without a header", () => {
	const samples = rows((k) => `${k % 3},0.${k},7.5,2`);
	const rateHz = 100;

	it("is reported, unless the recipe says so", async () => {
		expect((await read(samples, { rateHz })).messages).toContain("no header was found");
		const recipe = { version: 1, rows: { header_line: 0 } } as const;
		expect((await read(samples, { rateHz, recipe })).messages).not.toContain("no header");
	});

	it("names a line among its samples that may be the header", async () => {
		const { messages, signals } = await read(`1,0.5,7.5,2\nstep,left,right,3\n${samples}`, { rateHz });
		expect(messages).toContain("If line 2 is the header");
		expect(signals[0]!.values).toHaveLength(21);
	});

	it("is read if a logger has written a message after an incomplete first line", async () => {
		const { signals } = await read(`0,,,\n1,boot,wifi,ready\n${samples}`, { rateHz });
		expect(signals.at(-1)!.values.at(-1)).toBe(2);
	});

	it("is read if it continues a sensor, whatever its first lines are", async () => {
		const file = fileOf("a.csv", `100,,,\nFrame,1,left,right\n${samples}`);
		const reading = new Reading(NOW, { rateHz });
		reading.stored = new Map([["a_2", { type: "numeric", unit: null }]]);
		const [recording] = await openRecordings([file], { rateHz });
		expect(await Array.fromAsync(recording!.read(reading))).not.toEqual([]);
		expect(reading.notes.map(({ message }) => message).join()).toContain("If line 2 is the header");
	});

	it("is rejected if the numbers above that line are not samples", async () => {
		const text = `Plates,,,\n100,,,\nFrame,1,left,right\n,V,V,V\n${samples}`;
		await expect(read(text, { rateHz })).rejects.toThrow(
			"numbers in line 2, above a possible header in line 3",
		);
		const { signals } = await read(text, { rateHz, recipe: { version: 1, rows: { header_line: 3 } } });
		expect(signals.map(({ signal, values }) => [signal.name, signal.unit, values.length])).toEqual([
			["Frame", null, 20],
			["1", "V", 20],
			["left", "V", 20],
			["right", "V", 20],
		]);
	});
});

describe.each([2, 50])("a file of %i rows", (length) => {
	const minute = (k: number): string => `2024-03-01T10:${String(k).padStart(2, "0")}:00`;

	it("reports a time zone and a date above its table", async () => {
		const text = `Time zone: Asia/Tokyo\nTaken on 3 March 2024\n\ntime_s,level,flow\n${rows((k) => `${k},4,5`, length)}`;
		const { messages } = await read(text);
		expect(messages).toContain("the time zone in line 1 was not used");
		expect(messages).toContain("the date in line 2 was not used");
		expect((await read(text, { zone: "Asia/Tokyo", startMs: 0 })).messages).not.toContain("not used");
	});

	it("reports a second time column, unless it has the same times", async () => {
		const table = (other: (k: number) => string): string =>
			`time,upload_time,level\n${rows((k) => `${minute(k)}Z,${other(k)},4`, length)}`;
		expect((await read(table(() => "2024-04-01T00:00:00Z"))).messages).toContain("not imported: upload_time");
		expect((await read(table(minute))).messages).not.toContain("not imported");
	});

	it("reports the fields of measurements that it does not read", async () => {
		const line = (k: number): string =>
			JSON.stringify({ attribute_id: "level", payload: k, timestamp: minute(k), site: "Tokyo" });
		expect((await read(rows(line, length), {}, "a.ndjson")).messages).toContain("not imported: site");
	});
});

it("takes no unit from a divisor", async () => {
	const text = `time,VO2/kg,dose mg/kg,cost/km,Weight/kg,Speed km/h\n${rows((k) => `${1.7e9 + k},41,2,3,70,9`)}`;
	expect((await read(text)).signals.map(({ signal }) => signal.unit)).toEqual([
		null,
		null,
		null,
		"kg",
		"km/h",
	]);
});

it.each<[Record<string, unknown[]>, string[]]>([
	[{ region: ["Europe/Berlin"] }, ["zone"]],
	[{ day: ["15.01.2024"] }, ["timestamps"]],
	[{ "steps_2024-01-15": [4] }, ["dated_name"]],
	[{ value: [1, 2], path: ["keel", "galley"] }, ["mixed"]],
	[{ value: [1, 2], status: ["ok", "low"], firmware: ["1.2.10", "1.2.10"] }, []],
])("finds a date, zone or name that is stored but not used in %j", (columns, codes) => {
	const signals = Object.entries(columns).map(([name, values]) => ({
		name,
		values,
		times: values.map((_, k) => NOW + k),
	}));
	expect(check(signals, NOW).map(({ code }) => code)).toEqual(codes);
});
