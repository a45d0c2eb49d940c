import { type AttentionLevel, typeOfAttribute } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { beforeEach, describe, expect, it } from "vitest";
import { Wires } from "../../../bio/wires.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import { AttributeStore } from "../attribute-store.ts";
import { ByteLedger } from "./byte-ledger.ts";
import { StoreBudget } from "./store-budget.ts";

const META = {
	unit: null,
	displayName: null,
	samplingRateHz: 250,
	provenance: "real" as const,
	derivedFrom: null,
};

describe("StoreBudget", () => {
	let ledger: ByteLedger;
	let stores: Map<string, AttributeStore>;
	let levels: Map<string, AttentionLevel>;

	beforeEach(() => {
		ledger = new ByteLedger();
		stores = new Map();
		levels = new Map();
	});

	function budget(limitBytes: number, heapLimitBytes = Number.POSITIVE_INFINITY): StoreBudget {
		return new StoreBudget({
			ledger,
			limitBytes,
			heapLimitBytes,
			wires: new Wires(),
			records: () => Array.from(stores, ([id, store]) => ({ id, store }) as SensorRecord),
			level: (sensorId) => levels.get(sensorId) ?? "none",
		});
	}

	/** Creates a 60 s ECG that started `ageMs` before the others. */
	function ecg(sensorId: string, ageMs = 0) {
		const store = new AttributeStore(ledger);
		stores.set(sensorId, store);
		const attribute = store.define(
			"ecg",
			typeOfAttribute({ attribute_id: "ecg", attribute_type: "ecg" }),
			META,
		);
		const start = 1_700_000_000_000 - ageMs;
		for (let k = 0; k < 15_000; k++) attribute.append(start + k * 4, Math.sin(k), start + k * 4);
		return attribute;
	}

	/** Creates an attribute with `count` identical values, one second apart. */
	function notes(sensorId: string, count: number, value: string) {
		const store = new AttributeStore(ledger);
		stores.set(sensorId, store);
		const type = typeOfAttribute({ attribute_id: "note", attribute_type: "note" }, value);
		const attribute = store.define("note", type, META);
		const start = 1_700_000_000_000;
		for (let k = 0; k < count; k++) attribute.append(start + k * 1_000, value, start + k * 1_000);
		return attribute;
	}

	it("evicts the lowest weight first, and the oldest samples within a weight", () => {
		const old = ecg("old", 30_000);
		const young = ecg("young");
		const viewed = ecg("viewed", 60_000);
		levels.set("viewed", "medium");
		const before = viewed.byteLength;
		budget(ledger.total - 20_000).enforce();
		expect([viewed.byteLength, young.ring.tail]).toEqual([before, 0]);
		expect(old.ring.tail).toBeGreaterThan(0);
		expect(ledger.total).toBeLessThan(3 * before - 20_000);
	});

	it("evicts a scalar's old samples before a waveform's last minute", () => {
		const waveform = ecg("wave");
		const store = new AttributeStore(ledger);
		stores.set("slow", store);
		const type = typeOfAttribute({ attribute_id: "heartrate", attribute_type: "heartrate" });
		const heart = store.define("heartrate", type, { ...META, samplingRateHz: 1 });
		const end = 1_700_000_060_000;
		for (let k = 0; k < 36_000; k++)
			heart.append(end - 36_000_000 + k * 1_000, 70, end - 36_000_000 + k * 1_000);
		const before = waveform.byteLength;
		const limit = ledger.total / 2;
		budget(limit).enforce();
		expect(ledger.total).toBeLessThanOrEqual(limit);
		expect(waveform.byteLength).toBe(before);
		expect(heart.ring.length).toBeLessThan(36_000 / 2);
		expect(heart.past!.coarse.at(0).time).toBeLessThanOrEqual(end - 36_000_000);
	});

	it("always retains 5 s of a viewed attribute, and the newest samples of every attribute", () => {
		const idle = ecg("idle");
		const viewed = ecg("viewed");
		levels.set("viewed", "high");
		for (let k = 0; k < 10; k++) budget(1).enforce();
		expect(viewed.ring.lastTime - viewed.ring.timeAt(viewed.ring.tail)).toBeGreaterThanOrEqual(5_000);
		expect(viewed.ring.length).toBeLessThan(2_000);
		expect(idle.ring.length).toBeGreaterThan(0);
		expect(idle.ring.length).toBeLessThanOrEqual(8);
		expect(idle.ring.valueAt(idle.ring.head - 1)).toBeCloseTo(Math.sin(14_999));
	});

	it("summarises evicted samples, and evicts summaries last unless memory is critical", () => {
		const idle = ecg("idle");
		ecg("other");
		budget(ledger.total - 20_000).enforce();
		expect(idle.past!.fine!.length).toBeGreaterThan(10);
		const raw = idle.ring.length;
		const summarised = idle.past!.fine!.length;
		budget(ledger.total * 2 - 1).enforce({ memoryCritical: true, memoryProtection: true });
		// The samples evicted in this pass produce new summaries.
		expect(idle.past!.fine!.length).toBeLessThan(summarised);
		expect(idle.ring.length).toBeGreaterThan(raw / 3);
	});

	it("lowers its limit only while the process is short of memory", () => {
		ecg("a");
		const { total } = ledger;
		budget(total).enforce();
		budget(total * 1.2).enforce({ memoryCritical: false, memoryProtection: false });
		expect(ledger.total).toBe(total);
		budget(total * 1.2).enforce({ memoryCritical: false, memoryProtection: true });
		expect(ledger.total).toBeLessThan(total * 0.9);
	});

	it("evicts large strings however few there are, and leaves small values alone", () => {
		const texts = notes("talkative", 20, "x".repeat(100_000));
		const small = notes("quiet", 20, "closed");
		const numbers = ecg("ecg");
		const before = [small.byteLength, numbers.byteLength];
		budget(Number.POSITIVE_INFINITY, 500_000).enforce();
		expect(ledger.heap).toBeLessThanOrEqual(500_000);
		expect(texts.ring.length).toBeGreaterThan(0);
		expect([small.byteLength, numbers.byteLength]).toEqual(before);
		budget(Number.POSITIVE_INFINITY, 50_000).enforce();
		expect(ledger.heap).toBeLessThanOrEqual(50_000);
		expect(texts.ring.valueAt(texts.ring.head - 1)).toBeNull();
		expect(small.byteLength).toBe(before[0]);
	});

	it("spares viewed attributes while others are above their share", () => {
		const viewed = notes("viewed", 4, "x".repeat(100_000));
		const idle = notes("idle", 4, "x".repeat(100_000));
		levels.set("viewed", "medium");
		const before = viewed.byteLength;
		budget(Number.POSITIVE_INFINITY, 600_000).enforce();
		expect([viewed.byteLength, idle.ring.length]).toEqual([before, 1]);
		budget(Number.POSITIVE_INFINITY, 10_000).enforce();
		expect(ledger.heap).toBeLessThanOrEqual(10_000);
	});

	it("evicts from a full heap without waiting for the next check", async () => {
		const clock = new FakeClock();
		const supervisor = new Supervisor("test", { strategy: "one_for_one", clock }, [
			{ id: "StoreBudget", create: () => budget(Number.POSITIVE_INFINITY, 1_000_000) },
		]);
		await supervisor.start();
		notes("talkative", 20, "x".repeat(100_000));
		await clock.advance(20);
		expect(ledger.heap).toBeLessThanOrEqual(1_000_000);
		await supervisor.stop();
	});

	it("counts zero bytes after all stores are cleared", () => {
		ecg("a");
		ecg("b");
		for (const store of stores.values()) store.clear();
		expect(ledger.total).toBe(0);
	});
});
