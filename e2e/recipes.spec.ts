import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import type { SensorSummary } from "@sensocto/protocol";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ timezoneId: "Europe/Berlin" });

/** A logger's file with the year first, tenths of a degree, and 8888 for a missing value. */
function loggerFile(day: number) {
	const rows = Array.from(
		{ length: 40 },
		(_, at) => `23.06.${day} 10:${10 + at},${200 + at},${at % 20 === 5 ? 8888 : 30 + (at % 7)}`,
	);
	return {
		name: `cellar ${day}.csv`,
		mimeType: "text/csv",
		buffer: Buffer.from(`Time,Temp [°C],Level\n${rows.join("\n")}`),
	};
}

const columnOf = (page: Page, name: string): Locator => page.getByRole("dialog").getByRole("group", { name });

async function enter(column: Locator, label: string, text: string): Promise<void> {
	await column.getByLabel(label).fill(text);
	await column.getByLabel(label).press("Enter");
}

test("a misread file is repaired, read again, and its recipe is reused", async ({ page, platform }) => {
	const span = page.getByTestId("recipe-span");
	await page.goto("/sensors");
	await page.getByTestId("import").click();
	await page.getByTestId("import-files").setInputFiles(loggerFile(14));
	await expect(span).toContainText("23 Jun 2014, 10:10:00 CEST");
	await expect(columnOf(page, "Temp")).toContainText("outside the plausible range");
	await page.getByTestId("import-start").click();

	await page.getByRole("button", { name: "Read again" }).click();
	// Enter must not start the import.
	await page.getByLabel("Start (your local time)").press("Enter");
	await page.getByLabel("Time format").selectOption("Year, month, day");
	await expect(span).toContainText("14 Jun 2023, 10:10:00 CEST");
	await page.getByRole("button", { name: "Treat 8888 as missing" }).click();
	await expect(columnOf(page, "Level")).toContainText("30 – 36 · 38 samples");
	await page.getByRole("button", { name: "Replace" }).click();
	await page.getByRole("dialog").getByRole("link", { name: "cellar 14" }).click();

	await page.getByTestId("read-again").click();
	await page.getByTestId("import-files").setInputFiles(loggerFile(14));
	await enter(columnOf(page, "Temp"), "Factor", "0.1");
	await expect(columnOf(page, "Temp")).toContainText("20 – 23.9 °C");
	await expect(page.getByTestId("finding")).toHaveCount(0);
	const { pathname } = new URL(page.url());
	await page.getByRole("button", { name: "Replace" }).click();
	await page.waitForURL((url) => url.pathname !== pathname);
	await expect(page.getByTestId("attribute-Temp")).toContainText("23.9");
	const { sensors } = await platform.api<{ sensors: { sensor_name: string }[] }>("/api/sensors");
	expect(sensors.filter(({ sensor_name }) => sensor_name === "cellar 14")).toHaveLength(1);

	await page.goto("/sensors");
	await page.getByTestId("import").click();
	await page.getByTestId("import-files").setInputFiles(loggerFile(15));
	await page.getByRole("button", { name: "Use the recipe of cellar 14.csv" }).click();
	await expect(span).toContainText("15 Jun 2023, 10:10:00 CEST");
	const download = page.waitForEvent("download");
	await page.getByRole("button", { name: "Export recipe" }).click();
	expect(JSON.parse(readFileSync(await (await download).path(), "utf8"))).toEqual({
		version: 1,
		rows: { delimiter: "," },
		time: { fields: ["Time"], format: "ymd", zone: "Europe/Berlin" },
		columns: { Temp: { type: "temperature", factor: 0.1 }, Level: { missing: [8888] } },
	});
});

test("a device's recipe is corrected on a phone, and saving it unchanged changes nothing", async ({
	page,
	platform,
}) => {
	const send = (temperature: number) =>
		platform.api("/api/sensors/probe/data", "POST", { temperature, spare: 1 });
	const stored = async () => (await platform.api<{ recipe: unknown }>("/api/sensors/probe/recipe")).recipe;
	const save = async (): Promise<void> => {
		await page.getByRole("button", { name: "Save", exact: true }).click();
		await expect(page.getByRole("dialog")).toHaveCount(0);
	};
	await send(215);
	await send(220);
	const before = await stored();
	await page.setViewportSize({ width: 360, height: 740 });
	await page.goto("/sensors/probe");
	await page.getByTestId("controls").click();
	await page.getByTestId("recipe").click();
	await expect(page.getByRole("region", { name: "Last messages" })).toContainText('"temperature":220');
	await expect(columnOf(page, "temperature")).toContainText("215 – 220");
	expect(await graveFindings(page)).toEqual([]);
	await save();
	expect(await stored()).toEqual(before);

	await page.getByTestId("recipe").click();
	await columnOf(page, "temperature").getByLabel("Type").selectOption("Temperature");
	await enter(columnOf(page, "temperature"), "Unit", "°C");
	await expect(columnOf(page, "temperature")).toContainText("outside the plausible range");
	await enter(columnOf(page, "temperature"), "Factor", "0.1");
	await expect(columnOf(page, "temperature")).toContainText("21.5 – 22 °C");
	const { threshold } = await platform.api<{ threshold: { id: string } }>("/api/me/thresholds", "POST", {
		sensor_id: "probe",
		attribute_id: "temperature",
		above: 300,
	});
	await page.getByRole("button", { name: "Save", exact: true }).click();
	const offer = page.getByTestId("conversion");
	await expect(offer).toContainText("This alarm is not checked");
	await send(234);
	expect(await graveFindings(page)).toEqual([]);
	await offer.getByRole("button", { name: "Convert the stored samples" }).click();
	await expect(offer).toContainText("Samples converted: 2.");
	await offer.getByRole("button", { name: "Convert the limits" }).click();
	await expect(offer).not.toContainText("This alarm is not checked");
	await page.getByRole("button", { name: "Done" }).click();
	await expect(page.getByTestId("attribute-temperature")).toContainText("23.4");
	await expect
		.poll(() => platform.api("/api/sensors/probe/attributes/temperature/history"))
		.toMatchObject({ v: [21.5, 22, 23.4] });
	expect(await platform.api("/api/me/thresholds")).toMatchObject({
		thresholds: [{ above: 30, alarm: null, status: { state: "ok" } }],
	});
	// Other files share this server, and expect it to have no alarms.
	await platform.api(`/api/me/thresholds/${threshold.id}`, "DELETE");
});

test("a sensor's page warns of implausible values, and offers the recipe of a similar device", async ({
	page,
	platform,
}) => {
	for (const id of ["hygro-1", "hygro-2"])
		await platform.api(`/api/sensors/${id}/data`, "POST", { humidity: 455 });
	const recipe = { version: 1, columns: { humidity: { type: "humidity", factor: 0.1 } } };
	await platform.api("/api/sensors/hygro-1/recipe", "PUT", { recipe });
	await platform.api("/api/sensors/hygro-2/recipe", "PUT", {
		recipe: { version: 1, columns: { humidity: { type: "humidity" } } },
	});
	await page.goto("/sensors/hygro-2");
	await expect(page.getByTestId("recipe-warnings")).toContainText("outside the plausible range");
	await page.getByRole("button", { name: "Check the recipe" }).click();
	await page.getByRole("button", { name: "Use the recipe of hygro-1" }).click();
	await expect(columnOf(page, "humidity")).toContainText("45.5");
	await page.getByRole("button", { name: "Save", exact: true }).click();
	await page.getByRole("button", { name: "Done" }).click();
	await expect(page.getByTestId("recipe-warnings")).toHaveCount(0);
});

test("the header line of a file is chosen with the keyboard", async ({ page }) => {
	const samples = Array.from({ length: 30 }, (_, at) => `${at / 100},0.${at + 10},7.5,2\n`).join("");
	const text = `Plates,,,\n100,,,\nStep,1,Left,Right\n${samples}`;
	await page.goto("/sensors");
	await page.getByTestId("import").click();
	await page
		.getByTestId("import-files")
		.setInputFiles({ name: "gait.csv", mimeType: "text/csv", buffer: Buffer.from(text) });
	await expect(page.getByRole("dialog")).toContainText("above a possible header in line 3");
	await page.getByRole("region", { name: "Source" }).focus();
	for (const key of ["Tab", "ArrowDown", "ArrowDown", "Tab", "Enter"]) await page.keyboard.press(key);
	await expect(page.getByLabel("Header line (0 for none)")).toHaveValue("3");
	await expect(page.getByRole("button", { name: "Header line" })).toBeFocused();
	await enter(page.getByRole("dialog"), "Sample rate (Hz)", "100");
	await expect(columnOf(page, "Left")).toContainText("30 samples");
	expect(await graveFindings(page)).toEqual([]);
});

test("a device is repaired by selecting fields of its message, which leaves no empty cards", async ({
	page,
	platform,
}) => {
	for (const [at, tank] of ["bow", "stern"].entries()) {
		const values = [0, 1].map((step) => ({
			ts: Date.now() - 9_000 + 1_000 * (2 * at + step),
			tank,
			value: 40 + 20 * at + step,
		}));
		await platform.api("/api/sensors/boat/data", "POST", { updates: [{ zone: "Europe/Oslo", values }] });
	}
	await page.goto("/sensors/boat");
	await expect(page.getByTestId("recipe-warnings")).toContainText('The name in "updates_1_tank" is not used');
	await page.getByRole("button", { name: "Check the recipe" }).click();
	await expect(page.getByTestId("dropped")).toHaveCount(2);
	await expect(page.getByRole("region", { name: "Last messages" })).toContainText('"stern","value":61}]}]}');
	await page.getByRole("button", { name: "Ignore updates_1_zone" }).click();
	await expect(page.getByTestId("dropped")).toHaveCount(1);
	for (const [field, use] of [
		["tank", "Signal name field"],
		["ts", "Time field"],
		["value", "Value field"],
	] as const) {
		await page
			.getByRole("region", { name: "Last messages" })
			.getByRole("button", { name: `"${field}"` })
			.first()
			.click();
		await page.getByRole("button", { name: use }).click();
	}
	await expect(page.getByLabel("JSON path of the rows")).toHaveValue("$.updates[*].values[*]");
	await expect(columnOf(page, "stern")).toContainText("60 – 61");
	await expect(page.getByTestId("dropped")).toHaveCount(0);
	await expect(page.getByText("No values in the preview.")).toHaveCount(0);
	expect(await graveFindings(page)).toEqual([]);
	await page.getByRole("button", { name: "Show the fields without values (1)" }).click();
	await expect(page.getByText("No values in the preview.")).toHaveCount(1);
	await page.getByRole("button", { name: "Save", exact: true }).click();
	await expect(page.getByRole("dialog")).toHaveCount(0);
	await expect(page.getByTestId("recipe-warnings")).toHaveCount(0);
});

test("the owner decides whether lines with one timestamp replace each other", async ({ page }) => {
	const second = Math.floor(Date.now() / 1_000) - 60;
	const recipe = async () => (await (await page.request.get("/api/sensors/queue/recipe")).json()).recipe;
	for (const level of [1, 2])
		await page.request.post("/write?precision=s", { data: `queue level=${level} ${second}` });
	// An export waits until the samples are stored.
	await page.request.get("/api/export?sensors=queue&format=ndjson");
	await page.goto("/sensors/queue");
	await page.getByTestId("sensor-care").click();
	await page.getByRole("button", { name: "Keep them from now on" }).click();
	await expect(page.getByTestId("edits")).toContainText("kept as separate samples");
	await page.keyboard.press("Escape");

	await page.getByTestId("recipe").click();
	await page.getByLabel("Exact timestamps").check();
	await page.getByRole("button", { name: "Save", exact: true }).click();
	await expect.poll(recipe).toMatchObject({ keep_late_lines: true, time: { exact: true } });
});

test("a signal without a unit offers the likely ones, and the choice changes no number", async ({
	page,
	platform,
}) => {
	const path = "/sensors/my-first";
	const signals = async () =>
		(await platform.api<{ sensor: SensorSummary }>(`/api${path}`)).sensor.attributes;
	await platform.api(`/api${path}/data`, "POST", { temp: 72.5, humidity: 65, heartrate: 60, count: 3 });
	await page.goto(path);
	const choices = page.getByTestId("unit-choices");
	await expect(choices.getByRole("group")).toHaveCount(2);
	expect(await graveFindings(page)).toEqual([]);
	await choices.getByRole("group", { name: "temp" }).getByRole("button", { name: "°F" }).click();
	await choices.getByRole("group", { name: "humidity" }).getByRole("button", { name: "%" }).click();
	await expect(choices).toHaveCount(0);
	expect((await signals()).map(({ last_value, unit }) => [last_value?.payload, unit])).toEqual([
		[72.5, "°F"],
		[65, "%"],
		[60, "bpm"],
		[3, null],
	]);

	await platform.api(`/api${path}/data`, "POST", { temp: "20 °C", battery: 3.7 });
	await expect.poll(async () => (await signals())[0]?.last_value?.payload).toBe(68);
	await choices.getByRole("button", { name: "Not now" }).click();
	await page.reload();
	await expect(page.getByTestId("sensor-care")).toBeVisible();
	await expect(choices).toHaveCount(0);
});
