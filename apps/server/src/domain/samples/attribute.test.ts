import { typeOfAttribute } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { Attribute } from "./attribute.ts";
import { ByteLedger, NO_LEDGER } from "./budget/byte-ledger.ts";
import { DevicePauses } from "./device-pauses.ts";

const START = 1_700_000_000_000;

const META = {
	unit: null,
	displayName: null,
	samplingRateHz: null,
	provenance: "real" as const,
	derivedFrom: null,
};

function attribute(type: string, pauses: DevicePauses | null = null, ledger = NO_LEDGER): Attribute {
	return new Attribute(
		type,
		typeOfAttribute({ attribute_id: type, attribute_type: type }),
		META,
		ledger,
		pauses,
	);
}

/** Appends evenly spaced samples, each arriving at its own timestamp. */
function feed(target: Attribute, from: number, count: number, stepMs: number): void {
	for (let k = 0; k < count; k++) target.append(from + k * stepMs, k % 7, from + k * stepMs);
}

/** Returns the times of the marked samples, relative to START. */
const marked = ({ leftOut, ring }: Attribute) =>
	Array.from({ length: ring.length }, (_, k) => ring.tail + k)
		.filter((position) => leftOut?.has(position))
		.map((position) => ring.timeAt(position) - START);

it.each(["before", "after"])(
	"measures the rate without the beats of a pause that arrive %s the first later one",
	(order) => {
		const shown = (buffered: number) => {
			const beats = new Attribute("rr", attribute("rr").type, META, NO_LEDGER, null, () => START);
			if (order === "after") feed(beats, START, 1, 800);
			feed(beats, START - 1_900, buffered, 1_800 / Math.max(1, buffered));
			if (order === "before") feed(beats, START, 1, 800);
			feed(beats, START + 800, 2, 800);
			expect(beats.ring.length).toBe(buffered + 3);
			return [beats.intervalMs, beats.measuredRateHz];
		};
		expect([shown(2), shown(5)]).toEqual([shown(0), shown(0)]);
	},
);

describe("an attribute's memory", () => {
	it("stores a day of a 1 Hz scalar at about 8 bytes per sample", () => {
		const ledger = new ByteLedger();
		const heart = attribute("heartrate", null, ledger);
		feed(heart, START, 90_000, 1_000);
		expect(heart.ring.timeAt(heart.ring.tail)).toBeLessThanOrEqual(START + 90_000_000 - 86_400_000);
		expect(ledger.total / heart.ring.length).toBeLessThan(8.6);
		expect(heart.byteLength).toBe(ledger.total);
	});

	it("stores the newest samples of a faster scalar, plus per-minute summaries", () => {
		const ledger = new ByteLedger();
		const level = attribute("microphone", null, ledger);
		feed(level, START, 40_000, 100);
		expect(level.ring.length).toBeLessThanOrEqual(4_096);
		expect(level.past!.coarse.at(0).time).toBeLessThanOrEqual(START);
		expect(ledger.total).toBeLessThan(50_000);
	});

	it("evicts the excess once a scalar becomes fast", () => {
		const heart = attribute("heartrate");
		feed(heart, START, 20_000, 1_000);
		expect(heart.ring.length).toBe(20_000);
		feed(heart, START + 20_000_000, 1_000, 50);
		expect(heart.ring.length).toBeLessThanOrEqual(4_096);
		expect(heart.past!.coarse.at(0).count).toBe(60 - ((START / 1_000) % 60));
	});
});

describe("samples skipped by a device", () => {
	it("are marked only where the device was asked to pause", () => {
		const pauses = new DevicePauses();
		const heart = attribute("heartrate", pauses);
		feed(heart, START, 20, 1_000);
		feed(heart, START + 40_000, 20, 1_000);
		expect(marked(heart)).toEqual([]);
		pauses.setPaused(true, START + 60_000);
		pauses.setPaused(false, START + 90_000);
		feed(heart, START + 90_000, 20, 1_000);
		expect(marked(heart)).toEqual([90_000]);
		// The pause ended before the previous sample, so this hole has another cause.
		feed(heart, START + 150_000, 20, 1_000);
		expect(marked(heart)).toEqual([90_000]);
	});

	it("are also marked during a pause when the device still sends occasional samples", () => {
		const pauses = new DevicePauses();
		const heart = attribute("heartrate", pauses);
		feed(heart, START, 20, 1_000);
		pauses.setPaused(true, START + 20_000);
		pauses.setPaused(true, START + 22_000);
		feed(heart, START + 45_000, 3, 25_000);
		expect(marked(heart)).toEqual([45_000, 70_000, 95_000]);
	});

	it("do not affect the learned interval", () => {
		const pauses = new DevicePauses();
		const heart = attribute("heartrate", pauses);
		feed(heart, START, 100, 1_000);
		pauses.setPaused(true, START + 100_000);
		feed(heart, START + 400_000, 1, 1_000);
		expect(heart.intervalMs).toBeCloseTo(1_000, 6);
	});

	it("are not marked for events, or when the device later delivers its buffered samples", () => {
		const pauses = new DevicePauses();
		const [button, heart] = [attribute("button", pauses), attribute("heartrate", pauses)];
		for (const each of [button, heart]) feed(each, START, 5, 1_000);
		pauses.setPaused(true, START + 5_000);
		feed(button, START + 500_000, 1, 1_000);
		for (let k = 5; k < 60; k++) heart.append(START + k * 1_000, 1, START + 90_000);
		expect([marked(button), marked(heart)]).toEqual([[], []]);
	});

	it("stay marked when late samples are inserted, up to a limit that drops the oldest marks", () => {
		const pauses = new DevicePauses();
		const heart = attribute("heartrate", pauses);
		pauses.setPaused(true, START);
		feed(heart, START, 20, 1_000);
		heart.append(START + 60_000, 1, START + 60_000);
		heart.append(START + 60_500, 1, START + 60_500);
		heart.append(START + 59_500, 1, START + 60_600);
		expect(marked(heart)).toEqual([60_000]);
		for (let k = 2; k < 40; k++) feed(heart, START + k * 60_000, 2, 1_000);
		expect(marked(heart)).toHaveLength(16);
		expect(marked(heart).at(-1)).toBe(39 * 60_000);
	});
});

it("measures the rate of packets whose samples have nearly equal times, until the device stops sending them", () => {
	const type = typeOfAttribute({ attribute_id: "ecg", attribute_type: "ecg" });
	const meta = {
		unit: null,
		displayName: null,
		samplingRateHz: null,
		provenance: "real",
		derivedFrom: null,
	} as const;
	const ecg = new Attribute("ecg", type, meta);
	for (let k = 0; k < 20 * 73; k++) ecg.append((k - (k % 73)) / 0.13 + (k % 73) / 100, 0, 0);
	expect(ecg.measuredRateHz).toBeCloseTo(130, 3);
	expect(ecg.intervalMs).toBeCloseTo(1_000 / 130, 3);
	for (let k = 0; k < 5_000; k++) ecg.append(12_000 + 10 * k, 0, 0);
	expect([ecg.measuredRateHz, ecg.intervalMs, ecg.packetPace]).toEqual([100, 10, null]);
});
