import type { Locator, Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { CHROMIUM_ARGS, chromiumPath, fakeMediaArgs } from "./fixtures/chromium.ts";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import { countTaps, ringOf, rowOf, showOnStage, visibleControls } from "./fixtures/room.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({
	settings: { SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0" },
	viewport: { width: 1366, height: 768 },
	launchOptions: { executablePath: chromiumPath(), args: [...CHROMIUM_ARGS, ...fakeMediaArgs(2)] },
});

declare global {
	interface Window {
		/** Every microphone track that the page has opened. */
		microphones: MediaStreamTrack[];
	}
}

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const ownRing = (page: Page) => ringOf(page, "(you)");
const expectSignal = (ring: Locator) => expect(ring).toHaveAttribute("data-signal", "true");

async function expectAtMost(page: Page, count: number): Promise<void> {
	await page.mouse.move(0, 0);
	const controls = await visibleControls(page);
	expect(controls.length, controls.join(", ")).toBeLessThanOrEqual(count);
}

test("a guest joins in four taps, follows a session with few controls, and returns in one", async ({
	browser,
	page,
}) => {
	test.slow();
	await page.goto("/rooms/new");
	await page.getByLabel("Name").fill("Tuesday");
	await page.getByTestId("send").click();
	await page.getByTestId("join").click();
	await page.getByTestId("use-devices").click();
	await expect(page.getByTestId("call-preview").locator("video")).toBeVisible();
	await button(page, "Join").click();
	await page.getByTestId("invite").click();
	const link = await page.getByTestId("invite-link").innerText();
	await button(page, "Close").click();

	const context = await browser.newContext({
		ignoreHTTPSErrors: true,
		isMobile: true,
		hasTouch: true,
		viewport: { width: 390, height: 664 },
	});
	await emulatePhone(context);
	const phone = await context.newPage();
	const taps = await countTaps(phone);
	const ada = ringOf(page, "Ada");
	const expectJoined = async (): Promise<void> => {
		await expectSignal(ownRing(phone));
		await expect(phone.getByTestId("wave")).toHaveAttribute("d", /Q/);
		await expect(phone.getByTestId("stage")).toHaveAttribute("data-topology", "mesh");
		await expectSignal(ada);
		await expect(rowOf(page, "Ada").getByTestId("wave")).toHaveAttribute("d", /Q/);
		// Only the host's camera is on.
		await expect(page.getByTestId("person-tile")).toHaveCount(1);
	};

	await test.step("joining", async () => {
		await phone.goto(link);
		await phone.getByTestId("guest-name").fill("Ada");
		await phone.getByLabel("Remember me on this device").tap();
		await phone.getByTestId("use-devices").tap();
		await expect(phone.getByTestId("call-preview").locator("video")).toBeVisible();
		await phone.getByTestId("measure-breath").tap();
		// A phone on the belly cannot film the face.
		await expect(button(phone, "Turn on camera")).toBeDisabled();
		await expect(phone.getByTestId("call-preview").locator("video")).toHaveCount(0);
		expect(await graveFindings(phone)).toEqual([]);
		await button(phone, "Join").tap();
		await expectJoined();
		await expect(button(phone, "Mute")).toBeVisible();
		expect(taps()).toBe(4);
		await expect(phone.getByTestId("being-recorded")).toBeHidden();
	});

	await test.step("a guest on another page stays present", async () => {
		await phone.getByTestId("my-signals").tap();
		await expect(phone.getByTestId("share-breath")).toHaveAttribute("aria-pressed", "true");
		await phone.getByRole("link", { name: "More signals" }).tap();
		await expect(phone.getByTestId("source-breath")).toBeVisible();
		await page.getByTestId("sessions").click();
		await expect(page.getByRole("group", { name: "Phase 2" }).getByLabel("Minutes")).toHaveValue("10");
		await page.getByRole("group", { name: "Phase 1" }).getByLabel("Minutes").fill("30");
		expect(await graveFindings(page)).toEqual([]);
		await page.getByRole("dialog").getByRole("button", { name: "Start session" }).click();
		await expect(phone.getByTestId("session-bar")).toContainText("Baseline");
		await expect(phone.getByTestId("being-recorded")).toBeVisible();
		await expect(page.getByText("2 people here")).toBeVisible();
		await phone.getByRole("link", { name: "Join session" }).tap();
		await expect(phone.getByText("Your breathing is being recorded. Video and sound are not.")).toBeVisible();
		await expectAtMost(page, 12);
		await expectAtMost(phone, 7);
	});

	await test.step("a paced phase brings everyone to the pacer", async () => {
		await showOnStage(phone, "All signals");
		await expect(phone.getByTestId("stage")).toHaveAttribute("data-view", "signals");
		await button(page, "Next: Paced breathing").click();
		await expect(phone.getByTestId("phase")).toHaveText("Paced breathing");
		for (const each of [page, phone]) {
			await expect(each.getByTestId("pacer")).toBeInViewport({ ratio: 1 });
			await expect(ownRing(each)).toBeInViewport({ ratio: 0.9 });
			expect(await graveFindings(each)).toEqual([]);
		}
		await expectAtMost(page, 12);
		await expectAtMost(phone, 7);
		await button(phone, "I need a pause").tap();
		await expect(page.getByTestId("pauses")).toContainText("Ada");
		await expect(rowOf(page, "Ada").getByLabel("Needs a pause")).toBeVisible();
	});

	await test.step("one tap returns after a reload and by the link, and a muted guest stays muted", async () => {
		await expect(ada).toHaveAccessibleName(/Microphone on/);
		await page.getByTestId("more").click();
		await button(page, "Mute all").click();
		await expect(button(phone, "Unmute")).toBeVisible();
		for (const arrive of [() => phone.reload(), () => phone.goto(link)]) {
			await arrive();
			taps();
			await button(phone, "Join").tap();
			await expectJoined();
			expect(taps()).toBe(1);
			await expect(ada).not.toHaveAccessibleName(/Microphone on/);
			await expect(phone.getByTestId("pacer")).toBeVisible();
		}
		await button(phone, "I can continue").tap();
		await expect(page.getByTestId("pauses")).toBeHidden();
	});

	await button(page, "Pause").click();
	await expect(phone.getByTestId("session-bar")).toContainText("Paused");
	await expect(phone.getByTestId("pacer")).toBeHidden();
	await button(page, "Resume").click();
	await expect(phone.getByTestId("pacer")).toBeVisible();

	await page.getByTestId("more").click();
	await button(page, "New phase").click();
	await page.getByRole("dialog", { name: "New phase" }).getByLabel("Name").fill("Talk");
	await button(page, "Start phase").click();
	await expect(phone.getByTestId("phase")).toHaveText("Talk");
	await expect(phone.getByTestId("pacer")).toBeHidden();

	// The notice ends with the measurement, although the session still lists the sensor.
	await phone.getByTestId("my-signals").tap();
	await phone.getByTestId("share-breath").tap();
	await expect(phone.getByTestId("being-recorded")).toBeHidden();
	await phone.getByTestId("share-breath").tap();
	await expect(phone.getByTestId("being-recorded")).toBeVisible();
	await button(phone, "Pause sharing").tap();
	await expect(phone.getByTestId("share-breath")).toHaveAttribute("aria-pressed", "false");
	await expect(phone.getByTestId("being-recorded")).toBeHidden();
	await button(phone, "Done").tap();

	await button(page, "End session").click();
	await page.getByTestId("confirm").click();
	await expect(phone.getByRole("link", { name: "Open my report" })).toHaveAttribute("href", /^\/reports\//);
	await phone.getByRole("link", { name: "Open my report" }).tap();
	await expect(phone.getByTestId("report-summary")).toContainText(
		"The pacer was set to 6 breaths per minute.",
	);
	await expect(phone.getByText("Pauses are left out of the results.")).toBeVisible();
	await expect(phone.getByText("Analysis options")).toHaveCount(0);
	await page.getByTestId("sessions").click();
	// The host has attended too, without a sensor.
	await expect(page.getByTestId("session")).toContainText("2 people");
	await expect(page.getByLabel("Template")).toHaveValue(/^Same as/);
	await context.close();
});

test("original sound turns off noise suppression, and is remembered", async ({ page, platform }) => {
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Bowls" });
	await page.addInitScript(() => {
		window.microphones = [];
		const { mediaDevices } = navigator;
		const getUserMedia = mediaDevices.getUserMedia.bind(mediaDevices);
		mediaDevices.getUserMedia = async (constraints) => {
			const stream = await getUserMedia(constraints);
			window.microphones.push(...stream.getAudioTracks());
			return stream;
		};
	});
	const expectProcessing = (isOn: boolean) =>
		expect
			.poll(() =>
				page.evaluate(() =>
					window.microphones
						.filter(({ readyState }) => readyState === "live")
						.map((track) => track.getSettings()),
				),
			)
			.toMatchObject([{ autoGainControl: isOn, echoCancellation: true, noiseSuppression: isOn }]);

	await page.goto(`/rooms/${room.id}/session`);
	await page.getByTestId("use-devices").click();
	await button(page, "Join").click();
	await expectProcessing(true);
	await page.getByTestId("more").click();
	await page.getByLabel("Original sound").check();
	await expectProcessing(false);

	await page.reload();
	await button(page, "Join").click();
	await expectProcessing(false);
	await button(page, "Mute").click();
	await page.getByTestId("more").click();
	await page.getByLabel("Original sound").uncheck();
	await expectProcessing(true);
	// Reopening the microphone must not unmute it.
	await expect(page.getByTestId("person-tile").getByLabel("Microphone off")).toBeVisible();
});

test("a guest can change what to measure in the waiting room", async ({ browser, page, platform }) => {
	const { address } = await platform.api<{ address: string }>("/api/share");
	const { room } = await platform.api<{ room: { id: string; join_code: string } }>("/api/rooms", "POST", {
		name: "Practice",
	});
	await platform.api(`/api/rooms/${room.id}`, "PATCH", { waiting_room: true });
	const context = await browser.newContext({ ignoreHTTPSErrors: true });
	await emulatePhone(context);
	const guest = await context.newPage();
	await guest.goto(`${address}/R/${room.join_code}`);
	const tracks = await guest.evaluateHandle(() => {
		const opened: MediaStreamTrack[] = [];
		const { getUserMedia } = navigator.mediaDevices;
		navigator.mediaDevices.getUserMedia = async (constraints) => {
			const stream = await getUserMedia(constraints);
			opened.push(...stream.getVideoTracks());
			return stream;
		};
		return opened;
	});
	const cameras = () => tracks.evaluate((opened) => opened.map(({ readyState }) => readyState));
	await guest.getByTestId("measure-pulse").check();
	await button(guest, "Join").click();
	await expect(guest.getByText("Waiting for the host to admit you.")).toBeVisible();
	await expect.poll(cameras).toEqual(["live"]);

	await guest.getByTestId("measure-nothing").click();
	await expect.poll(cameras).toEqual(["ended"]);
	await guest.getByTestId("measure-breath").check();
	await page.goto(`/rooms/${room.id}`);
	await button(page, "Admit").click();
	await expectSignal(ownRing(guest));
	await expect(guest.getByTestId("restore")).toBeHidden();
	await context.close();
});

test("a newcomer waits until the host admits them", async ({ browser, page, platform }) => {
	const { address } = await platform.api<{ address: string }>("/api/share");
	const { room } = await platform.api<{ room: { id: string; join_code: string } }>("/api/rooms", "POST", {
		name: "Practice",
	});
	await platform.api(`/api/rooms/${room.id}`, "PATCH", { waiting_room: true });
	// The released URL of the participant screen leads to the stage.
	await page.goto(`/rooms/${room.id}/session`);
	await button(page, "Join").click();
	const context = await browser.newContext({ ignoreHTTPSErrors: true });
	await emulatePhone(context);
	const guest = await context.newPage();
	await guest.goto(`${address}/R/${room.join_code}`);
	await guest.getByTestId("guest-name").fill("Bo");
	// Motion access is granted only during a tap, so Join must wait for the sensors' code on a slow network.
	const network = Promise.withResolvers<void>();
	await guest.route(/device-sensor.*\.js/, (route) => network.promise.then(() => route.continue()));
	await guest.getByTestId("measure-breath").check();
	await expect(button(guest, "Join")).toBeDisabled();
	network.resolve();
	await button(guest, "Join").click();
	await expect(guest.getByText("Waiting for the host to admit you.")).toBeVisible();
	await expect(page.getByTestId("ring")).toHaveCount(1);
	await page.setViewportSize({ width: 320, height: 568 });
	await expect(button(page, "Admit")).toBeInViewport({ ratio: 1 });
	await expect(button(page, "Leave")).toBeInViewport({ ratio: 1 });
	expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(568);
	await page.getByRole("button", { name: /^Admit/ }).click();
	await expectSignal(ringOf(page, "Bo"));
});
