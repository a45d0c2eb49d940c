import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type BoardOutput, BoardReader } from "./board-reader.ts";
import { BOARD_LIMITS } from "./limits.ts";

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

describe("lines", () => {
	it.each([
		[
			"labels and units",
			"",
			(n) => `Soil: ${n} %  Air: 2${n}.5 C`,
			{ "Soil (%)": [0, 1, 2], "Air (°C)": [20.5, 21.5, 22.5] },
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

	it("returns printable text and ascending times for any bytes, however they are divided", () => {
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
		fc.assert(property, { numRuns: Number(process.env.PROPERTY_RUNS ?? 200) });
	});
});
