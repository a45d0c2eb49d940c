import { readFile } from "node:fs/promises";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { readTrends, watchTrends } from "./fixtures/chart-probe.ts";
import { expect, test } from "./fixtures/test.ts";
import { importTable, openLaneMenu, pointAt } from "./fixtures/viewer.ts";

test.use({ settings: {}, viewport: { width: 1280, height: 800 } });

const CLEAN = "lowpass(notch(notch(highpass(x, 0.5), 50), 60), 40)";

/** An alpha rhythm of 20 µV at 250 Hz, under an offset and ten times as much hum. */
function eeg(index) {
	const wave = (hz) => Math.sin((2 * Math.PI * hz * index) / 250);
	return Number((4_000 + 20 * wave(10) + 200 * wave(50)).toFixed(3));
}

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

/** Returns the first plot's points within its window. */
async function plotted(page) {
	const [{ fromMs, gaps, x, y } = { x: [], y: [] }] = (await readTrends(page)).values();
	const values = y.filter((_, index) => x[index] >= fromMs);
	const amplitude = Math.round(Math.max(...values.map((value) => Math.abs(value ?? Number.NaN))));
	return { amplitude, gaps, isWhole: x[0] <= fromMs + 1_000, lastMs: x.at(-1) };
}

async function downloaded(page, button) {
	const download = page.waitForEvent("download");
	await press(page, button);
	return readFile(await (await download).path(), "utf8");
}

test("one action cleans a recorded EEG, in its link, plot, selection, spectrum and export", async ({
	page,
	platform,
}) => {
	const startMs = Date.UTC(2024, 4, 6, 9);
	const rows = Array.from({ length: 7_500 }, (_, index) => [eeg(index), eeg(index + 3), index]);
	await importTable(platform, "cap", {
		header: "EEG Fp1 (uV),EEG O1 (uV),counter",
		rows,
		startMs,
		stepMs: 4,
	});
	await watchTrends(page);
	await page.goto(`/sensors/cap?window=10000&at=${startMs + 25_000}`);
	await press(page, "Clean EEG");
	await expect(page.getByTestId("lane-filtered")).toHaveCount(2);
	await page.reload();
	await expect.poll(() => plotted(page)).toMatchObject({ amplitude: 20, isWhole: true });

	await pointAt(page, 0.2);
	await expect(page.getByTestId("panel-value").first()).toHaveText(/^[-−]?\d\d?\.\d+ µV/);
	await page.keyboard.down("Shift");
	await page.mouse.down();
	await pointAt(page, 0.8);
	await page.mouse.up();
	await page.keyboard.up("Shift");
	const statistics = page.getByTestId("range-statistics");
	await expect(statistics).toHaveAttribute("aria-busy", "false");
	await expect(statistics).toContainText(/max\s*(19|20)\.\d/);
	await page.getByTestId("spectrum").click();
	await expect(page.getByTestId("spectrum-peak")).toContainText(/at (9\.[7-9]|10)/);
	await expect(page.getByRole("dialog")).toContainText(CLEAN);
	await press(page, "Close");

	await page.getByTestId("export-selection").click();
	expect(await graveFindings(page)).toEqual([]);
	const lines = (await downloaded(page, "Save")).trim().split("\n");
	expect(lines.join()).toContain(CLEAN);
	const [first, second, counter] = lines.at(-1).split(",").slice(-3).map(Number);
	expect(Math.max(Math.abs(first), Math.abs(second))).toBeLessThan(21);
	expect(counter).toBeGreaterThan(5_000);

	await press(page, "Show raw EEG");
	await expect.poll(async () => (await plotted(page)).amplitude).toBeGreaterThan(4_000);
});

test("the menu works by keyboard, and a filter that does not fit names the cause", async ({
	page,
	platform,
}) => {
	const rows = Array.from({ length: 600 }, (_, index) => [index % 10, index % 5]);
	await importTable(platform, "pair", { header: "left,right", rows });
	await page.goto(`/sensors/pair?lanes=${encodeURIComponent("left;filter=lowpass(x%2C 40),right")}`);
	await expect(page.getByTestId("attribute-left")).toContainText("must be below 5 Hz");

	await page.getByRole("button", { name: "Filtered" }).press("Enter");
	const dialog = page.getByRole("dialog");
	await expect(dialog.getByRole("alert")).toContainText("Position 12: The frequency must be below 5 Hz");
	await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
	await expect(dialog.getByLabel("High-pass")).toBeFocused();
	await dialog.getByLabel("Low-pass").press("Home");
	await dialog.getByLabel("Smoothing").selectOption("1s");
	await expect(dialog.getByLabel("Expression in x")).toHaveValue("mean(x, 1s)");
	await expect(dialog.getByRole("link", { name: "Keep as a formula" })).toHaveAttribute(
		"href",
		/^\/formulas\/new\?expression=mean%28x%2C\+1s%29&input\.x=pair%2Fleft&/,
	);
	expect(await graveFindings(page)).toEqual([]);
	await dialog.getByLabel("Apply to all 2 lanes like this one").press("Space");
	await dialog.getByRole("button", { name: "Apply" }).press("Enter");
	await pointAt(page, 0.5);
	await expect(page.getByTestId("panel-value")).toHaveText([/^4\.50*\s*$/, /^2(\.0+)?\s*$/]);

	await openLaneMenu(page, "right");
	expect(await downloaded(page, "CSV of this window")).toMatch(/filter: mean\(x, 1s\)[\s\S]*,2\r\n$/);
	await press(page, "Close");
	await page.getByRole("button", { name: "Remove the filter of Right" }).press("Enter");
	await expect(page.getByTestId("lane-filtered")).toHaveCount(1);
	await expect(page.getByTestId("attribute-right").getByTestId("lane-menu")).toBeFocused();
});

test("the browser filters a live EEG, and continues the stored part", async ({ device, page, platform }) => {
	const attributes = { o1: { attribute_type: "eeg", sampling_rate: 250, unit: "µV" } };
	const headset = await device({ id: "headset", attributes });
	headset.play("o1", eeg, Date.now() - 60_000);
	const path = "/api/sensors/headset/attributes/o1/history";
	const storedCount = async () => (await platform.api(`${path}?from=0`).catch(() => undefined))?.samples ?? 0;
	await expect.poll(storedCount).toBeGreaterThan(15_000);
	await watchTrends(page);
	await page.goto("/sensors/headset?window=45000");
	await press(page, "Clean EEG");
	await expect.poll(() => plotted(page)).toMatchObject({ amplitude: 20, gaps: 0, isWhole: true });
	await expect(page.getByTestId("panel-value")).toHaveText(/^[-−]?\d\d?\.\d+ µV/);

	await page.route(`**${path}*`, (route) => route.abort());
	const blockedMs = Date.now();
	await expect.poll(async () => (await plotted(page)).lastMs).toBeGreaterThan(blockedMs + 1_000);
	expect(await plotted(page)).toMatchObject({ amplitude: 20, gaps: 0, isWhole: true });
});
