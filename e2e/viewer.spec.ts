import { readFile } from "node:fs/promises";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { readTrends, watchTrends } from "./fixtures/chart-probe.ts";
import { expect, test } from "./fixtures/test.ts";
import { importTable, openLaneMenu, pointAt } from "./fixtures/viewer.ts";

// One test restarts the server.
test.use({ settings: {}, viewport: { width: 1280, height: 800 } });

const EVENTS = { 100: "Sitting", 400: "<img src=x>", 900: "Recovery" };
/** 100 s with a small step at 50 s, and a relay that is on from 20 to 30 s. */
const RUN = {
	header: "cell,ramp,relay,event",
	rows: Array.from({ length: 1_001 }, (_, i) => [
		i < 500 ? 250.12 : 250.38,
		i,
		i >= 200 && i < 300,
		EVENTS[i] ?? "",
	]),
};

const reading = (page, id) => page.getByTestId(`attribute-${id}`).getByTestId("panel-value");
const windowOf = (page) => () => Number(new URL(page.url()).searchParams.get("window"));

test("a recording opens whole, every lane follows the cursor, and the list leads to its events", async ({
	page,
	platform,
}) => {
	await importTable(platform, "run", RUN);
	await page.goto("/sensors/run");
	await expect(page.getByTestId("window-all")).toHaveAttribute("aria-pressed", "true");
	await expect(page.locator("main")).not.toContainText(/offline|frozen/i);
	// The lanes change their height while they load, which could move the plot away from the pointer.
	await expect(reading(page, "cell")).toHaveText("250.38");
	await expect(page.getByTestId("event-list")).toBeVisible();
	await pointAt(page, 0.25);
	await expect(reading(page, "cell")).toHaveText("250.12");
	await expect(reading(page, "relay")).toHaveText("true");
	await pointAt(page, 0.9);
	await expect(reading(page, "cell")).toHaveText("250.38");
	await expect(reading(page, "relay")).toHaveText("false");
	await expect(reading(page, "event")).toHaveText("Recovery");

	await page.getByLabel("Search the events").fill("<img");
	await page.getByRole("button", { name: "Next event" }).click();
	await expect(page.getByTestId("cursor-time")).toHaveText("0:40.000");
	await expect(reading(page, "event")).toHaveText("<img src=x>");
	await expect(reading(page, "ramp")).toHaveText("400");
	await page.getByTestId("trend").first().focus();
	for (const key of ["ArrowRight", "ArrowRight", "Enter"]) await page.keyboard.press(key);
	await expect(page.getByTestId("selection-length")).toHaveText("200 ms");
	expect(await graveFindings(page)).toEqual([]);
});

test("the wheel, a pinch and the overview move the window, and Back undoes a zoom", async ({
	page,
	platform,
}) => {
	await importTable(platform, "zoomed", RUN);
	await page.goto("/sensors/zoomed");
	await expect.poll(windowOf(page)).toBe(100_000);
	const { x, y } = await pointAt(page, 0.5);
	await page.keyboard.down("Control");
	await page.mouse.wheel(0, -100);
	await page.keyboard.up("Control");
	await expect.poll(windowOf(page)).toBe(70_710);
	await page.goBack();
	await expect(page.getByTestId("window-all")).toHaveAttribute("aria-pressed", "true");

	const touch = await page.context().newCDPSession(page);
	const fingers = (apart) => [
		{ x: x - apart, y },
		{ x: x + apart, y: y + 90 },
	];
	await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: fingers(40) });
	for (const apart of [80, 120, 160])
		await touch.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: fingers(apart) });
	await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
	await expect.poll(windowOf(page)).toBeCloseTo(25_000, -2);

	await page.getByTestId("overview").click({ position: { x: 3, y: 9 } });
	await expect(reading(page, "ramp")).toHaveText("250");
	await page.getByTestId("replay-speed").selectOption("16");
	await page.getByTestId("replay").click();
	await expect(reading(page, "ramp")).toHaveText("1,000");
	await expect(page.getByTestId("replay")).toHaveAccessibleName("Play from here");
});

test("two runs are aligned and overlaid, and the URL keeps that beside a missing signal", async ({
	page,
	platform,
}) => {
	await importTable(platform, "before", { ...RUN, rows: RUN.rows.slice(0, 500) });
	await importTable(platform, "after", { ...RUN, startMs: Date.UTC(2024, 7, 1) });
	await page.goto("/compare?signals=before/ramp,gone/ramp,after/ramp,%E0&window=9000");
	await expect(page).toHaveURL(/at=/);
	await page.getByLabel("Time axis").selectOption("aligned");
	await expect(page.getByTestId("window-all")).toHaveAttribute("aria-pressed", "true");
	await (await openLaneMenu(page, "ramp")).getByRole("button", { name: "Overlay" }).click();
	await page.getByTestId("window-10000").click();
	await expect.poll(windowOf(page)).toBe(10_000);
	await page.reload();
	await expect(page.getByTestId("compared")).toHaveText([/before: ramp\s+100\b/, /after: ramp\s+100\b/]);
	await expect(page.getByText("ramp of gone is unavailable")).toBeVisible();
});

test("eight of 64 lanes fit a laptop, only visible ones load, and a picture has all", async ({
	page,
	platform,
}) => {
	const ids = Array.from({ length: 64 }, (_, index) => `c${index}`);
	await importTable(platform, "many", {
		header: ids.join(),
		rows: [1, 2, 3].map((k) => ids.map((_, n) => n + k / 10)),
	});
	await watchTrends(page);
	await page.goto("/sensors/many");
	await expect(reading(page, "c7")).toHaveText("7.3");
	const top = async (id) => (await page.getByTestId(id).boundingBox()).y;
	expect(await top("attribute-c8")).toBeLessThanOrEqual(await top("time-axis"));
	expect((await readTrends(page)).size).toBeLessThan(14);

	await page.getByTestId("view-menu").click();
	const download = page.waitForEvent("download");
	await page.getByTestId("save-picture").click();
	const pictureHeight = (await readFile(await (await download).path())).readUInt32BE(20);
	expect(pictureHeight).toBeGreaterThan(64 * 84);

	await page.setViewportSize({ width: 360, height: 640 });
	await expect
		.poll(async () => (await top("time-axis")) - (await top("attribute-c4")))
		.toBeGreaterThanOrEqual(0);
	await (await openLaneMenu(page, "c0")).getByTestId("lane-hide").click();
	await expect(page.getByRole("article")).toHaveCount(63);
});

test("a wall display marks old values, and recovers from a restart and an upgrade", async ({
	page,
	platform,
}) => {
	const send = (temperature) =>
		platform.api("/api/sensors/hall/data", "POST", { temperature: `${temperature} °C` });
	await send(20.5);
	await page.goto("/sensors/hall?wall=1");
	await expect(reading(page, "temperature")).toHaveText("20.5 °C");
	await expect(page.getByTestId("time-live")).toHaveCount(0);
	await expect(page.getByRole("navigation")).toHaveCount(0);
	await platform.halt();
	await expect(page.getByTestId("signal-status")).toContainText(/no connection.* old/s);

	// Another build has another entry script.
	await page
		.context()
		.route(`${platform.url}/`, (route) => route.fulfill({ body: "<script src=new.js>" }), { times: 1 });
	const reloaded = page.waitForEvent("load");
	await platform.launch();
	await reloaded;
	await send(21.5);
	await expect(reading(page, "temperature")).toHaveText("21.5 °C");
});
