import type { Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { readPlots } from "./fixtures/chart-probe.ts";
import { lobby, tileOf } from "./fixtures/lobby.ts";
import { expect, test } from "./fixtures/test.ts";

const TEMPERATURE = { temperature: { attribute_type: "temperature", sampling_rate: 1 } };

test("a copied link restores the frozen time, the window and the search", async ({
	page,
	device,
	context,
}) => {
	const sensor = await device({ id: "copied", attributes: TEMPERATURE });
	sensor.play("temperature", () => 21.5);
	await page.goto(lobby("copied"));
	await expect(tileOf(page, "copied")).toContainText("21.5");
	await page.getByTestId("time-window").selectOption({ label: "30 s" });
	await page.getByTestId("time-freeze").click();
	await expect(page).toHaveURL(/at=\d{13}/);
	await page.getByTestId("lens-filter").selectOption("environment");
	await expect(page).toHaveURL(/\/lobby\/environment\?.*at=\d{13}/);
	const address = page.url();

	const other = await context.newPage();
	await other.goto(address);
	await expect(other.getByTestId("time-window")).toHaveValue("30000");
	await expect(other.getByTestId("time-freeze")).toHaveText("Frozen");
	await expect(tileOf(other, "copied")).toContainText("21.5");
	await expect(other.getByTestId("lobby-search")).toHaveValue("copied");
	expect(other.url()).toBe(address);

	await other.getByTestId("time-live").click();
	await expect(other).not.toHaveURL(/at=/);
});

test("a link to a past time fills the tiles from history and offers a comparison", async ({
	page,
	device,
	platform,
}) => {
	const sensor = await device({ id: "long-ago", attributes: TEMPERATURE });
	const at = Date.now() - 7_200_000;
	sensor.play("temperature", (second) => (second < 600 ? 12.5 : 21.5), at - 300_000);
	const history = `/api/sensors/long-ago/attributes/temperature/history?from=${at}`;
	const stored = async () => (await platform.api<{ samples: number }>(history)).samples;
	await expect.poll(() => stored().catch(() => 0)).toBeGreaterThan(7_000);
	await page.goto(`${lobby("long-ago")}&window=60000&at=${at}`);
	await expect(tileOf(page, "long-ago")).toContainText("12.5");
	await expect.poll(async () => (await readPlots(page)).get("long-ago")?.points).toBeGreaterThan(55);
	await page.getByTestId("long-past").getByRole("link").click();
	await expect(page.locator("h1")).toHaveText("Signal viewer");
	await expect(page).toHaveURL(new RegExp(`at=${at}`));
	await expect(page.getByTestId("trend")).toHaveAccessibleName(/long-ago/);
});

test("playback survives a reload, and resumes when the user navigates back", async ({ page, device }) => {
	await device({ id: "played", attributes: TEMPERATURE });
	const at = (): number => Number(new URL(page.url()).searchParams.get("at"));
	const start = Date.now() - 1_800_000;
	await page.goto(`${lobby("played")}&window=10000&at=${start}`);
	await page.getByRole("button", { name: /^Scroll back/ }).click();
	await expect.poll(at).toBe(start - 5_000);
	await page.getByTestId("replay-speed").selectOption("8");
	await page.getByTestId("replay").click();
	await expect.poll(at).toBeGreaterThan(start);
	await page.reload();
	await expect(page.getByTestId("replay")).toHaveAccessibleName("Pause");
	await expect(page.getByTestId("replay-speed")).toHaveValue("8");
	await page.getByRole("link", { name: "Home", exact: true }).first().click();
	await expect(page.getByTestId("time-live")).toHaveAttribute("aria-pressed", "true");
	await page.goBack();
	await expect(page.getByTestId("replay")).toHaveAccessibleName("Pause");
});

test("going back restores the scroll position", async ({ page, device }) => {
	await page.setViewportSize({ width: 390, height: 600 });
	for (let n = 10; n < 24; n++) await device({ id: `place-${n}`, attributes: TEMPERATURE });
	await page.goto(lobby("place-"));
	await expect(tileOf(page, "place-10")).toBeVisible();
	await page.mouse.wheel(0, 1200);
	const tile = tileOf(page, "place-17");
	await expect(tile).toBeInViewport();
	const before = await page.evaluate(() => scrollY);
	await tile.locator("canvas").first().click();
	await expect(page).toHaveURL(/\/sensors\/place-17/);
	await expect(page.getByRole("heading", { level: 1 })).toContainText("place-17");
	await page.goBack();
	await expect(tile).toBeInViewport();
	// The browser adjusts the position by a few pixels when the content above it changes its height.
	expect(Math.abs((await page.evaluate(() => scrollY)) - before)).toBeLessThan(20);
	await page.reload();
	await expect(tile).toBeInViewport();
});

test("a pinned tile moves to the front and keeps focus", async ({ page, device }) => {
	for (const n of [1, 2, 3]) await device({ id: `first-${n}`, attributes: TEMPERATURE });
	await page.goto(lobby("first-"));
	const order = (): Promise<string[]> =>
		page
			.getByTestId("tile")
			.evaluateAll((tiles) => tiles.map((tile) => (tile as HTMLElement).dataset.sensor!));
	await expect.poll(order).toEqual(["first-1", "first-2", "first-3"]);
	const pin = tileOf(page, "first-3").getByTestId("pin");
	await pin.focus();
	await page.keyboard.press("Enter");
	await expect.poll(order).toEqual(["first-3", "first-1", "first-2"]);
	await expect(pin).toBeFocused();
	await expect(page).toHaveURL(/\/lobby/);
});

test("tiles can be arranged by keyboard, click and drag, and a link shares the layout", async ({
	browser,
	context,
	page,
	device,
}) => {
	await context.grantPermissions(["clipboard-read", "clipboard-write"]);
	const attributes = { ...TEMPERATURE, humidity: { attribute_type: "humidity", sampling_rate: 1 } };
	for (const n of [1, 2, 3, 4]) await device({ id: `own-${n}`, attributes });
	const arrangement = (where: Page): Promise<string> =>
		where
			.locator("[data-sensor^=own-]")
			.evaluateAll((tiles) =>
				(tiles as HTMLElement[])
					.map(({ dataset }) => `${dataset.sensor!.slice(-1)}${(dataset.attribute ?? "-")[0]}`)
					.join(" "),
			);
	await page.goto(lobby("own-"));
	await expect.poll(() => arrangement(page)).toBe("1t 2t 3t 4t");

	const handle = tileOf(page, "own-3").getByTestId("arrange");
	await handle.focus();
	await page.keyboard.press("Enter");
	await page.getByTestId("tile-earlier").press("Enter");
	await expect(page.getByTestId("tile-place")).toHaveText("2 of 4");
	await page.getByTestId("tile-signal").selectOption("humidity");
	expect(await graveFindings(page, "all", "[data-testid=tile-menu]")).toEqual([]);
	await page.keyboard.press("Escape");
	await expect(handle).toBeFocused();
	await expect.poll(() => arrangement(page)).toBe("1t 3h 2t 4t");

	await tileOf(page, "own-4").hover();
	await tileOf(page, "own-4").getByTestId("arrange").hover();
	await page.mouse.down();
	await tileOf(page, "own-1").hover();
	await page.mouse.up();
	await expect.poll(() => arrangement(page)).toBe("4t 1t 3h 2t");
	await tileOf(page, "own-1").getByTestId("arrange").click();
	await page.getByTestId("tile-collapse").click();
	await tileOf(page, "own-4").getByTestId("arrange").click();
	await page.getByTestId("copy-view").click();
	await expect(page.getByTestId("copy-view")).toHaveText("Copied");
	const link = await page.evaluate(() => navigator.clipboard.readText());

	const other = await (await browser.newContext()).newPage();
	await other.goto(link);
	await expect.poll(() => arrangement(other)).toBe("4t 1- 3h 2t");
	await other.getByRole("button", { name: "own-1", exact: true }).click();
	await other.getByRole("button", { name: "Keep this layout" }).click();
	await expect(other).not.toHaveURL(/layout=/);
	await other.goto(link);
	await expect.poll(() => arrangement(other)).toBe("4t 1- 3h 2t");
	await other.getByRole("button", { name: "Back to my layout" }).click();
	await expect.poll(() => arrangement(other)).toBe("4t 1t 3h 2t");
	await other.context().close();

	await page.getByTestId("restore").click();
	await expect.poll(() => arrangement(page)).toBe("1t 2t 3t 4t");
});
