import { execFileSync } from "node:child_process";
import { findProgram, freePort } from "@sensocto/testkit";
import { expect, test } from "./fixtures/test.ts";
import { importTable } from "./fixtures/viewer.ts";

test.use({ settings: { MQTT_PORT: String(await freePort()) } });

const MINUTE_MS = 60_000;

test("slow sensors and switches show their last value, its age and the last hours", async ({
	page,
	platform,
}) => {
	const last = Date.now();
	for (const [index, temperature] of [18, 19, 23, 22, 21.5].entries()) {
		const timestamp = last - (4 - index) * 30 * MINUTE_MS;
		await platform.api("/api/sensors/shed/data", "POST", { timestamp, temperature: `${temperature} °C` });
		await platform.api("/api/sensors/pump/data", "POST", { timestamp, state: index % 2 ? "OFF" : "ON" });
	}
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Garden" });
	await platform.api(`/api/rooms/${room.id}/sensors/shed`, "POST");
	// After a restart, the sensors are offline and their samples are only in the database.
	await platform.halt();
	await platform.launch();

	const tile = (id: string) => page.locator(`[data-testid="tile"][data-sensor="${id}"]`);
	for (const path of [`/rooms/${room.id}`, "/", "/lobby"]) {
		await page.goto(path);
		await expect(tile("shed").getByTestId("tile-value")).toHaveText(/21\.5\s*°C/);
		await expect(tile("shed")).toContainText(/\d (s|min) old/);
		await expect(tile("shed").getByTestId("slow-trend")).toHaveText(/Last 6.* h\s*18\.0 – 23\.0 °C/);
	}
	await expect(tile("pump").getByTestId("tile-value")).toHaveText("on");
	await expect(tile("pump").getByTestId("slow-trend")).toContainText("4 changes");

	// A single value has no interval yet, and a heart rate is normally fast.
	await platform.api("/api/sensors/cuff/data", "POST", { timestamp: last - 3 * MINUTE_MS, heartrate: 64 });
	await expect(tile("cuff").getByTestId("slow-trend")).toContainText("64 bpm");
	await expect(tile("cuff").getByTestId("tile-value")).toHaveText(/64\s*bpm/);

	await tile("shed")
		.getByRole("button", { name: /^Arrange/ })
		.click();
	await page.getByRole("button", { name: "Collapse" }).click();
	await expect(page.getByTestId("collapsed-tile")).toHaveText(/\d (s|min) old.*21\.5\s*°C/s);
	await page.goto("/lobby/people");
	await expect(page.getByTestId("person-card")).toContainText(/64\s*bpm\s*\d.* old/);

	await page.goto("/sensors/pump");
	await page.getByTestId("window-86400000").click();
	// The restart is not a change of the state.
	const periods = page.getByTestId("event-list").getByRole("listitem");
	await expect(periods).toHaveText([/on/, /off/, /on/, /off/, /on/]);
	await platform.api("/api/sensors/pump/data", "POST", { state: "OFF" });
	await expect(page.getByTestId("panel-value")).toHaveText("off");
	await expect(periods).toHaveCount(6);
});

test("a state that started before the window is listed at its start", async ({ page, platform }) => {
	const startMs = Math.floor(Date.now() / 1_000) * 1_000 - 10 * MINUTE_MS;
	const samples = Array.from({ length: 600 }, (_, second) => ({
		timestamp: startMs + 1_000 * second,
		relay: second >= 60,
	}));
	await platform.api("/api/sensors/board/data", "POST", samples);
	await page.goto("/sensors/board?window=60000");
	const entries = page.getByTestId("event-list").getByRole("listitem");
	const time = await page.evaluate((ms) => new Date(ms).toTimeString().slice(3, 8), startMs + MINUTE_MS);
	await expect(entries).toHaveText([new RegExp(`^[^≤]*${time}.*on`, "s")]);
});

test("a long log keeps its short states at their times", async ({ page, platform }) => {
	const rows = Array.from({ length: 260_000 }, (_, index) => (index % 100_000 === 50_300 ? "on" : "off"));
	await importTable(platform, "log", { header: "pump", rows, stepMs: 10 });
	await page.goto("/sensors/log");
	const starts = page.getByTestId("event-list").getByRole("listitem").filter({ hasText: "on" });
	await expect(starts).toHaveText([/8:23\b/, /25:03\b/, /41:43\b/]);
});

test("the MQTT example works as shown, and its connectors have distinct names", async ({
	page,
	platform,
}) => {
	test.skip(findProgram("mosquitto_pub") === undefined, "needs mosquitto_pub");
	await platform.api("/api/sensors/porch/data", "POST", { temperature: 9 });
	await page.goto("/sensors");
	await page.getByRole("button", { name: "Connect a device" }).click();
	await page.getByRole("button", { name: "MQTT", exact: true }).click();
	const example = page.getByRole("region", { name: "Example code" });
	await expect(example).toBeInViewport();
	const command = (await example.innerText()).trim();
	for (const id of ["attic", "cellar"]) {
		const [program, ...args] = command.replace("my-device", id).split(" ");
		execFileSync(program!, args, { timeout: 30_000 });
		await expect(page.getByTestId("sensor-row").filter({ hasText: id })).toBeVisible();
	}
	await expect(
		page.getByLabel("Connector", { exact: true }).locator("option", { hasText: "MQTT" }),
	).toHaveText(["MQTT (attic)", "MQTT (cellar)"]);
});
