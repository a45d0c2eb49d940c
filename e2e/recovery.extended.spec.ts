import { lobby, tileOf } from "./fixtures/lobby.ts";
import { navigateTo } from "./fixtures/navigation.ts";
import { expect, test } from "./fixtures/test.ts";

test("the UI shows a server restart and recovers without a reload", async ({ page, device, platform }) => {
	const sensor = await device({
		id: "survivor",
		attributes: { temperature: { attribute_type: "temperature", sampling_rate: 10 } },
	});
	sensor.play("temperature", (i) => 20 + (i % 10) / 10);
	await page.goto(lobby("survivor"));
	const tile = tileOf(page, "survivor");
	await expect(tile).toHaveAttribute("data-state", "live");
	await page.evaluate(() => document.body.setAttribute("data-same-page", ""));

	await platform.halt();
	const banner = page.getByTestId("connection-banner");
	await expect(banner).toBeVisible();
	await expect(banner).toContainText("Reconnecting automatically");
	await expect(tile).not.toHaveAttribute("data-state", "live");
	await expect(tile).toContainText("no connection");

	const lost = Date.now();
	await platform.launch();
	await expect(banner).toBeHidden({ timeout: 30_000 });
	await expect(tile).toHaveAttribute("data-state", "live");
	await expect(page.locator("body")).toHaveAttribute("data-same-page", "");
	await expect(page).toHaveURL(/q=survivor/);

	// Samples measured during the outage arrive complete and in order.
	const back = Date.now();
	const path = `/api/sensors/survivor/attributes/temperature/history?from=${lost}&to=${back}&max_points=2000`;
	const history = async () => (await platform.api<{ dt: number[] }>(path)).dt;
	const expected = Math.floor((back - lost) / 100);
	await expect.poll(async () => (await history()).length).toBeGreaterThanOrEqual(expected);
	const times = await history();
	expect(new Set(times.slice(1).map((at, index) => at - times[index]!))).toEqual(new Set([100]));
});

test("a page opened during an outage loads when the server is back", async ({ page, platform }) => {
	await page.goto("/?view=live");
	// Home loads this part last, and the outage must not interrupt it.
	await expect(page.getByRole("navigation", { name: "Next steps" })).toBeVisible();
	await platform.halt();
	await navigateTo(page, "simulator");
	await expect(page.getByText("The page will open automatically")).toBeVisible();
	await platform.launch();
	await expect(page.getByRole("heading", { name: "Simulator", level: 1 })).toBeVisible();
});
