import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";
import { openLaneMenu } from "./fixtures/viewer.ts";

const WARMTH = { temperature: { attribute_type: "temperature", sampling_rate: 2, unit: "°C" } };

test.afterEach(async ({ platform }) => {
	const { thresholds } = await platform.api<{ thresholds: { id: string }[] }>("/api/me/thresholds");
	for (const { id } of thresholds) await platform.api(`/api/me/thresholds/${id}`, "DELETE");
});

test("a threshold raises an alarm that can be shown in the chart and acknowledged", async ({
	page,
	device,
	platform,
}) => {
	const oven = await device({ id: "oven", name: "Oven", attributes: WARMTH });
	let value = 20;
	oven.play("temperature", () => value);
	await page.goto("/settings");
	await page.getByTestId("temperature").selectOption("°F");
	await page.goto("/sensors/oven");
	await page.getByTestId("alarm-temperature").click();
	await page.keyboard.type("212");
	await page.keyboard.press("Enter");
	await expect(page.getByRole("dialog")).toHaveCount(0);
	// Axis limits are also entered in the display unit.
	await openLaneMenu(page, "temperature");
	await page.getByTestId("attribute-care").click();
	await page.getByLabel("Axis maximum (°F)").fill("302");
	await page.keyboard.press("Enter");
	await expect
		.poll(() => platform.api("/api/sensors/oven"))
		.toMatchObject({ sensor: { attributes: [{ max: 150 }] } });

	await page.goto("/settings");
	value = 120;
	const alarm = page.getByTestId("alarm");
	await expect(alarm).toContainText("Temperature of Oven reached 248 °F, above 212");
	await page.getByTestId("temperature").selectOption("°C");
	await expect(alarm).toContainText("Temperature of Oven reached 120 °C, above 100");
	value = 30;
	await expect(alarm).toContainText("was 120 °C");
	await alarm.getByRole("link", { name: "Show in chart" }).click();
	await expect(page.getByRole("heading", { level: 1 })).toHaveText("Oven");
	await expect(page.getByTestId("attribute-temperature")).toBeInViewport();
	await alarm.getByTestId("alarm-seen").click();
	await expect(alarm).toHaveCount(0);

	await page.getByTestId("alarm-temperature").click();
	const card = page.getByRole("dialog").getByRole("region", { name: "Temperature of Oven" });
	await expect(card).toContainText("above 100 °C or offline");
	await card.getByRole("button", { name: "Delete" }).click();
	await page.getByTestId("confirm").click();
	await expect(card).toHaveCount(0);

	await page.getByTestId("threshold-below").fill("0");
	await page.getByText("Notifications", { exact: true }).click();
	await page.getByLabel("Margin to clear the alarm").fill("0.5");
	await page.getByTestId("threshold-save").click();
	await expect
		.poll(() => platform.api("/api/me/thresholds"))
		.toMatchObject({ thresholds: [{ below: 0, margin: 0.5 }] });
});

test("an alarm that was cleared while the client was disconnected disappears on reconnect", async ({
	page,
	platform,
}) => {
	await platform.api("/api/sensors/kiln/data", "POST", { temperature: 80 });
	const set = (above: number) =>
		platform.api<{ threshold: { id: string } }>("/api/me/thresholds", "POST", {
			sensor_id: "kiln",
			attribute_id: "temperature",
			above,
		});
	const both = [await set(50), await set(60)];
	let cut = async (_meanwhile: () => Promise<unknown>): Promise<void> => {};
	await page.routeWebSocket(/socket/, (socket) => {
		const server = socket.connectToServer();
		cut = async (meanwhile) => {
			server.onMessage(() => {});
			await meanwhile();
			await socket.close({ code: 4000 });
		};
	});
	await page.goto("/settings");
	await expect(page.getByTestId("alarm")).toHaveCount(2);
	// A small screen shows only one alarm.
	await page.setViewportSize({ width: 640, height: 360 });
	await expect(page.getByTestId("alarm")).toHaveCount(1);
	await cut(() =>
		Promise.all(both.map(({ threshold }) => platform.api(`/api/me/thresholds/${threshold.id}`, "DELETE"))),
	);
	await expect(page.getByTestId("alarm")).toHaveCount(0);
});

test("the Alarms page offers conditions by signal type, and edits, mutes and deletes alarms", async ({
	page,
	platform,
}) => {
	const send = (data: object) => platform.api("/api/sensors/shed/data", "POST", data);
	await send({ battery: "80 %", door: "closed" });
	await page.goto("/settings");
	await page.keyboard.press("Control+k");
	await page.getByTestId("palette-input").fill("Alarms");
	await page.keyboard.press("Enter");
	await expect(page.getByText("No alarms yet")).toBeVisible();
	const dialog = page.getByRole("dialog");
	for (const signal of ["battery", "door", ""]) {
		await page.getByTestId("new-alarm").click();
		await dialog.getByRole("combobox", { name: "Sensor" }).selectOption("shed");
		await dialog.getByRole("combobox", { name: "Signal" }).selectOption(signal);
		await page.getByTestId("threshold-save").click();
		await expect(dialog).toHaveCount(0);
	}
	await page.reload();
	const card = (name: string) => page.getByRole("region", { name, exact: true });
	const [battery, door] = [card("Battery of shed"), card("Door of shed")];
	await expect(battery).toContainText("Condition: below 20 %");
	await expect(door).toContainText("Condition: open or stopped arriving");
	await expect(card("shed")).toContainText("Condition: offline");

	await send({ door: "open" });
	await expect(door).toContainText("Firing · Opened: Door of shed");
	await page.getByTestId("alarm-seen").click();
	await door.getByRole("button", { name: "Mute for an hour" }).click();
	await expect(door).toContainText("Muted until");
	await door.getByRole("button", { name: "Unmute" }).click();
	await expect(door).not.toContainText("Muted until");
	await door.getByRole("button", { name: "Delete" }).click();
	await page.getByTestId("confirm").click();
	await expect(door).toHaveCount(0);

	await page.setViewportSize({ width: 320, height: 700 });
	expect(await graveFindings(page)).toEqual([]);
	expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
	await battery.getByRole("button", { name: "Edit" }).click();
	const preview = dialog.getByTestId("alarm-preview");
	await expect(preview).toContainText("Current value: 80 % This alarm would not fire now.");
	await dialog.getByLabel("Low battery").fill("90");
	await expect(preview).toContainText("This alarm would fire now.");
	await send({ battery: 95 });
	await expect(preview).toContainText("Current value: 95 % This alarm would not fire now.");
	await dialog.getByLabel("Low battery").fill("10");
	await dialog.getByLabel("For at least").fill("90");
	await page.getByTestId("threshold-save").click();
	await expect(battery).toContainText("below 10 % for at least 90 s");
	// A default margin follows the limit.
	expect(await platform.api("/api/me/thresholds")).toMatchObject({
		thresholds: [{ margin: 0.2, sound: true }, {}],
	});
	await expect(battery.getByTestId("threshold-status")).toHaveText("OK");
	await send({ battery: "unavailable" });
	await expect(battery).toContainText("Cannot check · The sensor has no valid reading.");
});

test("a channel that cannot work fails on saving, and a test shows the result of each channel", async ({
	page,
	platform,
}) => {
	const bodies: string[] = [];
	let status = 404;
	const receiver = createServer(async (request, response) => {
		bodies.push(await text(request));
		response.writeHead(status).end();
	}).listen(0, "127.0.0.1");
	await once(receiver, "listening");
	try {
		// The headless browser has no notifications.
		await page.addInitScript(() => {
			const stub: { permission: string } = Object.assign(class {}, {
				permission: "default",
				requestPermission: async () => (stub.permission = "granted"),
			});
			Object.assign(window, { Notification: stub });
		});
		const send = (temperature: number) => platform.api("/api/sensors/sauna/data", "POST", { temperature });
		await send(20);
		await page.goto("/sensors/sauna");
		await page.getByTestId("alarm-temperature").click();
		await page.getByTestId("threshold-above").fill("100");
		await page.getByText("Notifications", { exact: true }).click();
		await page.getByLabel("Email").check();
		await page
			.getByLabel("Webhook URL")
			.fill(`http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`);
		await page.getByLabel("Webhook format").selectOption("slack");
		await page.getByTestId("threshold-save").click();
		const card = page.getByRole("region", { name: "Temperature of sauna" }).filter({ hasText: "Condition" });
		await expect(page.getByRole("dialog").getByRole("alert")).toContainText("cannot be delivered");
		await expect(card).toContainText(/Email: Failed .*no email address/);

		await page.goto("/alarms");
		await expect(card).toContainText("Browser notification: Not allowed yet");
		const sendTest = card.getByRole("button", { name: "Send a test" });
		await sendTest.click();
		await expect(card).toContainText(/Sound: Played\s*Browser notification: Shown.*Webhook: Failed .*404/s);
		status = 200;
		await sendTest.click();
		await expect(card).toContainText("Webhook: Delivered");
		expect(JSON.parse(bodies.at(-1)!)).toHaveProperty("text");
		status = 503;
		await send(120);
		await expect(card).toContainText(/Webhook: Retrying .*503/);
	} finally {
		receiver.close();
	}
});

test("the form proposes to notice a silence automatically, and a vanished signal is not OK", async ({
	page,
	platform,
}) => {
	const send = (data: object) => platform.api("/api/sensors/cold-room/data", "POST", data);
	// The server learns the interval from the arrivals, so this test needs real time.
	for (let k = 0; k < 10; k++) {
		await send({ temperature: -18 });
		await setTimeout(700);
	}
	await page.goto("/sensors/cold-room");
	await page.getByTestId("alarm-temperature").click();
	await page.getByTestId("threshold-above").fill("-10");
	const dialog = page.getByRole("dialog");
	const silence = dialog.getByLabel("When data stops arriving");
	await expect(silence).toHaveValue("automatic");
	await dialog.getByLabel("When the sensor goes offline").uncheck();
	await silence.selectOption("never");
	await expect(dialog).toContainText("You are not notified if the device stops sending.");
	await silence.selectOption("fixed");
	await dialog.getByLabel("Minutes without data").fill("30");
	await expect(dialog).toContainText("You are notified after 30 min without a value");
	await silence.selectOption("automatic");
	await page.getByTestId("threshold-save").click();
	await expect(dialog).toHaveCount(0);
	expect(await platform.api("/api/me/thresholds")).toMatchObject({
		thresholds: [{ offline: false, stopped_arriving: "automatic", no_data_s: null }],
	});

	await page.goto("/alarms");
	await expect(page.getByTestId("threshold-status")).toContainText(
		/Cannot check · The signal has stopped arriving\.\s+Last value: \d+ sec/,
		{ timeout: 30_000 },
	);
	await send({ temperature: -18 });
	await expect(page.getByTestId("threshold-status")).toContainText("OK");
});

test("Home lists an acknowledged alarm, and a suspended one stays so until its limits are converted", async ({
	page,
	platform,
}) => {
	const send = () => platform.api("/api/sensors/larder/data", "POST", { raw: 150 });
	await send();
	await platform.api("/api/me/thresholds", "POST", { sensor_id: "larder", attribute_id: "raw", above: 80 });
	await page.goto("/?view=next");
	await page.getByTestId("alarm-seen").click();
	const attention = page.getByRole("region", { name: "Needs attention" });
	await expect(attention).toContainText("Raw of larder reached 150, above 80");

	const field = {
		topic: "/api/sensors/larder/data",
		path: "$.raw",
		sensor_id: "larder",
		attribute_id: "raw",
	};
	await platform.api("/api/message-mappings", "POST", { ...field, scale: 0.1 });
	await send();
	await page.goto("/?view=live");
	await attention.getByRole("link", { name: /Cannot check: Raw of larder/ }).click();
	await page.getByTestId("threshold-edit").click();
	await expect(page.getByRole("dialog")).toContainText("This alarm is not checked until");
	await page.getByLabel("Email").check();
	await page.getByLabel("Also when the alarm ends").check();
	await page.getByTestId("threshold-save").click();
	await expect(page.getByRole("dialog")).toHaveCount(0);
	expect(await platform.api("/api/me/thresholds")).toMatchObject({
		thresholds: [{ mail_on_end: true, status: { reason: "other_unit" } }],
	});
	await page.getByRole("button", { name: "Convert the limits" }).click();
	await expect(page.getByTestId("threshold-status")).toContainText("Firing");
	await expect(page.getByText("Condition: above 8 or")).toBeVisible();

	await page.goto("/messages");
	await page.getByRole("button", { name: /Delete larder/ }).click();
	await page.getByTestId("confirm").click();
	await expect(page.getByTestId("conversion")).toContainText(
		/× 10.*Convert the stored samples.*Convert the limits/s,
	);
});

test("a late alarm names the time of its sample, and can be edited while its sensor is offline", async ({
	page,
	platform,
}) => {
	const signal = { sensor_id: "freezer", attribute_id: "temperature" };
	const send = (temperature: number, timestamp: number) =>
		platform.api("/api/sensors/freezer/data", "POST", { temperature: `${temperature} °C`, timestamp });
	const now = Date.now();
	await send(-20, now);
	await platform.api("/api/me/thresholds", "POST", { ...signal, above: -10, offline: false });
	await send(-5, now - 400_000);
	await page.goto("/alarms");
	const time = new Date(now - 400_000).toISOString().slice(11, 16);
	await expect(page.getByTestId("alarm")).toContainText(
		new RegExp(`was -?.?5 °C.*received late, dated .*${time}`),
	);
	await page.getByTestId("alarm-seen").click();

	await platform.halt();
	await platform.launch();
	await page.reload();
	const card = page.getByRole("region", { name: "Temperature of freezer" });
	await expect(card).toContainText("The sensor is offline.");
	await card.getByRole("button", { name: "Edit" }).click();
	await page.getByLabel("Above (°C)").fill("5");
	await page.getByTestId("threshold-save").click();
	await expect(card).toContainText("Condition: above 5 °C");
});

test("a webhook starts from a preset, has a preview, and shows the response to a failed test", async ({
	page,
	device,
}) => {
	const requests: unknown[] = [];
	const receiver = createServer(async (request, response) => {
		requests.push([request.headers["x-key"], JSON.parse(await text(request))]);
		response.writeHead(400).end("<b>chat not found</b>");
	});
	await once(receiver.listen(0, "127.0.0.1"), "listening");
	try {
		const kiln = await device({ id: "kiln", name: 'Kiln "2"', attributes: WARMTH });
		kiln.play("temperature", () => 20);
		await page.setViewportSize({ width: 390, height: 844 });
		await page.goto("/sensors/kiln");
		await page.getByTestId("alarm-temperature").click();
		await page.getByText("Notifications", { exact: true }).click();
		for (const service of ["Teams", "Gotify", "Pushover", "Telegram"]) {
			await page.getByLabel("Webhook format").selectOption(service);
			await expect(page.getByTestId("webhook-preview")).toContainText('Kiln \\"2\\"');
			await expect(page.getByTestId("threshold-save")).toBeDisabled();
		}
		await expect(page.getByLabel("Webhook URL")).toHaveValue(/telegram/);
		await page
			.getByLabel("Webhook URL")
			.fill(`http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`);
		await expect(page.getByRole("dialog")).toContainText("Replace CHAT_ID");
		const body = page.getByLabel("Body (JSON)");
		await body.fill((await body.inputValue()).replace("CHAT_ID", "42"));
		await page.getByLabel("Headers").fill("Host: a");
		await expect(page.getByRole("dialog")).toContainText("controls the transport");
		await page.getByLabel("Headers").fill("X-Key: a:b");
		await page.getByTestId("threshold-save").click();
		await expect(page.getByRole("dialog")).toHaveCount(0);

		await page.goto("/alarms");
		await page.getByRole("button", { name: "Send a test" }).click();
		await expect(page.getByText("Response to the test: <b>chat not found</b>")).toBeVisible();
		expect(requests).toEqual([["a:b", { chat_id: "42", text: expect.stringContaining('Test: Kiln "2"') }]]);
		await page.getByTestId("threshold-edit").click();
		await expect(body).toHaveValue(/"42"/);
		await expect(page.getByLabel("Headers")).toHaveValue("X-Key: a:b");
	} finally {
		receiver.close();
	}
});
