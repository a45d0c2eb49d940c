import type { SeededRng } from "@sensocto/testkit";
import { HTTP_SOURCES } from "./http-sources.ts";
import { LINE_SOURCES } from "./line-sources.ts";
import { MQTT_SOURCES } from "./mqtt-sources.ts";
import { idOf, type Quantity, type Reading, RUNS, type Source, type Step, type Story } from "./story.ts";

/** All kinds of sources, by name. */
export const SOURCES: Readonly<Record<string, Source>> = {
	...MQTT_SOURCES,
	...LINE_SOURCES,
	...HTTP_SOURCES,
};

const TEMPERATURE: Quantity = { name: "temperature", units: ["°C", "°F", "K"], min: 5, max: 35 };
/** Its percentages look like fractions. */
const DRY_AIR: Quantity = { name: "humidity", units: ["%"], min: 0.1, max: 0.9 };

const QUANTITIES: readonly Quantity[] = [
	TEMPERATURE,
	DRY_AIR,
	{ name: "temperature", units: ["°F", "°C"], min: 45, max: 95 },
	{ name: "humidity", units: ["%", "g/m³"], min: 20, max: 80 },
	{ name: "battery", units: ["%", "V"], min: 10, max: 90 },
	{ name: "pressure", units: ["hPa", "kPa", "inHg"], min: 950, max: 1_040 },
	{ name: "power", units: ["W", "kW"], min: 2, max: 2_000 },
	{ name: "energy", units: ["kWh", "Wh"], min: 100, max: 900 },
	{ name: "level", units: ["cm", "m", "%"], min: 10, max: 200 },
];

/** A credential, in the form of a camera's picture in Home Assistant. */
export const URL_WITH_TOKEN = "/api/camera_proxy/camera.yard?token=3f9c1b7e5a2d4c6f8e0b1a3d5c7e9f20";

const UNUSUAL_VALUES = {
	small: [0, 1, 0.9, 0.25, 0.004, 1e-9, -0.5],
	huge: [65_535, 123_456_789.5, 1_700_000_000, 2 ** 53, 1.5e21, -99_999],
	text: [
		"blocked",
		"E3",
		"on",
		"off",
		"2 errors",
		'{"auth":"ok"}',
		"GET /chart?key=living_room_CO2_level",
		URL_WITH_TOKEN,
	],
	unavailable: ["unavailable", "unavailable", "unknown", "nan"],
	empty: [""],
} as const;

type Unusual = keyof typeof UNUSUAL_VALUES;
type Event = Unusual | "changed unit" | "neighbour";

const UNUSUAL = Object.keys(UNUSUAL_VALUES) as Unusual[];
const EVENTS: readonly Event[] = [...UNUSUAL, "changed unit", "neighbour"];
const LAST_ROUND = RUNS.flat().length - 1;

/** What happens in a story. */
interface Plot {
	readonly quantity: Quantity;
	readonly events: readonly Event[];
	readonly isNew: boolean;
}

/** The first plots of every source. One shows that the test can raise the source's alarm, and random plots rarely equal the other. */
const FIXED_PLOTS: readonly Plot[] = [
	{ quantity: TEMPERATURE, events: [], isNew: false },
	{ quantity: DRY_AIR, events: [], isNew: true },
];

/** Returns this number of stories for each source. */
export function generateStories(rng: SeededRng, perSource: number): Story[] {
	const stories: Story[] = [];
	for (let turn = 0; turn < perSource; turn++) {
		for (const [name, source] of Object.entries(SOURCES)) {
			const plot = FIXED_PLOTS[turn] ?? randomPlot(rng);
			const device = { id: idOf(stories.length), quantity: plot.quantity };
			const format = source(device, rng);
			const steps = readingsOf(plot, rng).map((reading) => reading && stepOf(reading, format));
			stories.push({ ...device, source: name, isNew: plot.isNew, steps });
		}
	}
	return stories;
}

function randomPlot(rng: SeededRng): Plot {
	const events = rng.shuffle(EVENTS).slice(0, rng.int(1, 5));
	return { quantity: rng.pick(QUANTITIES), events, isNew: rng.chance(0.15) };
}

function stepOf(reading: Reading, format: ReturnType<Source>): Step {
	const messages = format(reading);
	const inUnit = (unit: string) => JSON.stringify(format({ ...reading, unit, announces: true }));
	const step = { ...reading, messages, statesUnit: inUnit(reading.unit) !== inUnit("other") };
	if (reading.kind !== "empty") return step;
	return { ...step, messages: messages.with(-1, { ...messages.at(-1)!, payload: "" }) };
}

/** Returns a reading for each round. The last one is higher than all ordinary ones, so that it raises the alarm. */
function readingsOf({ events, isNew, quantity }: Plot, rng: SeededRng): (Reading | undefined)[] {
	const { max, min, units } = quantity;
	const unusual = UNUSUAL.filter((kind) => events.includes(kind));
	const decimals = max > 1 && rng.chance(0.25) ? 0 : 2;
	/** The unit that the device, and its neighbour, has announced. */
	const announced = new Map<boolean, string>();
	let unit = units[0]!;
	let kind: Reading["kind"] = "number";

	function readingAt(round: number): Reading {
		const isLast = round === LAST_ROUND;
		// A fault tends to last, also across a restart.
		if (isLast) kind = "number";
		else if (kind === "number" || rng.chance(0.6))
			kind = unusual.length > 0 && rng.chance(0.3) ? rng.pick(unusual) : "number";
		if (events.includes("changed unit") && rng.chance(0.2)) unit = rng.pick(units);
		const isNeighbour = events.includes("neighbour") && !isLast && rng.chance(0.3);
		const announces = announced.get(isNeighbour) !== unit;
		announced.set(isNeighbour, unit);
		const number = isLast ? 1.1 * max : min + rng.next() * (max - min);
		const value =
			kind === "number" ? Number(number.toFixed(decimals)) : rng.pick<number | string>(UNUSUAL_VALUES[kind]);
		return { kind, value, unit, isNeighbour, announces };
	}

	return RUNS.flatMap((rounds, run) => {
		if (rng.chance(0.5)) announced.clear();
		return rounds.map((round) => (isNew && run === 0 ? undefined : readingAt(round)));
	});
}
