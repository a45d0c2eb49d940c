import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { DAY_MS, HOUR_MS, MINUTE_MS, SensoctoError, scaled } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { undoProblem } from "../../../domain/repairs/undo-problem.ts";
import { silentLogger } from "../../../infrastructure/database/temporary-database.ts";
import { type Blob, BlobFiles } from "../../blobs/blob-files.ts";
import { BlobStore } from "../../blobs/blob-store.ts";
import { DayMover } from "../files/day-mover.ts";
import { HistoryMaintenance } from "../hours/maintenance.ts";
import { HistoryReader } from "../read/history-reader.ts";
import { RunningHistory } from "../testing/running-history.ts";
import type { SeriesHandle } from "../write/series-handle.ts";
import { listEdits } from "./edit-list.ts";
import { Removals, UNDO_MS } from "./removals.ts";
import { rescaleSamples, undoRescale } from "./rescale-samples.ts";
import { shiftSamples, undoShift } from "./shift-samples.ts";

/*
 * Random edits, arrivals and maintenance against a list of samples. All times are on one grid, so that samples often meet.
 */

const STEP_MS = 20 * MINUTE_MS;
/** The grid crosses midnight, so that a day before the last one can be archived. */
const START = Math.floor(Date.now() / DAY_MS) * DAY_MS - 6 * DAY_MS - 3 * HOUR_MS;
const RUNS = Number(process.env.EDIT_RUNS ?? 8);

let history: RunningHistory;
let folder: string;
let files: BlobFiles;
let blobs: BlobStore;
let removals: Removals;
let aheadMs = 0;
const clock = { ...systemClock, now: () => Date.now() + aheadMs };
const obtain = async ({ hash }: Blob) => path.join(folder, files.relativePath(hash));

beforeAll(async () => {
	history = await RunningHistory.start();
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-edits-"));
	files = new BlobFiles(folder);
	await files.open(0);
	const database = history.temporary;
	blobs = new BlobStore({ clock, files, database, log: { debug: () => {} } });
	const stored = () => history.pool.drain();
	removals = new Removals({
		clock,
		database,
		obtain,
		stored,
		log: silentLogger as never,
	});
});
afterAll(async () => {
	await history?.stop();
	rmSync(folder, { recursive: true });
});

async function maintain(archives: boolean): Promise<void> {
	const shared = { database: history.temporary, clock, obtain };
	const retention = { waveform: 0, scalar: 0, rollup: 0 };
	await new HistoryMaintenance({ ...shared, retention, logger: silentLogger, waiting: () => 0 }).runOnce();
	const store = (body: AsyncIterable<Uint8Array>) => blobs.store(body);
	if (archives) await new DayMover({ ...shared, store, log: silentLogger, afterDays: 2 }).run();
}

interface Sample {
	/** In whole ms. A displaced sample stays in its millisecond. */
	time: number;
	value: number;
	isHidden: boolean;
	/** Whether a later sample must not replace it. Undefined if that is open, after an undo beside other edits. */
	isProtected: boolean | undefined;
}

/** One attribute's samples, and the undo of each edit. */
class Model {
	samples: Sample[] = [];
	readonly undos = new Map<string, () => void>();
	readonly sensorId: string;
	readonly #series: SeriesHandle;
	#sent = 0;
	/** The number of shifts and rescalings that were not undone. */
	#changes = 0;

	constructor() {
		const sensor = history.newSensor();
		this.sensorId = sensor.descriptor.sensorId;
		const kind = { precision: 64, stride: 1, provenance: "real", samplingRateHz: null } as const;
		this.#series = sensor.series({ ...kind, attributeId: "x", attributeType: "x", unit: null });
	}

	get visible(): Sample[] {
		return this.samples.filter(({ isHidden }) => !isHidden);
	}

	/** Sends values that no rescaling can turn into each other, and that have no short decimal. */
	async send({ fromMs, toMs }: Range, isPoint = false): Promise<void> {
		for (let time = fromMs; time <= toMs; time += STEP_MS) {
			const there = this.visible.filter((each) => each.time === time);
			// Which of several samples in one millisecond a later one corrects is not modelled.
			if (there.length > 1 || there.some((each) => this.#shared.has(each))) continue;
			if (!isPoint && there.some(({ isProtected }) => isProtected === undefined)) continue;
			if (this.samples.some((each) => each.isHidden && each.time === time)) continue;
			const survives = !isPoint && there[0]?.isProtected;
			const sample = {
				time,
				value: Math.sqrt(2) + ++this.#sent * Math.PI,
				isHidden: false,
				isProtected: false,
			};
			this.#series.append(time, sample.value, Number.NaN, isPoint);
			this.samples = [...this.samples.filter((each) => !there.includes(each) || survives), sample];
			if (survives) this.#shared.add(sample);
		}
		await history.pool.drain();
	}

	/** The samples that have been displaced. */
	readonly #shared = new Set<Sample>();

	hide(id: string, samples: readonly Sample[]): void {
		for (const sample of samples) sample.isHidden = true;
		this.undos.set(id, () => {
			for (const sample of samples) sample.isHidden = false;
		});
	}

	/** Changes the samples in a range, including the hidden ones. */
	change(id: string, range: Range, field: "time" | "value", change: (old: number) => number): void {
		const old = new Map(within(this.samples, range).map((sample) => [sample, sample[field]]));
		for (const sample of old.keys())
			Object.assign(sample, { [field]: change(sample[field]), isProtected: true });
		this.#changes++;
		this.undos.set(id, () => {
			this.#changes--;
			for (const [sample, before] of old) {
				sample[field] = field === "value" ? before : sample.time - change(0);
				sample.isProtected = this.#changes === 0 ? false : undefined;
			}
		});
	}
}

interface Range {
	readonly fromMs: number;
	readonly toMs: number;
}

const within = (samples: readonly Sample[], { fromMs, toMs }: Range): Sample[] =>
	samples.filter(({ time }) => time >= fromMs && time <= toMs);

const steps = fc.array(
	fc.record({
		kind: fc.constantFrom(
			...(["send", "send", "write points", "delete", "mark", "shift", "shift", "rescale"] as const),
			...(["undo", "undo", "undo", "merge", "archive"] as const),
		),
		first: fc.integer({ min: -3, max: 14 }),
		length: fc.constantFrom(0, 2, 5, 40),
		by: fc.constantFrom(-30, -4, -1, 1, 3, 9),
		pick: fc.nat(),
	}),
	{ minLength: 16, maxLength: 16 },
);

type Step = typeof steps extends fc.Arbitrary<(infer Each)[]> ? Each : never;

async function apply(model: Model, { by, first, kind, length, pick }: Step): Promise<void> {
	const { sensorId } = model;
	const isWrite = kind === "send" || kind === "write points";
	const fromMs = START + (length === 40 && !isWrite ? -20 : first) * STEP_MS;
	const range = { fromMs, toMs: fromMs + (isWrite ? Math.min(length, 8) : length) * STEP_MS };
	const request = { ...range, sensorId, attributeId: "x", actorId: null };
	if (isWrite) await model.send(range, kind === "write points");
	else if (kind === "merge" || kind === "archive") await maintain(kind === "archive");
	else if (kind === "delete") model.hide((await removals.remove(request)).id, within(model.visible, range));
	else if (kind === "mark") {
		const sample = model.visible[pick % model.visible.length];
		if (sample === undefined) return;
		const all = { ...request, fromMs: 0, toMs: Date.now() };
		const { id } = await removals.removeValues(all, { min: sample.value, max: sample.value });
		model.hide(id, [sample]);
	} else if (kind === "shift") {
		const byMs = by * STEP_MS;
		const { id } = await removals.edit(sensorId, (edit) => shiftSamples(edit, { ...range, byMs }));
		model.change(id, range, "time", (time) => time + byMs);
	} else if (kind === "rescale") {
		const scale = { factor: by / 7, offset: first };
		const { id } = await removals.edit(sensorId, (edit) =>
			rescaleSamples(edit, { ...request, ...scale }, edit.now + UNDO_MS),
		);
		model.change(id, range, "value", (value) => scaled(value, scale));
	} else await undoAny(model, pick);
}

async function undoAny({ sensorId, undos }: Model, pick: number): Promise<void> {
	const edits = await listEdits(history.temporary.database.pool, sensorId);
	const possible = edits.filter((each) => undoProblem(each, edits, clock.now()) === null);
	const edit = possible[pick % possible.length];
	if (edit === undefined) return;
	if (edit.kind === "shift") await removals.edit(sensorId, (transaction) => undoShift(transaction, edit));
	else if (edit.kind === "rescale")
		await removals.edit(sensorId, (transaction) => undoRescale(transaction, edit));
	else await removals.undo(sensorId, edit.id);
	undos.get(edit.id)!();
}

function read({ sensorId }: Model, maxPoints: number) {
	const query = {
		sensorId,
		attributeId: "x",
		fromMs: START - 10 * DAY_MS,
		toMs: START + 4 * DAY_MS,
		maxPoints,
	};
	return new HistoryReader(history.temporary, obtain).read(query);
}

const sorted = (samples: readonly (readonly [number, number])[]) =>
	samples.toSorted((a, b) => a[0] - b[0] || a[1] - b[1]);

it("changes exactly the samples of each edit and undo, or refuses and changes nothing", {
	timeout: RUNS * 30_000,
}, async () => {
	const outcomes = { done: 0, refused: 0 };
	const property = fc.property(steps, async (all) => {
		const model = new Model();
		await model.send({ fromMs: START, toMs: START + 12 * STEP_MS });
		let exactTimes = new Map<number, number>();
		for (const step of all) {
			await apply(model, step).then(
				() => outcomes.done++,
				(error: unknown) => {
					if (!(error instanceof SensoctoError && error.code === "conflict")) throw error;
					outcomes.refused++;
				},
			);
			const { dt, t0, v } = (await read(model, 20_000))!;
			const stored = dt.map((ms, at) => [t0 + ms, v[at] as number] as const);
			expect(sorted(stored.map(([time, value]) => [Math.floor(time), value]))).toEqual(
				sorted(model.visible.map(({ time, value }) => [time, value])),
			);
			expect(new Set(dt).size).toBe(dt.length);
			// A sample that stays visible keeps its fraction of a millisecond.
			for (const [time, value] of stored) expect(time % 1).toBe((exactTimes.get(value) ?? time) % 1);
			exactTimes = new Map(stored.map(([time, value]) => [value, time]));
		}
		await maintain(false);
		const summary = (await read(model, 4))!;
		expect(summary.samples).toBe(model.visible.length);
		expect(Math.max(...(summary.v as number[]))).toBe(Math.max(...model.visible.map(({ value }) => value)));
	});
	await fc.assert(property, { numRuns: RUNS, endOnFailure: true });
	expect(outcomes.refused).toBeLessThan(outcomes.done / 3);

	aheadMs = UNDO_MS + 1;
	await removals.purge();
	for (const table of ["sensor_attribute_chunks", "history_hours", "history_files"]) {
		const strays = `select 1 from ${table} t where not exists (select from sensor_attributes a where a.series_id = t.series_id)`;
		expect(await history.rows(strays), table).toEqual([]);
	}
});
