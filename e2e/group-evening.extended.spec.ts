import { join } from "node:path";
import type { Browser, Locator, Page } from "@playwright/test";
import { beatOn, emulatePhone } from "./fixtures/emulated-phone.ts";
import { driftOf } from "./fixtures/listening.ts";
import { refuseWebSockets } from "./fixtures/refuse-web-sockets.ts";
import { joinAsGuest, openSurface, showOnStage } from "./fixtures/room.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0" } });

/** Generated with `ffmpeg -f lavfi -i color=0x885522:s=64x36:r=1:d=600 -c:v libvpx -g 10`. */
const VIDEO = join(import.meta.dirname, "fixtures", "ten-minutes.webm");

const IN_SYNC = /●\s*in sync/;

const FRIENDS = ["Ada", "Bo", "Cem", "Dora"];

/** Joins the room by link on an emulated phone. Every second phone has no WebSockets. */
async function joinOnPhone(browser: Browser, link: string, name: string, place: number): Promise<Page> {
	const phone = await browser.newContext({
		ignoreHTTPSErrors: true,
		isMobile: true,
		hasTouch: true,
		viewport: { width: 390, height: 664 },
	});
	await emulatePhone(phone);
	if (place % 2 === 1) await phone.addInitScript(refuseWebSockets);
	const page = await phone.newPage();
	await joinAsGuest(page, link, name, ["breath", "belt"]);
	await expect(page.getByRole("heading", { name: "Tonight" })).toBeVisible();
	return page;
}

test("four guests share their breathing, watch a video and pass control on their phones", async ({
	browser,
	page,
}) => {
	test.setTimeout(600_000);
	await page.goto("/rooms/new");
	await page.getByLabel("Name").fill("Tonight");
	await page.getByTestId("send").click();
	await page.getByTestId("invite").click();
	await expect(page.getByTestId("qr-code")).toBeVisible();
	const link = await page.getByTestId("invite-link").innerText();
	expect(link).toMatch(/^https:\/\/127\.0\.0\.1:\d+\/R\/[A-Z2-9]{8}$/);
	await page.getByRole("button", { name: "Close" }).click();

	const phones: Page[] = [];
	for (const [place, name] of FRIENDS.entries()) phones.push(await joinOnPhone(browser, link, name, place));
	for (const [place, phone] of phones.entries()) {
		await beatOn(phone, 60 + 5 * place);
		await expect(phone.getByTestId("own-pulse")).toBeVisible();
	}
	await expect(page.getByTestId("person-here")).toHaveCount(5);

	const colorOf = (within: Locator) =>
		within.locator(".avatar").evaluate((avatar) => getComputedStyle(avatar).backgroundColor);
	for (const hasText of FRIENDS)
		await expect(async () => {
			const inList = await colorOf(page.getByTestId("person-here").filter({ hasText }));
			expect(await colorOf(page.getByTestId("tile").filter({ hasText }))).toBe(inList);
		}).toPass({ timeout: 30_000 });

	await page.getByRole("link", { name: /^Breathing/ }).click();
	await expect(page).toHaveURL(/\/lens\/respiration$/);

	await openSurface(page, "Watch");
	await page.getByTestId("media-file").setInputFiles(VIDEO);
	await page.getByTestId("play").click();
	// The playing video becomes the main view of every stage.
	for (const phone of phones) await expect(phone.getByTestId("stage")).toHaveAttribute("data-view", "media");
	for (const each of [page, ...phones]) await expect.poll(() => driftOf(each)).toBeLessThan(300);

	const [ada, bo, cem] = phones as [Page, Page, Page];
	for (const phone of [bo, ada]) {
		await phone.getByRole("button", { name: "Request control" }).tap();
		await expect(phone.getByText("Control requested")).toBeVisible();
	}
	await page.getByRole("button", { name: "Decline" }).click();
	await expect(bo.getByText("Your request was declined.")).toBeVisible();
	await page.getByRole("button", { name: "Hand over" }).click();
	await expect(ada.getByText("You have control.")).toBeVisible();
	await expect(bo.getByText("Ada has control.")).toBeVisible();
	// An unanswered request is granted after 30 s.
	const requestedAt = performance.now();
	await cem.getByRole("button", { name: "Request control" }).tap();
	await expect(ada.getByRole("button", { name: "Decline" })).toBeInViewport({ ratio: 1 });
	await expect(cem.getByText("You have control.")).toBeVisible({ timeout: 60_000 });
	expect(performance.now() - requestedAt).toBeGreaterThan(29_000);
	await page.getByRole("button", { name: "Take control" }).click();
	await expect(bo.getByText("Host has control.")).toBeVisible();

	// Enough data for a synchrony verdict has accumulated by now.
	await expect(page.getByTestId("sync-verdict")).toContainText(IN_SYNC, { timeout: 180_000 });
	await page.close();
	for (const phone of phones) {
		await showOnStage(phone, "All signals");
		await phone.getByRole("link", { name: /^Breathing/ }).tap();
		await expect(phone.getByRole("heading", { name: "Breathing together" })).toBeVisible();
		await expect(phone.getByTestId("sync-verdict")).toContainText(IN_SYNC);
		await expect(phone.getByTestId("synchrony")).not.toContainText("p =");
	}
	// Control is released when its holder leaves.
	await expect(bo.getByTestId("play")).toBeEnabled();
	for (const phone of phones) await phone.context().close();
});
