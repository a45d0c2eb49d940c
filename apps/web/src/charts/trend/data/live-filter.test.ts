import { Formula } from "@sensocto/formulas";
import { attributeType } from "@sensocto/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import { LiveFilter } from "./live-filter.ts";

const APPLIED = { expression: "highpass(x, 5)", rate_hz: 100, max_gap_s: 0.1 };
const FORMULA = new Formula(APPLIED.expression, [{ name: "x", maxGapS: 0.1, rateHz: 100 }]);
const LOOK_BACK = Math.ceil(FORMULA.lookBackMs("x") / 10);
const COUNT = 1_000;

const indexes = (from, to) => Array.from({ length: to - from }, (_, index) => from + index);
const sampleAt = (index, field) => 500 * field + ((index * index) % 17);

/** Returns the results of a read of all samples. */
function stored(field) {
	const evaluation = FORMULA.start();
	const all = Float64Array.from(indexes(0, COUNT));
	evaluation.push("x", {
		times: all.map((index) => 10 * index),
		values: all.map((index) => sampleAt(index, field)),
	});
	const values = [];
	for (const block of evaluation.advance(10 * (COUNT - 1))) values.push(...block.values);
	return values;
}

function setUp(applied = APPLIED) {
	const buffer = new StreamBuffer("s", "accelerometer", attributeType("accelerometer"));
	const fields = indexes(0, buffer.ring.stride);
	const filter = new LiveFilter(applied, buffer);
	const receive = (from, to, { seed = false, ...rest } = {}) => {
		const all = indexes(from, to);
		const v = all.flatMap((index) => fields.map((field) => sampleAt(index, field)));
		buffer.append({ seq: from, t0: 0, dt: all.map((index) => 10 * index), v, ...rest }, seed);
		return filter.results();
	};
	const expectStoredFrom = (first) => {
		const results = filter.results();
		const rows = indexes(0, results.length);
		expect(rows.map((row) => (results.time(row) - buffer.offsetMs) / 10)).toEqual(indexes(first, COUNT));
		for (const field of fields) {
			const expected = stored(field);
			const errors = rows.map((row) => Math.abs(results.value(row, field) - expected[first + row]));
			expect(Math.max(...errors)).toBeLessThan(1e-6);
		}
	};
	return { buffer, receive, expectStoredFrom };
}

it("equals a later read in each field, for any batches", async () => {
	const cuts = fc.uniqueArray(fc.integer({ min: 101, max: COUNT - 1 }));
	await fc.assert(
		fc.property(cuts, (inner) => {
			const { receive, expectStoredFrom } = setUp();
			const edges = [100, ...inner.toSorted((a, b) => a - b), COUNT];
			for (const [index, to] of edges.slice(1).entries()) receive(edges[index], to);
			expectStoredFrom(100 + LOOK_BACK);
		}),
		{ numRuns: 25 },
	);
});

it("continues when the estimate of the clock offset changes", () => {
	const { buffer, receive, expectStoredFrom } = setUp();
	buffer.setOffset(800);
	receive(0, 300);
	buffer.setOffset(775);
	receive(300, COUNT);
	expectStoredFrom(LOOK_BACK);
});

it("starts again one look-back after samples that the browser has missed", () => {
	const { receive, expectStoredFrom } = setUp();
	receive(0, 300);
	expect(receive(302, 310).length).toBe(0);
	receive(310, COUNT);
	expectStoredFrom(302 + LOOK_BACK);
});

it("does not filter downsampled samples", () => {
	const { receive, expectStoredFrom } = setUp();
	expect(receive(0, 400, { columnMs: 20, numbering: 1 }).length).toBe(0);
	receive(400, COUNT);
	expectStoredFrom(400 + LOOK_BACK);
});

it("starts earlier when a longer backlog arrives", () => {
	const { receive, expectStoredFrom } = setUp();
	receive(600, 900);
	receive(200, COUNT, { seed: true });
	expectStoredFrom(200 + LOOK_BACK);
});

it("leaves an uneven signal to the history", () => {
	const { receive } = setUp({ expression: "mean(x, 1s)", rate_hz: null, max_gap_s: 1 });
	expect(receive(0, COUNT).length).toBe(0);
});
