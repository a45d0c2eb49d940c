import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

test("an operator finds a sensor in the tables, edits it and sees the audit entry", async ({
	page,
	device,
}) => {
	const attributes = { temperature: { attribute_type: "temperature", sampling_rate: 10 } };
	const sensor = await device({ id: "row-1", name: "Alpine house", attributes });
	sensor.play("temperature", () => 20);
	await page.goto("/admin/dashboard");
	await page.getByRole("link", { name: "Tables" }).click();
	expect(await graveFindings(page)).toEqual([]);
	await page
		.getByRole("navigation", { name: "Tables" })
		.getByRole("link", { name: "Sensors Sources" })
		.click();
	await expect(page.locator("h1")).toHaveText("Sensors");
	await page.getByTestId("resource-filter").fill("alpine");
	await expect(page.getByTestId("resource-row")).toHaveCount(1);
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("resource-row").click();
	await page.getByLabel("Visibility").selectOption("private");
	await page.getByTestId("resource-save").click();
	await expect(page.getByRole("definition").filter({ hasText: "private" })).toBeVisible();
	await page.reload();
	await expect(page.getByText("this machine: change")).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByRole("region", { name: "Related rows" }).getByText("Signals").click();
	await expect(page.getByTestId("resource-row")).toHaveCount(1);
});
