import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";
import { importTable, pointAt } from "./fixtures/viewer.ts";

test.use({ viewport: { width: 1280, height: 800 } });

/** Ten seconds of a ramp, a constant, and a channel with the code 7 at `triggerS`. */
const table = (triggerS: number, startMs?: number) => ({
	header: "ramp,other,ch9",
	rows: Array.from({ length: 100 }, (_, index) => [index, 5, index === 10 * triggerS ? 7 : 0]),
	...(startMs !== undefined && { startMs }),
});

async function save(page: Page): Promise<string[]> {
	const download = page.waitForEvent("download");
	await page.getByTestId("export-save").click();
	const lines = (await readFile(await (await download).path(), "utf8")).trim().split("\r\n");
	return lines.filter((line) => !line.startsWith("#"));
}

test("the dialog exports the shown lanes, a trigger lane's events, and a table that counts from one", async ({
	page,
	platform,
}) => {
	await importTable(platform, "export-lanes", table(4));
	await page.goto("/sensors/export-lanes?lanes=ramp,ch9;events");
	await expect(page.getByTestId("event-list")).toContainText("7");
	await page.getByTestId("export").click();
	const [header] = await save(page);
	expect(["ramp", "other", "ch9"].filter((name) => header!.includes(name))).toEqual(["ramp", "ch9"]);

	await page.getByTestId("export").click();
	await page.getByTestId("export-format").selectOption("events");
	expect((await save(page)).slice(1)).toEqual([expect.stringMatching(/T09:00:04\.000Z.*,7\b/)]);

	await page.getByTestId("export").click();
	await page.getByTestId("export-format").selectOption("csv");
	await page.getByTestId("export-aligned").check();
	await page.getByTestId("export-origin").selectOption("marker");
	await expect(page.locator("dialog[open] datalist option")).toHaveAttribute("value", "7");
	await page.getByTestId("export-marker").fill("7");
	expect(await graveFindings(page)).toEqual([]);
	const rows = (await save(page)).slice(1).map((line) => line.split(",").map(Number));
	expect([rows[0]![0], rows.find(([seconds]) => seconds === 0)]).toEqual([
		-4,
		expect.arrayContaining([40, 7]),
	]);
});

test("recordings with aligned starts are exported as they are shown", async ({ page, platform }) => {
	const startMs = Date.UTC(2024, 4, 6, 9);
	await importTable(platform, "export-a", table(1, startMs));
	await importTable(platform, "export-b", table(1, Date.UTC(2024, 4, 7, 11)));
	await page.goto(
		`/compare?signals=export-a/ramp,export-b/ramp&time=aligned&window=2000&at=${startMs + 5_000}`,
	);
	await expect(page.getByTestId("range-statistics")).toContainText(/max\s*50/);
	await page.getByTestId("export").click();
	const rows = (await save(page)).slice(1).map((line) => line.split(",").map(Number));
	expect([rows[0], rows.at(-1)]).toEqual([
		[3, 30, 30],
		[5, 50, 50],
	]);
});

test("a selection without samples gets a sentence instead of a file", async ({ page, platform }) => {
	const startMs = Date.UTC(2024, 4, 6, 9);
	await importTable(platform, "export-gap", { header: "level", rows: [1, 2, 3], startMs, stepMs: 60_000 });
	await page.goto(`/sensors/export-gap?window=10000&at=${startMs + 30_000}`);
	await pointAt(page, 0.2);
	await page.keyboard.down("Shift");
	await page.mouse.down();
	await pointAt(page, 0.6);
	await page.mouse.up();
	await page.keyboard.up("Shift");
	await page
		.getByTestId("figures")
		.getByRole("button", { name: /Export/ })
		.click();
	await page.getByTestId("export-save").click();
	await expect(page.getByRole("dialog").getByRole("alert")).toContainText(/no samples/i);
});
