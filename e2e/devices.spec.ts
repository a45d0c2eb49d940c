import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

test("a device can be renamed, lists its sensors and can be removed when offline", async ({
	page,
	device,
}) => {
	const sensor = await device({
		id: "palms",
		name: "Palm house",
		attributes: { humidity: { attribute_type: "humidity", sampling_rate: 1 } },
	});
	sensor.record("humidity", 50, Date.now());
	sensor.stream.flush();
	await page.goto("/settings");
	const entry = page.getByTestId("device").filter({ hasText: /Connector of palms|Kitchen board/ });
	await expect(entry).toContainText("connected · 1 sensor");
	await entry.getByTestId("device-settings").click();
	await expect(page.getByRole("link", { name: "Palm house" })).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByLabel("Name").last().fill("Kitchen board");
	await page.getByTestId("device-save").click();
	await expect(entry).toContainText("Kitchen board");
	expect(await graveFindings(page)).toEqual([]);

	await sensor.drop();
	await expect(async () => {
		await page.reload();
		await expect(entry).toContainText("last seen", { timeout: 1_000 });
	}).toPass();
	await entry.getByTestId("device-settings").click();
	await page.getByTestId("forget").click();
	await expect(entry).toHaveCount(0);
});
