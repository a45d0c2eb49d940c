import { expect, test } from "./fixtures/test.ts";

test("the API reference runs requests and links to the error list", async ({ page }) => {
	await page.goto("/swaggerui");
	await expect(page).toHaveURL(/\/api\/docs/);
	await page.getByPlaceholder("Filter by tag").fill("sensors");
	await page.getByRole("button", { name: "get /api/search", exact: false }).first().click();
	await page.getByPlaceholder("q", { exact: true }).fill("nothing at all");
	await page.getByRole("button", { name: "Execute" }).click();
	await expect(page.locator(".live-responses-table")).toContainText('"results": []');
	const opened = page.waitForEvent("popup");
	await page.getByRole("link", { name: "the list of errors" }).click();
	await expect((await opened).getByRole("row", { name: /sensor_not_found 404/ })).toBeVisible();
});
