import { readFile } from "node:fs/promises";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";
import { importTable, pointAt } from "./fixtures/viewer.ts";

// Saved views appear on Home, which other files check.
test.use({ settings: {}, viewport: { width: 1280, height: 800 } });

/** More samples than a plot loads: a ramp, and a tone of 1.25 Hz. */
const ROWS = Array.from({ length: 30_000 }, (_, index) => [
	index,
	Math.sin((Math.PI * index) / 4).toFixed(4),
]);

async function open(page, platform, sensor, rows = ROWS.slice(0, 600)) {
	await importTable(platform, sensor, { header: "ramp,tone", rows });
	await page.goto(`/sensors/${sensor}`);
	await expect(page.getByTestId("range-statistics")).toContainText(/max\s*≈?\s*\d/);
}

async function select(page, from, to) {
	await pointAt(page, from);
	await page.keyboard.down("Shift");
	await page.mouse.down();
	await pointAt(page, to);
	await page.mouse.up();
	await page.keyboard.up("Shift");
}

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

test("a selection of decimated samples has exact statistics and a spectrum", async ({ page, platform }) => {
	await open(page, platform, "long", ROWS);
	const statistics = page.getByTestId("range-statistics");
	await expect(statistics).toContainText("≈");
	await select(page, 0.2, 0.7);
	await expect(statistics).not.toContainText("≈");
	const cells = await statistics.getByRole("cell").allInnerTexts();
	const [change, min, mean, max, count] = cells.map((text) => Number(text.replaceAll(",", "")));
	expect([change, mean, count]).toEqual([max - min, (min + max) / 2, max - min + 1]);
	expect(count).toBeCloseTo(15_000, -3);

	await page.getByLabel("Measured signal").selectOption({ index: 1 });
	await page.getByTestId("spectrum").click();
	await expect(page.getByTestId("spectrum-peak")).toContainText("1.25 Hz");
	await page.getByLabel("Resolution").selectOption("16");
	await expect(page.getByRole("dialog")).toContainText("welch(x, fs=10, nperseg=16)");
	await page.getByRole("slider", { name: "Frequency" }).press("ArrowRight");
	await expect(page.getByTestId("spectrum-readout")).toContainText("1.875 Hz: 0.1333");
	expect(await graveFindings(page)).toEqual([]);
	const download = page.waitForEvent("download");
	await press(page, "Download CSV");
	expect(await readFile(await (await download).path(), "utf8")).toContain("\n1.25,0.5333");
});

test("a note is added, edited, exported and deleted", async ({ page, platform }) => {
	await open(page, platform, "noted");
	await select(page, 0.2, 0.24);
	await page.getByTestId("spectrum").click();
	await expect(page.getByRole("dialog")).toContainText("at least 32");
	await press(page, "Close");
	await page.getByTestId("add-note").click();
	await page.getByTestId("note-text").fill("<b>Cough</b>");
	await press(page, "Save");
	await expect(page.getByTestId("event-list")).toContainText("<b>Cough</b>");

	await page.reload();
	await page.getByTestId("edit-note").click();
	await page.getByTestId("note-text").fill("Sneeze");
	await press(page, "Save");
	await expect(page.getByTestId("event-list")).toContainText("Sneeze");
	const exported = await page.request.get("/api/export?sensors=noted&format=events");
	expect(await exported.text()).toMatch(/T09:00:1[12].*,2\.\d+,noted,annotation,Sneeze/);
	await page.getByTestId("edit-note").click();
	await press(page, "Delete");
	await page.getByTestId("confirm").click();
	await expect(page.getByTestId("event-list")).toBeHidden();
});

test("a saved view is replaced, found and deleted, beside another tab's view", async ({ page, platform }) => {
	const save = async (button) => {
		await page.getByTestId("save-view").click();
		await page.getByTestId("view-name").fill("Night");
		await press(page, button);
		await expect(page.getByRole("dialog")).toBeHidden();
	};
	await open(page, platform, "kept");
	await save("Save");
	await platform.api("/api/me/preferences", "PATCH", { ui_state: { "view:Day": "/compare" } });
	await expect(page.getByRole("heading", { level: 1 })).toHaveText("Night");
	await page.goBack();
	await expect(page).toHaveURL(/sensors\/kept/);
	await expect(page.getByTestId("range-statistics")).toContainText(/max\s*≈?\s*\d/);
	await select(page, 0.2, 0.4);
	await page.getByTestId("zoom-selection").click();
	await save("Replace");

	await page.goto("/");
	const links = page.getByRole("region", { name: "Saved views" }).locator("li a");
	await expect(links).toHaveText(["Day", "Night"]);
	await press(page, "Delete Day");
	await press(page, "Delete");
	await expect(links).toHaveText(["Night"]);
	await page.keyboard.press("Control+k");
	await page.getByTestId("palette-input").fill("nig");
	await page.getByRole("option", { name: "Night" }).click();
	await expect(page.getByTestId("figures")).toContainText("12 s");
});
