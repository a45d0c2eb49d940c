import { expect, test } from "./fixtures/test.ts";

test("the sensor page reports rejected values and two devices that share an ID", async ({ page, device }) => {
	const [first, second] = [
		await device({ id: "twin", attributes: {} }),
		await device({ id: "twin", attributes: {} }),
	];
	first.record("soil", "1,234", Date.now());
	first.stream.flush();
	await page.goto("/sensors/twin");
	await expect(page.getByTestId("refusal")).toContainText('soil expects a number; it was "1,234"');
	await expect(page.locator("main")).toContainText("All data from this sensor has been rejected so far");
	await expect(page.getByTestId("shared")).toHaveCount(0);

	first.play("soil", () => 41.5);
	second.play("soil", () => 12.5);
	await expect(page.getByTestId("shared")).toContainText("Two connections are sending to this sensor.");
	await expect(page.getByTestId("attribute-soil")).toBeVisible();
	await page.goto("/sensors?q=twin");
	await expect(page.getByRole("row", { name: /twin/ })).toContainText("2 connections");
});

test("the mean heart rate excludes samples without skin contact", async ({ page, device }) => {
	const belt = await device({
		id: "belt",
		attributes: { heartrate: { attribute_type: "heartrate", sampling_rate: 1 } },
	});
	belt.play("heartrate", (index) => (index < 20 ? 72 : 0), Date.now() - 40_000);
	await page.goto("/sensors/belt?window=60000");
	const panel = page.getByTestId("attribute-heartrate");
	await expect(page.getByTestId("figures")).toContainText(/mean\s*72/);
	await expect(panel).toContainText("the device reports no value");
});
