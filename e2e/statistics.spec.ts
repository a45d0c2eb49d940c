import { readFile } from "node:fs/promises";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";
import { openLaneMenu } from "./fixtures/viewer.ts";

test.use({ timezoneId: "Europe/Berlin", viewport: { width: 360, height: 740 } });

test("a meter's statistics have daily totals, marks and a download", async ({ page, platform }) => {
	const start = Date.parse("2025-10-26T00:00+02:00");
	const hours = Array.from({ length: 96 }, (_, hour) => hour).filter((hour) => hour < 40 || hour > 60);
	const readings = hours.map((hour) => ({ time: start + hour * 3_600_000, total: 100 + (hour % 80) }));
	await platform.api("/api/sensors/water-meter/data", "POST", readings);
	// An export waits until the samples are stored.
	await page.request.get("/api/export?sensors=water-meter");

	await page.goto("/sensors/water-meter");
	await openLaneMenu(page, "total");
	await page.getByTestId("statistics-total").click();
	await page.getByTestId("statistics-value").selectOption("lifetime");
	await page.getByLabel("First day").fill("2025-10-26");
	await page.reload();
	const rows = page.getByTestId("statistics-table").locator("tbody tr");
	await expect(rows).toHaveText([/Meter reset\s*21/, /Uncertain.*34/s, /Uncertain.*14/s, /26.*25/s]);
	const bars = page.getByTestId("statistics-bars");
	await bars.getByRole("img").click({ position: { x: 5, y: 50 } });
	await expect(bars.locator("b")).toHaveText("25");
	expect(await graveFindings(page)).toEqual([]);

	const download = page.waitForEvent("download");
	await page.getByRole("button", { name: "Export CSV" }).click();
	expect(await readFile(await (await download).path(), "utf8")).toMatch(/^2025-10-26T.*,25,0,false/m);

	await page.getByTestId("statistics-period").selectOption("hour");
	await expect(rows).toHaveCount(48);
	await page.getByLabel("First day").fill("2020-01-01");
	await expect(page.getByRole("alert")).toContainText("at most 400 days");
});
