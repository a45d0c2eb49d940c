import { openRecordings, Reading } from "@sensocto/formats";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { BoardReader } from "./board-reader.ts";

const T0 = Date.UTC(2026, 0, 1);
const ROUNDS = 9;
const MAX_FIELDS = 4;
const MAX_SOURCES = 3;
const RUNS = { numRuns: Number(process.env.PROPERTY_RUNS ?? 150) };

const NAMES = ["Indoor", "Outdoor", "Cellar"];
const LABELS = [
	["Temp", "Level", "Flow", "Load"],
	["A0", "A1", "A2", "A3"],
	["a", "b", "c", "d"],
	["Pin 1", "Pin 2", "Pin 3", "Pin 4"],
];

/** A number as a sketch may print it. Small integers look like times and bytes. */
const printedNumber = fc.oneof(
	fc.nat(59).map(String),
	fc.integer({ min: -99_999, max: 99_999 }).map(String),
	fc.integer({ min: -99_999, max: 99_999 }).map((count) => (count / 100).toFixed(2)),
	fc.integer({ min: -99, max: 99 }).map((count) => (count / 100).toFixed(2).replace("0.", ".")),
	fc
		.tuple(fc.integer({ min: -999, max: 999 }), fc.constantFrom("e-3", "E+2", "e4", "E2"))
		.map(([count, power]) => `${(count / 100).toFixed(2)}${power}`),
);

const PADDINGS = {
	none: (text: string) => text,
	right: (text: string) => text.padStart(9),
	signFirst: (text: string) => (text.startsWith("-") ? `-${text.slice(1).padStart(9)}` : text.padStart(10)),
};

const layout = fc.record({
	style: fc.constantFrom("one line", "own lines", "row", "plotter", "Teleplot", "JSON", "registers"),
	labels: fc.constantFrom(...LABELS),
	fields: fc.integer({ min: 1, max: MAX_FIELDS }),
	assignment: fc.constantFrom(":", ": ", " = ", "="),
	separator: fc.constantFrom(",", ", ", "\t", " | ", "; "),
	unit: fc.constantFrom("", " mV", "%", " °C"),
	padding: fc.constantFrom(...Object.keys(PADDINGS)),
	sources: fc.integer({ min: 1, max: MAX_SOURCES }),
	source: fc.constantFrom("title", "heading", "address", "number", "ID", "log tag", "place"),
	lineEnd: fc.constantFrom("\n", "\r\n"),
});

type Layout = typeof layout extends fc.Arbitrary<infer Value> ? Value : never;

/** Returns the lines with the values of one source. */
function linesOf(
	{ assignment, labels, padding, separator, style, unit }: Layout,
	values: string[],
): string[] {
	const padded = values.map((value) => PADDINGS[padding](value) + unit);
	const labelled = padded.map((value, at) => labels[at] + assignment + value);
	const decimals = values.map((value) => Number(value).toFixed(5));
	if (style === "one line") return [labelled.join(separator)];
	if (style === "own lines") return labelled;
	if (style === "row") return [padded.join(separator)];
	if (style === "plotter") return [values.map((value, at) => `${labels[at]}:${value}`).join(" ")];
	if (style === "Teleplot") return values.map((value, at) => `>${labels[at]}:${value}`);
	if (style === "registers") return decimals.map((value, at) => `1-0:1.8.${at}(${value}*kWh)`);
	return [JSON.stringify(Object.fromEntries(values.map((value, at) => [labels[at], Number(value)])))];
}

/** Adds what distinguishes one source from the others. */
function fromSource(kind: Layout["source"], at: number, lines: string[], uptime: number): string[] {
	if (kind === "title") return [NAMES[at]!, ...lines];
	if (kind === "heading") return [`${NAMES[at]}:`, ...lines];
	if (kind === "address") return [`Address = 28 F${at} 4C 0 7 0 0 1B`, ...lines];
	if (kind === "number") return [`Sensor ${at + 1}`, ...lines];
	if (kind === "ID") return [`Node ${at + 1}`, ...lines];
	if (kind === "log tag") return lines.map((line) => `I (${uptime}) ${NAMES[at]}: ${line}`);
	return at === 0 ? ["-----", ...lines] : lines;
}

/** The text of each round, and the values that each signal must have. */
const output = fc
	.tuple(
		layout,
		fc.array(printedNumber, {
			minLength: ROUNDS * MAX_FIELDS * MAX_SOURCES,
			maxLength: ROUNDS * MAX_FIELDS * MAX_SOURCES,
		}),
	)
	.map(([chosen, numbers]) => {
		// These formats name each signal themselves.
		const sources = ["Teleplot", "registers"].includes(chosen.style) ? 1 : chosen.sources;
		const series = Array.from({ length: sources * chosen.fields }, (_, at) =>
			numbers.slice(at * ROUNDS, (at + 1) * ROUNDS),
		);
		const rounds = Array.from({ length: ROUNDS }, (_, round) =>
			Array.from({ length: sources }, (_, at) => {
				const values = series.slice(at * chosen.fields, (at + 1) * chosen.fields).map((own) => own[round]!);
				return fromSource(chosen.source, at, linesOf(chosen, values), 1_000 * round + at);
			}).flat(),
		);
		// A source's number is a signal too.
		const hasNumbers = ["number", "ID"].includes(chosen.source);
		const expected = series.map((own) => own.map((text) => Number(text) + 0));
		return { rounds, expected, extra: Number(hasNumbers), lineEnd: chosen.lineEnd };
	});

/** Reads one round per second, in chunks of these sizes in turn. */
function readLive(reader: BoardReader, rounds: string[][], lineEnd: string, sizes: number[]) {
	const samples = [...reader.read(new TextEncoder().encode(lineEnd), T0).samples];
	for (const [round, lines] of rounds.entries()) {
		const bytes = new TextEncoder().encode(lines.map((line) => line + lineEnd).join(""));
		const nowMs = T0 + 1_000 * (round + 1);
		for (let [from, turn] = [0, 0]; from < bytes.length; from += sizes[turn++ % sizes.length]!)
			reader.read(bytes.subarray(from, from + sizes[turn % sizes.length]!), nowMs);
		samples.push(...reader.advance(nowMs).samples);
	}
	samples.push(...reader.interrupt(T0 + 1_000 * (ROUNDS + 1)).samples);
	const byField = Map.groupBy(samples, ({ field }) => field);
	return Object.fromEntries(
		Array.from(byField, ([field, own]) => [field, own.map(({ value }) => Number(value) + 0)]),
	);
}

it("returns each printed value in its own signal, for any layout and any division of the bytes", async () => {
	const sizes = fc.array(fc.integer({ min: 1, max: 70 }), { minLength: 1, maxLength: 5 });
	const property = fc.property(output, sizes, ({ expected, extra, lineEnd, rounds }, chunks) => {
		const reader = new BoardReader();
		const signals = readLive(reader, rounds, lineEnd, chunks);
		expect(Object.values(signals)).toEqual(expect.arrayContaining(expected));
		expect(Object.keys(signals)).toHaveLength(expected.length + extra);

		const later = new BoardReader();
		later.useRecipe(reader.recipe);
		expect(readLive(later, rounds, lineEnd, [4_096])).toEqual(signals);
	});
	await fc.assert(property, RUNS);
});

it("imports a saved log as the signals that its lines give live", async () => {
	const property = fc.property(output, async ({ lineEnd, rounds }) => {
		const stamped = rounds.flatMap((lines, round) =>
			lines.map((line) => `10:00:0${round}.250 -> ${line}${lineEnd}`),
		);
		const bytes = new TextEncoder().encode(stamped.join(""));
		const open = async function* () {
			yield bytes;
		};
		const [log] = await openRecordings([{ name: "monitor.txt", size: bytes.length, open }]);
		const signals: Record<string, number[]> = {};
		for await (const { signal, values } of log!.read(new Reading(T0)))
			signals[signal.name] = [
				...(signals[signal.name] ?? []),
				...Array.from(values, (value) => Number(value) + 0),
			];
		expect(signals).toEqual(readLive(new BoardReader(), rounds, lineEnd, [4_096]));
	});
	await fc.assert(property, RUNS);
});
