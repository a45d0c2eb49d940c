import type { Recipe, RecipeColumn } from "@sensocto/formats";
import { surveyFiles } from "@sensocto/formats";
import { DAY_MS, HOUR_MS, readAttributeName } from "@sensocto/protocol";
import { recipeSchema } from "@sensocto/protocol/schemas";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { TestDevice } from "./testing/test-device.ts";
import { NOW } from "./testing.ts";

type Row = Record<string, unknown>;

/** A part of a recipe, with the fields that it reads in the row with this index and time. */
interface Choice {
	readonly recipe: Omit<Recipe, "version">;
	readonly fields: (row: number, ms: number) => Row;
}

const START = NOW - 3 * HOUR_MS;
const STEP_MS = 60_000;

/** The offsets of these zones in January, in hours. */
const ZONES = { UTC: 0, "Europe/Berlin": 1, "Asia/Kolkata": 5.5, "-03:00": -3 };
const UNIT_MS = { us: 0.001, ms: 1, s: 1_000, min: 60_000 };

const zones = fc.constantFrom(...(Object.keys(ZONES) as (keyof typeof ZONES)[]));
const units = fc.constantFrom(...(Object.keys(UNIT_MS) as (keyof typeof UNIT_MS)[]));
const cycle = <T>(list: readonly T[], row: number): T => list[row % list.length]!;
const listOf = <T>(item: fc.Arbitrary<T>) => fc.array(item, { minLength: 1, maxLength: 4 });

/** Spellings of a local time. Each word of a pattern is a field. */
const SPELLINGS = [
	["ymd", "Y-M-DTh:m:s"],
	["ymd", "Y/M/D h:m"],
	["ymd", "y.M.D h:m:s"],
	["ymd", "YMDhms"],
	["ymd", "yMDhms"],
	["dmy", "D.M.Y h:m:s"],
	["dmy", "D/M/y h:m"],
	["dmy", "D M Y h m"],
	["mdy", "M/D/Y h:m:s"],
	["mdy", "M-D-y_h.m"],
	["clock", "h:m:s"],
	["clock", "h:m"],
	["spreadsheet", "n"],
] as const;

function spell(pattern: string, wallMs: number): string[] {
	const [Y, M, D, h, m, s] = new Date(wallMs).toISOString().split(/\D/);
	const parts: Row = { Y, M, D, h, m, s, y: Y!.slice(2), n: wallMs / DAY_MS + 25_569 };
	return pattern.replace(/[YyMDhmsn]/g, (letter) => String(parts[letter])).split(" ");
}

const localTime = fc
	.tuple(fc.constantFrom(...SPELLINGS), zones, fc.option(listOf(zones)))
	.map(([[format, pattern], zone, rowZones]): Choice => {
		const fields = pattern.split(" ").map((_, at) => `part${at}`);
		return {
			recipe: {
				// A message has the date of its arrival, and a file that of its start.
				time: {
					fields,
					format,
					zone,
					zone_field: rowZones && "tz",
					start: format === "clock" ? START : undefined,
				},
			},
			fields: (row, ms) => {
				const tz = rowZones && cycle(rowZones, row);
				const texts = spell(pattern, ms + ZONES[tz ?? zone] * HOUR_MS);
				return { ...Object.fromEntries(fields.map((field, at) => [field, texts[at]])), ...(tz && { tz }) };
			},
		};
	});

const countedTime = fc.tuple(units, fc.nat(6)).map(([unit, kind]): Choice => {
	const counted = (time: Recipe["time"], epochMs: number, more: Row = {}): Choice => ({
		recipe: { time: { fields: ["at"], unit, ...time } },
		fields: (_, ms) => ({ at: Math.round((ms - epochMs) / UNIT_MS[unit]), ...more }),
	});
	const began = new Date(START).toISOString();
	const rate = { fields: [], rate_hz: 1_000 / STEP_MS };
	return [
		counted({ format: "unix" }, 0),
		counted({ format: "unix2000" }, Date.UTC(2000, 0)),
		counted({ format: "elapsed", start: START }, START),
		counted({ format: "elapsed", start_field: "began" }, START, { began }),
		{
			recipe: { time: { fields: ["at"], format: "unix" as const } },
			fields: (_: number, ms: number) => ({ at: `Date(${ms})` }),
		},
		{ recipe: { time: { ...rate, start: START } }, fields: () => ({}) },
		{ recipe: { time: { ...rate, start_field: "began" } }, fields: () => ({ began }) },
	][kind]!;
});

/** The settings of a column, and the values that it reads. */
const column = fc
	.record({
		settings: fc.record(
			{
				factor: fc.constantFrom(0.1, -2, 1),
				offset: fc.constantFrom(-40, 0.5),
				missing: fc.constantFrom([255], [255, "gone"]),
				states: fc.constant({ Low: 2, high: 400 }),
				type: fc.constantFrom("other_number", "distance"),
				unit: fc.constantFrom("m", "cm"),
				skip: fc.boolean(),
			},
			{ requiredKeys: ["unit"] },
		),
		picks: listOf(fc.nat(20)),
	})
	.map(({ picks, settings }) => {
		const codes = [...(settings.missing ?? []), ...(settings.states ? ["LOW", "high"] : [])];
		const values = picks.map((pick) => codes[pick - 14] ?? pick * 2.5 - 10);
		return { settings: settings as RecipeColumn, values: [7, ...values] };
	});

const SPLITS = [
	"a=1,b=2",
	"a: 1; b: 2",
	"a=1 b=2",
	"1|2",
	"[1, 2]",
	'{"a": 1, "b": 2}',
	"a=1 b=2,c=3",
	"1;;2",
];

const values = fc
	.tuple(column, column, fc.constantFrom("wide", "nested", "long", ...SPLITS))
	.map(([a, b, shape]): Choice => {
		const columns = (first: string, second: string) => ({ [first]: a.settings, [second]: b.settings });
		const pair = (row: number) => [cycle(a.values, row), cycle(b.values, row)];
		if (shape === "wide")
			return {
				recipe: { columns: columns("a", "b") },
				fields: (row) => ({ a: pair(row)[0], b: pair(row)[1] }),
			};
		if (shape === "nested")
			return {
				recipe: { columns: columns("a", "tank_b") },
				fields: (row) => ({ a: pair(row)[0], tank: { b: pair(row)[1] } }),
			};
		if (shape === "long")
			return {
				recipe: {
					rows: { name_field: "what", value_field: "amount", unit_field: "scale" },
					columns: {
						a: a.settings,
						b: { ...b.settings, type: "other_number", unit: undefined, factor: undefined, offset: undefined },
					},
				},
				fields: (row) =>
					row % 2 === 0
						? { what: "a", amount: pair(row >> 1)[0], scale: a.settings.unit }
						: { what: "b", amount: pair(row >> 1)[1], scale: b.settings.unit },
			};
		// Words are values only if they have a label and the separator is clear.
		const hasWords = /^a[=:] ?1[,; ]+b[=:] ?2$/.test(shape);
		const text = (value: unknown) => String(hasWords || typeof value === "number" ? value : 3);
		return {
			recipe: {
				rows: { split: "text" },
				columns: shape.includes("a") ? columns("a", "b") : columns("text_1", "text_2"),
			},
			fields: (row) => ({ text: shape.replace(/[12]/g, (digit) => text(pair(row)[Number(digit) - 1])) }),
		};
	});

/** Moves the time into a text that is split. */
const timeInText = (choice: Choice): Choice => ({
	recipe: { ...choice.recipe, rows: { split: "note" } },
	fields: (row, ms) => {
		const { at, ...others } = choice.fields(row, ms);
		return { note: `at=${at};`, ...others };
	},
});

const time = fc.oneof(
	localTime,
	countedTime,
	countedTime.filter(({ fields }) => typeof fields(0, START).at === "number").map(timeInText),
);

const NOTHING: Choice = { recipe: {}, fields: () => ({}) };

/** In rows that name their signal, a message also stores each further field under that name. */
const skipped = (field: string) =>
	Object.fromEntries([field, `a_${field}`, `b_${field}`].map((name) => [name, { skip: true }]));

const filter = fc.option(listOf(fc.constantFrom("yes", "no", undefined))).map(
	(marks): Choice =>
		marks === null
			? NOTHING
			: {
					recipe: { rows: { filter: { field: "mark", equals: "yes" } }, columns: skipped("mark") },
					fields: (row) => ({ mark: row < 4 ? "yes" : cycle(marks, row) }),
				},
);

const sensor = fc.constantFrom<Choice>(
	{ recipe: { sensor: { field: null } }, fields: () => ({}) },
	{
		recipe: { sensor: { field: "cage" }, columns: skipped("cage") },
		fields: (row) => ({ cage: cycle(["left", "left", "right", "right"], row) }),
	},
);

function tableOf(rows: readonly Row[], delimiter: string): string {
	const flat = rows.map(({ tank, ...row }): Row => (tank ? { ...row, tank_b: (tank as Row).b } : row));
	const names = Object.keys(flat[0]!);
	const cell = (value: unknown = "") =>
		/[",;|]/.test(String(value)) ? `"${String(value).replaceAll('"', '""')}"` : value;
	return [names, ...flat.map((row) => names.map((name) => cell(row[name])))]
		.map((cells) => cells.join(delimiter))
		.join("\n");
}

const jsonLines = (rows: readonly unknown[]) => rows.map((row) => JSON.stringify(row)).join("\n");
const halves = (rows: readonly Row[]) => [{ list: rows.slice(0, 3) }, { list: rows.slice(3) }];

const CONTAINERS: [Recipe["rows"], (rows: Row[]) => string][] = [
	[{ delimiter: "," }, (rows) => tableOf(rows, ",")],
	[{ delimiter: ";" }, (rows) => tableOf(rows, ";")],
	[{ delimiter: "~" }, (rows) => tableOf(rows, "~")],
	[{}, (rows) => JSON.stringify(rows)],
	[{}, jsonLines],
	[{ path: "$" }, (rows) => JSON.stringify(rows)],
	[{ path: "$.log.list" }, (rows) => JSON.stringify({ log: { list: rows } })],
	[{ path: "$.days[*].list[*]" }, (rows) => JSON.stringify({ days: halves(rows) })],
	[{ path: "$.list[*]" }, (rows) => JSON.stringify(halves(rows))],
	[{ path: "$.list" }, (rows) => jsonLines(halves(rows))],
	[{ path: "$.byId[*]" }, (rows) => JSON.stringify({ byId: { ...rows } })],
];

const sorted = (signals: unknown[][]) =>
	JSON.parse(JSON.stringify(signals.sort((a, b) => `${a[0]}${a[1]}`.localeCompare(`${b[0]}${b[1]}`))));

async function asFile(text: string, recipe: Recipe) {
	const bytes = new TextEncoder().encode(text);
	async function* open() {
		yield bytes;
	}
	const { problem, signals } = await surveyFiles([{ name: "s", size: bytes.length, open }], { recipe }, NOW);
	expect(problem, text).toBeNull();
	// A preview also lists the signals that an import skips.
	const stored = signals.filter(({ field }) => !recipe.columns![field]?.skip);
	return sorted(
		stored.map(({ name, sensor, times, type, unit, values }) => [
			sensor.replace(/^s ?/, ""),
			readAttributeName(name)!.id,
			type,
			unit,
			values,
			times.map((time) => Math.round(time - NOW)),
		]),
	);
}

async function asMessage(topic: string, text: string, recipe: Recipe) {
	const device = new TestDevice();
	device.recipes.set("s", recipe);
	await device.send(topic, text);
	expect(device.misfits, text).toEqual([]);
	return sorted(
		device.signals.map(([sensor, id, type, unit, values, times]) => [
			sensor.replace(/^s\/?/, ""),
			id,
			type,
			unit,
			values,
			times.map(Math.round),
		]),
	);
}

it("reads the same content with the same recipe as a file, by HTTP and by MQTT", async () => {
	const choices = fc.tuple(time, values, filter, sensor);
	const count = fc.integer({ min: 4, max: 12 });
	await fc.assert(
		fc.property(choices, fc.constantFrom(...CONTAINERS), count, async (parts, [rows, write], length) => {
			const merged = (key: keyof Choice["recipe"], first = {}) =>
				Object.assign({ ...first }, ...parts.map(({ recipe }) => recipe[key]));
			const split = parts.flatMap(({ recipe }) => recipe.rows?.split ?? []);
			const recipe = recipeSchema.parse({
				version: 1,
				rows: {
					...merged("rows", { name_field: null, ...rows }),
					split: split.length > 0 ? split : undefined,
				},
				time: merged("time"),
				sensor: merged("sensor"),
				columns: merged("columns", { "#key": { skip: true } }),
			});
			const text = write(
				Array.from({ length }, (_, row) =>
					Object.assign({}, ...parts.map(({ fields }) => fields(row, START + row * STEP_MS))),
				),
			);
			const signals = await asFile(text, recipe);
			const context = `${JSON.stringify(recipe)}\n${text}`;
			expect(await asMessage("/s", text, recipe), context).toEqual(signals);
			expect(await asMessage("sensocto/s", text, recipe), context).toEqual(signals);
		}),
		{ seed: 52, numRuns: 200 },
	);
});
