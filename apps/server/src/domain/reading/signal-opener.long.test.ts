import { DAY_MS, MINUTE_MS } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Grant } from "../../policy/grants.ts";
import { room, sensor, shared, user } from "../../policy/testing/fixtures.ts";
import { HistoryReader } from "../../storage/history/read/history-reader.ts";
import { RunningHistory } from "../../storage/history/testing/running-history.ts";
import { readStatistics } from "../statistics/read-statistics.ts";
import { ALL_TIME, type Signal } from "./signal.ts";
import { openerOver } from "./testing/opener-over.ts";

const START = Date.parse("2025-06-01");
const ANN = user("ann");
const POINTS = { maxPoints: 100 };

const at = (minute: number) => START + minute * MINUTE_MS;
const minutes = (from: number, to: number) => ({ from: at(from), to: at(to) });
const closed = (from: number, until: number) => ({
	from: at(from),
	until: at(until),
	deviceFrom: at(from),
	deviceUntil: at(until),
});
const since = (from: number) => ({ from: at(from), deviceFrom: at(from) });

/** Shares the minutes 2 and 3, and those from 7 on. */
const WITH_PAUSE = [closed(2, 4), since(7)];

let history: RunningHistory;
beforeAll(async () => {
	history = await RunningHistory.start();
	const belt = history.newSensor({ sensorId: "belt" });
	const described = { unit: "m", samplingRateHz: 1 / 60, provenance: "real", precision: 64, stride: 1 };
	const store = (attributeId: string, values: number[]) => {
		const series = belt.series({ ...described, attributeId, attributeType: "numeric" });
		for (const value of values) series.append(at(value), value);
	};
	// Each value is the number of its minute.
	store("level", [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
	store("paused", [5]);
	store("early", [2, 5]);
	await history.pool.drain();
});
afterAll(() => history?.stop());

/** Returns an opener for Zoe's sensor in Ann's room, and the entries of its audit log. */
function rig(grants: Partial<Grant>[], more = {}, terms = {}) {
	const rooms = [[room(false, { ann: "member", zoe: "member" }), shared("zoe", terms, grants)]];
	const audited: string[] = [];
	const opener = openerOver(new HistoryReader(history.temporary), {
		audit: {
			recordCopy: (_who, _sensor, action) => audited.push(action),
			recordRead: () => audited.push("read"),
		},
		database: history.temporary,
		ownership: { resource: (id) => sensor({ id, rooms, owner: "zoe", visibility: "room" }) },
		...more,
	});
	return { audited, opener };
}

async function valuesOf(signal: Signal): Promise<unknown[]> {
	const pages = await Array.fromAsync(signal.pages(ALL_TIME, { samples: 10 }));
	return pages.flatMap(({ values }) => [...values]);
}

it("gives only readable samples to every kind of read", async () => {
	const signal = await rig(WITH_PAUSE).opener.open(ANN, "belt", "level");
	const readable = [2, 3, 7, 8, 9];

	expect(await valuesOf(signal)).toEqual(readable);
	expect(await signal.extent()).toEqual(minutes(2, 9));
	expect((await signal.overview(minutes(0, 9), POINTS)).v).toEqual(readable);
	const middle = await signal.overview({ from: at(7) + 1, to: at(8) - 1 }, POINTS);
	const first = await signal.overview(minutes(7, 7), POINTS);
	const options = { ...POINTS, neighbours: true, outages: false };
	expect((await signal.neighbours(middle, options)).v).toEqual([7, 8]);
	expect((await signal.neighbours(first, options)).v).toEqual([7, 8]);
	await signal.minutes(undefined, async ({ findKnown, read, readSamples }) => {
		const [ofMinutes, ofSamples] = [[], []];
		await read(minutes(0, 10), ({ mean }) => ofMinutes.push(mean));
		await readSamples(minutes(0, 10), (_time, value) => ofSamples.push(value));
		expect([ofMinutes, ofSamples]).toEqual([readable, readable]);
		expect(await findKnown("last", [minutes(0, 6)])).toBe(at(3));
	});
});

it("labels every result with the owner's type and unit", async () => {
	const attributes = new Map([["level", { type: "heartrate", unit: "1/min" }]]);
	const { opener } = rig([{}], { given: { of: () => ({ attributes }) } });
	const signal = await opener.open(ANN, "belt", "level");

	expect(await signal.describe()).toMatchObject({ attributeType: "heartrate", unit: "1/min" });
	expect(await signal.overview(minutes(0, 9), POINTS)).toMatchObject({
		attribute_type: "heartrate",
		unit: "1/min",
	});
	const field = await signal.minutes(undefined, async ({ field }) => field);
	expect(field.unit).toBe("1/min");
	expect(field.type.type, "the type that sets the default gap of statistics").not.toBe("heartrate");
	const forAlarm = await opener.openForAlarm(ANN, "belt", "level").overview(minutes(0, 9), POINTS);
	expect(forAlarm.attribute_type).toBe("heartrate");
});

it("keeps the mean of a signal that its owner labels as an angle", async () => {
	const attributes = new Map([["level", { unit: "°" }]]);
	const { opener } = rig([{}], { given: { of: () => ({ attributes }) } });
	const signal = await opener.open(ANN, "belt", "level");
	const [from, to] = [at(0), at(9)].map((ms) => new Date(ms).toISOString());

	const { periods, unit } = await readStatistics(signal, { from, to, every: "day", zone: "UTC" });

	expect(unit).toBe("°");
	expect(periods[0].mean).toBeGreaterThan(0);
});

it.each([
	["the stored offset of an unlisted sensor", undefined, [7, 8, 9]],
	["the latest offset of a listed sensor", { clockOffsetMs: -3 * MINUTE_MS }, [8, 9]],
	["no offset for a listed sensor whose clock is unknown", { clockOffsetMs: null }, [5, 6, 7, 8, 9]],
])("converts a grant with %s, for one signal and for a sensor", async (_name, record, values) => {
	const { opener } = rig([{ from: at(5) }], {
		registry: { lookup: () => record },
		stored: { find: async () => [{ attributes: [], clockOffsetMs: -2 * MINUTE_MS }] },
	});
	const [{ signals }] = await opener.openSensors(ANN, ["belt"], { attributeIds: ["level"] });

	expect(await valuesOf(await opener.open(ANN, "belt", "level"))).toEqual(values);
	expect(await valuesOf(signals[0])).toEqual(values);
});

it("prefers the offset that a recording has stored", async () => {
	const { opener } = rig([{ from: at(5) }], { registry: { lookup: () => ({ clockOffsetMs: 0 }) } });
	const [{ signals }] = await opener.openSensors(ANN, ["belt"], {
		clockOffsets: new Map([["belt", -4 * MINUTE_MS]]),
	});
	expect(await valuesOf(signals[0])).toEqual([9]);
});

it("reveals a signal only through its name in a grant, or a readable sample at any time", async () => {
	const { opener } = rig([{ ...closed(2, 4), signals: ["level"] }, since(7)]);
	const [{ signals }] = await opener.openSensors(ANN, ["belt"]);
	const early = await opener.open(ANN, "belt", "early");

	expect(signals.map(({ attributeId }) => attributeId)).toEqual(["level", "early"]);
	expect((await early.overview(minutes(7, 9), POINTS)).samples).toBe(0);
	for (const name of ["paused", "absent"])
		await expect(opener.open(ANN, "belt", name)).rejects.toMatchObject({ code: "attribute_not_found" });
});

it("treats a sensor that the caller may not see as absent", async () => {
	const { opener } = rig(WITH_PAUSE);
	const stranger = user("stranger");
	const notFound = { code: "sensor_not_found" };

	await expect(opener.open(stranger, "belt", "level")).rejects.toMatchObject(notFound);
	await expect(opener.openSensors(stranger, ["belt"])).rejects.toMatchObject(notFound);
	await expect(opener.extent(stranger, "belt")).rejects.toMatchObject(notFound);
	expect(await valuesOf(opener.openLive(stranger, "belt", "level"))).toEqual([]);
	expect(await valuesOf(opener.openForAlarm(stranger, "belt", "level"))).toEqual([]);
});

it("audits a signal only when a readable time of it is read", async () => {
	const { audited, opener } = rig(WITH_PAUSE);
	const signal = await opener.open(ANN, "belt", "level");
	const statisticsOf = (ms: number) => {
		const day = new Date(ms).toISOString().slice(0, 10);
		return readStatistics(signal, { from: day, to: day, every: "day", zone: "UTC" });
	};

	await signal.overview(minutes(4, 6), POINTS);
	await statisticsOf(START - 2 * DAY_MS);
	await expect((await opener.open(ANN, "belt", "absent")).overview(minutes(0, 9), POINTS)).rejects.toThrow();
	expect(audited).toEqual([]);
	await statisticsOf(START);
	expect(audited).toContain("read");
});

it("audits an opened sensor as a read, or else as a copy", async () => {
	const { audited, opener } = rig(WITH_PAUSE);
	await opener.openSensors(ANN, ["belt"]);
	const copied = await opener.openForCopy(ANN, "belt");
	await valuesOf(copied.signals[0]);
	copied.logCopy("replay", {});
	expect(audited).toEqual(["read", "replay"]);
});

it("gives a live client the time since the last pause, which alone determines its points", async () => {
	const { audited, opener } = rig(WITH_PAUSE);
	const overview = await opener.openLive(ANN, "belt", "level").overview(minutes(0, 9), { maxPoints: 4 });
	expect([overview.v, audited]).toEqual([[7, 8, 9], []]);
});

it("gives an alarm the samples outside of pauses, also without access to the history", async () => {
	const { audited, opener } = rig(WITH_PAUSE, {}, { history: "none" });
	const overview = await opener.openForAlarm(ANN, "belt", "level").overview(minutes(0, 9), POINTS);
	expect([overview.v, audited]).toEqual([[2, 3, 7, 8, 9], []]);
	expect(await valuesOf(opener.openLive(ANN, "belt", "level"))).toEqual([]);
});
