import { HOUR_MS } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { saveFormula } from "../harness/formula-clients.ts";
import { TestServer } from "../launch-server.ts";

const DAY = "2025-03-04";
const FROM = Date.parse(`${DAY}T01:00Z`);
const TO = FROM + HOUR_MS;

let server: TestServer;
let owner: Caller;

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	owner = await Caller.user(server);
});
afterAll(() => server?.stop());

/** Returns the seconds and values of a pattern that repeats from just before the hour until after it. */
const repeated = (periodS: number, pattern: readonly (readonly [number, number])[]) =>
	Array.from({ length: 3_600 / periodS + 2 }, (_, turn) =>
		pattern.map(([s, value]) => [(turn - 1) * periodS + s, value] as const),
	).flat();

const run = (fromS: number, count: number, stepS: number, value: (index: number) => number) =>
	Array.from({ length: count }, (_, index) => [fromS + index * stepS, value(index)] as const);

async function means(sensor: string, id: string, hasFormula: boolean): Promise<unknown[]> {
	const range = `from=${FROM}&to=${TO - 1}`;
	const rows = async (query: string) =>
		(await owner.send("GET", `/api/export?format=csv-long&${query}`)).body.trim().split("\n");
	const lastNumber = async (query: string) => {
		const [header, ...lines] = (await rows(query)).filter((line: string) => !line.startsWith("#"));
		const cell = lines.at(-1).trim().split(",")[header.trim().split(",").indexOf("value")];
		return cell === "NaN" ? null : Number(cell);
	};
	const path = `/api/sensors/${sensor}/attributes/${id}`;
	const found = [
		await lastNumber(`sensors=${sensor}&every_ms=${HOUR_MS}&${range}`),
		await lastNumber(`sensors=${sensor}&every_ms=${HOUR_MS}&from=${FROM - HOUR_MS}&to=${FROM}`),
		(await owner.ok("GET", `${path}/summary?${range}`)).mean,
		(await owner.ok("GET", `${path}/statistics?from=${DAY}&to=${DAY}&every=hour&zone=UTC`)).periods[1].mean,
	];
	if (!hasFormula) return found;
	const { sensor_id } = await saveFormula(owner, "mean(x, 1h)", { x: `${sensor}/${id}` });
	return [
		...found,
		(await owner.ok("GET", `/api/sensors/${sensor_id}/attributes/value/history?from=${TO}&to=${TO}`)).v[0],
	];
}

it.each([
	[
		"an evenly sampled signal",
		"level",
		repeated(
			600,
			run(0, 500, 1, (at) => at % 5),
		),
		2,
		true,
	],
	[
		"a meter that reports each pulse",
		"power",
		repeated(600, [...run(0, 8, 60, () => 60), ...run(480, 120, 1, () => 3_600)]),
		768,
		true,
	],
	[
		"changes within a minute",
		"power",
		repeated(60, [
			[0, 600],
			[3, 1_200],
			[6, 0],
		]),
		90,
		true,
	],
	[
		"an angle",
		"heading",
		repeated(
			20,
			run(0, 2, 10, (at) => [350, 20][at]!),
		),
		5,
		true,
	],
	[
		"opposite directions",
		"heading",
		repeated(
			20,
			run(0, 2, 10, (at) => [90, 270][at]!),
		),
		null,
		true,
	],
	[
		"a state",
		"eye_worn",
		repeated(600, [
			[0, 0],
			[590, 1],
		]),
		1,
		false,
	],
	[
		"trigger codes",
		"trigger",
		repeated(
			1_200,
			run(0, 400, 0.05, (at) => 65_280 + ({ 390: 10, 395: 40 }[at] ?? 0)),
		),
		65_290,
		false,
	],
] as const)("gives %s the same mean everywhere", async (name, id, samples, mean, hasFormula) => {
	const sensor = name.replaceAll(" ", "-");
	const rows = samples.map(([s, value]) => `${FROM + Math.round(1_000 * s)},${value}`);
	await owner.feed(sensor, `time_ms,${id === "heading" ? "heading (°)" : id}\n${rows.join("\n")}`);
	const expected = mean === null ? null : expect.closeTo(mean, 2);
	expect(await means(sensor, id, hasFormula)).toEqual(Array(hasFormula ? 5 : 4).fill(expected));
});

it("fills the steps between two samples, but none of an outage", async () => {
	const samples = [...run(0, 30, 60, (at) => at), ...run(5 * 3_600, 30, 60, () => 99)];
	await owner.feed(
		"outage",
		`time_ms,level\n${samples.map(([s, v]) => `${FROM + 1_000 * s},${v}`).join("\n")}`,
	);
	const steps = async (fromS: number, toS: number) => {
		const range = `from=${FROM + 1_000 * fromS}&to=${FROM + 1_000 * toS - 1}`;
		const { body } = await owner.send("GET", `/api/export?sensors=outage&every_ms=30000&${range}`);
		const rows: string[] = body
			.trim()
			.split("\r\n")
			.filter((line: string) => /^\d/.test(line));
		return rows.map((row) => row.split(",")[2]);
	};
	expect(await steps(28 * 60, 31 * 60)).toEqual(["28", "28", "29", "NaN", "NaN", "NaN"]);
	// The next sample is after the range.
	expect(await steps(27 * 60, 28 * 60)).toEqual(["27", "27"]);
});
