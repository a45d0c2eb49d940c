import { DAY_MS } from "@sensocto/protocol";
import type { StatisticsPeriod } from "@sensocto/protocol/schemas";
import { expectSameWithoutStoredResults } from "../stored-results.ts";
import type { Device } from "./device.ts";
import type { Sample, Signal } from "./ledger.ts";

/** A sample as a reader gets it. */
interface Row {
	readonly signal: Signal;
	readonly time: number;
	readonly value: number;
}

/** Once stored, a sample may only give way to another one with the same time, by a few steps of 1/1024 ms. */
const STORED_SLACK_MS = 0.01;

/** The largest offset that delays on a busy machine explain. */
const MAX_OFFSET_MS = 30_000;

/** The view lacks the days that are in files. One statement reads both, because maintenance may move a day back. */
const VIEW = `with series as (
		select series_id, attribute_id from sensor_attributes a join sensors s on s.id = a.sensor_id
		where s.external_id = $1 and s.removed_at is null)
	select attribute_id as signal,
		array(select array[extract(epoch from ts)::float8 * 1000, value] from sensor_attribute_data d
			where d.series_id = series.series_id) as rows,
		array(select extract(epoch from day)::float8 * 1000 from history_files f
			where f.series_id = series.series_id) as archived
	from series`;

/** The export has each visible sample once, at a time of its own. The ledger then holds the server to that time. */
export async function checkExport({ ledger, rig, sensorId }: Device): Promise<void> {
	const range = `from=0&to=${Date.now() + 30 * DAY_MS}`;
	const { body, status } = await rig.owner.send(
		"GET",
		`/api/export?format=ndjson&sensors=${sensorId}&${range}`,
	);
	const isEmpty = ["nothing_to_export", "sensor_not_found"].includes(body.error);
	if (status !== 200 && !isEmpty) throw new Error(`the export failed: ${JSON.stringify(body)}`);
	const lines: string[] = isEmpty ? [] : body.trim().split("\n");
	const rows = lines
		.map((line) => JSON.parse(line))
		.filter((line) => "payload" in line)
		.map((line): Row => ({ signal: line.attribute_id, time: line.timestamp, value: line.payload }));
	const found = match("the export", ledger.visible, rows, () => [1, 1]);
	if (new Set(rows.map(({ signal, time }) => `${signal} ${time}`)).size < rows.length)
		throw new Error("the export has samples that share a time");
	for (const [sample, { time }] of found) Object.assign(sample, { time, slackMs: STORED_SLACK_MS });
}

/** A formula that repeats its input has the visible samples of that signal, whichever edits they have had. */
export async function checkFormula({ ledger, rig, sensorId }: Device): Promise<void> {
	const signal = ledger.visible.at(-1)?.signal;
	if (signal === undefined) return;
	const inputs = { x: { sensor_id: sensorId, attribute_id: signal, max_gap_s: 1, rate_hz: null } };
	const { formula } = await rig.owner.ok("POST", "/api/formulas", { name: "Same", expression: "x", inputs });
	const range = `from=0&to=${Date.now() + 30 * DAY_MS}`;
	const text: string = await rig.owner.ok(
		"GET",
		`/api/export?format=ndjson&sensors=${formula.sensor_id}&${range}`,
	);
	await rig.owner.ok("DELETE", `/api/formulas/${formula.id}`);
	const rows = text
		.trim()
		.split("\n")
		.map((line) => JSON.parse(line))
		.filter(({ payload }) => typeof payload === "number")
		.map((line): Row => ({ signal, time: line.timestamp, value: line.payload }));
	match(
		"a formula",
		ledger.visible.filter((sample) => sample.signal === signal),
		rows,
		() => [1, 1],
	);
}

/** The SQL view has each visible sample that is not archived. It may have a row for each copy that the device sent, and for each replaced point. */
export async function checkView({ ledger, rig, sensorId }: Device): Promise<void> {
	type Series = { signal: Signal; rows: [number, number][]; archived: number[] };
	const { rows: series } = await rig.pool.query<Series>(VIEW, [sensorId]);
	const rows = series.flatMap(({ rows, signal }) => rows.map(([time, value]) => ({ signal, time, value })));
	const archived = new Map(series.map((each) => [each.signal, each.archived]));
	match("the SQL view", [...ledger.visible, ...ledger.replaced], rows, (sample) => {
		const { copies, signal, time } = sample;
		const isArchived = archived.get(signal)?.includes(time - (time % DAY_MS));
		return [isArchived || ledger.replaced.includes(sample) ? 0 : 1, copies];
	});
}

/** Each day's statistics have the number and the sum of its visible samples, in the year up to a signal's last one. */
export async function checkStatistics({ ledger, rig, sensorId }: Device): Promise<void> {
	const dateOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);
	for (const [signal, samples] of Map.groupBy(ledger.visible, (sample) => sample.signal)) {
		const days = Map.groupBy(samples, ({ time }) => dateOf(time));
		const dates = [...days.keys()].sort();
		const to = Date.parse(dates.at(-1)!) + DAY_MS;
		const from = Math.max(Date.parse(dates[0]!) - DAY_MS, to - 365 * DAY_MS);
		const path = `/api/sensors/${sensorId}/attributes/${signal}/statistics`;
		const { periods } = await rig.owner.ok("GET", `${path}?from=${dateOf(from)}&to=${dateOf(to)}&zone=UTC`);
		for (const period of periods as StatisticsPeriod[]) {
			const values = (days.get(period.from.slice(0, 10)) ?? []).map(({ value }) => value);
			const sum = values.reduce((total, value) => total + value, 0);
			// Most signals are stored with seven digits.
			const slack = 1e-6 * values.reduce((total, value) => total + Math.abs(value), 0);
			if (period.count === values.length && Math.abs((period.sum ?? 0) - sum) <= slack) continue;
			throw new Error(
				`the statistics differ from ${values.length} samples of ${signal} with the sum ${sum}: ${JSON.stringify(period)}`,
			);
		}
	}
}

/** The results that were stored before the last step give the same report as an analysis. */
export async function checkStoredResults({ rig }: Device, { id }: { id: string }): Promise<void> {
	const read = () => rig.inTurn(() => rig.owner.ok("GET", `/api/reports/${id}?only=people`));
	await expectSameWithoutStoredResults((text) => rig.pool.query(text), [id], read);
}

/** The report has the mean and the duration of the session's visible heart rates, wherever edits have moved them. */
export async function checkReport(
	{ ledger, rig }: Device,
	session: { id: string; lengthMs: number },
): Promise<void> {
	const rates = ledger.visible.filter(({ signal }) => signal === "heartrate").sort((a, b) => a.time - b.time);
	let totalMs = 0;
	let sum = 0;
	for (const [index, { time, value }] of rates.entries()) {
		const ms = time - (rates[index - 1]?.time ?? Number.NEGATIVE_INFINITY);
		// A longer pause is a gap.
		if (ms > 10_000) continue;
		totalMs += ms;
		sum += value * ms;
	}
	// The rules for results from less than half a minute are not modelled.
	if (rates.length > 0 && totalMs < 35_000) return;
	const { report } = await rig.inTurn(() => rig.owner.ok("GET", `/api/reports/${session.id}?only=people`));
	const phase = report.people[0]?.phases[0];
	const reported = [phase?.heart_rate.value ?? 0, phase?.heart_quality.value ?? 0];
	const expected = [totalMs && sum / totalMs, (100 * totalMs) / session.lengthMs];
	if (reported.some((value, index) => Math.abs(value - expected[index]!) > 0.06))
		throw new Error(`the report has another heart rate and quality: ${reported} instead of ${expected}`);
}

/**
 * Each signal's last value is a visible sample, and no visible one has both arrived later and a later time. It may be
 * missing after a deletion, and a repeated sample can then take its place.
 */
export async function checkLastValues({ ledger, rig, sensorId }: Device): Promise<void> {
	const { sensor } = (await rig.owner.send("GET", `/api/sensors/${sensorId}`)).body;
	for (const { attribute_id: signal, last_value: last } of sensor?.attributes ?? []) {
		if (last === null) continue;
		const samples = ledger.visible.filter((sample) => sample.signal === signal);
		samples.sort((a, b) => a.arrival - b.arrival);
		// Lists round the values, and drop the fraction of a time.
		const index = samples.findLastIndex(
			({ time, value }) => Math.abs(time - last.timestamp) <= 1 && Math.abs(value / last.payload - 1) < 1e-4,
		);
		if (index === -1) throw new Error(`the last value of ${signal} is no sample: ${JSON.stringify(last)}`);
		const later = ledger.within({ from: last.timestamp, to: Number.MAX_SAFE_INTEGER }, signal);
		if (samples[index]!.copies > 1 && later.some(({ isHidden }) => isHidden)) continue;
		const newer = samples.slice(index).filter(({ time }) => time > last.timestamp + 2);
		if (newer.length > 0) throw new Error(`the last value is older than other samples: ${describe(newer)}`);
	}
}

/** The device's clock is right, so the server reports no offset and no correction. */
export async function checkClock({ rig, sendings, sensorId }: Device): Promise<void> {
	const { sensor } = (await rig.owner.send("GET", `/api/sensors/${sensorId}`)).body;
	const { clock_offset_ms: offsetMs, clock_set_ms: setMs } = sensor ?? {};
	const isWrong = Math.abs(offsetMs ?? 0) > MAX_OFFSET_MS && !wasSteady(sendings, offsetMs);
	if (isWrong || setMs)
		throw new Error(`the clock is reported as wrong: offset ${offsetMs} ms, corrected by ${setMs} ms`);
}

/** Whether two frames have had this delay by chance, so that no server could distinguish them from a slow clock's. */
function wasSteady(sendings: Device["sendings"], offsetMs: number): boolean {
	const frames = sendings.flatMap(({ acceptedAt, message, sentAt }) => {
		// Some ways in send each reading as a frame, and a busy machine can draw that out.
		const readings = acceptedAt - sentAt < 500 ? message.slice(-1) : message;
		return readings.filter(
			({ time }) => time + offsetMs > sentAt - 2_000 && time + offsetMs < acceptedAt + 2_000,
		);
	});
	return frames.length >= 2;
}

/**
 * Finds the row of each sample by its value and time.
 *
 * @param countOf returns the minimum and maximum number of rows for a sample
 * @throws if a sample has too few rows, or if rows are left over
 */
function match(
	reader: string,
	samples: readonly Sample[],
	rows: readonly Row[],
	countOf: (sample: Sample) => [min: number, max: number],
): Map<Sample, Row> {
	const keyOf = ({ signal, value }: Row): string =>
		`${signal} ${signal === "level" ? value : Math.fround(value)}`;
	const unmatched = Map.groupBy(rows, keyOf);
	const found = new Map<Sample, Row>();
	const missing: Sample[] = [];
	for (const sample of samples) {
		const [min, max] = countOf(sample);
		const candidates = unmatched.get(keyOf(sample)) ?? [];
		const own = candidates.filter(({ time }) => Math.abs(time - sample.time) < sample.slackMs).slice(0, max);
		for (const row of own) candidates.splice(candidates.indexOf(row), 1);
		if (own.length > 0) found.set(sample, own[0]!);
		if (own.length < min) missing.push(sample);
	}
	const moved = missing.filter((sample) => unmatched.get(keyOf(sample))?.length);
	const surplus = [...unmatched.values()].flat();
	if (moved.length > 0) {
		const byMs = unmatched.get(keyOf(moved[0]!))![0]!.time - moved[0]!.time;
		throw new Error(`${reader} has samples at wrong times: ${describe(moved)} is ${byMs} ms off`);
	}
	if (missing.length > 0) throw new Error(`${reader} lacks samples: ${describe(missing)}`);
	if (surplus.length > 0) throw new Error(`${reader} has surplus samples: ${describe(surplus)}`);
	return found;
}

function describe(rows: readonly Row[]): string {
	const { signal, time, value } = rows[0]!;
	return `${rows.length}, of which the first (${signal} ${value} at ${time})`;
}
