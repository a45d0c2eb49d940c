import { readFileSync } from "node:fs";
import path from "node:path";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { silentLogger } from "../../infrastructure/database/temporary-database.ts";
import { HistoryMaintenance } from "./hours/maintenance.ts";
import { RunningHistory } from "./testing/running-history.ts";
import { partitionName } from "./write/chunk-partitions.ts";
import type { SeriesDescriptor } from "./write/descriptors.ts";

const PAGE = readFileSync(path.join(import.meta.dirname, "../../../../../docs/integrations.md"), "utf8");
const QUERY = Array.from(PAGE.matchAll(/```sql\n(.+?)```/gs), ([, text]) => text!)[1]!;

/** A midnight with a partition on both sides. Each signal has samples for two hours on either side of it. */
const MIDNIGHT = (Math.floor(Date.now() / DAY_MS) - 2) * DAY_MS;
const START = MIDNIGHT - 2 * HOUR_MS;
const STEP_MS = 5_000;
const COUNT = (4 * HOUR_MS) / STEP_MS;

/** Ranges that start and end inside chunks, on samples and between them, at an hour and at a partition. */
const RANGES = [
	[START + 17 * MINUTE_MS + 1, START + 47 * MINUTE_MS],
	[MIDNIGHT - 1_000, MIDNIGHT + 20_000],
	[MIDNIGHT, MIDNIGHT + HOUR_MS],
	[MIDNIGHT + HOUR_MS - STEP_MS, MIDNIGHT + HOUR_MS - 1],
	[START - DAY_MS, START + DAY_MS],
] as const;

const SIGNALS: Record<string, Pick<SeriesDescriptor, "precision" | "stride">> = {
	heartrate: { precision: 32, stride: 1 },
	fractions: { precision: 64, stride: 1 },
	vector: { precision: 32, stride: 3 },
	text: { precision: "json", stride: 1 },
};

let history: RunningHistory;

beforeAll(async () => {
	history = await RunningHistory.start();
	const sensor = history.newSensor({ sensorId: "belt" });
	for (const [attributeId, kind] of Object.entries(SIGNALS)) {
		const described = { attributeType: attributeId, unit: null, samplingRateHz: 0.2 };
		const series = sensor.series({ attributeId, ...described, provenance: "real", ...kind });
		for (let k = 0; k < COUNT; k++) {
			// Some samples arrive in the wrong order.
			const n = k % 100 < 2 ? k ^ 1 : k;
			const time = START + n * STEP_MS;
			if (attributeId === "text") series.append(time, { n });
			else if (attributeId === "vector") series.append(time, Float64Array.of(n, 0.5, -n));
			else if (attributeId === "fractions") series.append(time + 0.25, n / 7);
			else series.append(time, n % 50 === 7 ? Number.NaN : 60 + (n % 40));
		}
	}
	await history.pool.drain();
	// Earlier versions wrote chunks that cross an hour.
	await history.rows(
		`insert into sensor_attribute_chunks (series_id, t0, dt, v)
		select series_id, $1, '{0, 30000, 45000}', '{1, 2, 3}' from sensor_attributes where attribute_id = 'heartrate'`,
		[new Date(MIDNIGHT - 29_500)],
	);
	await history.rows("analyze");
});

afterAll(() => history.stop());

/** Expands the macros as Grafana does, for an interval of one minute. */
function expand(query: string, [from, to]: readonly [number, number]): string {
	const [start, end] = [from, to].map((ms) => `'${new Date(ms).toISOString()}'`);
	return query
		.replace("$__timeGroupAlias(ts, $__interval)", 'floor(extract(epoch from ts)/60)*60 as "time"')
		.replace("$__timeFilter(ts)", `ts between ${start} and ${end}`)
		.replace("$__unixEpochFrom()", String(Math.floor(from / 1_000)))
		.replace("$__timeFrom()", start!)
		.replace("$__timeTo()", end!);
}

/** Returns the documented query, changed to list all samples of an attribute. */
const listing = (attributeId: string): string =>
	QUERY.replace(/^select .*/, "select ts::text, value, payload")
		.replace("'heartrate'", `'${attributeId}'`)
		.replace(" and value <> 'NaN'", "")
		.replace(/group by[\s\S]*/, "order by 1, 2");

const releasedListing = (attributeId: string): string =>
	`select ts::text, value, payload from sensor_attribute_data
	where attribute_id = '${attributeId}' and $__timeFilter(ts) order by 1, 2`;

interface PlanNode {
	readonly "Node Type": string;
	readonly "Relation Name"?: string;
	readonly "Actual Rows": number;
	readonly "Rows Removed by Filter": number;
	readonly "Actual Loops": number;
	readonly Plans?: readonly PlanNode[];
}

const nodesOf = (node: PlanNode): PlanNode[] => [node, ...(node.Plans ?? []).flatMap(nodesOf)];

/** Runs a query, and returns the partitions in its plan and the number of samples that it has unpacked. */
async function workOf(query: string): Promise<{ partitions: string[]; samples: number }> {
	const [row] = await history.rows(`explain (analyze, format json) ${query}`);
	const nodes = nodesOf((row!["QUERY PLAN"] as { Plan: PlanNode }[])[0]!.Plan);
	const unpacking = nodes.find((node) => node["Node Type"] === "Function Scan")!;
	return {
		partitions: nodes.flatMap((node) => node["Relation Name"]?.match(/^sensor_attribute_chunks.*/) ?? []),
		samples: (unpacking["Actual Rows"] + unpacking["Rows Removed by Filter"]) * unpacking["Actual Loops"],
	};
}

describe.each(["as written", "merged and packed"])("the documented Grafana query on chunks %s", (form) => {
	beforeAll(async () => {
		if (form === "as written") return;
		const retention = { waveform: 0, scalar: 0, rollup: 0 };
		const options = { database: history.temporary, clock: systemClock, logger: silentLogger };
		await new HistoryMaintenance({ ...options, retention, waiting: () => 0 }).runOnce();
		const long = "select from sensor_attribute_chunks c where samples > 0 and chunk_offset(c, samples) > 3e6";
		expect(await history.rows(long)).not.toEqual([]);
	});

	it.each(Object.keys(SIGNALS))("finds the samples of the released view for %s", async (attributeId) => {
		for (const range of RANGES) {
			const expected = await history.rows(expand(releasedListing(attributeId), range));
			expect(expected).not.toEqual([]);
			expect(await history.rows(expand(listing(attributeId), range))).toEqual(expected);
		}
	});

	it("opens only the range's partition, and unpacks only the chunks that reach into the range", async () => {
		const range = [MIDNIGHT + 70 * MINUTE_MS, MIDNIGHT + 100 * MINUTE_MS] as const;
		const { partitions, samples } = await workOf(expand(QUERY, range));
		expect(partitions).toEqual([partitionName(MIDNIGHT / DAY_MS)]);
		// The plan has rounded means per chunk.
		// As written, a chunk ends after 100 samples, and one reaches beyond each end of the range.
		const chunkMs = form === "as written" ? 30 * MINUTE_MS + 2 * 100 * STEP_MS : HOUR_MS;
		expect(samples).toBeLessThan((1.1 * chunkMs) / STEP_MS);
		const released = await workOf(expand(releasedListing("heartrate"), range));
		expect(released.samples).toBeGreaterThan(0.9 * COUNT);
	});
});

it("leaves out a deleted sensor", async () => {
	expect(await history.rows(expand(QUERY, RANGES[0]))).toHaveLength(31);
	await history.rows("update sensors set removed_at = now()");
	expect(await history.rows(expand(QUERY, RANGES[0]))).toEqual([]);
});
