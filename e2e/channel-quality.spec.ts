import type { Locator, Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";
import { importTable } from "./fixtures/viewer.ts";

test.use({ settings: {}, viewport: { width: 1280, height: 800 } });

const RATE_HZ = 250;

const wave = (hz: number, index: number): number => Math.sin((2 * Math.PI * hz * index) / RATE_HZ);
const eeg = (index: number): number => 4_000 + 20 * wave(10.3, index) + 9 * wave(6.1, index);
const laneOf = (page: Page, name: string): Locator => page.locator("[data-lane]").filter({ hasText: name });

test("a recording's lanes mark when their raw channel is bad, also under a filter", async ({
	page,
	platform,
}) => {
	const startMs = Date.UTC(2024, 4, 6, 9);
	const rows = Array.from({ length: 30 * RATE_HZ }, (_, index) => {
		const isBad = index >= 15 * RATE_HZ && index < 20 * RATE_HZ;
		const clipped = Math.min(4_100, eeg(index) + 300 * wave(2.1, index));
		const values = [
			eeg(index),
			isBad ? 0 : eeg(index),
			isBad ? clipped : eeg(index),
			eeg(index) + 200 * wave(50, index),
			7,
		];
		return values.map((value) => value.toFixed(3));
	});
	const header = "EEG Cz (uV),EEG Fp1 (uV),EEG T7 (uV),EEG O1 (uV),counter";
	await importTable(platform, "cap", { header, rows, startMs, stepMs: 4 });
	await page.goto(`/sensors/cap?window=20000&at=${startMs + 25_000}`);
	const faults = page.getByTestId("channel-fault");
	await expect(faults).toHaveText(["Flat or railed", "Railed", "Mains hum"]);

	// The window shows 5 to 25 s, and a mark may exceed its fault by the second that a verdict covers.
	const band = laneOf(page, "T7").getByTestId("fault-band");
	const [box, axis] = [(await band.boundingBox())!, (await band.locator("..").boundingBox())!];
	const secondsAt = (x: number): number => 5 + (20 * (x - axis.x)) / axis.width;
	expect(Math.abs(secondsAt(box.x) - 15)).toBeLessThan(1);
	expect(Math.abs(secondsAt(box.x + box.width) - 20)).toBeLessThan(1);

	await page.getByRole("button", { name: "Clean EEG", exact: true }).click();
	await expect(laneOf(page, "O1").getByTestId("channel-hint")).toHaveText("Mains hum filtered out");
	await expect(laneOf(page, "O1").getByTestId("fault-band")).toHaveCount(0);
	await expect(faults).toHaveText(["Flat or railed", "Railed"]);
	expect(await graveFindings(page)).toEqual([]);
});

test("the browser judges a live channel, on a plot and on a card", async ({ device, page, platform }) => {
	const attributes = { arm: { attribute_type: "emg", sampling_rate: RATE_HZ, unit: "µV" } };
	const amplifier = await device({ id: "amplifier", attributes });
	let humHeight = 200;
	let isFlat = false;
	amplifier.play(
		"arm",
		(index) => (isFlat ? 0 : eeg(index) + humHeight * wave(60, index)),
		Date.now() - 20_000,
	);
	const path = "/api/sensors/amplifier/attributes/arm/history";
	const storedCount = async () => (await platform.api(`${path}?from=0`).catch(() => undefined))?.samples ?? 0;
	await expect.poll(storedCount).toBeGreaterThan(20 * RATE_HZ);
	await page.goto(`/sensors/amplifier?window=10000&lanes=${encodeURIComponent("arm,arm;value")}`);
	const faults = page.getByTestId("channel-fault");
	await expect(faults).toHaveText(["Mains hum", "Mains hum"]);

	await page.route(`**${path}*`, (route) => route.abort());
	isFlat = true;
	await expect(faults).toContainText(["Flat or railed", "Flat or railed"]);
	[isFlat, humHeight] = [false, 0];
	await expect(faults).toHaveCount(0);
});
