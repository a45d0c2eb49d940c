import type { Page } from "@playwright/test";
import type { DurableState } from "@sensocto/client";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { emulateBoard } from "./fixtures/emulated-board.ts";
import { register, signIn } from "./fixtures/register.ts";
import { expect, test } from "./fixtures/test.ts";
import { expectUsable } from "./fixtures/usable-page.ts";

// Uses its own server, because it starts empty and is restarted.
test.use({ settings: { HOST_SENSOR: "false" } });

const tiles = (page: Page) => page.getByTestId("tile");
const tileOf = (page: Page, label: string) => tiles(page).filter({ hasText: label }).first();

test("a board on USB is plotted after three actions, is corrected, and survives interruptions", async ({
	page,
	platform,
}) => {
	test.slow();
	const status = page.getByTestId("board-status");
	await emulateBoard(page);
	await page.goto("/");
	await page.getByRole("link", { name: /^Connect a device/ }).click();
	await page.getByRole("button", { name: "USB", exact: true }).click();
	await expect(tileOf(page, "temp")).toHaveAttribute("data-state", "live", { timeout: 20_000 });
	await expect(tileOf(page, "temp")).toContainText("°C");
	await expect(status).toHaveText("Connected at 115200 baud");
	const sensorId = (await tileOf(page, "temp").getAttribute("data-sensor"))!;

	await page.evaluate(() => window.board.fail("BufferOverrunError"));
	await page.getByRole("button", { name: "Only messages" }).click();
	await expect(async () => {
		await page.evaluate(() => window.board.print("<b>ready</b>\r\n"));
		await expect(page.getByRole("region", { name: "Output" })).toContainText("<b>ready</b>", {
			timeout: 1_000,
		});
	}).toPass();
	await page.getByRole("button", { name: "Only messages" }).click();

	await page.getByTestId("recipe").click();
	await page.getByLabel("Time field").selectOption("t");
	const column = page.getByRole("group", { name: "A0" });
	await column.getByLabel("Name").fill("Chest");
	await column.getByLabel("Type").selectOption("ECG");
	await page.getByRole("group", { name: "temp" }).getByRole("checkbox").uncheck();
	expect(await graveFindings(page, "all", "dialog")).toEqual([]);
	await page.getByRole("button", { name: "Save" }).click();
	await expect(tileOf(page, "Chest").getByTestId("tile-value")).toHaveText(/^7[456]\s*bpm/, {
		timeout: 30_000,
	});
	await expect(tileOf(page, "temp")).toHaveCount(0);

	await page.getByLabel("Baud rate").selectOption("9600");
	await expect(page.getByRole("alert")).toContainText("The output is unreadable at 9600 baud.");
	await page.getByLabel("Baud rate").selectOption("Automatic");
	await expect(status).toHaveText("Connected at 115200 baud");

	await page.evaluate(() => window.board.setPresent(false));
	await expect(page.getByRole("alert")).toContainText("Plug it in to continue.");
	await page.evaluate(() => Object.assign(window.board, { isBusy: true }).setPresent(true));
	await expect(page.getByRole("alert")).toContainText("The port is busy");
	await page.evaluate(() => Object.assign(window.board, { isBusy: false }));
	await expect(status).toHaveText("Connected at 115200 baud");

	const note = page.getByTestId("board-note");
	await page.getByRole("link", { name: "Open in the viewer" }).click();
	await expect(note).toContainText("sending a board's signals");
	await platform.halt();
	await expect(note).toContainText(/[1-9][\d,]* samples queued/);
	const outageMs = Date.now();
	await platform.launch();
	const history = `/api/sensors/${encodeURIComponent(sensorId)}/attributes/A0/history?from=${outageMs}&to=${outageMs + 500}`;
	await expect(async () => {
		const { samples } = await platform.api<{ samples: number }>(history);
		expect(samples).toBeGreaterThan(95);
		expect(samples).toBeLessThan(105);
	}).toPass({ timeout: 40_000 });

	await page.reload();
	await note.getByRole("link", { name: "sending a board's signals" }).click();
	await expect(tileOf(page, "Chest")).toHaveAttribute("data-sensor", sensorId);
	expect(await page.evaluate(() => [window.board.choices, window.board.openAt])).toEqual([0, 115_200]);
	await expectUsable(page, page.getByRole("navigation", { name: "Main" }));
	await page.getByRole("button", { name: "Stop" }).click();
	await expect(page.getByRole("button", { name: "USB", exact: true })).toBeVisible();
	expect(await page.evaluate(() => window.board.openAt)).toBeUndefined();
});

/** Returns the samples of the signal A0 that the browser has saved because they are unsent. */
const savedSamples = (page: Page) =>
	page.evaluate(async () => {
		const resultOf = <T>(request: IDBRequest<T>) =>
			new Promise<T>((resolve) => request.addEventListener("success", () => resolve(request.result)));
		const name = "sensocto-practice";
		// Opening a missing database would create it without its stores.
		if (!(await indexedDB.databases()).some((each) => each.name === name)) return [];
		const database = await resultOf(indexedDB.open(name));
		const backlogs: { state: DurableState }[] = await resultOf(
			database.transaction("samples").objectStore("samples").getAll(),
		);
		database.close();
		return backlogs
			.flatMap(({ state }) => [...state.batches.flat(), ...state.waiting])
			.filter(({ attribute_id }) => attribute_id === "A0");
	});

test("a board's samples of an outage are stored although the page was left", async ({ page, platform }) => {
	test.slow();
	await emulateBoard(page);
	await page.goto("/board");
	await page.getByRole("button", { name: "USB", exact: true }).click();
	await expect(tileOf(page, "temp")).toHaveAttribute("data-state", "live", { timeout: 20_000 });
	const sensorId = (await tileOf(page, "temp").getAttribute("data-sensor"))!;
	await platform.halt();
	const from = Date.now();
	const unsent = async () => (await savedSamples(page)).filter(({ timestamp }) => timestamp > from);
	await expect.poll(async () => (await unsent()).length, { timeout: 30_000 }).toBeGreaterThan(100);
	const expected = (await unsent()).slice(0, 100).map(({ payload }) => payload);
	await page.goto("about:blank");
	const to = Date.now();

	await platform.launch();
	await page.goto("/board");
	const history = `/api/sensors/${encodeURIComponent(sensorId)}/attributes/A0/history?from=${from}&to=${to}&max_points=20000`;
	const stored = async () => (await platform.api<{ v: number[] }>(history)).v.join();
	await expect.poll(stored, { timeout: 40_000 }).toContain(expected.join());
});

test.describe("with required sign-in", () => {
	test.use({ settings: { HOST_SENSOR: "false", AUTH_MODE: "required" } });

	test("a sign-out first sends a board's unsent samples, and warns only if it cannot", async ({
		page,
		platform,
	}) => {
		test.slow();
		await register(page, "Ida", "ida@example.org");
		await emulateBoard(page);
		await page.goto("/board");
		await page.getByRole("button", { name: "USB", exact: true }).click();
		await expect(tileOf(page, "temp")).toHaveAttribute("data-state", "live", { timeout: 20_000 });
		const sensorId = (await tileOf(page, "temp").getAttribute("data-sensor"))!;
		await platform.halt();
		const from = Date.now();
		const unsent = async () => (await savedSamples(page)).filter(({ timestamp }) => timestamp > from);
		await expect.poll(async () => (await unsent()).length).toBeGreaterThan(100);
		const expected = (await unsent()).slice(0, 100).map(({ payload }) => payload);
		await page.getByRole("button", { name: "Stop" }).click();
		await page.goto("about:blank");

		let areSocketsBlocked = true;
		await page.routeWebSocket(
			/\/socket\//,
			(socket) => void (areSocketsBlocked ? socket.close() : socket.connectToServer()),
		);
		await page
			.context()
			.route("**/socket/**", (route) => (areSocketsBlocked ? route.abort() : route.continue()));
		await platform.launch();
		await page.goto("/settings");
		await page.getByTestId("sign-out").click();
		await expect(page.getByTestId("unsent-warning")).toContainText(
			"Some samples on this device have not been sent",
		);

		await page.reload();
		await expect(page.getByTestId("sign-out")).toHaveText("Sign out");
		areSocketsBlocked = false;
		await page.getByTestId("sign-out").click();
		await expect(page).toHaveURL(/sign-in/);
		await signIn(page, "ida@example.org");
		const history = `/api/sensors/${encodeURIComponent(sensorId)}/attributes/A0/history?from=${from}&to=${Date.now()}&max_points=20000`;
		expect((await (await page.request.get(history)).json()).v.join()).toContain(expected.join());
	});
});

for (const kind of ["Nordic", "micro:bit"] as const)
	test(`a ${kind} board streams by Bluetooth, and reconnects`, async ({ page }) => {
		await emulateBoard(page, kind);
		await page.goto("/board");
		await page.getByRole("button", { name: "Bluetooth" }).click();
		await expect(tileOf(page, "temp")).toHaveAttribute("data-state", "live");
		await page.evaluate(() => window.board.setPresent(false));
		await expect(page.getByRole("alert")).toContainText("bring it closer");
		await page.evaluate(() => window.board.setPresent(true));
		await expect(page.getByTestId("board-status")).toHaveText("Connected by Bluetooth");
		await expect(tileOf(page, "temp")).toHaveAttribute("data-state", "live");
		if (kind !== "Nordic") return;
		await page.reload();
		await expect(page.getByRole("alert")).toContainText("cannot find this board again");
		await page.getByRole("button", { name: "Select the board" }).click();
		await expect(page.getByTestId("board-status")).toHaveText("Connected by Bluetooth");
	});

test("a denied permission, an empty chooser and binary data are explained", async ({ page }) => {
	await emulateBoard(page);
	const response = await page.goto("/board");
	// Without this header, a page may use the serial ports and Bluetooth devices of its own origin.
	expect(response?.headers()["permissions-policy"]).toBeUndefined();
	const usb = page.getByRole("button", { name: "USB", exact: true });
	const alert = page.getByRole("alert");
	await page.evaluate(() => Object.assign(window.board, { chooserError: "SecurityError" }));
	await usb.click();
	await expect(alert).toContainText("Allow serial ports and Bluetooth devices in its settings");
	await page.evaluate(() => Object.assign(window.board, { chooserError: "NotFoundError" }));
	await usb.click();
	await expect(alert).toContainText("use a cable that carries data");
	await page.evaluate(() => Object.assign(window.board, { chooserError: undefined, isBinary: true }));
	await usb.click();
	await expect(alert).toContainText("The board sends binary data", { timeout: 60_000 });
	await expect(tiles(page)).toHaveCount(0);
	await page.evaluate(() => Object.assign(window.board, { isBinary: false }));
	await expect(tileOf(page, "temp")).toHaveAttribute("data-state", "live");
	await expect(alert).toHaveCount(0);
	// The rate stays the same, but the stream is cancelled.
	await page.getByLabel("Baud rate").selectOption("115200");
	await expect(async () => {
		await page.evaluate(() => window.board.print("still running\r\n"));
		await expect(page.getByRole("region", { name: "Output" })).toContainText("still running", {
			timeout: 1_000,
		});
	}).toPass();
});

test("a browser without these interfaces gets the command", async ({ page, platform }) => {
	await page.addInitScript("delete Navigator.prototype.serial; delete Navigator.prototype.bluetooth");
	await page.goto("/sensors?connect");
	await expect(page.getByText(`npx sensocto connect --url ${platform.url}`)).toBeVisible();
	await expect(page.getByRole("button", { name: "USB", exact: true })).toHaveCount(0);
});
