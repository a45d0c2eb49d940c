import type { SeededRng } from "@sensocto/testkit";

/** A unit, and its size in the first unit of its quantity. The tests' own table is independent of the product's. */
type Unit = readonly [symbol: string, factor: number, offset?: number];

/** Names, the units between which a device may switch, and one that cannot be converted to them. */
const QUANTITIES: readonly { names: string[]; units: Unit[]; other: string }[] = [
	{
		names: ["temp", "T", "t", "Oven", "dew_point"],
		units: [
			["°C", 1],
			["°F", 5 / 9, -160 / 9],
		],
		other: "Ω",
	},
	{
		names: ["pressure", "baro", "P"],
		units: [
			["hPa", 1],
			["atm", 1013.25],
			["MPa", 1e4],
			["mPa", 1e-5],
		],
		other: "MB",
	},
	{
		names: ["memory", "ram", "disk_free"],
		units: [
			["MB", 1],
			["GiB", 1073.741824],
			["kB", 1e-3],
		],
		other: "%",
	},
	{
		names: ["battery", "vcc"],
		units: [
			["V", 1],
			["mV", 1e-3],
		],
		other: "%",
	},
	{ names: ["humidity", "spo2", "battery_level"], units: [["%", 1]], other: "g/m³" },
	{
		names: ["distance", "depth", "rain"],
		units: [
			["m", 1],
			["in", 0.0254],
			["cm", 0.01],
		],
		other: "L",
	},
	{
		names: ["force", "load"],
		units: [
			["kN", 1],
			["mN", 1e-6],
		],
		other: "kn",
	},
	{
		names: ["lactate", "glucose"],
		units: [
			["mM", 1],
			["µmol/L", 1e-3],
		],
		other: "mm",
	},
	{ names: ["co2", "gas"], units: [["ppm", 1]], other: "mg/m³" },
];

/** The ways in which a number is written. None is a code for a missing value. */
const NOTATIONS: readonly ((rng: SeededRng) => string)[] = [
	(rng) => `${rng.int(2, 80)}.${rng.int(11, 99)}`,
	(rng) => `0.${rng.int(11, 99)}`,
	(rng) => `.${rng.int(11, 99)}`,
	(rng) => `-${rng.int(2, 30)}.${rng.int(11, 99)}`,
	(rng) => `${rng.int(1, 9)}.${rng.int(1, 9)}e-3`,
	(rng) => `${rng.int(70_000, 900_000)}.5`,
];

/** One value as its device writes it. */
export interface Sent {
	readonly name: string;
	readonly text: string;
	readonly unit: string | undefined;
}

/** The values of one message. */
export interface Round {
	readonly time: number;
	readonly values: readonly Sent[];
}

/** What a signal must hold. */
export interface Truth {
	readonly unit: string | null;
	readonly samples: (readonly [time: number, value: number])[];
}

/** A device's messages before and after a restart of the server, and the signals that they must become. */
export interface Device {
	readonly before: readonly Round[];
	readonly after: readonly Round[];
	readonly truths: readonly Truth[];
}

const ROUNDS = 3;
const STEP_MS = 60_000;

/** Generates a device whose readings end before `now`. Its units may change at the restart. */
export function generateDevice(rng: SeededRng, now: number, mayChange: boolean): Device {
	const start = now - rng.pick([1, 72, 9_000]) * 3_600_000;
	const times = Array.from({ length: 2 * ROUNDS }, (_, at) => start + at * STEP_MS);
	const truths: Truth[] = [];
	const columns = rng.shuffle(QUANTITIES).slice(0, rng.int(1, 4));
	const values = columns.map(({ names, other, units }): Sent[] => {
		const [name, write] = [rng.pick(names), rng.pick(NOTATIONS)];
		const first = rng.chance(0.7) ? rng.pick(units) : undefined;
		const later = mayChange ? rng.pick([first, rng.pick(units), [other, Number.NaN] as Unit]) : first;
		const isApart = first !== undefined && later?.[0] === other;
		const own: Truth = { unit: (first ?? later)?.[0] ?? null, samples: [] };
		const apart: Truth = { unit: other, samples: [] };
		truths.push(own, ...(isApart ? [apart] : []));
		return times.map((time, at) => {
			const [text, unit] = [write(rng), at < ROUNDS ? first : later];
			if (isApart && at >= ROUNDS) apart.samples.push([time, Number(text)]);
			else own.samples.push([time, converted(Number(text), unit, first)]);
			return { name, text, unit: unit?.[0] };
		});
	});
	const rounds = times.map((time, at) => ({ time, values: values.map((column) => column[at]!) }));
	return { before: rounds.slice(0, ROUNDS), after: rounds.slice(ROUNDS), truths };
}

function converted(value: number, from: Unit | undefined, to: Unit | undefined): number {
	if (from === undefined || to === undefined) return value;
	return (value * from[1] + (from[2] ?? 0) - (to[2] ?? 0)) / to[1];
}
