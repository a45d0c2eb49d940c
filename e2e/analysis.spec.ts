import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";
import { openLaneMenu } from "./fixtures/viewer.ts";

const CALM_ECG = new URL("../packages/simulator/recordings/ecg/edb-e0103-250hz.csv.gz", import.meta.url);

test("an imported ECG gives its heart rate, variability and synchrony, or a reason for no result", async ({
	page,
	platform,
}) => {
	const calm = gunzipSync(readFileSync(CALM_ECG)).toString().trim().split("\n");
	const start = Date.now() - 3_600_000;
	const rows = [...calm, ...calm].map((mv, n) => `${start + 4 * n},${mv}`);
	const body = `time,ecg\n${rows.join("\n")}`;
	await fetch(`${platform.url}/api/imports?name=ecg.csv&sensor=calm`, { method: "POST", body });
	await page.goto("/sensors/calm");
	await openLaneMenu(page, "ecg");
	await page.getByTestId("analyse-ecg").click();
	const dialog = page.getByRole("dialog");
	await dialog.getByLabel("Time range").selectOption("all");
	await expect(dialog.getByTestId("hrv")).toContainText(/Heart rate\s*(5[89]|6[0-2]) bpm/);
	await expect(dialog).toContainText("Spectrum of the intervals");
	await expect(dialog).toContainText("Not a medical device");
	expect(await graveFindings(page)).toEqual([]);

	// A beat that is removed and then added by an imprecise click gives the same result again.
	const result = await dialog.getByTestId("hrv").innerText();
	const beats = dialog.getByTestId("beats");
	const press = (name: string) => beats.getByRole("button", { name, exact: true }).click();
	const slider = beats.getByRole("slider");
	for (let beat = 0; beat < 3; beat++) await slider.press("ArrowRight");
	await press("Remove beat");
	await expect(dialog).toContainText("Manual corrections in this range: 1");
	await expect(beats).toContainText("No beat");
	await page.screenshot({ path: test.info().outputPath("hrv.png") });
	await slider.press("Shift+ArrowRight");
	await press("Add beat");
	await expect(dialog).toContainText("Manual corrections in this range: 2");
	const rmssd = (text: string) => Number(/RMSSD\s*([\d.]+)/.exec(text)![1]);
	expect(Math.abs(rmssd(await dialog.getByTestId("hrv").innerText()) - rmssd(result))).toBeLessThan(0.5);
	await press("Undo");
	await expect(dialog).toContainText("Manual corrections in this range: 1");
	await press("Undo");
	await expect(dialog).not.toContainText("Manual corrections");
	await expect(dialog.getByTestId("hrv")).toHaveText(result, { useInnerText: true });
	await dialog.getByLabel("Remove slow trends").check();
	await expect(dialog.getByTestId("hrv")).not.toHaveText(result, { useInnerText: true });
	await dialog.getByRole("button", { name: "Close" }).click();

	await expect(page.getByRole("slider", { name: /^Heart rate from ECG/ })).toBeVisible();

	await page.getByRole("button", { name: "10 s", exact: true }).click();
	await openLaneMenu(page, "ecg");
	await page.getByTestId("analyse-ecg").click();
	await dialog.getByLabel("Time range").selectOption("shown");
	await expect(dialog).toContainText("30 s are needed");
	await expect(dialog.getByTestId("hrv")).toHaveCount(0);

	await fetch(`${platform.url}/api/imports?name=ecg.csv&sensor=ecg-copy`, { method: "POST", body });
	await page.goto(`/compare?signals=calm/ecg,ecg-copy/ecg&window=240000&at=${start + 240_000}`);
	await expect(page.getByTestId("attribute-ecg")).toContainText(["calm: ECG", "ecg-copy: ECG"]);
	await page.getByTestId("analyse-synchrony").click();
	await expect(dialog.getByTestId("stored-synchrony")).toContainText(/Mean index\s*1\.00/);
	expect(await graveFindings(page)).toEqual([]);
	await dialog.getByLabel("Signal").selectOption("respiration");
	await expect(dialog).toContainText("fewer than two sensors have a clear rhythm");
});

test("Compare opens with the frozen time range of the sensor's page", async ({ page, platform }) => {
	const at = Date.now() - 3_600_000;
	await platform.api("/api/sensors/cuff/data", "POST", { timestamp: at - 1_000, heartrate: 64 });
	await page.goto(`/sensors/cuff?window=240000&at=${at}`);
	await openLaneMenu(page, "heartrate");
	await page.getByRole("link", { name: "Compare with other sensors" }).click();
	await expect(page.locator("h1")).toHaveText("Signal viewer");
	await expect(page.getByTestId("trend")).toBeVisible();
	await expect(page).toHaveURL(new RegExp(`/compare.*window=240000&at=${at}`));
});

test("imported events become the phases of a report, with a CSV file", async ({ page, platform }) => {
	for (const [sensor, start] of [
		["study-1", Date.UTC(2025, 0, 1)],
		["study-2", Date.UTC(2025, 0, 9)],
	] as const) {
		const events: Record<number, string> = { 0: "rest", 20: "tone", 150: "task" };
		const rows = Array.from({ length: 300 }, (_, s) =>
			[start + 1_000 * s, 1_000 + (s % 4) * 10 - 15, events[s]].join(),
		);
		const body = `time,rr,marker\n${rows.join("\n")}`;
		await fetch(`${platform.url}/api/imports?name=${sensor}.csv&sensor=${sensor}`, { method: "POST", body });
	}
	await page.goto("/sensors?q=study");
	await page.getByRole("link", { name: "Results by condition" }).click();
	const phases = page.getByRole("rowheader");
	await expect(phases).toHaveText([/rest/, /tone/, /task/, /rest/, /tone/, /task/]);
	for (const name of ["rest", "task", "Remove slow trends"])
		await page.getByRole("checkbox", { name }).check();
	await expect(phases).toHaveText([/rest/, /task/, /rest/, /task/]);
	await page.screenshot({ path: test.info().outputPath("conditions.png") });
	expect(await graveFindings(page)).toEqual([]);
	const download = page.waitForEvent("download");
	await page.getByRole("button", { name: "Export CSV" }).click();
	const csv = readFileSync(await (await download).path(), "utf8");
	expect(csv).toMatch(/^study-2,.*,2,task,.*,heart_rate,60,bpm,,rr,smoothness_priors/m);
});
