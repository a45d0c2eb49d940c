import { type Dataset, MONTH, NIGHT, YEAR } from "./datasets.ts";
import { inPython, type Job, type Prepare } from "./job.ts";
import type { Query, Rig, Stored } from "./rig.ts";

/** A browser opens this many connections to a server. */
const CONNECTIONS = 6;

const PLOT = { max_points: 4_000, neighbours: true };
const OVERVIEW = { ...PLOT, extremes: true };

/** `peers/feature-tasks.py` has the same filter and formulas. */
const FILTER = { filter: "lowpass(notch(notch(highpass(x, 0.5), 50), 60), 40, 4)" };
const FORMULAS = {
	"dew point": "m = 17.62 * t / (243.12 + t) + ln(rh / 100); 243.12 * m / (17.62 - m)",
	"hourly median": "median(t, 1h)",
};

/** Selects times of a recording. */
type Span = (stored: Stored) => { readonly from: number; readonly to: number };

/** Returns the first part of a recording. */
const first =
	(share: number): Span =>
	({ from, to }) => ({ from, to: from + Math.round(share * (to - from)) });

const ALL = first(1);

/** An hour and five minutes of a night at the scale 1. */
const [HOUR, FIVE_MINUTES] = [1 / 8, 1 / 96];

const PAGE: Span = ({ from, to }) => ({ from: (from + to) / 2, to: (from + to) / 2 + 30_000 });

/** Requests a resource of each signal, as a browser would. @throws Error if a result is empty or incomplete */
async function readAll(
	rig: Rig,
	{ attributes, sensor }: Pick<Stored, "attributes" | "sensor">,
	resource: string,
	query: Query,
): Promise<void> {
	const waiting = attributes.values();
	const connection = async (): Promise<void> => {
		for (const attribute of waiting) {
			const route = `/api/sensors/${encodeURIComponent(sensor)}/attributes/${encodeURIComponent(attribute)}/${resource}`;
			const { partial, problem, samples } = await rig.json<Record<string, unknown>>(route, query);
			if (partial || problem || samples === 0)
				throw new Error(`${route}: ${JSON.stringify({ partial, problem, samples })}`);
		}
	};
	await Promise.all(Array.from({ length: CONNECTIONS }, connection));
}

/** Returns a span that starts a little later in each run, so that no cache has its result. */
function nextRange(rig: Rig, stored: Stored, span: Span): Query {
	const { from, to } = span(stored);
	return { from: from + (rig.serial() % 100), to };
}

/** Plots all signals. */
function lanes(dataset: Dataset, span: Span, query: Query): Prepare {
	return async (rig) => {
		const stored = await rig.stored(dataset);
		return { run: () => readAll(rig, stored, "history", { ...nextRange(rig, stored, span), ...query }) };
	};
}

/** Analyses the first part of one channel of the night. */
function analysis(
	name: string,
	share: number,
	peer: string,
	task: string,
	resource: string,
	query: Query = {},
): Job {
	const ours: Prepare = async (rig) => {
		const stored = await rig.stored(NIGHT);
		const channel = { ...stored, attributes: stored.attributes.slice(0, 1) };
		return {
			run: () => readAll(rig, channel, resource, { ...nextRange(rig, stored, first(share)), ...query }),
		};
	};
	return { name, ours, peer: inPython(peer, task, NIGHT, share) };
}

function statisticsByDay(rig: Rig, stored: Stored): Promise<void> {
	const dayOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);
	return readAll(rig, stored, "statistics", {
		from: dayOf(stored.from),
		to: dayOf(stored.to - 1),
		zone: "Europe/Berlin",
	});
}

const firstStatistics: Prepare = async (rig) => {
	let stored: Stored;
	const reset = async (): Promise<void> => {
		await rig.import(YEAR);
		stored = await rig.stored(YEAR);
	};
	return { reset, run: () => statisticsByDay(rig, stored) };
};

const statistics: Prepare = async (rig) => {
	const stored = await rig.stored(YEAR);
	return { run: () => statisticsByDay(rig, stored) };
};

function formula(name: keyof typeof FORMULAS, inputs: Readonly<Record<string, string>>): Job {
	const ours: Prepare = async (rig) => {
		const stored = await rig.stored(MONTH);
		const signals = Object.entries(inputs).map(([input, id]) => [
			input,
			{ sensor_id: stored.sensor, attribute_id: id },
		]);
		const { formula } = await rig.json<{ formula: { sensor_id: string; attribute_id: string } }>(
			"/api/formulas",
			undefined,
			{
				method: "POST",
				headers: { "content-type": "application/json" },
				body: JSON.stringify({ name, expression: FORMULAS[name], inputs: Object.fromEntries(signals) }),
			},
		);
		const result = { sensor: formula.sensor_id, attributes: [formula.attribute_id] };
		return { run: () => readAll(rig, result, "history", { ...nextRange(rig, stored, ALL), ...PLOT }) };
	};
	return { name: `${name} of a month`, ours, peer: inPython("pandas", "formula", MONTH, name) };
}

/** Plots, analyses, statistics and formulas. */
export const READING_JOBS: readonly Job[] = [
	{ name: "overview of a night", ours: lanes(NIGHT, ALL, OVERVIEW), peer: inPython("NumPy", "lanes", NIGHT) },
	{
		name: "filtered overview of a night",
		ours: lanes(NIGHT, ALL, { ...OVERVIEW, ...FILTER }),
		peer: inPython("SciPy", "filtered_lanes", NIGHT, 1),
	},
	{
		name: "filtered page of 30 s",
		ours: lanes(NIGHT, PAGE, { ...PLOT, ...FILTER }),
		peer: { name: "the unfiltered page", prepare: lanes(NIGHT, PAGE, PLOT), usesServer: true },
	},
	{
		name: "filtered page of 5 min",
		ours: lanes(NIGHT, first(FIVE_MINUTES), { ...PLOT, ...FILTER }),
		peer: inPython("SciPy", "filtered_lanes", NIGHT, FIVE_MINUTES),
	},
	analysis("spectrum of an hour", HOUR, "SciPy", "spectrum", "spectrum"),
	analysis("spectrogram of an hour", HOUR, "SciPy", "spectrogram", "spectrogram"),
	analysis("spectrogram of a night", 1, "SciPy", "spectrogram", "spectrogram"),
	analysis("detailed summary of an hour", HOUR, "NumPy", "detailed_summary", "summary", { details: true }),
	analysis("summary of a night", 1, "NumPy", "summary", "summary"),
	{ name: "overview of a year", ours: lanes(YEAR, ALL, PLOT), peer: inPython("pandas", "table_lanes", YEAR) },
	{ name: "statistics of a year", ours: statistics, peer: inPython("pandas", "daily_statistics", YEAR) },
	{ name: "statistics directly after an import", ours: firstStatistics },
	formula("dew point", { t: "temperature", rh: "humidity" }),
	formula("hourly median", { t: "temperature" }),
];
