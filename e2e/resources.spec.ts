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

test("an operator defines a sensor type, sets a MAC address and links two sensors", async ({
	page,
	device,
}) => {
	const attributes = { temperature: { attribute_type: "temperature", sampling_rate: 10 } };
	for (const name of ["Pantry", "Larder"]) {
		const sensor = await device({ id: name.toLowerCase(), name, attributes });
		sensor.play("temperature", () => 20);
	}
	const definitions = page.getByRole("definition");
	await page.goto("/sensors/pantry");
	await page.getByTestId("sensor-care").click();
	await page.getByLabel("MAC address").fill("a4c1380b5eed");
	const type = (await page.getByText("Sensor type:").textContent())!.split(": ")[1]!;
	await page.getByTestId("care-save").click();
	await expect(page.getByRole("dialog")).toBeHidden();

	await page.goto("/admin/resources/sensor_types");
	await page.getByTestId("resource-new").click();
	const form = page.getByRole("form", { name: "New row" });
	await form.getByLabel("Name", { exact: true }).fill(type);
	await form.getByLabel("Title").fill("Climate board");
	await form.getByLabel("Allowed attributes").fill("humidity, pressure");
	await form.getByRole("button", { name: "Add", exact: true }).click();
	const defaults = { Attribute: "flour", "Display name": "Flour left", Unit: "kg", Min: "0", Max: "2,5" };
	for (const [label, text] of Object.entries(defaults))
		await form.getByLabel(label, { exact: true }).fill(text);
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("resource-save").click();
	await expect(definitions.filter({ hasText: '["humidity","pressure"]' })).toBeVisible();
	await expect(page.getByLabel("Max", { exact: true })).toHaveValue("2.5");
	await page.getByRole("region", { name: "Related rows" }).getByText("Sensors").click();
	await expect(page.getByRole("row", { name: "Pantry" })).toContainText("A4:C1:38:0B:5E:ED");

	await page.goto("/admin/resources/sensor_sensor_connections");
	await page.getByTestId("resource-new").click();
	await form.getByLabel("From sensor").selectOption({ label: "Pantry · pantry" });
	await form.getByLabel("To sensor").selectOption({ label: "Larder · larder" });
	await page.getByTestId("resource-save").click();
	await expect(definitions.getByRole("link")).toHaveText(["Pantry", "Larder"]);

	await page.goto("/sensors/pantry");
	await page.getByTestId("sensor-care").click();
	await expect(page.getByText("Sensor type: Climate board")).toBeVisible();
	await expect(page.getByText("Unexpected signals for this type: temperature.")).toBeVisible();
});
