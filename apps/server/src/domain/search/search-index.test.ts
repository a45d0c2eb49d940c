import type { AttributeSummary, SensorSummary } from "@sensocto/protocol";
import type { Scope } from "@sensocto/supervision";
import { describe, expect, it } from "vitest";
import { type Identity, OPEN } from "../../policy/identity.ts";
import { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { type FoundSensor, searchableSensors } from "../sensors/listing/searchable-sensors.ts";
import { SearchIndex } from "./search-index.ts";
import type { Searchable } from "./searchable.ts";

const attribute = (id: string, type = id, name: string | null = null) =>
	({ attribute_id: id, attribute_type: type, display_name: name }) as AttributeSummary;
const sensor = (id: string, name: string, attributes: AttributeSummary[]) =>
	({
		sensor_id: id,
		sensor_name: name,
		sensor_type: "station",
		connector_id: "c1",
		connector_name: "Lab",
		provenance: "real",
		status: "online",
		attributes,
	}) as SensorSummary;

/** Creates an index over sensors that the test can modify. */
function indexOf(...sensors: SensorSummary[]) {
	const registry = new Registry<SensorRecord>();
	const summaries = new Map<string, SensorSummary>();
	let notice: (record: SensorRecord) => void = () => {};
	const visible = { isVisibleTo: (_id: string): boolean => true };
	const source = {
		...searchableSensors({
			registry,
			ownership: { resource: () => ({ visibility: "public" }) as never },
			summary: ({ id }) => summaries.get(id)!,
			onChange: (listener) => {
				notice = listener;
				return () => {};
			},
		}),
		isVisibleTo: (_who: Identity, id: string) => visible.isVisibleTo(id),
	};
	const rooms: Searchable = {
		kind: "room",
		all: () => ["belt"],
		onChange: () => () => {},
		text: () => ({ name: "Roof garden" }),
		isVisibleTo: () => true,
		show: (id) => ({ kind: "room", id, title: "Roof garden", path: `/rooms/${id}` }),
	};
	const index = new SearchIndex(() => [source, rooms]);
	index.start({ defer: () => {}, every: () => {} } as unknown as Scope);
	const put = (summary: SensorSummary) => {
		summaries.set(summary.sensor_id, summary);
		notice(registry.register(summary.sensor_id, () => ({ id: summary.sensor_id }) as SensorRecord));
		index.indexChanges();
	};
	const remove = (id: string) => {
		const record = registry.lookup(id)!;
		registry.unregister(id);
		notice(record);
		index.indexChanges();
	};
	for (const one of sensors) put(one);
	const find = (text: string, isVisibleTo = (_id: string): boolean => true) => {
		visible.isVisibleTo = isVisibleTo;
		return Array.from(index.find(text, OPEN), ({ show }) => {
			const { id, signal } = show() as FoundSensor;
			return [id, signal?.label ?? null];
		});
	};
	return { find, put, remove };
}

const GREENHOUSE = sensor("esp-4f2a", "Greenhouse", [
	attribute("rh", "humidity"),
	attribute("t1", "temperature", "Soil"),
]);
const ANN = sensor("belt", "Ann", [attribute("heartrate"), attribute("ecg")]);

describe("SearchIndex", () => {
	it("finds sensors by any word, by prefix and with typos, and finds signals by type", () => {
		const { find } = indexOf(GREENHOUSE, ANN);
		expect(find("green")).toEqual([["esp-4f2a", null]]);
		expect(find("grenhouse")).toEqual([["esp-4f2a", null]]);
		expect(find("4f2a")).toEqual([["esp-4f2a", null]]);
		expect(find("humidity")).toEqual([["esp-4f2a", "Humidity"]]);
		expect(find("soil green")).toEqual([["esp-4f2a", "Soil"]]);
		expect(find("ann humidity")).toEqual([]);
		expect(find("lab").map(([id]) => id)).toEqual(expect.arrayContaining(["esp-4f2a", "belt"]));
		expect(find("!?")).toEqual([]);
	});

	it("finds items of other kinds, even if they share an id with a sensor", () => {
		const { find, remove } = indexOf(GREENHOUSE, ANN);
		expect([find("ann"), find("garden")]).toEqual([[["belt", null]], [["belt", null]]]);
		remove("belt");
		expect([find("ann"), find("garden")]).toEqual([[], [["belt", null]]]);
	});

	it("indexes renames, new signals and removals, and omits sensors that the caller may not see", () => {
		const { find, put, remove } = indexOf(GREENHOUSE, ANN);
		put({ ...ANN, sensor_name: "Bea", attributes: [...ANN.attributes, attribute("spo2")] });
		expect(find("ann")).toEqual([]);
		expect(find("bea")).toEqual([["belt", null]]);
		expect(find("spo2")).toHaveLength(1);
		expect(find("bea", (id) => id !== "belt")).toEqual([]);
		remove("belt");
		expect(find("bea")).toEqual([]);
		put(ANN);
		expect(find("ann")).toEqual([["belt", null]]);
	});
});

it("checks only a caller's candidates, and ranks them as a search of everything does", () => {
	const ids = Array.from({ length: 50 }, (_, n) => String(n));
	const isOwn = (id: string): boolean => Number(id) % 7 === 0;
	const search = (candidates: ReadonlySet<string> | null) => {
		const checked: string[] = [];
		const source: Searchable = {
			kind: "sensor",
			all: () => ids,
			onChange: () => () => {},
			text: (id) => ({
				name: `${Number(id) % 2 ? "chest" : "chess"} belt ${"x ".repeat(Number(id) % 5)}${id}`,
			}),
			candidatesFor: () => candidates,
			isVisibleTo: (_, id) => checked.push(id) > 0 && isOwn(id),
			show: (id) => ({ kind: "sensor", id, title: "", path: "" }),
		};
		const index = new SearchIndex(() => [source]);
		index.start({ defer: () => {}, every: () => {} } as unknown as Scope);
		index.indexChanges();
		return { found: Array.from(index.find("chest belt", OPEN), ({ show }) => show()!.id), checked };
	};
	const narrowed = search(new Set(ids.filter(isOwn)));
	expect(narrowed.found).toEqual(search(null).found);
	expect(narrowed.checked).toHaveLength(8);
});
