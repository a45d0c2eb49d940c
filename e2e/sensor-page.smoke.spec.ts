import { readFile } from "node:fs/promises";
import { expect, test } from "./fixtures/test.ts";
import { openLaneMenu } from "./fixtures/viewer.ts";

const ID = "lab:probe 7.a";
const TEMPERATURE = { attribute_type: "temperature", sampling_rate: 10 };

test("custom sensor and signal names persist when the device reconnects", async ({ page, device }) => {
	const facts = {
		id: "renamed",
		name: "ESP-4F2A",
		attributes: { temperature: { attribute_type: "temperature", sampling_rate: 10 } },
	};
	const first = await device(facts);
	first.play("temperature", () => 20);
	await page.goto("/sensors/renamed");
	await page.getByTestId("sensor-care").click();
	await page.getByLabel("Name").fill("Greenhouse");
	await page.getByTestId("care-save").click();
	await expect(page.getByRole("heading", { level: 1 })).toHaveText("Greenhouse");
	const panel = page.getByTestId("attribute-temperature");
	await openLaneMenu(page, "temperature");
	await panel.getByTestId("attribute-care").click();
	await panel.getByLabel("Name").fill("Soil");
	await panel.getByTestId("care-save").click();
	await expect(panel.getByRole("heading")).toHaveText("Soil");
	await first.drop();
	const again = await device(facts);
	again.play("temperature", () => 20);
	await page.reload();
	await expect(page.getByRole("heading", { level: 1 })).toHaveText("Greenhouse");
	await expect(panel.getByRole("heading")).toHaveText("Soil");
});

test("a sensor page opens by link and by URL when its ID has special characters", async ({
	page,
	device,
}) => {
	const sensor = await device({ id: ID, name: "Odd one", attributes: { temperature: TEMPERATURE } });
	sensor.play("temperature", () => 21.5);
	await page.goto("/sensors?q=odd+one");
	await page.getByTestId("sensor-row").click();
	await expect(page).toHaveURL(`/sensors/${encodeURIComponent(ID)}`);
	await expect(page.locator("h1")).toHaveText("Odd one");
	const value = page.getByTestId("attribute-temperature").getByTestId("panel-value");
	await expect(value).toHaveText(/21\.5\s*°C/);
	await page.reload();
	await expect(page.locator("header").first()).toContainText(ID);
	await expect(value).toHaveText(/21\.5\s*°C/);
	await openLaneMenu(page, "temperature");
	await expect(page.getByTestId("attribute-temperature").locator(".tag")).toHaveCount(0);
	await page.getByTestId("attribute-temperature").getByRole("button", { name: "Raw samples" }).click();
	await expect(page.getByRole("cell", { name: "21.5" }).first()).toBeVisible();
});

test("the CSV of a window contains exactly the recorded samples, with unit, provenance and source", async ({
	page,
	device,
	platform,
}) => {
	const sensor = await device({
		id: "csv:1",
		name: "Buoy, north",
		provenance: "replayed",
		source: "Harbour archive",
		attributes: { temperature: TEMPERATURE },
	});
	const from = Date.now() - 20_000;
	const recorded = Array.from({ length: 150 }, (_, i) => ({
		at: from + i * 100,
		value: Math.round(8000 + 1000 * Math.sin(i)) / 1000,
	}));
	for (const { at, value } of recorded) sensor.record("temperature", value, at);
	sensor.stream.flush();
	const path = "/api/sensors/csv:1/attributes/temperature/history";
	const stored = async () => (await platform.api<{ samples: number }>(`${path}?from=${from}`)).samples;
	await expect.poll(() => stored().catch(() => 0)).toBe(recorded.length);

	await page.goto("/sensors/csv%3A1?window=60000");
	await openLaneMenu(page, "temperature");
	await expect(page.getByTestId("attribute-temperature").locator(".tag")).toHaveText("replayed");
	await expect(page.locator("main")).toContainText("Harbour archive");
	const download = page.waitForEvent("download");
	await page.getByTestId("csv-temperature").click();
	const file = await download;
	expect(file.suggestedFilename()).toMatch(/^csv-1_temperature_\d{4}-\d\d-\d\dT\d{6}Z\.csv$/);
	const lines = (await readFile(await file.path(), "utf8")).split("\r\n");
	expect(lines).toEqual(
		expect.arrayContaining([
			"# sensor: Buoy, north (csv:1)",
			"# unit: °C",
			"# provenance: replayed",
			"# source: Harbour archive",
			"# samples: 150",
		]),
	);
	const [head, ...rows] = lines.filter((line) => line !== "" && !line.startsWith("#"));
	expect(head).toBe("time_utc,time_ms,temperature [°C]");
	const read = rows.map((row) => row.split(","));
	expect(read.map(([, at, value]) => ({ at: Number(at), value: Number(value) }))).toEqual(recorded);
	expect(read.map(([utc]) => Date.parse(utc!))).toEqual(recorded.map(({ at }) => at));
	await expect(page.getByTestId("attribute-temperature")).toContainText("Saved 150 samples.");
});

test("an ECG shows the medical disclaimer, and an unknown heart rate if it is too noisy", async ({
	page,
	device,
}) => {
	const sensor = await device({
		id: "noisy-ecg",
		attributes: { ecg: { attribute_type: "ecg", sampling_rate: 250 } },
	});
	// Seeded noise without beats.
	let state = 1;
	const noise = (): number => {
		state = (state * 48_271) % 2_147_483_647;
		return Math.round((state / 2_147_483_647 - 0.5) * 2000) / 1000;
	};
	sensor.play("ecg", noise, Date.now() - 20_000);
	await page.goto("/sensors/noisy-ecg");
	await expect(page.locator("main")).toContainText("Not a medical device");
	const heading = page.getByRole("heading", { name: "Heart rate from ECG", exact: true });
	const heart = page.locator('[data-testid^="attribute-"]').filter({ has: heading });
	await expect(heart).toContainText(/—\s*bpm\s*signal too noisy/);
	await heart.getByTestId("lane-menu").click();
	await expect(heart).toContainText("derived from ecg");
});
