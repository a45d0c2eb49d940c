import { SearchIndex } from "../apps/server/src/domain/search/search-index.ts";
import type { Searchable } from "../apps/server/src/domain/search/searchable.ts";
import { Registry } from "../apps/server/src/domain/sensor-index/registry.ts";
import type { SensorRecord } from "../apps/server/src/domain/sensor-index/sensor-record.ts";
import { searchableSensors } from "../apps/server/src/domain/sensors/listing/searchable-sensors.ts";
import type { Identity } from "../apps/server/src/policy/identity.ts";
import type { AttributeSummary, SensorSummary } from "../packages/protocol/src/index.ts";
import type { BenchContext, Result } from "./benchmark.ts";
import { significant } from "./statistics.ts";

export const name = "search";
export const description =
	"Searches 9 000 sensors with four signals each, 500 rooms and 500 people, as a user who can see half of the sensors. The 610 queries imitate typing letter by letter, with typos";

const SENSORS = 9_000;
const ROOMS = 500;
const PERSONS = 500;
const RESULTS = 10;
const SEARCHER: Identity = { kind: "user", id: "ann", name: "Ann", role: "user", sessionId: "s" };
const PLACES = ["Greenhouse", "Cellar", "Workshop", "Harbour", "Clinic", "Studio", "Garden", "Roof"];
const PEOPLE = ["Ann", "Bea", "Cleo", "Dan", "Eve", "Finn", "Greta", "Hugo", "Ines", "Jon"];
const TYPED = [
	...["greenhouse 12", "ann heart rate", "humidity", "esp-77", "tempreature roof", "person"],
	...["clinic ecg", "sensor", "hugo", "respiration ines", "workshp 4", "cellar humidity"],
];

function summary(i: number): SensorSummary {
	const isPerson = i % 2 === 0;
	const types = isPerson
		? ["ecg", "heartrate", "respiration", "battery"]
		: ["temperature", "humidity", "co2", "battery"];
	return {
		sensor_id: `esp-${i}`,
		sensor_name: `${isPerson ? PEOPLE[i % PEOPLE.length] : PLACES[i % PLACES.length]} ${i}`,
		sensor_type: isPerson ? "person" : "station",
		connector_id: `c${i % 100}`,
		connector_name: `Gateway ${i % 100}`,
		provenance: "real",
		status: "online",
		attributes: types.map(
			(type) => ({ attribute_id: type, attribute_type: type, display_name: null }) as AttributeSummary,
		),
	} as SensorSummary;
}

/** Returns a searchable collection whose items only have a name. */
function named(kind: string, count: number, nameOf: (i: number) => string): Searchable {
	return {
		kind,
		all: () => Array.from({ length: count }, (_, i) => String(i)),
		onChange: () => () => {},
		text: (id) => ({ name: nameOf(Number(id)) }),
		isVisibleTo: () => true,
		show: (id) => ({ kind, id, title: nameOf(Number(id)), path: `/${kind}/${id}` }),
	};
}

/** Returns every prefix of a text, as produced by typing it letter by letter. */
const prefixes = (text: string): string[] =>
	Array.from({ length: text.length }, (_, i) => text.slice(0, i + 1));

export async function run({ repeats }: BenchContext): Promise<Result> {
	const registry = new Registry<SensorRecord>();
	const summaries = new Map<string, SensorSummary>();
	for (let i = 0; i < SENSORS; i++) {
		const one = summary(i);
		summaries.set(one.sensor_id, one);
		registry.register(one.sensor_id, () => ({ id: one.sensor_id }) as SensorRecord);
	}
	const sensors = searchableSensors({
		registry,
		summary: ({ id }) => summaries.get(id)!,
		onChange: () => () => {},
		ownership: {
			resource: (id) => ({
				kind: "sensor",
				id,
				owner: "bob",
				rooms: [],
				visibility: Number(id.at(-1)) % 4 < 2 ? "public" : "private",
			}),
		},
	});
	const rooms = named("room", ROOMS, (i) => `${PLACES[i % PLACES.length]} group ${i}`);
	const people = named("person", PERSONS, (i) => `${PEOPLE[i % PEOPLE.length]} Miller ${i}`);
	const index = new SearchIndex(() => [sensors, rooms, people]);
	index.start({ defer: () => {}, every: () => {} } as never);
	const started = performance.now();
	index.indexChanges();
	const builtMs = performance.now() - started;
	const times: number[] = [];
	/** CPU time of each search, which is independent of other load on the machine. */
	const costs: number[] = [];
	for (let turn = 0; turn < repeats; turn++)
		for (const text of TYPED.flatMap(prefixes)) {
			const [from, spent] = [performance.now(), process.threadCpuUsage()];
			const found = index.find(text, SEARCHER);
			for (let k = 0; k < RESULTS; k++) found.next().value?.show();
			times.push(performance.now() - from);
			const { system, user } = process.threadCpuUsage(spent);
			costs.push((user + system) / 1_000);
		}
	for (const each of [times, costs]) each.sort((a, b) => a - b);
	const at = (share: number, of = times): number => of[Math.floor(of.length * share)]!;
	return {
		metrics: {
			p50: { value: significant(at(0.5), 2), unit: "ms" },
			p95: { value: significant(at(0.95), 2), unit: "ms" },
			"p95 of CPU time": { value: significant(at(0.95, costs), 2), unit: "ms" },
			worst: { value: significant(times.at(-1)!, 2), unit: "ms" },
			"building the index": { value: significant(builtMs, 2), unit: "ms" },
		},
	};
}
