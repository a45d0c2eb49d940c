import type { Browser, BrowserContextOptions, Locator, Page } from "@playwright/test";
import type { RoomView } from "@sensocto/protocol";
import { Breather } from "../bench/load/breathing-group.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { beatOn, emulatePhone } from "./fixtures/emulated-phone.ts";
import type { Platform } from "./fixtures/platform.ts";
import { joinAsGuest, ringOf, rowOf, visibleControls } from "./fixtures/room.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({
	settings: { SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0", RATE_LIMIT: "0" },
	viewport: { width: 1366, height: 650 },
	framesPerSecond: 10,
});

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

/** Creates a room in which a paced session runs, and returns it with its invite link. */
async function pacedRoom(platform: Platform, settings = {}) {
	const { address } = await platform.api<{ address: string }>("/api/share");
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", { name: "Class" });
	await platform.api(`/api/rooms/${room.id}`, "PATCH", settings);
	const plan = [{ name: "Paced", duration_s: 3_000, paced: true }];
	await platform.api(`/api/rooms/${room.id}/sessions`, "POST", { name: "Class", plan });
	return { id: room.id, join_code: room.join_code!, link: `${address}/R/${room.join_code}` };
}

async function newPage(browser: Browser, options: BrowserContextOptions, hasSensors = true): Promise<Page> {
	const context = await browser.newContext({ ignoreHTTPSErrors: true, ...options });
	if (hasSensors) await emulatePhone(context);
	return context.newPage();
}

/** Waits until a style of an element has varied by more than 0.1. */
async function expectToVary(element: Locator, property: "scale" | "opacity"): Promise<void> {
	const values: number[] = [];
	const range = async (): Promise<number> => {
		values.push(await element.evaluate((node, name) => Number(getComputedStyle(node)[name]), property));
		return Math.max(...values) - Math.min(...values);
	};
	await expect.poll(range, { intervals: [130] }).toBeGreaterThan(0.1);
}

test("a class of 24 fits a phone and needs no call, and twelve rows fit a laptop", async ({
	browser,
	page,
	platform,
}) => {
	test.slow();
	const room = await pacedRoom(platform);
	await using guests = new AsyncDisposableStack();
	const add = async (from: number, to: number): Promise<void> => {
		for (let index = from; index < to; index++)
			await guests
				.use(await Breather.join(platform.url, room, `Guest ${index}.`, index))
				.share(room.id, 90_000);
	};
	await add(0, 12);
	await page.goto(`/rooms/${room.id}/session`);
	await page.getByTestId("send").click();
	await expect(rowOf(page, "Guest 11.")).toContainText(/Low|Medium|High/);
	await expect(rowOf(page, "Guest 11.")).toBeInViewport({ ratio: 0.99 });
	expect((await visibleControls(page)).length).toBeLessThanOrEqual(12);
	expect(await graveFindings(page)).toEqual([]);
	await page.close();

	await add(12, 23);
	const phone = await newPage(browser, PHONE);
	await joinAsGuest(phone, room.link, "Ada", ["breath"]);
	await expect(phone.locator("[data-testid=ring][data-signal=true]")).toHaveCount(24);
	for (const viewport of [PHONE.viewport, { width: 844, height: 360 }]) {
		await phone.setViewportSize(viewport);
		for (const each of [
			...(await phone.getByTestId("ring").all()),
			phone.getByTestId("own-wave"),
			phone.getByTestId("leave-meeting"),
		])
			await expect(each).toBeInViewport({ ratio: 0.99 });
	}
	await expectToVary(ringOf(phone, "Guest 3.").getByTestId("ring-breath"), "scale");
	await expectToVary(ringOf(phone, "Guest 3.").getByTestId("ring-heart"), "scale");
	// Only what is measured moves.
	await expect(ringOf(phone, "(you)").getByTestId("ring-heart")).toHaveCount(0);
	await expect(phone.getByTestId("stage")).not.toHaveAttribute("data-topology");
	expect((await visibleControls(phone)).length).toBeLessThanOrEqual(7);
});

test("the circle works with the keyboard, with reduced motion and without WebRTC", async ({
	browser,
	platform,
}) => {
	const room = await pacedRoom(platform);
	await using bo = await Breather.join(platform.url, room, "Bo", 0);
	await bo.share(room.id);
	const page = await newPage(browser, { reducedMotion: "reduce" }, false);
	await page.addInitScript("delete window.RTCPeerConnection");
	await joinAsGuest(page, room.link, "Ada");
	await expect(page.getByText("This browser cannot make calls.")).toBeVisible();
	await expect(ringOf(page, "(you)")).toHaveAccessibleName("Ada (you), No signal");
	const ring = ringOf(page, "Bo");
	await expect(ring).toHaveAccessibleName(/^Bo, Heart rate \d+, /);
	await expect(ring.locator(".number")).toHaveText(/\d\d/);
	await expectToVary(ring.getByTestId("ring-breath"), "opacity");
	await expect(ring.getByTestId("ring-breath")).toHaveCSS("scale", "1");

	await page.getByRole("listbox").focus();
	for (const key of ["ArrowRight", "Enter"]) await page.keyboard.press(key);
	await expect(ring).toHaveAttribute("aria-selected", "true");
	await expect(page.getByTestId("feel-status")).toHaveText("Heartbeat and breath");
	expect(await graveFindings(page)).toEqual([]);
	await page.keyboard.press("Enter");
	await expect(page.getByTestId("feel-status")).toBeHidden();
});

test("a hosts-only room shows a participant only their own ring, whose wave needs no server", async ({
	browser,
	platform,
}) => {
	const room = await pacedRoom(platform, { live_audience: "hosts" });
	await using bo = await Breather.join(platform.url, room, "Bo", 0);
	await bo.share(room.id);
	const phone = await newPage(browser, PHONE);
	let isConnected = true;
	await phone.routeWebSocket(/./, (client) => {
		const server = client.connectToServer();
		server.onMessage((message) => isConnected && client.send(message));
	});
	await joinAsGuest(phone, room.link, "Ada", ["belt"]);
	await expect(phone.getByTestId("own-quality")).toBeVisible();
	await beatOn(phone, 60);
	await expect(phone.getByTestId("own-pulse")).toHaveText("60 bpm");
	await expect(phone.getByTestId("ring")).toHaveCount(1);
	isConnected = false;
	await beatOn(phone, 90);
	await expect(phone.getByTestId("own-pulse")).toHaveText("90 bpm");
	await expect(phone.getByTestId("wave")).toHaveAttribute("d", /Q/);
});

test("a host on a phone reads the whole names in the rows", async ({ page, platform }) => {
	const room = await pacedRoom(platform);
	await using guest = await Breather.join(platform.url, room, "Annemarie Oberhauser", 0);
	await guest.share(room.id, 10_000);
	await page.setViewportSize(PHONE.viewport);
	await page.goto(`/rooms/${room.id}/session`);
	await page.getByTestId("send").click();
	const name = page.getByTestId("row-name");
	await expect(name).toHaveText("Annemarie Oberhauser");
	const hidden = await name.evaluate((node) => [
		node.scrollWidth - node.clientWidth,
		node.scrollHeight - node.clientHeight,
	]);
	// Descenders can exceed the line by a pixel or two.
	expect(Math.max(...hidden)).toBeLessThanOrEqual(2);
});

test("a laptop and its paired phone are one person", async ({ browser, page, platform }) => {
	const room = await pacedRoom(platform);
	await page.goto(`/rooms/${room.id}/session`);
	await page.getByTestId("send").click();
	const laptop = await newPage(browser, { viewport: { width: 1280, height: 720 } }, false);
	await joinAsGuest(laptop, room.link, "Ada");
	await laptop.getByTestId("my-signals").click();
	await laptop.getByTestId("use-phone").click();
	const link = await laptop.getByTestId("phone-link").innerText();
	expect(await graveFindings(laptop)).toEqual([]);

	const phone = await newPage(browser, PHONE);
	await phone.goto(link);
	await expect(phone.getByText("This phone measures for Ada.")).toBeVisible();
	await phone.reload();
	await phone.getByTestId("share-breath").tap();
	await expect(laptop.getByText("Your phone is connected.")).toBeVisible();
	expect(await graveFindings(phone)).toEqual([]);
	await laptop.getByRole("button", { name: "Done" }).click();
	await expect(laptop.getByTestId("wave")).toHaveAttribute("d", /Q/);
	await expect(laptop.getByText("Your breathing is being recorded.")).toBeVisible();
	await expect(ringOf(page, "Ada")).toHaveAttribute("data-signal", "true");
	await expect(page.getByTestId("ring")).toHaveCount(2);
	await expect(page.getByTestId("person-row")).toHaveCount(1);

	// The laptop can pause the phone without a recording, and can still disconnect it afterwards.
	await page.getByRole("button", { name: "End session" }).click();
	await page.getByTestId("confirm").click();
	await expect(laptop.getByText("Your breathing is being recorded.")).toBeHidden();
	await laptop.getByTestId("my-signals").click();
	await laptop.getByRole("button", { name: "Pause sharing" }).click();
	await expect(rowOf(page, "Ada")).toContainText("Paused");
	await expect(laptop.getByText("Your phone keeps measuring")).toBeVisible();
	await laptop.getByRole("button", { name: "Disconnect" }).click();
	await expect(phone.getByRole("alert")).toContainText("This phone was disconnected.");
	await expect(phone.getByTestId("share-breath")).toHaveAttribute("aria-pressed", "false");
	const second = await phone.context().newPage();
	await second.goto(link);
	await expect(second.getByRole("alert")).toContainText("This QR code was already used");
});
