import { violations } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

test("Ctrl+K finds signals, pages and actions", async ({ page, device }) => {
	const attributes = { humidity: { attribute_type: "humidity", sampling_rate: 1 } };
	const sensor = await device({ id: "esp-1", name: "Palm house", attributes });
	sensor.play("humidity", () => 50);
	await page.goto("/simulator");
	await page.keyboard.press("Control+k");
	const field = page.getByTestId("palette-input");
	await expect(field).toBeFocused();
	await field.fill("humid palm");
	const options = page.getByRole("option");
	await expect(options.first()).toContainText("Humidity · Palm house");
	expect((await violations(page, "dialog")).map(({ id }) => id)).toEqual([]);
	await page.keyboard.press("Enter");
	await expect(page.locator("h1")).toHaveText("Palm house");

	await page.getByTestId("palette").first().click();
	await field.fill("dark");
	await page.keyboard.press("Enter");
	await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
	await page.keyboard.press("Control+k");
	await field.fill("zzzz");
	await expect(page.getByRole("status").filter({ hasText: "Nothing matches" })).toBeVisible();
	await page.keyboard.press("Escape");
	await expect(field).toHaveCount(0);
});
