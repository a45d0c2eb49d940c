import { type ClockMap, type ClockSpan, DAY_MS, MINUTE_MS, partitionPoint } from "@sensocto/protocol";
import { MinuteSummariser } from "../../../storage/history/hours/minute-summaries.ts";
import type { Field, Minute, Minutes, TimeRange } from "../signal.ts";
import { spansOf } from "./server-ranges.ts";

/** The device times whose summaries are held in memory together, in ms. */
const BLOCK_MS = 7 * DAY_MS;

/** The times whose samples are sorted together where the samples of two periods alternate, in ms. */
const MERGED_MS = 10 * MINUTE_MS;

/** A device's minutes on the server's clock. A summary still covers a minute of the device's clock. */
export class ServerClockMinutes implements Minutes {
	readonly field: Field;
	readonly #device: Minutes;
	readonly #timeline: ClockMap;

	constructor(device: Minutes, timeline: ClockMap) {
		this.field = device.field;
		this.#device = device;
		this.#timeline = timeline;
	}

	async read(
		range: TimeRange,
		visit: (minute: Minute) => void,
		edges: readonly number[] = [],
	): Promise<void> {
		for await (const spans of this.#parts(range)) {
			if (spans.length === 1) await this.#readSpan(spans[0]!, visit, edges);
			else for (const minute of await this.#summarise(spans)) visit(minute);
		}
	}

	async readSamples(range: TimeRange, visit: (time: number, value: number) => void): Promise<void> {
		for await (const spans of this.#parts(range)) await this.#readSamples(spans, visit);
	}

	async findKnown(end: "first" | "last", ranges: readonly TimeRange[]): Promise<number | undefined> {
		const sign = end === "first" ? 1 : -1;
		const nearestOf = ({ server }: ClockSpan): number => sign * (end === "first" ? server.from : server.to);
		const spans = ranges.flatMap((range) => spansOf(this.#timeline, range));
		let best = Number.POSITIVE_INFINITY;
		for (const span of spans.sort((a, b) => nearestOf(a) - nearestOf(b))) {
			if (nearestOf(span) >= best) break;
			const time = await this.#device.findKnown(end, [span.device]);
			if (time !== undefined) best = Math.min(best, sign * span.toServer(time));
		}
		return Number.isFinite(best) ? sign * best : undefined;
	}

	async hasExpired(range: TimeRange): Promise<boolean> {
		for (const { device } of spansOf(this.#timeline, range))
			if (await this.#device.hasExpired(device)) return true;
		return false;
	}

	/** Divides a range in time order. A part has several spans only if their samples alternate, and is then short. */
	async *#parts(range: TimeRange): AsyncGenerator<ClockSpan[]> {
		const ends = spansOf(this.#timeline, range).flatMap(({ server }) => [server.from, server.to + 1]);
		const inner = ends.filter((time) => time > range.from && time <= range.to);
		const cuts = [range.from, ...new Set(inner.sort((a, b) => a - b)), range.to + 1];
		for (let index = 1; index < cuts.length; index++)
			yield* this.#partsBetween(cuts[index - 1]!, cuts[index]! - 1);
	}

	async *#partsBetween(start: number, to: number): AsyncGenerator<ClockSpan[]> {
		const timeline = this.#timeline;
		for (let from = start; from <= to;) {
			const spans = spansOf(timeline, { from, to });
			if (spans.length === 1) yield spans;
			if (spans.length <= 1) return;
			const starts: { span: ClockSpan; time: number }[] = [];
			for (const span of spans) {
				const time = await this.#device.findKnown("first", [span.device]);
				if (time !== undefined) starts.push({ span, time: Math.floor(span.toServer(time)) });
			}
			const [first, second] = starts.sort((a, b) => a.time - b.time);
			if (first === undefined) return;
			const isAlone = second === undefined || second.time - first.time > MERGED_MS;
			const end = isAlone ? (second?.time ?? to + 1) - 1 : Math.min(to, first.time + MERGED_MS);
			const part = spansOf(timeline, { from, to: end });
			yield isAlone ? part.filter(({ device }) => device.from === first.span.device.from) : part;
			from = end + 1;
		}
	}

	async #readSpan(span: ClockSpan, visit: (minute: Minute) => void, edges: readonly number[]): Promise<void> {
		const { device, drifts, offsetMs, toServer } = span;
		const converted = (minute: Minute): Minute => ({
			...minute,
			firstMs: toServer(minute.firstMs),
			lastMs: toServer(minute.lastMs),
		});
		if (edges.length === 0 || (!drifts && offsetMs % MINUTE_MS === 0))
			return this.#device.read(device, (minute) => visit(converted(minute)));
		for (let from = device.from; from <= device.to;) {
			const to = Math.min(device.to, (Math.floor(from / BLOCK_MS) + 1) * BLOCK_MS - 1);
			const minutes: Minute[] = [];
			await this.#device.read({ from, to }, (minute) => minutes.push(minute));
			for (const minute of minutes) {
				const whole = converted(minute);
				const edge = edges[partitionPoint(edges.length, (index) => edges[index]! <= whole.firstMs)];
				if (edge === undefined || edge > whole.lastMs) visit(whole);
				else for (const part of await this.#divide(span, minute, whole)) visit(part);
			}
			from = to + 1;
		}
	}

	/** Summarises the samples of a device's minute by the server's minutes. If they have expired, it stays whole. */
	async #divide(span: ClockSpan, { firstMs, lastMs, n }: Minute, whole: Minute): Promise<Minute[]> {
		const device = { from: Math.floor(firstMs), to: Math.floor(lastMs) };
		const parts = await this.#summarise([{ ...span, device }]);
		return parts.reduce((sum, part) => sum + part.n, 0) === n ? parts : [whole];
	}

	async #summarise(spans: readonly ClockSpan[]): Promise<Minute[]> {
		const minutes: Minute[] = [];
		const summariser = new MinuteSummariser((minute) => minutes.push(minute));
		await this.#readSamples(spans, (time, value) => summariser.add(time, [value], 0));
		summariser.finish();
		return minutes;
	}

	async #readSamples(
		spans: readonly ClockSpan[],
		visit: (time: number, value: number) => void,
	): Promise<void> {
		const samples: [time: number, value: number][] = [];
		const add: typeof visit = spans.length === 1 ? visit : (time, value) => samples.push([time, value]);
		for (const { device, toServer } of spans)
			await this.#device.readSamples(device, (time, value) => add(toServer(time), value));
		for (const [time, value] of samples.sort(([a], [b]) => a - b)) visit(time, value);
	}
}
