import type { Cookie, Page } from "@playwright/test";
import { totpCode } from "../apps/server/test/harness/totp-code.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import { navigateTo } from "./fixtures/navigation.ts";
import { ringOf } from "./fixtures/room.ts";
import { suppliedSettings } from "./fixtures/supplied-settings.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: suppliedSettings() });

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const link = (page: Page, name: string | RegExp) => page.getByRole("link", { name, exact: true });

test("a host and a participant follow their guides on a server with the supplied settings", async ({
	browser,
	page,
	platform,
}) => {
	test.slow();
	const openPhone = async (cookies: Cookie[] = []) => {
		const viewport = { width: 360, height: 740 };
		const context = await browser.newContext({ baseURL: platform.url, viewport });
		await context.addCookies(cookies);
		await emulatePhone(context);
		return context.newPage();
	};

	await test.step("the first admin sets up an account", async () => {
		await page.goto(await platform.printed(/(\/first-admin\/\S+)/));
		await page.getByLabel("Name").fill("Host");
		await page.getByLabel("Email address").fill("host@example.org");
		await page.getByLabel(/Password/).fill("correct horse");
		await page.getByTestId("send").click();
		await page.getByTestId("person").click();
		await page.getByLabel("Password, if you have one").fill("correct horse");
		await page.getByTestId("toggle-totp").click();
		await page.getByLabel("Six-digit code").fill(totpCode(await page.getByTestId("totp-key").innerText()));
		await button(page, "Verify").click();
		await expect(page.getByTestId("toggle-totp")).toHaveText("Turn off");
	});

	const invitation = await test.step("the host creates a room and invites", async () => {
		await page.goto("/");
		await link(page, /^Host a group/).click();
		await page.getByLabel("Name").fill("Tuesday group");
		await button(page, "Create room").click();
		await page.getByTestId("join").click();
		await button(page, "Join").click();
		await page.getByTestId("invite").click();
		const { pathname } = new URL(await page.getByTestId("invite-link").innerText());
		await expect(page.getByTestId("forgets-guests")).toBeHidden();
		await button(page, "Close").click();
		return pathname;
	});

	let phone = await openPhone();
	await test.step("the participant joins a session and keeps the results", async () => {
		await phone.goto(invitation);
		await phone.getByLabel("Your name").fill("Ada");
		await phone.getByTestId("measure-breath").check();
		await button(phone, "Join").click();
		await expect(ringOf(page, "Ada")).toHaveAttribute("data-signal", "true");
		await button(page, "Start session").click();
		await page.getByRole("dialog").getByRole("button", { name: "Start session" }).click();
		await expect(phone.getByTestId("session-bar")).toContainText("Baseline");
		await button(page, "Next: Paced breathing").click();
		await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
		await button(page, "End session").click();
		await page.getByTestId("confirm").click();
		await button(phone, "Keep my results").click();
		await expect(phone.getByText("This device will remember you.")).toBeVisible();
		await link(phone, "Open my report").click();
		await expect(phone.getByTestId("report-summary")).toBeVisible();
		await link(page, "Open report").click();
		await expect(page.getByRole("main")).toContainText("Ada");
	});

	await test.step("the host sets a plan", async () => {
		await page.goto("/people");
		await button(page, "Plan for Tuesday group").click();
		await button(page, "Save").click();
		await expect(page.getByRole("dialog")).toBeHidden();
	});

	await test.step("days later, the participant practises at home and shares it", async () => {
		const cookies = await phone.context().cookies();
		await phone.context().close();
		await platform.halt();
		await platform.launch();
		// A browser that has been closed keeps only the cookies with an expiry date.
		phone = await openPhone(cookies.filter(({ expires }) => expires > Date.now() / 1_000 + 30 * 86_400));
		await phone.goto("/");
		await expect(phone.getByTestId("my-room")).toContainText("Tuesday group");
		await expect(phone.getByTestId("practice-plan")).toContainText("10 minutes");
		await expect(phone.getByTestId("start-practice")).toBeInViewport();
		await button(phone, "Breathing").click();
		await phone.getByTestId("start-practice").click();
		await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
		await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe out/);
		await phone.getByTestId("leave-meeting").click();
		await expect(phone.getByTestId("report-outcome")).toBeVisible();
		await link(phone, "Done").click();
		const sharing = phone.getByRole("switch", { name: "Share my practice with the hosts of Tuesday group" });
		await Promise.all([phone.waitForResponse(/\/practice$/), sharing.check()]);
		await link(phone, "Progress").click();
		await phone.getByTestId("progress-view-sessions").click();
		await expect(phone.getByTestId("progress-session")).toHaveCount(2);
	});

	await test.step("the host sees the practice", async () => {
		await page.goto("/");
		await navigateTo(page, "people");
		await expect(page.getByTestId("hosted-person")).toContainText(/Ada.*1 of 5 days/s);
	});
});

test.describe("with SIGNUP=invite alone", () => {
	test.use({ settings: { SIGNUP: "invite" }, viewport: { width: 360, height: 740 } });

	test("the invitation tells the host that guests are forgotten", async ({ page, platform }) => {
		const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Choir" });
		await page.goto(`/rooms/${room.id}`);
		await page.getByTestId("invite").click();
		await expect(page.getByTestId("forgets-guests")).toContainText("GUEST_REMEMBER_DAYS=90");
		expect(await graveFindings(page)).toEqual([]);
	});
});
