import { freePort } from "@sensocto/testkit";
import mqtt from "mqtt";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

const port = await freePort();
test.use({ settings: { MQTT_PORT: String(port) } });

test("the fields of an unrecognised message can be mapped in the recipe editor", async ({ page }) => {
	const device = await mqtt.connectAsync(`mqtt://127.0.0.1:${port}`, { reconnectPeriod: 0 });
	const publish = (level: number) =>
		device.publishAsync(
			"garden/cistern",
			JSON.stringify({ node: 7, tank: { level, warmth: 215 }, note: "<b>full</b>" }),
			{
				qos: 1,
			},
		);
	await publish(81);
	await device.publishAsync("garden/shed/temperature", "18.5", { qos: 1 });
	await page.goto("/sensors");
	await page.getByRole("link", { name: "Unrecognised messages" }).click();
	const message = page.getByTestId("unrecognised").filter({ hasText: "cistern" });
	const guessed = page.getByTestId("unrecognised").filter({ hasText: "shed" });
	await expect(guessed).toContainText("Stored in a sensor that is named after the topic.");
	await expect(message).toContainText("These fields were not stored.");
	await expect(message).toContainText("<b>full</b>");
	await message.getByRole("button", { name: "Recipe" }).click();
	await page.getByRole("combobox", { name: "Sensor" }).fill("{2}-{$.node}");
	await page.getByRole("group", { name: "$.tank.level" }).getByLabel("Unit").fill("cm");
	await page.getByRole("group", { name: "$.tank.warmth" }).getByLabel("Factor").fill("0.1");
	await page.keyboard.press("Tab");
	await expect(page.getByRole("group", { name: "$.tank.warmth" })).toContainText("21.5");
	expect(await graveFindings(page)).toEqual([]);
	await page.getByRole("button", { name: "Save" }).click();
	await expect(message).not.toContainText("$.tank.level");

	await publish(79.5);
	await expect(page.getByTestId("mapping")).toHaveCount(2);
	await page.goto("/sensors/cistern-7");
	await expect(page.getByRole("main")).toContainText("21.5");
	await expect(page.getByRole("main")).toContainText("79.5");
	await device.endAsync();
});
