import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { MOVESENSE_UUIDS, POLAR_UUIDS, TestBelt } from "../testing/test-belt.ts";
import { TestBrowser } from "../testing/test-browser.ts";
import { BeltSource } from "./belt-source.ts";
import type { BluetoothDevice } from "./bluetooth.ts";

async function worn(belt: TestBelt) {
	const browser = new TestBrowser();
	const bluetooth = { requestDevice: async () => belt as unknown as BluetoothDevice };
	const stop = await new BeltSource(bluetooth, browser.clock, browser.time).start(browser.output);
	return { browser, stop };
}

/** Returns the resource paths of a Movesense strap's subscriptions. */
const pathsOf = ({ written }: TestBelt): string[] =>
	written.map((bytes) => String.fromCharCode(...bytes.slice(2)));

describe("BeltSource", () => {
	it("reports the heart rate and each beat with its own timestamp", async () => {
		const belt = new TestBelt("heart_rate");
		const { browser } = await worn(belt);
		belt.notify("heart_rate_measurement", [16, 75, 0x00, 0x03, 0x00, 0x04]);
		expect(browser.records).toEqual([
			["heartrate", 75, 1_000_000],
			["rr", 750, 999_000],
			["rr", 1_000, 1_000_000],
		]);
	});

	it("parses the 16-bit format, skips the energy field and reports lost skin contact", async () => {
		const belt = new TestBelt("heart_rate");
		const { browser } = await worn(belt);
		belt.notify("heart_rate_measurement", [1 + 2 + 4 + 8 + 16, 0x2c, 0x01, 9, 9, 0x00, 0x02]);
		expect(browser.records.map(([, payload]) => payload)).toEqual([300, 500]);
		belt.notify("heart_rate_measurement", [4, 60]);
		belt.notify("heart_rate_measurement", [1, 60]);
		expect(browser.records).toHaveLength(2);
		expect(browser.notes.at(-1)).toBe("No skin contact. Moisten the strap's electrodes.");
	});

	it("reconnects to a strap that went out of range and resumes", async () => {
		const belt = new TestBelt("heart_rate");
		const { browser, stop } = await worn(belt);
		belt.leave();
		expect(browser.notes.at(-1)).toBe("H10 is out of range. It will reconnect automatically.");
		await browser.clock.advance(5_000);
		belt.isInReach = true;
		await browser.clock.advance(8_000);
		expect(browser.notes.at(-1)).toBe("");
		belt.notify("heart_rate_measurement", [0, 61]);
		expect(browser.records).toEqual([["heartrate", 61, 1_013_000]]);
		stop();
		belt.leave();
		await browser.clock.advance(60_000);
		expect(belt.connections).toBe(2);
	});

	it("stops for a new selection once the browser has forgotten the strap", async () => {
		const belt = new TestBelt("heart_rate");
		const { browser } = await worn(belt);
		belt.leave();
		await browser.clock.advance(20_000);
		expect(browser.reason).toBeUndefined();
		belt.gatt.connect = () =>
			Promise.reject(new DOMException("Bluetooth Device is no longer in range.", "NetworkError"));
		await browser.clock.advance(20_000);
		expect(browser.reason).toBe("forgotten");
	});

	it("records each beat once, whichever steps of connecting fail or drop the link", async () => {
		const faults = fc.array(fc.tuple(fc.nat(12), fc.constantFrom("drop", "fail")), { maxLength: 4 });
		await fc.assert(
			fc.property(faults, async (entries) => {
				const belt = new TestBelt("heart_rate", POLAR_UUIDS.service);
				const faultAt = new Map(entries);
				let step = 0;
				belt.beforeStep = () => {
					const fault = faultAt.get(step++);
					if (fault === "drop") belt.drop();
					if (fault === "fail") throw new DOMException("GATT operation failed.", "NetworkError");
				};
				const { browser } = await worn(belt);
				await browser.clock.advance(60_000);
				belt.notify("heart_rate_measurement", [16, 60, 0x00, 0x04]);
				expect(browser.records.map(([attribute]) => attribute)).toEqual(["heartrate", "rr"]);
			}),
		);
	});

	it.each([
		{ afterMs: 3_000, requests: 2, note: "Heart rate only: the ECG kept dropping the connection." },
		{ afterMs: 60_000, requests: 5, note: "" },
	])(
		"requests the ECG $requests times if the link drops after $afterMs ms",
		async ({ afterMs, note, requests }) => {
			const belt = new TestBelt("heart_rate", POLAR_UUIDS.service);
			const { browser } = await worn(belt);
			for (let drops = 0; drops < 4; drops++) {
				await browser.clock.advance(afterMs);
				belt.drop();
			}
			await browser.clock.advance(2_000);
			belt.notify("heart_rate_measurement", [0, 61]);
			expect(belt.written).toHaveLength(requests);
			expect(browser.records).toHaveLength(1);
			expect([browser.notes.at(-1), browser.quality]).toEqual([note, "good"]);
		},
	);

	it("falls back to Movesense's own heart rate if the ECG request drops the link", async () => {
		const belt = new TestBelt(MOVESENSE_UUIDS.service);
		belt.beforeWrite = (command) => {
			if (!String.fromCharCode(...command).includes("ECG")) return;
			belt.drop();
			throw new DOMException("Disconnected.", "NetworkError");
		};
		const { browser } = await worn(belt);
		expect(pathsOf(belt)).toEqual(["/Meas/HR"]);
		expect(browser.notes.at(-1)).toContain("Heart rate only");
	});

	it("reports a weak signal while the strap finds no heartbeat", async () => {
		const belt = new TestBelt("heart_rate");
		const { browser } = await worn(belt);
		belt.notify("heart_rate_measurement", [0, 0]);
		expect([browser.records, browser.quality]).toEqual([[], "weak"]);
	});

	it("reads Polar's ECG in millivolts at 130 Hz", async () => {
		const belt = new TestBelt("heart_rate", POLAR_UUIDS.service);
		const { browser } = await worn(belt);
		expect(belt.written).toEqual([[2, 0, 0, 1, 130, 0, 1, 1, 14, 0]]);
		expect(browser.rates).toEqual({ ecg: 130 });
		const head = [0, 1, 2, 3, 4, 5, 6, 7, 8, 0];
		belt.notify(POLAR_UUIDS.data, [...head, 0xe8, 0x03, 0x00, 0x18, 0xfc, 0xff]);
		expect(browser.records.map(([, value, time]) => [value, Math.round(time)])).toEqual([
			[1, 999_992],
			[-1, 1_000_000],
		]);
		belt.notify(POLAR_UUIDS.data, [2, ...head.slice(1), 1, 1, 1]);
		expect(browser.records).toHaveLength(2);
	});

	it("reads the pulse intervals of a Polar without an ECG, and leaves out the invalid ones", async () => {
		const belt = Object.assign(new TestBelt("heart_rate", POLAR_UUIDS.service), {
			polarStatus: 3,
			polarPulseStatus: 0,
		});
		const { browser } = await worn(belt);
		await browser.clock.advance(25_000);
		belt.notify("heart_rate_measurement", [0, 0]);
		expect(belt.written[1]).toEqual([2, 3]);
		expect([browser.notes.at(-1), browser.quality]).toEqual([expect.stringContaining("25 seconds"), "weak"]);
		const send = (...pulses: [ms: number, flags: number][]) =>
			belt.notify(POLAR_UUIDS.data, [
				3,
				...new Array<number>(9).fill(0),
				...pulses.flatMap(([ms, flags]) => [62, ms & 255, ms >> 8, 10, 0, flags]),
			]);
		send([1_000, 6], [900, 7], [950, 0], [980, 4], [1_020, 6]);
		expect(browser.records.splice(0)).toEqual([
			["strap_pulse_interval", 1_000, 1_021_150],
			["strap_pulse_interval", 950, 1_023_000],
			["strap_pulse_interval", 1_020, 1_025_000],
			["heartrate", 62, 1_025_000],
		]);
		expect([browser.notes.at(-1), browser.quality]).toEqual(["", "good"]);
		send([1_000, 7], [900, 7]);
		expect([browser.records, browser.quality]).toEqual([[], "weak"]);
	});

	it.each<[string, string | undefined, (rate: number) => number[]]>([
		["no intervals", "rate_only", () => []],
		["intervals that are computed from its heart rate", "rate_only", (rate) => [60_000 / rate]],
		["measured intervals", undefined, (rate) => [60_000 / rate + (rate % 2) * 7]],
	])("gives a strap with %s the reason %s", async (_, reason, intervalsAt) => {
		const belt = new TestBelt("heart_rate");
		const { browser } = await worn(belt);
		for (const rate of [66, 66, 67, 67, 67, 68, 68, 67, 67, 66]) {
			const ticks = intervalsAt(rate).map((ms) => Math.round(1.024 * ms));
			belt.notify("heart_rate_measurement", [16, rate, ...ticks.flatMap((tick) => [tick & 255, tick >> 8])]);
		}
		expect([browser.quality, browser.reason]).toEqual(["good", reason]);
	});

	it("reads Movesense's ECG at 125 Hz in both sample sizes", async () => {
		const belt = new TestBelt("heart_rate", MOVESENSE_UUIDS.service);
		const { browser } = await worn(belt);
		expect(pathsOf(belt)).toEqual(["/Meas/ECG/125"]);
		expect(browser.rates).toEqual({ ecg: 125 });
		const samples = (size: number) => Array.from({ length: 16 * size }, (_, i) => (i % size === 1 ? 8 : 0));
		belt.notify(MOVESENSE_UUIDS.data, [2, 1, 0, 0, 0, 0, ...samples(4)]);
		belt.notify(MOVESENSE_UUIDS.data, [2, 1, 0, 0, 0, 0, ...samples(2)]);
		expect(browser.records).toHaveLength(32);
		for (const [, payload] of browser.records) expect(payload).toBeCloseTo(0.7812, 3);
		// A command response is not data.
		belt.notify(MOVESENSE_UUIDS.data, [1, 1, 200, 0]);
		expect(browser.records).toHaveLength(32);
	});

	it.each([
		[0, ""],
		[6, ""],
		[2, "This Polar model has no ECG."],
		[3, "This Polar model has no ECG."],
		[10, expect.stringContaining("packets are too small")],
		[13, "No ECG while the sensor is charging."],
		[12, expect.stringContaining("Polar error 12")],
	])("shows the result of Polar's status %i while the heart rate continues", async (polarStatus, note) => {
		const belt = Object.assign(new TestBelt("heart_rate", POLAR_UUIDS.service), { polarStatus });
		const { browser } = await worn(belt);
		belt.notify("heart_rate_measurement", [0, 61]);
		expect(browser.records).toEqual([["heartrate", 61, 1_000_000]]);
		expect(browser.notes.at(-1)).toEqual(note);
	});

	it("shows a rejection that arrives after the write, until a reconnect succeeds", async () => {
		const belt = new TestBelt("heart_rate", POLAR_UUIDS.service);
		const { browser } = await worn(belt);
		belt.notify(POLAR_UUIDS.commands, [0xf0, 2, 0, 13]);
		expect(browser.notes.at(-1)).toContain("charging");
		belt.leave();
		belt.isInReach = true;
		await browser.clock.advance(1_000);
		expect(browser.notes.at(-1)).toBe("");
	});

	it("keeps the heart rate if the ECG request cannot be written", async () => {
		const belt = new TestBelt("heart_rate", POLAR_UUIDS.service);
		belt.beforeWrite = () => {
			throw new DOMException("GATT operation failed.", "NotSupportedError");
		};
		const { browser } = await worn(belt);
		belt.notify("heart_rate_measurement", [0, 61]);
		expect(browser.records).toHaveLength(1);
		expect(browser.notes.at(-1)).toContain("The ECG could not be started.");
	});

	it("reads the heart rate from Movesense firmware without a heart rate service", async () => {
		const belt = Object.assign(new TestBelt(MOVESENSE_UUIDS.service), { movesenseStatus: undefined });
		const { browser } = await worn(belt);
		expect(pathsOf(belt)).toEqual(["/Meas/ECG/125", "/Meas/HR"]);
		const head = [2, belt.written[1]![1]!, ...new Uint8Array(Float32Array.of(74.6).buffer)];
		belt.notify(MOVESENSE_UUIDS.data, [...head, 0x20, 0x03]);
		await browser.clock.advance(810);
		belt.notify(MOVESENSE_UUIDS.data, [...head, 1, 0x2a, 0x03]);
		expect(browser.records).toEqual([
			["heartrate", 75, 1_000_000],
			["rr", 800, 1_000_000],
			["heartrate", 75, 1_000_810],
			["rr", 810, 1_000_810],
		]);
		expect(browser.notes.at(-1)).toBe("");
	});

	it.each([
		[404, [0x94, 0x01]],
		[507, [0x01, 0xfb]],
	])("shows Movesense's error %i", async (status, movesenseStatus) => {
		const belt = Object.assign(new TestBelt("heart_rate", MOVESENSE_UUIDS.service), { movesenseStatus });
		const { browser } = await worn(belt);
		expect(browser.notes.at(-1)).toBe(`The chest strap did not start the ECG (Movesense error ${status}).`);
	});

	it.each([POLAR_UUIDS, MOVESENSE_UUIDS])(
		"records only finite numbers from any message of $service",
		async (uuids) => {
			const belt = new TestBelt(uuids.service);
			const { browser } = await worn(belt);
			const header = fc.constantFrom(
				[],
				[1, 1],
				[2, 1],
				[2, 2],
				[0xf0, 2, 0],
				[3, ...new Array<number>(9).fill(0)],
				new Array<number>(10).fill(0),
			);
			await fc.assert(
				fc.property(header, fc.uint8Array({ maxLength: 70, size: "max" }), (start, rest) => {
					for (const id of [uuids.data, uuids.commands]) belt.notify(id, [...start, ...rest]);
					const numbers = browser.records.splice(0).flatMap(([, value, time]) => [value, time]);
					expect(numbers.filter((value) => !Number.isFinite(value))).toEqual([]);
				}),
			);
		},
	);

	it("explains why no strap is connected", async () => {
		const browser = new TestBrowser();
		const fails = (name: string) => {
			const requestDevice = async () => {
				throw new DOMException("", name);
			};
			return new BeltSource({ requestDevice }, browser.clock, browser.time).start(browser.output);
		};
		await expect(fails("NotFoundError")).rejects.toThrow("No chest strap selected.");
		await expect(fails("SecurityError")).rejects.toThrow("Bluetooth is unavailable.");
		const belt = new TestBelt("heart_rate");
		belt.isInReach = false;
		await expect(worn(belt)).rejects.toThrow("The chest strap is not responding.");
		await expect(worn(new TestBelt())).rejects.toThrow("neither a heart rate nor an ECG");
	});
});
