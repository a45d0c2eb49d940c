import { describe, expect, it } from "vitest";
import { fileOf, readAll } from "../testing/read-all.ts";

const T = 1_700_000_000;
const COUNT = [...Array(30).keys()];

async function read(text, options = {}) {
	const result = await readAll([fileOf("export", text, 1_000)], options);
	const summary = result.signals.map(({ signal: { device, name, unit }, times, values }) =>
		[device?.name, name, unit, times.length, times[0] / 1_000 - T, values.at(-1)].join(" ").trim(),
	);
	return { ...result, summary };
}

describe("a file of line protocol", () => {
	it("may be an export of InfluxDB 1", async () => {
		const points = COUNT.map((at) => `tank,site=north depth_cm=${at},fill\\ state="half full" ${T + at}`);
		const text = ["# DDL", "CREATE DATABASE farm WITH NAME autogen", "# DML", "", ...points].join("\r\n");
		const { formats, notes, summary } = await read(text);
		expect(formats).toEqual(["InfluxDB line protocol"]);
		expect(summary).toEqual(["tank_north_depth_cm cm 30 0 29", "tank_north_fill_state  30 0 half full"]);
		expect(notes).not.toContain("value_unreadable");
	});

	it("may have more samples than a block", async () => {
		const points = Array.from({ length: 5_000 }, (_, at) => `pump load=${at} ${T + at}000000000`);
		expect((await read(points.join("\n"))).summary).toEqual(["pump_load  5000 0 4999"]);
	});

	it("reports the lines and fields that it omits", async () => {
		const points = COUNT.map((at) => `pump load=${at},api_key="k",dob="1990-01-01" ${T + at}`);
		const { messages, summary } = await read(
			[...points, "pump load=1", "pump load=", `pump load="x" ${T + 99}`].join("\n"),
		);
		expect(summary).toEqual(["pump_load  30 0 29"]);
		expect(messages).toContain('line 31: "pump load=1" has no valid time');
		expect(messages).toContain("not imported: dob, api_key.");
		expect(messages).toContain('values of "pump_load" that are not numbers in its unit');
	});

	it("uses a recipe's columns and time unit", async () => {
		const recipe = { version: 1, time: { unit: "ms" }, columns: { pump_load: { factor: 0.5 } } };
		const { signals } = await read(`pump load=4 ${T}`, { recipe });
		expect(signals).toMatchObject([{ times: [T], values: [2] }]);
	});

	it("stays a log if it has no timestamps", async () => {
		const { formats } = await read(COUNT.map((at) => `room temp=${at},hum=40`).join("\n"), { rateHz: 1 });
		expect(formats).toEqual(["Log"]);
	});

	it("is rejected if it has too many signals", async () => {
		const points = Array.from({ length: 4_097 }, (_, at) => `m,id=${at} a=1 ${T}`);
		await expect(read(points.join("\n"))).rejects.toThrow("more than 4096 signals");
	});
});

describe("a SenML file", () => {
	const readPack = (pack, options) => read(JSON.stringify(pack), options);

	it("counts relative times from the start", async () => {
		const pack = [{ bv: 10, n: "a", t: -5, v: 1 }];
		expect((await readPack(pack)).notes).toContain("start_assumed");
		expect((await readPack(pack, { startMs: T * 1_000 })).summary).toEqual(["a  1 -5 11"]);
	});

	it("rounds times to milliseconds, unless that would merge samples", async () => {
		const timesOf = async (offsets: number[]) => {
			const { signals } = await readPack(offsets.map((t) => ({ bt: T, n: "a", t, v: 1 })));
			return Array.from(signals[0]!.times, (time) => time - T * 1_000);
		};
		expect(await timesOf([0.00075, 1.00025])).toEqual([1, 1_000]);
		expect(await timesOf([0.00075, 0.00125])).toEqual([0.75, 1.25]);
	});

	it("converts a later unit, or keeps it apart and reports it", async () => {
		const pack = ["V", "mV", "kg"].map((u, t) => ({ bt: T, n: "a", t, u, v: 500 }));
		const { messages, summary } = await readPack(pack);
		expect(summary).toEqual(["a V 2 0 0.5", "a in kg kg 1 2 500"]);
		expect(messages).toContain("kg");
	});

	it("separates names that a table would mix", async () => {
		const pack = COUNT.map((at) => ({ n: at < 20 ? "a" : "b", u: "V", t: T + at, v: at }));
		expect((await readPack(pack)).summary).toEqual(["a V 20 0 19", "b V 10 20 29"]);
	});

	it("stays a table if releases have read it correctly", async () => {
		const records = (n) => COUNT.map((at) => ({ n, t: T + at, v: at }));
		expect((await readPack(records("a"))).summary).toEqual(["n  30 0 a", "v  30 0 29"]);
		const both = [...records("a"), ...records("b")].sort((a, b) => a.t - b.t);
		expect((await readPack(both)).summary).toContain("export b v  30 0 29");
	});
});
