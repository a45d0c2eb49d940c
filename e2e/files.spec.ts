import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

const RUN = Array.from(
	{ length: 120 },
	(_, k) => `2024-05-01 10:0${Math.floor(k / 60)}:${String(k % 60).padStart(2, "0")};${60 + (k % 9)},5;${k}`,
);
const TABLE = {
	name: "morning run.csv",
	mimeType: "text/csv",
	buffer: Buffer.from(`Zeit;Puls;Marke\n${RUN.join("\n")}\n`),
};

const isWide = (page: Page) => page.evaluate(() => document.documentElement.scrollWidth > innerWidth);

test("the RR export of a sensor with two interval signals offers each, and selects the first", async ({
	page,
	platform,
}) => {
	const rows = Array.from({ length: 60 }, (_, beat) => `${1_714_550_400_000 + 900 * beat},900,901`);
	const body = `time,RR,IBI\n${rows.join("\n")}`;
	await fetch(`${platform.url}/api/imports?wait=15&name=two.csv&sensor=two`, { method: "POST", body });
	await page.goto("/sensors/two");
	await page.getByTestId("export").click();
	await page.getByTestId("export-format").selectOption("rr");
	await expect(page.getByTestId("export-attribute").locator("option")).toHaveCount(2);
	const download = page.waitForEvent("download");
	await page.getByTestId("export-save").click();
	expect(readFileSync(await (await download).path(), "utf8")).toMatch(/^(90[01]\r\n){60}$/);
});

test("a recording is previewed, imported and exported", async ({ page }) => {
	await page.goto("/sensors");
	await page.getByTestId("import").click();
	await page.getByTestId("import-files").setInputFiles(TABLE);
	await expect(page.getByTestId("understood")).toHaveText("morning run.csv Table");
	await expect(page.getByTestId("recipe-span")).toContainText("1 May 2024, 10:00:00 UTC");
	await page.getByLabel("Time zone", { exact: true }).selectOption("Europe/Berlin");
	await expect(page.getByTestId("recipe-span")).toContainText("1 May 2024, 08:00:00 UTC");
	await page.getByRole("group", { name: "Puls" }).getByLabel("Name").fill("heartrate");
	await page.getByRole("group", { name: "Puls" }).getByLabel("Unit").fill("bpm");
	await page.getByRole("checkbox", { name: "Marke" }).uncheck();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("import-start").click();
	await expect(page.getByTestId("import-done")).toHaveText("Imported 120 samples into 1 sensor.");
	await page.getByRole("dialog").getByRole("link", { name: "morning run" }).click();
	await expect(page.getByTestId("attribute-heartrate")).toBeVisible();
	await expect(page.getByTestId("attribute-Marke")).toHaveCount(0);
	await expect(page.getByText("Imported from").first()).toBeVisible();

	await page.getByTestId("export").click();
	await page.getByTestId("export-format").selectOption("rr");
	await page.getByTestId("export-save").click();
	await expect(page.getByRole("dialog").getByRole("alert")).toContainText("no beat-to-beat intervals");
	await page.getByTestId("export-format").selectOption("csv");
	expect(await graveFindings(page)).toEqual([]);
	const [download] = await Promise.all([
		page.waitForEvent("download"),
		page.getByTestId("export-save").click(),
	]);
	const rows = readFileSync(await download.path(), "utf8")
		.split("\r\n")
		.filter((line) => line !== "" && !line.startsWith("#"));
	expect(rows).toHaveLength(121);
	expect(rows[1]).toBe("2024-05-01T08:00:00.000Z,1714550400000,60.5");

	await page.getByTestId("export").click();
	await page.getByTestId("export-aligned").check();
	await expect(page.getByTestId("export-step").locator("option:checked")).toHaveText(/^1(\.0)? s$/);
	await page.getByTestId("export-step").selectOption("60000");
	await page.screenshot({ path: test.info().outputPath("aligned.png") });
	const aligned = page.waitForEvent("download");
	await page.getByTestId("export-save").click();
	expect(readFileSync(await (await aligned).path(), "utf8").match(/^2024.{20}/gm)).toEqual([
		"2024-05-01T08:00:00.000Z",
		"2024-05-01T08:01:00.000Z",
	]);
});

test("a dropped file is imported by keyboard on a phone after entering the missing sample rate", async ({
	page,
}) => {
	await page.setViewportSize({ width: 360, height: 740 });
	await page.goto("/sensors");
	await expect(page.getByTestId("import")).toBeVisible();
	const data = await page.evaluateHandle(() => {
		const transfer = new DataTransfer();
		transfer.items.add(new File(["ecg\n0.25\n0.5\n0.125\n"], "belt.csv", { type: "text/csv" }));
		return transfer;
	});
	await page.dispatchEvent("body", "drop", { dataTransfer: data });
	await expect(page.getByRole("dialog").getByRole("alert")).toContainText("no time column");
	await expect(page.getByTestId("import-start")).toBeDisabled();
	await page.getByLabel("Sample rate (Hz)").focus();
	await page.keyboard.type("250");
	await page.keyboard.press("Tab");
	await expect(page.getByTestId("import-start")).toBeEnabled();
	expect([await isWide(page), await graveFindings(page)]).toEqual([false, []]);
	await page.getByTestId("import-start").focus();
	await page.keyboard.press("Enter");
	await expect(page.getByTestId("import-done")).toHaveText("Imported 3 samples into 1 sensor.");
	await page.keyboard.press("Escape");
	await expect(page.getByRole("dialog")).toHaveCount(0);
});

test.describe("in German", () => {
	test.use({ locale: "de-DE", viewport: { width: 360, height: 740 } });

	test("the import asks for the decimal separator and the time unit, and reports skipped cells", async ({
		page,
	}) => {
		await page.goto("/sensors");
		await page.getByTestId("import").click();
		const buffer = Buffer.from("Zeit;Kraft\n0;1,250\n10;2,500\n20;kaputt\n30;3,750\n40;4,125\n");
		await page.getByTestId("import-files").setInputFiles({ ...TABLE, name: "Griff.csv", buffer });
		const dialog = page.getByRole("dialog");
		await expect(dialog.getByRole("alert")).toContainText(/Griff\.csv .*die Zahl 1,250, deren Komma/);
		await page.getByLabel("Dezimaltrennzeichen").selectOption("Komma (1,5)");
		await expect(dialog).toContainText("1,25 – 4,125 · 4 Messwerte · 100 Hz");
		await page.getByLabel("Einheit der Zeitstempel").selectOption("s");
		await expect(dialog).toContainText("4 Messwerte · 0,1 Hz");
		expect(await isWide(page)).toBe(false);
		await page.getByTestId("import-start").click();
		await expect(page.getByTestId("import-done")).toContainText("4 Messwerte");
		await expect(dialog).toContainText("Griff.csv, Zeile 4: „kaputt“ ist keine Zahl (Kraft)");
		await expect(dialog).not.toContainText("keine Einheit an");
	});
});
