import type { Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { navigateTo } from "./fixtures/navigation.ts";
import { expect, test } from "./fixtures/test.ts";
import { openLaneMenu } from "./fixtures/viewer.ts";

const CLIMATE = {
	temperature: { attribute_type: "temperature", sampling_rate: 2, unit: "°C" },
	humidity: { attribute_type: "humidity", sampling_rate: 2, unit: "%" },
};

async function pick(page: Page, opener: string, search: string): Promise<void> {
	await page.getByTestId(opener).click();
	await page.getByLabel("Find a signal").fill(search);
	await page.getByRole("dialog").getByRole("listitem").getByRole("button").click();
}

test("a dew point is created from a preset, raises an alarm, and is edited and deleted", async ({
	page,
	device,
	platform,
}) => {
	const cellar = await device({ id: "cellar", name: "Cellar", attributes: CLIMATE });
	let humidity = 50;
	cellar.play("temperature", () => 20);
	cellar.play("humidity", () => humidity);
	const expression = page.getByLabel("Expression");
	const verdict = page.getByTestId("verdict");
	const lane = page.locator("[data-testid^=attribute-]").first();

	await test.step("create", async () => {
		await page.goto("/sensors/cellar");
		await expect(page.getByTestId("attribute-humidity")).toContainText("50");
		await navigateTo(page, "formulas");
		await page.getByRole("link", { name: "New formula" }).click();
		await page.getByRole("button", { name: "Dew point" }).click();
		await expect(verdict).toHaveText("Choose a signal for “humidity”.");
		await pick(page, "choose-humidity", "cellar humid");
		await pick(page, "choose-temperature", "cellar temp");
		await expect(page.getByTestId("input-temperature")).toContainText(/°C · .* · maximum gap/);
		await expect(page.getByTestId("formula-preview")).toContainText("Between 9.255 °C and 9.255 °C");
		expect(await graveFindings(page)).toEqual([]);
		await page.getByRole("button", { name: "Save" }).click();
		await expect(page.getByRole("heading", { level: 1 })).toHaveText("Dew point");
		await expect(lane).toContainText(/9\.[23]/);
		await expect(page.getByTestId("formula-note")).toContainText("Cellar · humidity");
		await expect(page.getByRole("button", { name: /^(Settings|Record|Link)/ })).toHaveCount(0);
		expect(await graveFindings(page)).toEqual([]);
	});

	await test.step("raise an alarm", async () => {
		const menu = await openLaneMenu(page, "value");
		await menu.getByTestId("lane-alarm").click();
		await page.getByTestId("threshold-above").fill("15");
		await page.getByTestId("threshold-save").click();
		await expect(page.getByRole("dialog")).toHaveCount(0);
		humidity = 90;
		await expect(page.getByTestId("alarm")).toContainText(/Dew point reached 18\.3.*above 15/);
		await page.getByTestId("alarm-seen").click();
	});

	await test.step("correct an error", async () => {
		await page.getByRole("link", { name: "Edit formula" }).click();
		await expression.fill("temperature + * 2");
		await expect(verdict).toContainText("Position 15:");
		await expect(page.locator("mark")).toHaveText("*");
		// Saving selects the faulty part, which the inserted signal replaces.
		await page.getByRole("button", { name: "Save" }).click();
		await pick(page, "insert-signal", "cellar humid");
		await page.keyboard.type(" /");
		await expect(expression).toHaveValue("temperature + humidity / 2");
		await page.getByLabel("At most one result every").fill("1");
		// The preview's text can move the button.
		await expect(page.getByTestId("formula-preview")).toContainText("and 65 °C");
		await page.getByRole("button", { name: "Save" }).click();
		await expect(lane).toContainText("65");
		expect(await platform.api("/api/formulas")).toMatchObject({ formulas: [{ every_ms: 1_000 }] });
	});

	await test.step("delete", async () => {
		await page.goto("/my-data");
		await expect(page.getByTestId("formulas")).toContainText("Dew point");
		await page.keyboard.press("Control+k");
		await page.getByTestId("palette-input").fill("Formulas");
		await page.getByRole("option", { name: /^Formulas/ }).click();
		await expect(page).toHaveURL("/formulas");
		await page.getByTestId("formulas").getByRole("link", { name: "Dew point", exact: true }).click();
		await page.getByTestId("formula-note").getByTestId("formula-delete").click();
		await page.getByTestId("confirm").click();
		await expect(page.getByText("No formulas yet")).toBeVisible();
		expect(await platform.api("/api/me/thresholds")).toMatchObject({ thresholds: [] });
	});
});
