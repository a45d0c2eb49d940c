import type { Browser, Page } from "@playwright/test";
import type { RoomView } from "@sensocto/protocol";
import type { GuidedSession } from "@sensocto/protocol/schemas";
import { beatOn, emulatePhone } from "./fixtures/emulated-phone.ts";
import type { Platform } from "./fixtures/platform.ts";
import { joinAsGuest, rowOf } from "./fixtures/room.ts";
import { expect, test } from "./fixtures/test.ts";

// Uses its own server, because a test kills it.
test.use({
	settings: { SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0", SIMULATOR_ENABLED: "false" },
});

async function newRoom(platform: Platform): Promise<RoomView> {
	const body = { name: "Group", calls_enabled: false };
	return (await platform.api<{ room: RoomView }>("/api/rooms", "POST", body)).room;
}

async function inviteLink(platform: Platform, room: RoomView): Promise<string> {
	const { address } = await platform.api<{ address: string }>("/api/share");
	return `${address}/R/${room.join_code}`;
}

async function startSession(platform: Platform, room: RoomView, plan: object[]): Promise<GuidedSession> {
	const path = `/api/rooms/${room.id}/sessions`;
	return (await platform.api<{ session: GuidedSession }>(path, "POST", { name: "Week 1", plan })).session;
}

const endSession = (platform: Platform, { id, room_id }: GuidedSession) =>
	platform.api(`/api/rooms/${room_id}/sessions/${id}`, "PATCH", { ended: true });

async function newPhone(browser: Browser, platform: Platform): Promise<Page> {
	const context = await browser.newContext({
		baseURL: platform.url,
		ignoreHTTPSErrors: true,
		viewport: { width: 390, height: 664 },
	});
	await emulatePhone(context);
	return context.newPage();
}

const cameraState = (phone: Page) => phone.evaluate(() => window.emulated.camera?.getTracks()[0]?.readyState);

/** Ends the camera's track, as another app does when it takes the camera. */
const takeCamera = (phone: Page) =>
	phone.evaluate(() => {
		const track = window.emulated.camera!.getTracks()[0]!;
		track.stop();
		track.dispatchEvent(new Event("ended"));
	});

const setHidden = (phone: Page, isHidden: boolean) =>
	phone.evaluate((value) => {
		Object.defineProperty(document, "hidden", { value, configurable: true });
		document.dispatchEvent(new Event("visibilitychange"));
	}, isHidden);

test("the person and the host see why a signal has stopped, and the camera follows the session", async ({
	browser,
	page,
	platform,
}) => {
	const room = await newRoom(platform);
	await page.goto(`/rooms/${room.id}/session`);
	await page.getByTestId("send").click();
	const phone = await newPhone(browser, platform);
	await joinAsGuest(phone, await inviteLink(platform, room), "Ada", ["pulse", "belt"]);
	const own = phone.getByTestId("own-quality");
	const row = rowOf(page, "Ada");
	const session = await startSession(platform, room, [{ name: "Paced", paced: true }]);
	await expect(row).toContainText("Pulse (strap): No signal");

	await setHidden(phone, true);
	await expect(row).toContainText("Pulse (strap): Page hidden");
	await setHidden(phone, false);

	await takeCamera(phone);
	await expect(own).toContainText("Pulse: Interrupted");
	await expect(row).toContainText("Pulse: Interrupted");
	// The report does not mention a very short interruption.
	await phone.waitForTimeout(4_000);
	await phone.getByRole("button", { name: "Tap to resume" }).click();
	await expect.poll(() => cameraState(phone)).toBe("live");
	await expect(row).not.toContainText("Interrupted");

	await endSession(platform, session);
	await expect(own).toContainText("Pulse: Camera off");
	expect(await cameraState(phone)).toBe("ended");
	const report = await platform.api(`/api/reports/${session.id}`);
	expect(report).toMatchObject({ report: { people: [{ name: "Ada" }] } });
	await startSession(platform, room, [{ name: "Rest" }]);
	await expect.poll(() => cameraState(phone)).toBe("live");

	await phone.getByTestId("my-signals").click();
	await phone.getByRole("button", { name: "Pause sharing" }).click();
	await expect(row).toContainText("Paused");
	await expect(own).toHaveText("Paused");

	await page.goto(`/reports/${session.id}`);
	await expect(page.getByTestId("report-outcome")).toContainText("took the camera for");
});

test("a paired phone shows an interruption and a pause, and stops its camera with the session", async ({
	browser,
	platform,
}) => {
	const room = await newRoom(platform);
	const { path } = await platform.api<{ path: string }>(`/api/rooms/${room.id}/phone`, "POST", {});
	const session = await startSession(platform, room, [{ name: "Rest" }]);
	const phone = await newPhone(browser, platform);
	await phone.goto(path);
	const state = phone.getByTestId("share-pulse");
	await state.click();
	await phone.waitForResponse(/\/phone\/state$/);

	await takeCamera(phone);
	await expect(state).toContainText("Pulse: Interrupted");
	await phone.getByRole("button", { name: "Tap to resume" }).click();
	await expect.poll(() => cameraState(phone)).toBe("live");

	await platform.api(`/api/rooms/${room.id}`, "PATCH", { is_public: true });
	await expect(phone.getByTestId("phone-needs-consent")).toBeVisible();
	await expect(phone.getByTestId("consent")).toContainText("All people on this server");
	await phone.screenshot({ path: test.info().outputPath("needs-consent.png") });

	await endSession(platform, session);
	await expect(state).toContainText("Pulse: Camera off");
	expect(await cameraState(phone)).toBe("ended");

	const { sensor_id } = (await platform.sensors()).find((each) => each.sensor_id.startsWith("paired-"))!;
	await platform.api(`/api/sensors/${sensor_id}/pause`, "POST", {});
	await expect(state).toContainText("Pulse: Paused");
});

test("a paired phone stops its camera at the planned end without the server, and the host blames nobody", async ({
	browser,
	page,
	platform,
}) => {
	const room = await newRoom(platform);
	await page.goto(`/rooms/${room.id}/session`);
	await page.getByTestId("send").click();
	const { path } = await platform.api<{ path: string }>(`/api/rooms/${room.id}/phone`, "POST", {});
	const phone = await newPhone(browser, platform);
	await phone.goto(path);
	const state = phone.getByTestId("share-pulse");
	await state.click();
	const guest = await newPhone(browser, platform);
	await joinAsGuest(guest, await inviteLink(platform, room), "Cy", ["pulse"]);
	await expect(rowOf(page, "Cy")).toContainText("Pulse:");
	await startSession(platform, room, [{ name: "Rest", duration_s: 12 }]);
	await phone.waitForResponse(
		async (response) => response.url().endsWith("/phone/state") && (await response.json()).has_session,
	);
	await platform.halt("SIGKILL");
	await expect(state).toContainText("Pulse: Camera off");
	expect(await cameraState(phone)).toBe("ended");
	await expect(rowOf(page, "Cy")).toContainText("Unknown until you are connected again");
	await expect(rowOf(page, "Cy")).not.toContainText("Offline");
	await platform.launch();
});

test("practice starts its clock only when there is a signal", async ({ browser, platform }) => {
	const phone = await newPhone(browser, platform);
	let starts = 0;
	phone.on("request", (request) => request.url().endsWith("/api/practice") && starts++);
	await phone.goto("/?view=next#practise");
	await phone.getByRole("button", { name: "Pulse (strap)", exact: true }).click();
	await phone.getByTestId("start-practice").click();
	await expect(phone.getByTestId("signal-wait")).toContainText("Pulse (strap): No signal");
	expect(starts).toBe(0);
	await beatOn(phone, 72);
	await expect(phone.getByTestId("pacer")).toBeVisible();
	await expect.poll(() => starts).toBe(1);
});

test("a session runs to its end without the server, which then stores what the page has shown", async ({
	browser,
	platform,
}) => {
	const room = await newRoom(platform);
	const phone = await newPhone(browser, platform);
	await joinAsGuest(phone, await inviteLink(platform, room), "Bo", ["pulse"]);
	await expect(phone.getByTestId("stage")).toBeVisible();
	const rhythm = { rate: 12, ratio: { inhale: 1, hold: 0, exhale: 1 } };
	const { id } = await startSession(platform, room, [
		{ name: "Settle", duration_s: 6 },
		{ name: "Slow breathing", duration_s: 8, paced: true, rhythm },
	]);
	await expect(phone.getByTestId("phase")).toHaveText("Settle");
	await platform.halt("SIGKILL");
	await expect(phone.getByTestId("own-quality")).toHaveText("Pulse: Offline");
	await expect(phone.getByTestId("phase")).toHaveText("Slow breathing");
	await expect(phone.getByTestId("pacer")).toContainText("12.0 per minute");
	await expect(phone.getByText("The session has ended.")).toBeVisible();
	await expect.poll(() => cameraState(phone)).toBe("ended");

	await platform.launch();
	await expect
		.poll(async () => (await platform.api<{ session: GuidedSession }>(`/api/sessions/${id}`)).session.phases)
		.toMatchObject([{ paced: false }, { paced: true, pacer_rate: { min: 12, max: 12 } }]);
});
