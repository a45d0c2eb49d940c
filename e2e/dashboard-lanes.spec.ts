import { readFile } from "node:fs/promises";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";
import { openLaneMenu, pointAt } from "./fixtures/viewer.ts";

test.use({ settings: {}, viewport: { width: 1280, height: 800 } });

const MINUTE_MS = 60_000;

/** Sends an hour in which the temperature rises from 24.04 to 30.04 °C, and the level stops after half of it. */
async function sendHour(platform, sensor: string): Promise<void> {
	const endMs = Date.now();
	const rows = Array.from({ length: 61 }, (_, minute) => ({
		timestamp: endMs - (60 - minute) * MINUTE_MS,
		temperature: `${(24.04 + minute / 10).toFixed(2)} °C`,
		humidity: `${80 - minute} %`,
		...(minute <= 30 && { level: 400 + minute }),
	}));
	await platform.api(`/api/sensors/${sensor}/data`, "POST", rows);
}

const open = (page, sensor: string, lanes: string) =>
	page.goto(`/sensors/${sensor}?window=${60 * MINUTE_MS}&lanes=${encodeURIComponent(lanes)}`);
const lanesOf = (page) => () => new URL(page.url()).searchParams.get("lanes");
const card = (page, name: string) => page.getByRole("article", { name, exact: true });

test("a dashboard is built from the menu, follows the cursor, and states alarms and ages in words", async ({
	page,
	platform,
}) => {
	await sendHour(platform, "glass");
	for (const limits of [
		{ attribute_id: "temperature", above: 30 },
		{ attribute_id: "humidity", below: 25 },
	])
		await platform.api("/api/me/thresholds", "POST", { sensor_id: "glass", ...limits });
	await open(page, "glass", "temperature,humidity;bar;width=1,level;value;width=1");
	await (await openLaneMenu(page, "temperature")).getByRole("button", { name: "Duplicate" }).click();
	await (await openLaneMenu(page, "temperature")).getByLabel("Show as").selectOption("Gauge");
	const menu = await openLaneMenu(page, "temperature");
	await menu.getByLabel("Title").fill("Air, <b>inside</b>");
	await page.keyboard.press("Enter");
	await expect(menu).toHaveCount(0);
	await page.reload();

	const gauge = card(page, "Air, <b>inside</b>");
	await expect(gauge.getByTestId("panel-value")).toHaveText("30.0 °C");
	await expect(gauge).toContainText(/Scale from 0 to 40\.\s*Alarm above 30\./);
	// 30.04 is above the limit, but the number that is shown is not.
	await expect(gauge.getByTestId("reading-status")).not.toContainText("Above");
	await expect(page.getByTestId("bar").getByTestId("reading-status")).toContainText("Below 25");
	await expect(page.getByTestId("value")).toContainText(/430.*3\d min old.*Overdue/s);
	expect(await graveFindings(page)).toEqual([]);

	await page.getByTestId("time-freeze").click();
	await pointAt(page, 0.25);
	await expect(gauge.getByTestId("panel-value")).toHaveText(/25\.[5-7] °C/);
	await expect(page.getByTestId("value").getByTestId("panel-value")).toHaveText(/41[5-7]/);
	await expect(page.getByTestId("value")).not.toContainText("Overdue");
	await pointAt(page, 0.75);
	await expect(page.getByTestId("value")).toContainText(/430.*1\d min old.*Overdue/s);

	await (await openLaneMenu(page, "humidity")).getByLabel("Show as").selectOption("XY");
	await page.getByTestId("time-live").click();
	await expect(page.getByTestId("xy").getByTestId("panel-value")).toHaveText(["30.0 °C", "20 %"]);

	await page.getByTestId("view-menu").click();
	const download = page.waitForEvent("download");
	await page.getByTestId("save-picture").click();
	const png = await readFile(await (await download).path());
	// The gauge's arc has its colour in the picture, at the place where the page has it.
	const [drawn, shown] = await gauge
		.locator("path")
		.nth(1)
		.evaluate(
			async (arc: SVGPathElement, bytes) => {
				const picture = await createImageBitmap(new Blob([Uint8Array.from(bytes)]));
				const ctx = new OffscreenCanvas(picture.width, picture.height).getContext("2d");
				ctx.drawImage(picture, 0, 0);
				const grid = arc.closest("[data-lanes]").getBoundingClientRect();
				const { x, y } = arc.getPointAtLength(20).matrixTransform(arc.getScreenCTM());
				const pixel = ctx.getImageData(x - grid.x + 20, y - grid.y + 40, 1, 1).data;
				return [`rgb(${pixel.slice(0, 3).join(", ")})`, getComputedStyle(arc).stroke];
			},
			[...png],
		);
	expect(drawn).toBe(shown);
});

test("lanes are arranged by mouse, keyboard and touch, and keep their order on a phone", async ({
	page,
	platform,
}) => {
	await sendHour(platform, "shed");
	const [a, b, c] = ["A", "B", "C"].map((title) => `temperature;value;width=1;title=${title}`);
	await open(page, "shed", [a, b, c].join());
	const handle = (name: string) => page.getByRole("button", { name: `Arrange ${name}` });
	await handle("A").dragTo(card(page, "C"), { steps: 4 });
	await expect.poll(lanesOf(page)).toBe([b, c, a].join());
	await expect(page.getByRole("dialog")).toHaveCount(0);

	await handle("A").press("ArrowLeft");
	await page.keyboard.press("ArrowLeft");
	await page.keyboard.press("Shift+ArrowRight");
	await expect.poll(lanesOf(page)).toBe([a.replace("=1", "=2"), b, c].join());
	await expect(handle("A")).toBeFocused();
	const boxes = () => Promise.all(["A", "B", "C"].map((name) => card(page, name).boundingBox()));
	expect(new Set((await boxes()).map(({ y }) => y)).size).toBe(1);

	await page.setViewportSize({ width: 360, height: 740 });
	await expect
		.poll(async () => (await boxes()).map(({ x, y }, _, [first]) => [x > first.x, y > first.y].join()))
		.toEqual(["false,false", "false,true", "true,true"]);
	const [from, , to] = await boxes();
	const session = await page.context().newCDPSession(page);
	const touch = (type: "touchStart" | "touchMove" | "touchEnd", ...boxes: { x: number; y: number }[]) =>
		session.send("Input.dispatchTouchEvent", {
			type,
			touchPoints: boxes.map(({ x, y }) => ({ x: x + 40, y: y + 20 })),
		});
	await touch("touchStart", from);
	await expect(card(page, "A")).toHaveClass(/dragged/);
	await touch("touchMove", to);
	await touch("touchEnd");
	await expect(page.getByRole("article").getByRole("heading")).toHaveText(["B", "C", "A"]);
});
