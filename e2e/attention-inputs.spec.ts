import type { Page } from "@playwright/test";
import { lobby, tileOf } from "./fixtures/lobby.ts";
import { expect, test } from "./fixtures/test.ts";
import type { VirtualDevice } from "./fixtures/virtual-device.ts";

const TEMPERATURE = { attribute_type: "temperature", sampling_rate: 10 };

const level = (device: VirtualDevice) => () => device.stream.config.attention_level;

function hide(page: Page, hidden: boolean): Promise<void> {
	return page.evaluate((value) => {
		Object.defineProperty(document, "hidden", { configurable: true, get: () => value });
		document.dispatchEvent(new Event("visibilitychange"));
	}, hidden);
}

test.describe("touch", () => {
	test.use({ hasTouch: true });

	test("tapping a plot opens the sensor and raises its attention level until the user goes back", async ({
		page,
		device,
	}) => {
		const sensor = await device({ id: "tapped", attributes: { temperature: TEMPERATURE } });
		sensor.play("temperature", () => 20);
		await page.goto(lobby("tapped"));
		const tile = tileOf(page, "tapped");
		await expect(tile).toHaveAttribute("data-state", "live");
		await expect.poll(level(sensor)).toBe("medium");
		await tile.locator("canvas").first().tap();
		await expect(page).toHaveURL(/\/sensors\/tapped/);
		await expect.poll(level(sensor)).toBe("high");
		await page.goBack();
		await expect.poll(level(sensor)).toBe("medium");
	});
});

test("a pin survives hiding and reloading the tab, and a second press removes it", async ({
	page,
	device,
}) => {
	const sensor = await device({ id: "pin:me", attributes: { temperature: TEMPERATURE } });
	sensor.play("temperature", () => 20);
	await page.goto("/sensors/pin%3Ame");
	await expect.poll(level(sensor)).toBe("high");
	await hide(page, true);
	await expect.poll(level(sensor)).toBe("none");
	await hide(page, false);
	const pin = page.getByTestId("pin");
	await pin.focus();
	await page.keyboard.press("Enter");
	await expect(pin).toHaveAttribute("aria-pressed", "true");
	await page.reload();
	await expect(pin).toHaveAttribute("aria-pressed", "true");
	await hide(page, true);
	await page.waitForFunction(() => document.hidden);
	await expect.poll(level(sensor)).toBe("high");
	await pin.click();
	await expect.poll(level(sensor)).toBe("none");
});

test("a viewer's low battery limits the attention level until it is charging", async ({ page, device }) => {
	await page.addInitScript(() => {
		const battery = Object.assign(new EventTarget(), { level: 0.25, charging: false });
		Object.assign(window, { battery });
		Object.defineProperty(navigator, "getBattery", { value: () => Promise.resolve(battery) });
	});
	const set = (values: { level?: number; charging?: boolean }, event: string) =>
		page.evaluate(
			([changed, name]) => {
				const { battery } = window as unknown as { battery: EventTarget };
				Object.assign(battery, changed).dispatchEvent(new Event(name as string));
			},
			[values, event],
		);
	const sensor = await device({ id: "drained", attributes: { temperature: TEMPERATURE } });
	sensor.play("temperature", () => 20);
	await page.goto("/sensors/drained");
	await expect.poll(level(sensor)).toBe("medium");
	await set({ level: 0.1 }, "levelchange");
	await expect.poll(level(sensor)).toBe("low");
	await set({ charging: true }, "chargingchange");
	await expect.poll(level(sensor)).toBe("high");
});
