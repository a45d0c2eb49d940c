import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type BoardOutput, BoardReader } from "./board-reader.ts";
import { BOARD_LIMITS } from "./index.ts";

const T0 = Date.UTC(2026, 0, 1);
const encode = (text: string) => new TextEncoder().encode(text);
const lines = (count: number, print: (n: number) => string) =>
	Array.from({ length: count }, (_, n) => `${print(n)}\r\n`);

/** Reads chunks that arrive `stepMs` apart, and ends the input. */
function read(chunks: readonly (string | Uint8Array)[], stepMs = 500, reader = new BoardReader()) {
	const outputs: BoardOutput[] = [];
	for (const [n, chunk] of chunks.entries()) {
		const now = T0 + n * stepMs;
		outputs.push(reader.read(typeof chunk === "string" ? encode(chunk) : chunk, now), reader.advance(now));
	}
	outputs.push(reader.interrupt(T0 + chunks.length * stepMs));
	const samples = outputs.flatMap((output) => output.samples);
	const samplesOf = (field: string) => samples.filter((sample) => sample.field === field);
	const signals = reader.signals.map(({ field, name, unit }) => [
		unit ? `${name} (${unit})` : name,
		samplesOf(field).map(({ value }) => value),
	]);
	return {
		reader,
		signals: Object.fromEntries(signals),
		timesOf: (field: string) => samplesOf(field).map(({ timeMs }) => timeMs),
		lines: outputs.flatMap((output) => output.lines),
		problems: outputs.flatMap((output) => output.problems.map(({ code }) => code)),
	};
}

const stepsOf = (times: number[]) => times.slice(1).map((time, n) => time - times[n]!);

it("returns each number on arrival, as its later sample has it", () => {
	const reader = new BoardReader();
	reader.useRecipe({ version: 1, columns: { A0: { pattern: "A0 #", factor: 0.5 } } });
	const outputs = lines(100, (n) => `A0:${n}`).map((line, n) => reader.read(encode(line), T0 + 20 * n));
	expect(outputs.at(-1)).toMatchObject({ arrivals: [{ field: "A0", value: 49.5 }], samples: [] });
	const { samples } = reader.interrupt(T0 + 2_000);
	expect(outputs.flatMap(({ arrivals }) => arrivals.map(({ value }) => value))).toEqual(
		samples.map(({ value }) => value),
	);
});

it("returns the report of a command without the usual wait, and keeps its times in order", () => {
	const reader = new BoardReader();
	const print = (n: number, led: number) =>
		reader.read(encode(`LED: ${led}  Light: ${n}\n`), T0 + 20 * n).samples;
	for (let n = 0; n < 100; n++) print(n, 0);
	const earlier = reader.advance(T0 + 2_000).samples.filter(({ field }) => field === "LED");
	reader.expect("LED", 1);
	expect(print(100, 0)).toEqual([]);
	const report = print(101, 1).filter(({ field }) => field === "LED");
	expect(report.at(-1)?.value).toBe(1);
	expect(new Set(stepsOf([...earlier, ...report].map(({ timeMs }) => Math.round(timeMs))))).toEqual(
		new Set([20]),
	);
	expect(print(102, 1)).toEqual([]);
});

describe("lines", () => {
	it.each([
		[
			"labels and units",
			"",
			(n) => `Soil: ${n} %  Air: 2${n}.5 C`,
			{ "Soil (%)": [0, 1, 2], "Air (°C)": [20.5, 21.5, 22.5] },
		],
		[
			"a percentage that only a logger's tag names",
			"",
			(n) => `I (${n}0) env: T: 2${n}.5 C\r\nI (${n}5) batt: 8${n}%`,
			{ "T (°C)": [20.5, 21.5, 22.5], "batt (%)": [80, 81, 82] },
		],
		["a bare number", "", (n) => `51${n}`, { Value: [510, 511, 512] }],
		["a table", "step,load (kg)", (n) => `${n},7.${n}`, { step: [0, 1, 2], "load (kg)": [7, 7.1, 7.2] }],
		["JSON", "", (n) => `{"level": ${n}, "door": ${n > 0}}`, { level: [0, 1, 2], door: [0, 1, 1] }],
		[
			"numbered channels",
			"",
			(n) => `Probe 1: ${n}\tProbe 2: -${n + 1}`,
			{ "Probe 1": [0, 1, 2], "Probe 2": [-1, -2, -3] },
		],
		["a failed reading", "", (n) => `depth=${n === 1 ? "nan" : n}`, { depth: [0, null, 2] }],
	] as [string, string, (n: number) => string, object][])(
		"reads %s, including the values before the decision",
		(_, header, print, expected) => {
			expect(read(["7.5\r\n", `${header}\r\n`, ...lines(3, print)]).signals).toEqual(expected);
		},
	);

	it("shows the cut first line, boot text and remarks, and stores none of their numbers", () => {
		const boot = ["Firmware 2.1 starts\r\n", "Range set to 8 G\r\n"];
		const readings = lines(10, (n) => `level: ${n}`);
		const result = read(["vel: 99\r\n", ...boot, ...readings, ...boot, ...readings]);
		expect(Object.keys(result.signals)).toEqual(["level"]);
		expect(result.signals.level).toHaveLength(20);
		expect(result.lines).toContainEqual({ text: "Range set to 8 G", isMessage: true });
	});

	it("reads a unit before an equals sign as the next label", () => {
		const { signals } = read(["\n", ...lines(3, (n) => `Knots=${n} m/s=1${n} km/h=2${n}`)]);
		expect(Object.values(signals)).toEqual([
			[0, 1, 2],
			[10, 11, 12],
			[20, 21, 22],
		]);
		expect(Object.keys(signals).map((name) => name.split(" ")[0])).toEqual(["Knots", "m/s", "km/h"]);
	});

	it("keeps equal labels apart under underlined headings", () => {
		const block = (title: string, value: number) => `${title}\n-------\nDust: ${value}\n-------\n`;
		const { signals } = read(["\n", ...lines(4, (n) => block("Indoors", n) + block("Outdoors", 10 + n))]);
		expect(signals).toEqual({ "Indoors Dust": [0, 1, 2, 3], "Outdoors Dust": [10, 11, 12, 13] });
	});

	it("finds every constant of a long line with its third value", () => {
		const { signals } = read(["\n", ...lines(3, (n) => `a=${n} b=1 c=2 d=3 e=4 f=5 j=6`)]);
		expect(Object.keys(signals)).toHaveLength(7);
	});

	it("reads NMEA only with a valid checksum", () => {
		const sentence = (body: string) =>
			`$${body}*${encode(body)
				.reduce((sum, byte) => sum ^ byte)
				.toString(16)
				.toUpperCase()
				.padStart(2, "0")}`;
		const fix = (n: number) =>
			sentence(`GPGGA,10150${n},4730.000,N,00815.000,W,1,09,0.8,41${n}.0,M,47.0,M,,`);
		const { signals } = read([...lines(3, fix), `${fix(3).replace("413", "999")}\r\n`]);
		expect(signals["Altitude (m)"]).toEqual([410, 411, 412]);
		expect(signals.Position[0]).toMatchObject({ latitude: 47.5, longitude: -8.25 });
	});

	it("continues a stored recipe from the first whole line, with the owner's corrections", () => {
		const { recipe } = read(["\n", ...lines(3, (n) => `raw: ${n} spare: ${n}`)]).reader;
		const { raw, spare } = recipe.columns!;
		const reader = new BoardReader();
		reader.useRecipe({
			...recipe,
			columns: { raw: { ...raw, name: "Weight", factor: 2 }, spare: { ...spare, skip: true } },
		});
		expect(read(["\n", "raw: 21 spare: 1\n"], 500, reader).signals).toEqual({ Weight: [42], spare: [] });
	});
});

const upTo = (count: number, from = 0) => Array.from({ length: count }, (_, n) => from + n);
const signalsOf = (print: (n: number) => string, count = 8, stepMs = 500) =>
	read(["\n", ...lines(count, print)], stepMs).signals;

describe("the text before a value", () => {
	it.each([
		["a word in a row", (n) => `${n},LEFT,1${n}\n${n},RIGHT,2${n}`],
		["a word between labels", (n) => `t=${n} side=left x=0 y=1${n}\nt=${n} side=right x=0 y=2${n}`],
		[
			"an ID, in any order",
			(n) => [`id=4 temp=1${n}`, `id=9 temp=2${n}`][n % 3 ? "slice" : "reverse"]().join("\n"),
		],
		["a channel", (n) => `channel 0, level 1${n}\nchannel 1, level 2${n}`],
		["a number as the label", (n) => `1: 1${n}\n2: 2${n}`],
		["a word after the value", (n) => `Temp: 1${n} (north)\nTemp: 2${n} (south)`],
		["a pause after each round", (n) => `Temp: 1${n}\nTemp: 2${n}`],
		["two units in each round", (n) => `Temp: 1${n} C\nTemp: 2${n} F`],
		["a register", (n) => `1.8.1(0001${n}*kWh)\n0.9.1(101500120000)\n1.8.2(0002${n}*kWh)`],
	] as [string, (n: number) => string][])("keeps two sources apart by %s", (_, print) => {
		expect(Object.values(signalsOf(print))).toEqual(expect.arrayContaining([upTo(8, 10), upTo(8, 20)]));
	});

	it.each([
		["a logger's level", (n) => `[${n % 3 ? "INFO" : "WARN"}] level: ${n}`],
		["a state", (n) => `Lamp ${n % 2 ? "on" : "off"}\nlevel: ${n}`],
		["a message in every third round", (n) => `level: ${n}${n % 3 ? "" : "\nUploading"}`],
		["a slower reading", (n) => `level: ${n}${n % 2 ? "" : `\nother: ${n}`}`],
		["a counter as the ID", (n) => `id=${n} level=${n}`],
	] as [string, (n: number) => string][])("is one source in spite of %s", (_, print) => {
		expect(signalsOf(print, 12).level).toEqual(upTo(12));
	});

	it("stores no value in another source's signal if one is missing, or if a connection starts within a round", () => {
		const round = (n: number) => `North\nTemp: 1${n}\nSouth\nTemp: 2${n}`;
		const reader = new BoardReader();
		reader.useRecipe(read(["\n", ...lines(4, round)]).reader.recipe);
		const chunks = ["uth\nTemp: 20\n", "North\nFailed\nSouth\nTemp: 21\n", `${round(2)}\n`];
		expect(read(chunks, 500, reader).signals).toEqual({ "Temp North": [12], "Temp South": [21, 22] });
	});

	it.each([
		["I (5) tank: level: 7 cm", "level # cm"],
		["[INFO] level: 7", "INFO] level #"],
		["a:1,b:7", "a … b #"],
		["1,OK,LEFT,7", "#4/4"],
		["Node 3\nlevel: 7", "level #"],
		[">level:1500:7§V", "level # V"],
	])("continues the signal that a recipe has for %j under fewer or other words", (line, pattern) => {
		const reader = new BoardReader();
		reader.useRecipe({ version: 1, columns: { Mine: { pattern, factor: 2 } } });
		expect(read([`\n${line}\n`], 500, reader).signals).toEqual({ Mine: [14] });
	});
});

describe("numbers", () => {
	it("are converted to the first unit of their words, also in a later connection", () => {
		const first = read(["\n", ...["5 mV", "2 V", "7 mV", "30 uV"].map((reading) => `CH1: ${reading}\n`)]);
		expect(first.signals).toEqual({ "CH1 (mV)": [5, 2_000, 7, 0.03] });
		const reader = new BoardReader();
		reader.useRecipe(first.reader.recipe);
		expect(read(["\nCH1: 1 V\n"], 500, reader).signals).toEqual({ "CH1 (mV)": [1_000] });
	});

	it.each([
		[
			["-   1.5 g", "    2.5 g", "+   3.5 g"],
			[-1.5, 2.5, 3.5],
		],
		[
			["N    -   1.5 g", "N    +   2.5 g", "N        3.5 g"],
			[-1.5, 2.5, 3.5],
		],
		[
			["Net   1.5", "Net - 2.5", "Net −3.5"],
			[1.5, -2.5, -3.5],
		],
		[
			["Temp - 1.5", "Temp - -2.5", "Temp - 3.5"],
			[1.5, -2.5, 3.5],
		],
		[
			["12:00:01 - 1.5", "12:00:02 - 2.5", "12:00:03 - 3.5"],
			[1.5, 2.5, 3.5],
		],
		[
			["1.25-1.50", "1.25-2.50", "1.25 3.50"],
			[-1.5, -2.5, 3.5],
		],
		[
			["512:7:300", "12:30:45", "1:2:3"],
			[300, 45, 3],
		],
	])("keep their meaning in %j", (printed, values) => {
		expect(Object.values(signalsOf((n) => printed[n]!, 3)).at(-1)).toEqual(values);
	});

	it("are not found in a clock or a dump", () => {
		expect(
			signalsOf((n) => `Time: 10:15:0${n}\n3C\t02\t0${n}\t0C\t11\nData = 1 5${n} 4B 7F 10  CRC=12`),
		).toEqual({});
	});
});

describe("the plotters' formats", () => {
	it("identifies a part of the Serial Plotter by its label alone", () => {
		const print = (n: number) => [`a:${n},b:1${n}`, `b:1${n}\ta:${n}`, `c:0 a:${n} b:1${n}`][n % 3]!;
		expect(signalsOf(print, 9)).toEqual({ a: upTo(9), b: upTo(9, 10), c: [0, 0, 0] });
		expect(signalsOf((n) => `1:${n} 2:1${n}`)).toEqual({ "Value 1": upTo(8), "Value 2": upTo(8, 10) });
	});

	it.each(["Trace 1:\tTrace 2:", "Trace 1: Trace 2:", "Trace 1\tTrace 2"])(
		"takes the labels from %j",
		(header) => {
			const { signals } = read(["\n", `${header}\n`, ...lines(4, (n) => `${n} 1${n}`)]);
			expect(signals).toEqual({ "Trace 1": upTo(4), "Trace 2": upTo(4, 10) });
		},
	);

	it("reads Teleplot's points, pairs and units, and skips its texts and shapes", () => {
		const others = ">mode:12:5|t\n>3D|box:S:cube:P:1:2:3\n>:Step 4\n>1627551892437:Step 4";
		const print = (n: number) =>
			`>flow:${20 * n}:${2 * n};${20 * n + 10}:${2 * n + 1}§drops|np\n>path:${n}:1${n}|xy\n${others}`;
		const { signals, timesOf } = read(["\n", ...lines(4, print)], 20);
		expect(signals).toEqual({ "flow (drops)": upTo(8), "path X": upTo(4), "path Y": upTo(4, 10) });
		expect(stepsOf(timesOf("flow"))).toEqual(Array(7).fill(10));
	});

	it("stores Teleplot's dates as they are", () => {
		const dates = upTo(3, T0 - 86_400_000);
		const { timesOf } = read(["\n", ...lines(3, (n) => `>a:${dates[n]}:${n}\n>path:1:2:${dates[n]}|xy`)]);
		expect([timesOf("a"), timesOf("path Y")]).toEqual([dates, dates]);
	});

	it("finds NMEA after a prefix", () => {
		expect(signalsOf((n) => `[${1_000 * n + 500}] GPS: $HEHDT,12.5,T*19`, 3)).toEqual({
			"Heading (°)": [12.5, 12.5, 12.5],
		});
	});
});

it.each([
	["after a pause", (noise, text) => [noise, text], (n) => `${n}.00`],
	["without a pause", (noise, text) => [Uint8Array.of(...noise, ...encode(text))], (n) => `Level: ${n}`],
])("keeps a reading that follows a boot loader's noise %s", (_, chunksOf, print) => {
	const noise = Uint8Array.from({ length: 70 }, (_, n) => (n % 3 === 0 ? 0x6c : 0xfc));
	const { problems, signals } = read(
		lines(4, print).flatMap((text) => chunksOf(noise, text)),
		300,
	);
	expect(Object.values(signals)).toEqual([upTo(4)]);
	expect(problems).toEqual([]);
});

describe("times", () => {
	it("spreads the bursts of a board that prints at 200 Hz", () => {
		const bursts = Array.from({ length: 250 }, (_, burst) => lines(8, (n) => `a: ${8 * burst + n}`).join(""));
		const { reader, timesOf } = read(["\n", ...bursts], 40);
		expect(reader.signals[0]!.rateHz).toBe(200);
		expect(timesOf("a")).toHaveLength(2_000);
		for (const stepMs of stepsOf(timesOf("a"))) expect(stepMs).toBeCloseTo(5, 0);
	});

	it("follows the board's own milliseconds, also across a reset", () => {
		const print = (n: number) => `ms: ${100 * (n % 20) + (n % 2)} a: ${n}`;
		const reader = new BoardReader();
		reader.useRecipe({
			...read(["\n", ...lines(3, print)]).reader.recipe,
			time: { fields: ["ms"], unit: "ms" },
		});
		const steps = stepsOf(read(["\n", ...lines(40, print)], 100, reader).timesOf("a"));
		expect(steps.slice(0, 4)).toEqual([101, 99, 101, 99]);
		for (const stepMs of steps) expect(Math.abs(stepMs - 100)).toBeLessThan(3);
	});
});

describe("bad input", () => {
	const noise = Uint8Array.from({ length: 300 }, (_, n) => (n * 151) % 256);

	it("names binary data, or the baud rate if there is one", () => {
		expect(read([noise])).toMatchObject({ problems: ["binary_data"], signals: {} });
		expect(read([noise], 500, new BoardReader({ baudRate: () => 9_600 })).problems).toEqual([
			"wrong_baud_rate",
		]);
	});

	it("skips an endless line, and reads the lines after it", () => {
		const { problems, signals } = read(["\n", "1 ".repeat(500_000), "\n", ...lines(3, (n) => `a: ${n}`)]);
		expect(problems).toEqual(["long_line"]);
		expect(signals).toEqual({ a: [0, 1, 2] });
	});

	it("limits the labels and the signals", () => {
		const word = (n: number) => `w${String(n).replace(/\d/g, (digit) => "abcdefghij"[Number(digit)]!)}`;
		expect(read(lines(BOARD_LIMITS.labels + 9, (n) => `${word(n)}: 1`)).problems).toEqual([
			"too_many_labels",
		]);
		const many = read(lines(4 * 220, (n) => `${word(n % 220)}: ${n}`));
		expect(many.problems).toEqual(["too_many_signals"]);
		expect(many.reader.signals).toHaveLength(BOARD_LIMITS.signals);
	});

	it("returns printable text and ascending times for any bytes, however they are divided", async () => {
		const piece = fc.oneof(
			fc
				.constantFrom(
					"\n",
					"\r\n",
					"a: ",
					"b=",
					"1",
					"2.5",
					"-7",
					" °C",
					",",
					"\t",
					"{",
					'"x":',
					"}",
					"\x1b[2J",
					"\x1b]0;t\x07",
					"\u202e",
				)
				.map(encode),
			fc.uint8Array({ maxLength: 3 }),
		);
		const property = fc.property(
			fc.array(piece, { maxLength: 300, size: "max" }),
			fc.integer({ min: 1, max: 9 }),
			(pieces, size) => {
				const bytes = Uint8Array.from(pieces.flatMap((each) => [...each]));
				const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, n) =>
					bytes.subarray(n * size, (n + 1) * size),
				);
				const [whole, divided] = [read([bytes], 0), read(chunks, 0)];
				expect([divided.lines, divided.signals]).toEqual([whole.lines, whole.signals]);
				const texts = [...whole.lines.map(({ text }) => text), ...Object.keys(whole.signals)];
				expect(texts.join().replaceAll("\t", "")).not.toMatch(/[\p{Cc}\p{Bidi_Control}]/u);
				for (const { field } of whole.reader.signals)
					expect(Math.min(...stepsOf(whole.timesOf(field)))).toBeGreaterThan(0);
			},
		);
		await fc.assert(property, { numRuns: Number(process.env.PROPERTY_RUNS ?? 200) });
	});
});
