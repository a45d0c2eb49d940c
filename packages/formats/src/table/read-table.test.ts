import { describe, expect, it } from "vitest";
import { fileOf, readAll } from "../testing/read-all.ts";

const ROWS = [
	["2024-05-01 10:00:00", "21.5", "40"],
	["2024-05-01 10:00:30", "1021.25", "41"],
	["2024-05-01 10:01:00", "", "42.125"],
];

const EXPECTED = [
	{ name: "Temp", unit: "°C", times: ["10:00:00", "10:00:30"], values: [21.5, 1_021.25] },
	{ name: "Feuchte", unit: "%", times: ["10:00:00", "10:00:30", "10:01:00"], values: [40, 41, 42.125] },
];

async function read(content: string | Uint8Array, options = {}, pieceSize = 7) {
	const { notes, signals } = await readAll([fileOf("table.csv", content, pieceSize)], options);
	return {
		notes: notes.filter((reason) => reason !== "type_assumed"),
		signals: signals.map(({ signal, times, values }) => ({
			name: signal.name,
			unit: signal.unit,
			times: times.map((time) => new Date(time).toISOString().slice(11, 19)),
			values,
		})),
	};
}

const table = (separator: string, lines = ROWS, head = ["Time", "Temp [°C]", "Feuchte [%]"]) =>
	[head, ...lines].map((cells) => cells.join(separator)).join("\n");
const german = ROWS.map(([time, ...values]) => [
	time!.replace(/^(\d+)-(\d+)-(\d+)/, "$3.$2.$1"),
	...values.map((value) => value.replace("1021", "1.021").replace(/\.(\d+)$/, ",$1")),
]);

function utf16(text: string, isLittle: boolean): Uint8Array {
	const bytes = new Uint8Array(2 + text.length * 2);
	const view = new DataView(bytes.buffer);
	view.setUint16(0, 0xfeff, isLittle);
	for (let at = 0; at < text.length; at++) view.setUint16(2 + at * 2, text.charCodeAt(at), isLittle);
	return bytes;
}

describe("reads the same table in every notation", () => {
	it.each<[string, string | Uint8Array]>([
		["with commas", table(",")],
		["with semicolons", table(";")],
		["with tabs", table("\t")],
		["with Windows line endings", table(",").replaceAll("\n", "\r\n")],
		["with trailing empty lines", `${table(",")}\n\n\n`],
		["with a byte-order mark", `\uFEFF${table(",")}`],
		["as UTF-16LE", utf16(table("\t"), true)],
		["as UTF-16BE", utf16(table("\t"), false)],
		["as Latin-1", Uint8Array.from(table(","), (sign) => sign.charCodeAt(0))],
		["with Excel's sep= directive", `sep=;\n${table(";")}`],
		["below a title", `Greenhouse, north side\n\n${table(",")}`],
		["below comments", `# exported by hand\n${table(",")}`],
		["with units in a separate row", table(";", [["", "°C", "%"], ...ROWS], ["Time", "Temp", "Feuchte"])],
		[
			"with a row of units in brackets",
			table(";", [["-", "[°C]", "[%]"], ...ROWS], ["Time", "Temp", "Feuchte"]),
		],
		["with units in round brackets", table(";", ROWS, ["Time", "Temp (°C)", "Feuchte (%)"])],
		["with every cell in quotes", table(",").replace(/[^,\n]+/g, '"$&"')],
		["in German", table(";", german, ["Zeit", "Temp [°C]", "Feuchte [%]"])],
		[
			"with separate date and time columns",
			table(
				";",
				ROWS.map(([time, ...values]) => [...time!.split(" "), ...values]),
				["Date", "Time", "Temp [°C]", "Feuchte [%]"],
			),
		],
		["with full-width digits", table(",").replace("21.5", "２１．５")],
		["with separators at the end of lines", table(";").replaceAll("\n", ";\n")],
	])("%s", async (_, content) => {
		expect(await read(content)).toEqual({ notes: ["zone_assumed"], signals: EXPECTED });
	});
});

describe("times", () => {
	const one = async (cells: readonly string[], title = "time", options = {}) => {
		const { signals } = await readAll(
			[fileOf("t.csv", [`${title},x`, ...cells.map((cell, row) => `${cell},${row}.5`)].join("\n"))],
			options,
		);
		return signals[0]!.times;
	};
	const AT = Date.UTC(2024, 0, 13, 10);

	it.each([
		["s since 1970", ["1705140000", "1705140001"]],
		["ms since 1970", ["1705140000000", "1705140001000"]],
		["µs since 1970", ["1705140000000000", "1705140001000000"]],
		["ISO 8601 with a zone", ["2024-01-13T12:00:00+02:00", "2024-01-13T12:00:01+02:00"]],
		["months by name", ["13 Jan 2024 10:00:00", "13 Jan 2024 10:00:01"]],
		["days first", ["13/01/2024 10:00:00", "13/01/2024 10:00:01"]],
		["months first", ["01/13/2024 10:00:00 AM", "01/13/2024 10:00:01 AM"]],
		["spreadsheet serial dates", ["45304.4166666667", "45304.4166782407"]],
	])("as %s", async (_, cells) => {
		const times = await one(cells);
		expect(times.map((time) => Math.round(time))).toEqual([AT, AT + 1_000]);
	});

	it("without a zone use the chosen zone, across daylight saving changes", async () => {
		const cells = ["2024-03-31 01:59:59", "2024-03-31 03:00:00", "2024-10-27 03:00:00"];
		const times = await one(cells, "time", { zone: "Europe/Berlin" });
		expect(times.map((time) => new Date(time).toISOString())).toEqual([
			"2024-03-31T00:59:59.000Z",
			"2024-03-31T01:00:00.000Z",
			"2024-10-27T02:00:00.000Z",
		]);
	});

	it("that are relative count from the start time, also past midnight", async () => {
		const startMs = Date.UTC(2025, 0, 1);
		expect(await one(["0", "0.004", "0.008"], "seconds", { startMs })).toEqual([
			startMs,
			startMs + 4,
			startMs + 8,
		]);
		expect(await one(["23:59:59", "00:00:00"], "time", { startMs })).toEqual([
			startMs + 86_399_000,
			startMs + 86_400_000,
		]);
	});

	it("that several samples share are spread over their second", async () => {
		const cells = ["10:00:00", "10:00:00", "10:00:00", "10:00:00", "10:00:01"].map(
			(clock) => `2024-01-13 ${clock}`,
		);
		expect(await one(cells)).toEqual([AT, AT + 250, AT + 500, AT + 750, AT + 1_000]);
	});

	it("come from the rate where a table has none", async () => {
		const { signals } = await readAll([fileOf("a.csv", "ecg\n0.5\n0.25\n")], { rateHz: 250, startMs: 0 });
		expect(signals[0]).toMatchObject({
			signal: { name: "ecg", rateHz: 250 },
			times: [0, 4],
			values: [0.5, 0.25],
		});
	});
});

describe("rejects ambiguous or incomplete tables and gives the reason", () => {
	it.each([
		[
			"an ambiguous day and month",
			"time,x\n01/02/2024 10:00,1.5\n02/02/2024 10:00,1.5\n",
			/ambiguous date 01\/02\/2024.*day or the month/,
		],
		[
			"a comma that may separate thousands or decimals",
			"time;x\n2024-01-01 10:00;1,234\n2024-01-01 10:01;2,345\n",
			/1,234.*thousands or a decimal separator/,
		],
		["no time and no rate", "ecg,emg\n0.5,1\n0.25,2\n", /no time column.*samples per second/],
		["no numbers", "name,city\nAnn,Bern\n", /no row of numbers/],
		["an empty file", "\n\n", /no text/],
	])("%s", async (_, text, message) => {
		await expect(read(text)).rejects.toThrow(message);
	});

	it("unless an option resolves the ambiguity", async () => {
		const text = "time,x\n01/02/2024 10:00,1.5\n";
		for (const [dateOrder, month] of [
			["day", 1],
			["month", 0],
		] as const) {
			const { signals } = await readAll([fileOf("a.csv", text)], { dateOrder });
			expect(new Date(signals[0]!.times[0]!).getUTCMonth()).toBe(month);
		}
	});
});

it("skips individual non-numeric cells and adds a note", async () => {
	const { notes, signals } = await read(
		`time,x\n${Array.from({ length: 1_500 }, (_, k) => `${1.7e9 + k},${k === 1_200 ? "oops" : k}`).join("\n")}`,
		{},
		4_096,
	);
	expect(signals[0]!.values).toHaveLength(1_499);
	expect(notes).toEqual(["value_unreadable"]);
});

it("combines latitude and longitude into a position, and splits a long table into one signal per name", async () => {
	const track = await readAll([fileOf("a.csv", "time,lat,lon,hr\n1700000000,47.5,8.5,60\n")]);
	expect(track.signals.map(({ signal, values }) => [signal.type ?? signal.name, values])).toEqual([
		["hr", [60]],
		["geolocation", [47.5, 8.5]],
	]);
	const long = await readAll([
		fileOf(
			"b.csv",
			"timestamp,signal,value,unit\n1700000000,hr,60,bpm\n1700000000,state,on,\n1700000001,hr,61,bpm\n",
		),
	]);
	expect(long.signals.map(({ signal, values }) => [signal.name, signal.unit, values])).toEqual([
		["hr", "bpm", [60, 61]],
		["state", null, ["on"]],
	]);
});

it("recognises the electrodes of a Muse", async () => {
	const text =
		"TimeStamp,Delta_TP9,RAW_TP9,RAW_AF7,Elements\n2019-01-01 12:00:00.004,0.5,801.2,799.1,\n2019-01-01 12:00:00.008,,802.4,798.3,/muse/elements/blink\n";
	const { signals } = await readAll([fileOf("mindMonitor.csv", text)]);
	expect(signals.map(({ signal, values }) => [signal.name, signal.type, signal.unit, values])).toEqual([
		["Delta_TP9", undefined, null, [0.5]],
		["TP9", "eeg", "µV", [801.2, 802.4]],
		["AF7", "eeg", "µV", [799.1, 798.3]],
		["Elements", undefined, null, ["/muse/elements/blink"]],
	]);
});

it("reads multi-line text cells, and a numeric column with a few invalid cells", async () => {
	const rows = [
		'10:00,"first\nline",1',
		"10:01, second,about 2",
		"10:02,third,3",
		"10:03,fourth,#DIV/0!",
		"10:04,fifth,5",
		"10:05,,6",
		"10:06,,7",
		"10:07,,8",
	];
	const { notes, signals } = await read(
		`time,what,x\n${rows.map((row) => `2024-01-01 ${row}`).join("\n")}\n`,
	);
	expect(signals.map(({ values }) => values)).toEqual([
		["first\nline", "second", "third", "fourth", "fifth"],
		[1, 3, 5, 6, 7, 8],
	]);
	expect(notes).toEqual(["zone_assumed", "value_unreadable", "value_unreadable"]);
});

it("skips a summary row and adds a note", async () => {
	expect(await read(`${table(",")}\nTotal,1042.75,123.125`)).toEqual({
		notes: ["zone_assumed", "left_out"],
		signals: EXPECTED,
	});
});
