import { describe, expect, it } from "vitest";
import type { Encoding } from "../codecs/stream-codec.ts";
import { DeliveryBench } from "../testing/delivery-bench.ts";
import { Viewer } from "./viewer.ts";

/** Frame size that device libraries accept, with room for a seed's envelope. */
const FRAME_CHARS = 320_000;

/** Returns the seed frames of one stream in the given encoding. */
function seed(bench: DeliveryBench, encoding: Encoding): { head: string; body: string }[] {
	const frames: { head: string; body: string }[] = [];
	const sendBatch = (head: string, body: Buffer) => frames.push({ head, body: String(body) });
	const viewer = new Viewer({ sendBatch, bufferedBytes: 0 }, encoding);
	viewer.needsWholeSeeds = true;
	bench.router.watch(viewer, [bench.topic(0)], 1, 3_600_000);
	return frames;
}

describe.each(["columns", "rows"] as const)("a seed in %s", (encoding) => {
	it("is split into frames that device libraries accept, whatever the size of its values", () => {
		const bench = new DeliveryBench(1, encoding === "rows" ? "button" : "rich_presence");
		const count = encoding === "rows" ? 1_000 : 60;
		for (let k = 0; k < count; k++) {
			const value = encoding === "rows" ? Float64Array.of(k, 0) : { title: `${k}`.padEnd(20_000) };
			bench.attributes[0]!.append(1_000 + k, value, 0);
		}
		const frames = seed(bench, encoding);
		expect(Math.max(...frames.map(({ body }) => body.length))).toBeLessThan(FRAME_CHARS);
		const values = frames.flatMap(({ body }) => {
			const part = JSON.parse(body).s0.ecg;
			return encoding === "rows"
				? part.map(({ payload }: { payload: number }) => payload)
				: part.v.map(({ title }: { title: string }) => Number(title));
		});
		expect(values).toEqual(Array.from({ length: count }, (_, k) => k));
		if (encoding === "columns") expect(frames.length).toBe(4);
	});

	it("of one minute of ECG at 500 Hz is split into frames that are marked as a seed", () => {
		const bench = new DeliveryBench(1);
		for (let k = 0; k < 30_000; k++) bench.attributes[0]!.append(1_000 + k * 2, k / 8, 0);
		const frames = seed(bench, encoding);
		expect(Math.max(...frames.map(({ body }) => body.length))).toBeLessThan(FRAME_CHARS);
		expect(frames.length).toBeGreaterThan(1);
		if (encoding === "columns") for (const { head } of frames) expect(head).toContain('"seed":true');
	});
});

it("a seed of many small streams is sent in one frame, and live frames are not marked as a seed", async () => {
	const bench = new DeliveryBench(50);
	const heads: string[] = [];
	const sink = { sendBatch: (head: string) => void heads.push(head), bufferedBytes: 0 };
	const viewer = new Viewer(sink, "columns");
	for (const attribute of bench.attributes) attribute.append(1_000, 1, 0);
	bench.router.watch(
		viewer,
		bench.attributes.map((_, k) => bench.topic(k)),
		1,
	);
	expect(heads).toHaveLength(1);
	bench.attributes[0]!.append(1_010, 2, 0);
	await bench.pass(200);
	expect(heads.map((head) => head.includes("seed"))).toEqual([true, false]);
});
