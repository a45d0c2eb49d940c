import { graveFindings } from "./fixtures/axe-violations.ts";
import { watchTrends } from "./fixtures/chart-probe.ts";
import { expect, test } from "./fixtures/test.ts";
import { importTable, openLaneMenu, pointAt } from "./fixtures/viewer.ts";

test.use({ settings: {}, viewport: { width: 1280, height: 800 } });

const START = Date.UTC(2024, 4, 6, 9);

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const drawn = (page) =>
	page.evaluate(() =>
		[...window.__trends.values()].map(({ alarmLimits, data, fromMs, range }) => ({
			alarmLimits,
			fromMs,
			gaps: data.gaps.length,
			range,
		})),
	);
const spans = async (page) =>
	(await drawn(page)).map(({ range = [0, 0] }) => Math.round(range[1] - range[0]));

async function select(page, from, to) {
	await pointAt(page, from);
	await page.keyboard.down("Shift");
	await page.mouse.down();
	await pointAt(page, to);
	await page.mouse.up();
	await page.keyboard.up("Shift");
}

/** Opens 20 s of three EEG channels with a tone of 10 Hz, and of a trigger that is 7 and then 12 for one sample. */
async function openCap(page, platform, sensor) {
	const rows = Array.from({ length: 5_000 }, (_, index) => {
		const wave = Math.sin((2 * Math.PI * 10 * index) / 250);
		const trigger = { 1000: 7, 3000: 12 }[index] ?? 0;
		return [(10 * wave).toFixed(3), (4_000 + 40 * wave).toFixed(3), (900 * wave).toFixed(3), trigger];
	});
	await importTable(platform, sensor, {
		header: "Fp1 (uV),O1 (uV),O2 (uV),code",
		rows,
		startMs: START,
		stepMs: 4,
	});
	await watchTrends(page);
	await page.goto(`/sensors/${sensor}?lanes=Fp1,O1,O2,code&window=10000&at=${START + 10_000}`);
	await expect.poll(() => spans(page)).toEqual([23, 93, 2_084, 8]);
}

test("like lanes get one scale, which keys, the wheel and a link keep together", async ({
	page,
	platform,
}) => {
	await openCap(page, platform, "scaled");
	await page.getByTestId("view-menu").click();
	await press(page, "Same scale");
	await expect.poll(() => spans(page)).toEqual([100, 100, 100, 8]);
	await page.getByTestId("trend").first().press("ArrowDown");
	await page.reload();
	await expect.poll(() => spans(page)).toEqual([200, 200, 200, 8]);
	await page.getByTestId("value-axis").first().hover();
	await page.mouse.wheel(0, -240);
	await expect.poll(() => spans(page)).toEqual([100, 100, 100, 8]);
	await page.getByTestId("trend").first().press("PageDown");
	await expect.poll(async () => (await drawn(page))[0].fromMs - START).toBeGreaterThan(9_900);

	await (await openLaneMenu(page, "O1")).getByLabel("Logarithmic axis").click();
	await expect.poll(async () => (await drawn(page))[1].range[0]).toBeCloseTo(Math.log10(4_000), 1);
});

test("one list hides and orders lanes", async ({ page, platform }) => {
	await openCap(page, platform, "listed");
	await page.getByTestId("view-menu").click();
	await press(page, "Choose lanes");
	await press(page, "None");
	await page.getByLabel("Find a lane").fill("o1");
	await press(page.getByRole("dialog"), "All");
	await page.getByLabel("Find a lane").fill("");
	await page.getByRole("checkbox", { name: "Code" }).check();
	await page.getByRole("button", { name: "Move Code up" }).press("Enter");
	await page.keyboard.press("Enter");
	expect(await graveFindings(page)).toEqual([]);
	await press(page, "Apply");
	await expect(page).toHaveURL(/lanes=code%2CO1(&|$)/);
});

test("a trigger channel becomes events, and a channel a spectrogram", async ({ page, platform }) => {
	await openCap(page, platform, "kinds");
	await (await openLaneMenu(page, "code")).getByLabel("Show as").selectOption("Events");
	const events = page.getByTestId("event-list").getByRole("listitem");
	await expect(events).toHaveText([/0:04\s*7/, /0:12\s*12/]);
	await (await openLaneMenu(page, "O1")).getByLabel("Show as").selectOption("Spectrogram");
	await page.reload();
	await expect(page.getByTestId("spectrogram-legend")).toContainText("dB");
	const brightestHz = () =>
		page.getByTestId("spectrogram").evaluate((canvas: HTMLCanvasElement) => {
			const { data } = canvas.getContext("2d").getImageData(0.6 * canvas.width, 0, 1, canvas.height);
			const greens = [...data].filter((_, index) => index % 4 === 1);
			return 125 * (1 - greens.indexOf(Math.max(...greens)) / canvas.height);
		});
	await expect.poll(async () => Math.abs((await brightestHz()) - 10)).toBeLessThan(4);
	expect(await graveFindings(page)).toEqual([]);

	await page.getByLabel("Search the events").fill("12");
	await pointAt(page, 0.4);
	await expect(page.getByTestId("attribute-code").getByTestId("panel-value")).toHaveText("—");
	await page.getByLabel("Search the events").fill("");
	await pointAt(page, 0.4);
	await expect(page.getByTestId("attribute-code").getByTestId("panel-value")).toHaveText("7");
});

test("a spectrogram has statistics, and is in the picture although it loads slowly", async ({
	page,
	platform,
}) => {
	const rows = Array.from({ length: 2_000 }, (_, index) =>
		(4e-5 * Math.sin((index * Math.PI) / 5)).toFixed(8),
	);
	await importTable(platform, "volts", { header: "Cz (V)", rows, startMs: START, stepMs: 10 });
	await platform.api("/api/sensors/volts/attributes/Cz", "PATCH", { attribute_type: "eeg" });
	const held = Promise.withResolvers<void>();
	await page.route(/spectrogram\?/, (route) => held.promise.then(() => route.continue()));
	await page.goto(`/sensors/volts?lanes=Cz;spectrogram&window=10000&at=${START + 15_000}`);
	await expect(page.getByTestId("attribute-Cz").getByRole("heading")).toHaveText("Cz");
	await select(page, 0.2, 0.6);
	await expect(page.getByTestId("range-statistics")).toContainText(/max\s*0\.000038/);

	const download = page.waitForEvent("download");
	await page.getByTestId("view-menu").click();
	await page.getByTestId("save-picture").click();
	await page.evaluate(async () => {
		for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame);
	});
	await expect(page.getByTestId("save-picture")).toHaveText("Preparing …");
	held.resolve();
	await download;
});

test("the actions of a lane's menu keep each other's settings", async ({ page, platform }) => {
	await openCap(page, platform, "kept");
	await page.goto(`/sensors/kept?lanes=Fp1;span=50,O1;filter=-x&window=10000&at=${START + 10_000}`);
	const menu = () => openLaneMenu(page, "Fp1");
	const lane = () => new URL(page.url()).searchParams.get("lanes")!.split(",")[0];
	await (await menu()).getByLabel("Logarithmic axis").click();
	await expect.poll(lane).toBe("Fp1;span=50;log");
	await (await menu()).getByLabel("Maximum").fill("20");
	await expect(page.getByRole("dialog")).toContainText("Only signals with the same filter can be overlaid.");
	await press(page, "Set scale");
	await (await menu()).getByLabel("Show as").selectOption("Spectrogram");
	await (await menu()).getByLabel("Maximum").fill("30");
	await press(page, "Set scale");
	await expect.poll(lane).toBe("Fp1;othermax=20;max=30;log;spectrogram");
	await (await menu()).getByLabel("Show as").selectOption("Lines");
	await expect.poll(lane).toBe("Fp1;max=20;othermax=30;log");
});

test("late packets are no gaps, but unknown values are", async ({ page, platform }) => {
	const lines = Array.from({ length: 256 * 20 }, (_, index) => {
		const lateMs = 12 - 1.7 * (Math.floor(index / 12) % 8);
		const value = index >> 8 === 10 ? "NaN" : (30 * Math.sin((2 * Math.PI * 20 * index) / 256)).toFixed(3);
		return `${Math.round(START + index / 0.256 + lateMs)},${value}`;
	});
	const body = new FormData();
	body.set("sensor", "band");
	body.set("file", new Blob([`time_ms,tp9\n${lines.join("\n")}\n`]), "band.csv");
	const job = (await (await fetch(`${platform.url}/api/imports`, { method: "POST", body })).json()).import;
	await expect
		.poll(() => platform.api(`/api/imports/${job.id}`))
		.toMatchObject({ import: { state: "done" } });
	await watchTrends(page);
	await page.goto("/sensors/band");
	await expect
		.poll(() => drawn(page))
		.toMatchObject([{ gaps: 0, range: [expect.any(Number), expect.any(Number)] }]);
	await select(page, 0.1, 0.9);
	await expect(page.getByTestId("range-statistics")).toContainText(/SD\s*21\.2.*gaps\s*1 \(1 s\)/s);
	await page.getByTestId("spectrum").click();
	await expect(page.getByTestId("spectrum-peak")).toContainText("at 20 Hz");
	await expect(page.getByTestId("spectrum-gaps")).toContainText("1");
	await page.getByLabel("Band from (Hz)").fill("18");
	await page.getByLabel("Band to (Hz)").fill("22");
	await expect(page.getByTestId("band-power")).toContainText(/450 .*\(100 %/);
});

test("a selection keeps its gaps and unknown values outside the window", async ({ page, platform }) => {
	const rows = Array.from({ length: 1_200 }, (_, index) => (index === 60 ? "NaN" : 18 + (index >> 4)));
	await importTable(platform, "heating", { header: "setpoint", rows, startMs: START, stepMs: 10_000 });
	await page.goto(`/sensors/heating?at=${START + 1_200_000}&window=1200000`);
	const statistics = page.getByTestId("range-statistics");
	await expect(statistics).toContainText("unknown values");
	await select(page, 0.2, 0.8);
	await expect(statistics).toContainText(/gaps\s*1 \(10 s\)/);
	for (let step = 0; step < 12; step++) await page.getByRole("button", { name: /^Scroll forward/ }).click();
	await expect.poll(() => Number(new URL(page.url()).searchParams.get("at"))).toBeGreaterThan(START + 3e6);
	await expect(statistics).toContainText(/gaps\s*1 \(10 s\)/);
});

test("a recording after the present opens at its link's time, and plays", async ({ page, platform }) => {
	const body = new FormData();
	body.set("sensor", "ahead");
	const rows = Array.from({ length: 1_200 }, (_, index) => `${(216_000 + index / 10).toFixed(1)},${index}`);
	body.set("file", new Blob([`time (s),level\n${rows.join("\n")}\n`]), "ahead.csv");
	const job = (await (await fetch(`${platform.url}/api/imports`, { method: "POST", body })).json()).import;
	await expect
		.poll(() => platform.api(`/api/imports/${job.id}`))
		.toMatchObject({ import: { state: "done" } });
	const { from } = (await platform.api("/api/sensors/ahead/extent")).extent;
	expect(from).toBeGreaterThan(Date.now());
	await page.goto(`/sensors/ahead?at=${from + 80_000}&window=10000`);
	await expect(page.getByTestId("panel-value")).toContainText("800");
	await press(page, "Play from here");
	await expect(page.getByTestId("panel-value")).toContainText(/8[1-9]\d/);
	await page.goto("/?view=live");
	await expect(page.getByRole("region", { name: "Live now" })).not.toContainText("ahead");
});

test("a lane shows the limits of its alarm", async ({ page, platform }) => {
	await platform.api("/api/sensors/tank/data", "POST", { level: 40 });
	await platform.api("/api/me/thresholds", "POST", {
		sensor_id: "tank",
		attribute_id: "level",
		above: 80,
		below: 5,
	});
	await watchTrends(page);
	await page.goto("/sensors/tank");
	await expect.poll(() => drawn(page)).toMatchObject([{ alarmLimits: [80, 5] }]);
});
