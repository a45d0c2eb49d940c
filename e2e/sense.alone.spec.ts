import type { SensorSummary } from "@sensocto/protocol";
import { beatOn, emulatePhone } from "./fixtures/emulated-phone.ts";
import { lobby, tileOf } from "./fixtures/lobby.ts";
import { navigateTo } from "./fixtures/navigation.ts";
import type { Platform } from "./fixtures/platform.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ viewport: { width: 390, height: 844 } });

/** Extra time for which the server stays unresponsive, in s. Set it for a soak test. */
const ALONE_SECONDS = Number(process.env.ALONE_SECONDS ?? 0);

/** Waits until the server has a sensor with this name and these attributes, and returns it. */
async function sensorOf(platform: Platform, name: string, ...attributes: string[]): Promise<SensorSummary> {
	const find = async () => (await platform.sensors()).find(({ sensor_name }) => sensor_name === name);
	const known = async () => (await find())?.attributes.map(({ attribute_id }) => attribute_id);
	await expect.poll(known).toEqual(expect.arrayContaining(attributes));
	return (await find())!;
}

test("a phone's motion is private until it is shared, and Stop ends sharing", async ({
	browser,
	context,
	page,
	platform,
}) => {
	await emulatePhone(context);
	await page.goto("/sense");
	const motion = page.getByTestId("source-motion");
	await expect(motion).toHaveAttribute("data-phase", "on");
	await page.getByTestId("sensor-name").fill("Ada’s phone");
	expect((await platform.sensors()).map(({ sensor_name }) => sensor_name)).not.toContain("Ada’s phone");

	await motion.getByRole("button", { name: "Share", exact: true }).click();
	const { sensor_id } = await sensorOf(platform, "Ada’s phone", "accelerometer", "gyroscope");
	const other = await browser.newPage({ baseURL: platform.url });
	await other.goto(lobby(sensor_id));
	await expect(tileOf(other, sensor_id)).toHaveAttribute("data-state", "live");
	await expect(page.getByTestId("sharing")).toContainText(/(?<!not )being viewed/);

	// Sharing continues on other pages.
	await navigateTo(page, "lobby");
	await expect(tileOf(page, sensor_id)).toHaveAttribute("data-state", "live");
	await expect(page.getByTestId("sharing-note")).toContainText("sharing its signals");
	await navigateTo(page, "sense");
	await page.getByTestId("stop-all").click();
	await expect(page.getByTestId("sharing")).toBeHidden();
	await expect(motion).toHaveAttribute("data-phase", "off");
	await expect(tileOf(other, sensor_id)).not.toHaveAttribute("data-state", "live");
	await other.close();
});

test("a chest strap streams live and reconnects after being out of range", async ({
	browser,
	context,
	page,
	platform,
}) => {
	await emulatePhone(context);
	await page.goto("/sense");
	await page.getByTestId("sensor-name").fill("Belt");
	const heart = page.getByTestId("source-belt");
	await heart.getByRole("button", { name: "Measure" }).click();
	await beatOn(page, 72);
	await expect(heart).toContainText("72 bpm");
	await heart.getByRole("button", { name: "Share", exact: true }).click();
	const { sensor_id } = await sensorOf(platform, "Belt", "heartrate", "rr", "ecg");
	const other = await browser.newPage({ baseURL: platform.url });
	await other.goto(`/sensors/${sensor_id}`);
	const rate = other.getByTestId("attribute-heartrate").getByTestId("panel-value");
	await expect(rate).toContainText("72");

	await page.evaluate(() => window.emulated.setReach(false));
	await expect(heart).toContainText("Polar H10 12345678 is out of range. It will reconnect automatically.");
	await page.evaluate(() => window.emulated.setReach(true));
	await expect(heart).not.toContainText("out of range");
	await beatOn(page, 90);
	await expect(rate).toContainText("90");
	await other.close();
});

test("a Movesense without a heart rate service streams its heart rate and an ECG of 125 Hz", async ({
	context,
	page,
	platform,
}) => {
	await emulatePhone(context, "unasked", "Movesense");
	await page.goto("/sense");
	await page.getByTestId("sensor-name").fill("Movesense");
	const heart = page.getByTestId("source-belt");
	await heart.getByRole("button", { name: "Measure" }).click();
	await beatOn(page, 72);
	await expect(heart).toContainText("72 bpm");
	await heart.getByRole("button", { name: "Share", exact: true }).click();
	const { attributes } = await sensorOf(platform, "Movesense", "heartrate", "rr", "ecg");
	expect(attributes.find(({ attribute_id }) => attribute_id === "ecg")?.sampling_rate).toBe(125);
});

test("a fingertip on the camera shows the pulse", async ({ context, page, platform }) => {
	await emulatePhone(context);
	await page.goto("/sense");
	await page.getByTestId("sensor-name").fill("Fingertip");
	const pulse = page.getByTestId("source-pulse");
	await pulse.getByRole("button", { name: "Measure" }).click();
	await expect(pulse).toContainText(/7[3-7] bpm/);
	await pulse.getByRole("button", { name: "Share", exact: true }).click();
	const { attributes } = await sensorOf(platform, "Fingertip", "ppg", "pulse", "pulse_interval");
	const types = attributes.map(({ attribute_type }) => attribute_type);
	expect(types).toEqual(expect.arrayContaining(["ppg", "heartrate", "rr"]));
});

test("a phone buffers samples while the server is unresponsive or down, and delivers all of them", async ({
	context,
	page,
	platform,
}) => {
	await emulatePhone(context);
	await page.goto("/sense");
	await page.getByTestId("sensor-name").fill("Traveller");
	const breath = page.getByTestId("source-breath");
	await breath.getByRole("button", { name: "Measure" }).click();
	await breath.getByRole("button", { name: "Share", exact: true }).click();
	const { sensor_id } = await sensorOf(platform, "Traveller", "respiration");

	const waiting = /No connection: [1-9]\d* samples queued/;
	const lost = Date.now();
	await platform.whileSilent(async () => {
		await expect(page.getByTestId("connection-banner")).toBeVisible();
		await expect(page.getByTestId("sharing")).toContainText(waiting);
		await page.waitForTimeout(ALONE_SECONDS * 1_000);
	});
	await expect(page.getByTestId("connection-banner")).toBeHidden();

	await platform.halt();
	await expect(page.getByTestId("sharing")).toContainText(waiting);
	await expect(page.getByTestId("sensor-name")).toBeDisabled();
	// The lobby's code is not loaded yet, and must load without a page reload.
	await page.getByTestId("tab-lobby").click();
	await expect(page.getByText("The page will open automatically")).toBeVisible();
	await expect(page.getByTestId("sharing-note")).toContainText(waiting);
	await platform.launch();
	await expect(page.locator("h1")).toHaveText("Lobby");
	await page.goBack();
	await expect(page.getByTestId("sharing")).toContainText("Live");
	const back = Date.now();
	const path = `/api/sensors/${sensor_id}/attributes/respiration/history?from=${lost}&to=${back}&max_points=2000`;
	const history = async () => (await platform.api<{ dt: number[] }>(path)).dt;
	// The rate is 10 Hz. A busy machine may produce slightly fewer samples.
	const expected = Math.floor(((back - lost) / 100) * 0.8);
	await expect.poll(async () => (await history()).length).toBeGreaterThanOrEqual(expected);
	const times = await history();
	expect(Math.min(...times.slice(1).map((at, index) => at - times[index]!))).toBeGreaterThan(0);
	const { attributes } = await sensorOf(platform, "Traveller");
	expect(attributes.find(({ attribute_id }) => attribute_id === "respiration")?.provenance).toBe("derived");
});

test("a denied permission is explained, and other sources still work", async ({ context, page }) => {
	await emulatePhone(context, "denied", "Polar OH1");
	await page.goto("/sense");
	const tilt = page.getByTestId("source-attitude");
	await tilt.getByRole("button", { name: "Measure" }).click();
	await expect(tilt.getByRole("alert")).toContainText("Motion access was denied.");
	await expect(tilt.getByRole("button", { name: "Try again" })).toBeVisible();
	await page.getByTestId("source-belt").getByRole("button", { name: "Measure" }).click();
	await beatOn(page, 64);
	await expect(page.getByTestId("source-belt")).toContainText("64 bpm");
	await expect(page.getByTestId("source-belt")).toContainText("This Polar model has no ECG.");
});

test("the page explains that sensors need HTTPS", async ({ page }) => {
	await page.addInitScript(() => {
		Object.defineProperty(window, "isSecureContext", { value: false });
		for (const name of ["bluetooth", "getBattery", "mediaDevices"])
			Object.defineProperty(navigator, name, { value: undefined });
	});
	await page.goto("/sense");
	await expect(page.getByRole("heading", { name: "Sensors need a secure connection" })).toBeVisible();
	await expect(page.getByTestId("source-motion")).toHaveCount(0);
	await page.getByRole("link", { name: "Open the lobby" }).click();
	await expect(page).toHaveURL(/\/lobby$/);
});

test("a room link adds the phone to the room, which keeps its samples after it has left", async ({
	context,
	page,
	platform,
}) => {
	await emulatePhone(context);
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Circle" });
	await page.goto(`/sense?room=${room.id}`);
	await expect(page.getByTestId("consent")).toContainText("All people in this room");
	await page.getByTestId("source-motion").getByRole("button", { name: "Share", exact: true }).click();
	const inRoom = async () =>
		(
			await platform.api<{ room: { sensors: { sensor_id: string }[] } }>(`/api/rooms/${room.id}`)
		).room.sensors.map(({ sensor_id }) => sensor_id);
	await expect.poll(inRoom).toHaveLength(1);
	const ids = await inRoom();
	const connected = async () =>
		(await platform.sensors()).filter(({ status }) => status === "online").map(({ sensor_id }) => sensor_id);
	await page.getByTestId("sensor-room").selectOption("None");
	await expect.poll(connected).not.toContain(ids[0]);
	expect(await inRoom()).toEqual(ids);
});
