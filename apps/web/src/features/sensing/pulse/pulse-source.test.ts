import { describe, expect, it } from "vitest";
import { TestBrowser } from "../testing/test-browser.ts";
import type { CameraLoss, OpenCamera } from "./finger-camera.ts";
import type { CameraFrame } from "./mean-colour.ts";
import { PulseSource } from "./pulse-source.ts";

async function setUp() {
	const browser = new TestBrowser();
	let take: (frame: CameraFrame) => void = () => {};
	let isOpen = false;
	let lose: (loss: CameraLoss) => void = () => {};
	const open: OpenCamera = async (callback, lost) => {
		lose = lost;
		take = callback;
		isOpen = true;
		return {
			close: () => {
				isOpen = false;
			},
		};
	};
	const stop = await new PulseSource(open, browser.time).start(browser.output);
	/** Simulates camera frames that darken with each beat, at 75 bpm. */
	const see = async (
		seconds: number,
		[red, green, blue]: readonly [number, number, number],
		everyNth = 1,
	) => {
		for (let frame = 0; frame < 30 * seconds; frame++) {
			const since = browser.clock.monotonic() % 800;
			const filling = Math.exp(-(((since - 150) / 70) ** 2)) + 0.3 * Math.exp(-(((since - 400) / 90) ** 2));
			if (frame % everyNth === 0)
				take({ red: red - 3 * filling, green, blue, timeStamp: browser.clock.monotonic() });
			await browser.clock.advance(33);
		}
	};
	return { browser, isOpen: () => isOpen, lose, see, stop };
}

describe("PulseSource", () => {
	it("reports the waveform, heart rate and beat intervals of a finger on the camera", async () => {
		const { browser, isOpen, see, stop } = await setUp();
		await see(20, [230, 10, 12]);
		const last = (name: string) => browser.records.findLast(([attribute]) => attribute === name)?.[1];
		expect(last("pulse")).toBe(75);
		expect(Math.abs((last("pulse_interval") as number) - 800)).toBeLessThan(20);
		expect(browser.records.filter(([attribute]) => attribute === "ppg").length).toBeGreaterThan(500);
		expect(browser.notes.at(-1)).toBe("");
		stop();
		expect(isOpen()).toBe(false);
	});

	it("reports no data and shows a hint if there is no finger", async () => {
		const { browser, see } = await setUp();
		await see(20, [180, 160, 150]);
		await see(5, [10, 0, 0]);
		expect(browser.records).toEqual([]);
		expect(browser.notes).toEqual(["Place a fingertip lightly over the rear camera and its flash."]);
	});

	it("reports a weak signal until the pulse is clear, and asks for a lifted finger", async () => {
		const { browser, see } = await setUp();
		await see(1, [230, 10, 12]);
		expect(browser.quality).toBe("weak");
		await see(5, [230, 10, 12]);
		expect(browser.quality).toBe("good");
		await see(1, [180, 160, 150]);
		expect(browser.notes.at(-1)).toMatch(/^Place a fingertip/);
	});

	it("reports a weak signal if a slow camera gives a rate but no intervals", async () => {
		const { browser, see } = await setUp();
		await see(20, [230, 10, 12], 3);
		expect(new Set(browser.records.map(([attribute]) => attribute))).toEqual(new Set(["ppg", "pulse"]));
		expect([browser.quality, browser.reason]).toEqual(["weak", "slow"]);
		await see(30, [230, 10, 12]);
		expect([browser.quality, browser.reason]).toEqual(["good", undefined]);
	});

	it("marks a good signal as slow while it bridges a gap in every second, but not for a single gap", async () => {
		const { browser, see } = await setUp();
		const stall = async (times: number) => {
			for (let count = 0; count < times; count++) {
				await browser.clock.advance(100);
				await see(0.9, [230, 10, 12]);
			}
			return [browser.quality, browser.reason];
		};
		await see(15, [230, 10, 12]);
		expect(await stall(1)).toEqual(["good", undefined]);
		expect(await stall(15)).toEqual(["good", "slow"]);
		await see(10, [230, 10, 12]);
		expect(browser.reason).toBeUndefined();
	});

	it("names the phone as the cause if it reads 4 of 30 frames", async () => {
		const { browser, see } = await setUp();
		await see(5, [230, 10, 12], 7);
		expect(browser.notes.at(-1)).toMatch(/^This phone misses camera frames/);
	});

	it("does not report a good signal while too many beats are missing for a coherence", async () => {
		const { browser, see } = await setUp();
		for (let stall = 0; stall < 15; stall++) {
			await see(1.5, [230, 10, 12]);
			await browser.clock.advance(300);
		}
		expect(browser.records.some(([attribute]) => attribute === "pulse")).toBe(true);
		expect([browser.quality, browser.reason]).toEqual(["weak", "slow"]);
	});

	it("reports an interruption while the camera is muted", async () => {
		const { browser, lose, see } = await setUp();
		lose("muted");
		expect([browser.quality, browser.reason]).toEqual(["none", "interrupted"]);
		await see(6, [230, 10, 12]);
		expect([browser.quality, browser.reason]).toEqual(["good", undefined]);
	});

	it("explains a denied permission", async () => {
		const browser = new TestBrowser();
		const refuse = async () => {
			throw new DOMException("", "NotAllowedError");
		};
		const started = new PulseSource(refuse, browser.time).start(browser.output);
		await expect(started).rejects.toThrow("Camera access was denied.");
	});
});
