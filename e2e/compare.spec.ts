import { readTrends, watchTrends } from "./fixtures/chart-probe.ts";
import { expect, test } from "./fixtures/test.ts";
import { openLaneMenu, pointAt } from "./fixtures/viewer.ts";

const BREATHING = { respiration: { attribute_type: "respiration", sampling_rate: 10 } };

test.beforeEach(async ({ device }) => {
	for (const [n, name] of ["Nele", "Ove", "Pia"].entries()) {
		const sensor = await device({ id: `side-${name.toLowerCase()}`, name, attributes: BREATHING });
		sensor.play("respiration", (i) => 10 * n + (i % 7), Date.now() - 30_000);
	}
});

test("signals of several people can be compared, and the URL restores the comparison", async ({
	page,
	context,
}) => {
	await watchTrends(page);
	await page.goto("/sensors");
	await page.getByRole("link", { name: "Compare signals" }).click();
	await page.getByRole("button", { name: "Choose signals" }).click();
	await page.getByTestId("signal-search").fill("ove resp");
	await page.getByTestId("signal-choice").first().click();
	await page.getByTestId("signal-search").fill("side-");
	await page.getByTestId("add-alike").click();
	await page.getByTestId("signals-done").click();

	await expect(page.getByTestId("trend")).toHaveCount(3);

	await page.getByTestId("time-freeze").click();
	await pointAt(page, 0.85);
	const values = page.getByTestId("panel-value");
	const units = async () => {
		const numbers = (await values.allInnerTexts()).map((text) => Number.parseFloat(text));
		return numbers.map((value) => Math.floor(value / 10)).sort();
	};
	await expect.poll(units).toEqual([0, 1, 2]);
	await (await openLaneMenu(page, "respiration")).getByTestId("lane-table").click();
	await expect(page.getByRole("dialog").getByRole("row")).toHaveCount(201);
	await page.keyboard.press("Escape");

	await page.getByTestId("view-menu").click();
	await page.getByTestId("arrange-together").click();
	await expect(page.getByTestId("trend")).toHaveCount(1);
	await expect
		.poll(
			async () =>
				[...(await readTrends(page)).keys()].filter((label) => /^Ove.*Nele.*Pia/.test(label)).length,
		)
		.toBe(1);

	const other = await context.newPage();
	await other.goto(page.url());
	await expect(other.getByTestId("compared")).toHaveCount(3);
	await expect(other.getByTestId("trend")).toHaveCount(1);
	await expect(other.getByTestId("time-freeze")).toHaveText("Frozen");
	await (await openLaneMenu(other, "respiration")).getByTestId("lane-hide").click();
	await expect(other.getByTestId("compared")).toHaveCount(2);
});

test("the time range can be set by date, by dragging and by keyboard", async ({ page }) => {
	await page.goto("/sensors/side-nele");
	const plot = page.getByTestId("trend").first();
	const window = () => Number(new URL(page.url()).searchParams.get("window"));
	await page.getByTestId("zoom-select").click();
	const box = (await plot.boundingBox())!;
	await page.mouse.move(box.x + box.width / 2, box.y + 40);
	const pressedAt = Date.now();
	await page.mouse.down();
	await page.mouse.move(box.x + (box.width * 3) / 4, box.y + 40, { steps: 4 });
	await expect(page.getByTestId("selected").first()).toBeVisible();
	await page.mouse.up();
	const dragMs = Date.now() - pressedAt;
	await expect(page.getByTestId("zoom-select")).toHaveAttribute("aria-pressed", "false");
	await page.getByTestId("zoom-selection").click();
	// A quarter of the element's width, which includes the value axis. The live plot advances during the drag.
	await expect.poll(window).toBeGreaterThan(14_000);
	await expect.poll(window).toBeLessThan(17_000 + dragMs);
	const zoomed = window();
	await plot.focus();
	await page.keyboard.press("-");
	await expect.poll(window).toBe(2 * zoomed);

	await page.getByTestId("time-choose").click();
	await page.getByTestId("time-from").fill("2026-01-02T03:04:05");
	await page.getByTestId("time-to").fill("2026-01-01T03:04:05");
	await page.getByTestId("time-show").click();
	await expect(page.getByRole("alert")).toHaveText("The end must be after the start.");
	await page.getByTestId("time-to").fill("2026-01-09T03:04:05");
	await page.getByTestId("time-show").click();
	await expect(page).toHaveURL(/window=604800000/);
	await expect(page).toHaveURL(new RegExp(`at=${Date.UTC(2026, 0, 9, 3, 4, 5)}`));
	// Imported files can be this old.
	await page.getByTestId("time-choose").click();
	await page.getByTestId("time-from").fill("1989-04-24T16:13:05");
	await page.getByTestId("time-to").fill("1989-04-25T16:13:05");
	await page.getByTestId("time-show").click();
	await expect(page).toHaveURL(new RegExp(`at=${Date.UTC(1989, 3, 25, 16, 13, 5)}`));
	await page.getByTestId("time-freeze").press("Space");
	await expect(page).not.toHaveURL(/at=/);
});
