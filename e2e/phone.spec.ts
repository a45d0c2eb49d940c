import { lobby, tileOf } from "./fixtures/lobby.ts";
import { navigateTo } from "./fixtures/navigation.ts";
import { DEMO } from "./fixtures/routes.ts";
import { openSettled } from "./fixtures/settled.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: DEMO });

/** Minimum size of a tap target. */
const MIN_TARGET_PX = 44;

test("a phone navigates with the bottom bar and scrolls through time by tapping", async ({ page }) => {
	await page.setViewportSize({ width: 390, height: 844 });
	await openSettled(page, "/");
	const titles = { lobby: "Lobby", sense: "This device", sensors: "Sensors", simulator: "Simulator" };
	for (const [name, title] of Object.entries(titles)) {
		await navigateTo(page, name);
		await expect(page.locator("h1")).toHaveText(title);
		await expect(page.getByTestId(`tab-${name}`)).toHaveAttribute("aria-current", "page");
		await expect(page.getByTestId(`tab-${name}`)).toBeInViewport({ ratio: 0.95 });
	}
	await navigateTo(page, "sensors");
	await page.getByTestId("sensor-row").first().click();
	await page.getByTestId("time-freeze").click();
	await expect(page).toHaveURL(/at=/);
	await page.getByTestId("time-live").click();
	await expect(page).not.toHaveURL(/at=/);
});

test("the table of internal events needs no horizontal scrolling", async ({ page }) => {
	for (const width of [320, 390, 1100]) {
		await page.setViewportSize({ width, height: 844 });
		await page.goto("/admin/dashboard");
		const card = page.getByTestId("wires-card");
		await expect(card.getByText("SystemLoadMonitor")).toBeVisible();
		const wider = await card.evaluate((node) =>
			[node, ...node.querySelectorAll("table, td")]
				.filter(({ clientWidth, scrollWidth }) => scrollWidth > clientWidth + 1)
				.map(({ textContent }) => textContent),
		);
		expect(wider, `at ${width} px`).toEqual([]);
	}
});

test("a tile's header is a 44 px high link to its sensor", async ({ page }) => {
	await page.setViewportSize({ width: 390, height: 844 });
	await openSettled(page, "/lobby");
	const link = page.getByTestId("tile").first().getByRole("link");
	const name = (await link.textContent())!.trim();
	const hit = await link.evaluate(
		(node, reach) => {
			const { left, top, height } = node.parentElement!.parentElement!.getBoundingClientRect();
			const middle = top + height / 2;
			return [-reach, 0, reach].map((dy) => document.elementFromPoint(left + 60, middle + dy) === node);
		},
		MIN_TARGET_PX / 2 - 1,
	);
	expect(hit).toEqual([true, true, true]);
	await link.click();
	await expect(page.locator("h1")).toHaveText(name);
});

test("a tile with many tags keeps its buttons inside", async ({ page, device }) => {
	const attributes = {
		heartrate: { attribute_type: "heartrate", sampling_rate: 1, provenance: "derived" },
		battery: { attribute_type: "battery", sampling_rate: 1 },
	} as const;
	const sensor = await device({ id: "tagged", provenance: "simulated", attributes });
	sensor.play("heartrate", () => 70);
	sensor.play("battery", () => ({ level: 10, charging: false }));
	await page.setViewportSize({ width: 320, height: 800 });
	await page.goto(lobby("tagged"));
	const tile = tileOf(page, "tagged");
	await expect(tile.getByTitle("Battery")).toBeVisible();
	expect(await tile.evaluate(({ clientWidth, scrollWidth }) => scrollWidth - clientWidth)).toBe(0);
});

test("at 200 % zoom, the bars hide when scrolling down and return when scrolling up", async ({ page }) => {
	await page.setViewportSize({ width: 720, height: 450 });
	await openSettled(page, "/lobby");
	const bar = page.getByTestId("bar-home");
	const title = page.getByRole("heading", { level: 1 });
	await expect(bar).toBeInViewport();
	await page.mouse.move(300, 200);
	await page.mouse.wheel(0, 400);
	await expect(bar).not.toBeInViewport();
	await expect(title).not.toBeInViewport();
	await page.mouse.wheel(0, -100);
	await expect(bar).toBeInViewport();
});

test("a phone shows the current view's chip in full, and the other chips under More", async ({ page }) => {
	await page.setViewportSize({ width: 390, height: 800 });
	await openSettled(page, "/lobby/location");
	await expect(page.getByTestId("lens-location")).toBeInViewport({ ratio: 1 });
	const others = page.getByTestId("lens-favorites");
	await expect(others).not.toBeInViewport();
	await page.getByRole("button", { name: "More", expanded: false }).click();
	await expect(others).toBeInViewport({ ratio: 1 });
	await others.click();
	await expect(page.getByRole("heading", { level: 1 })).toHaveText("Favourites");
});
