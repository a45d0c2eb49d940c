import type { BrowserContext, Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { refuseWebSockets } from "./fixtures/refuse-web-sockets.ts";
import { DEMO } from "./fixtures/routes.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { ...DEMO, SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0" } });

test.describe("a phone without WebSockets", () => {
	let phone: BrowserContext;
	let guest: Page;
	test.beforeEach(async ({ browser }) => {
		phone = await browser.newContext({
			ignoreHTTPSErrors: true,
			isMobile: true,
			hasTouch: true,
			viewport: { width: 390, height: 844 },
		});
		await phone.addInitScript(refuseWebSockets);
		guest = await phone.newPage();
	});
	test.afterEach(() => phone.close());

	test("shows live signals after opening the share link and tapping once", async ({ page }) => {
		await page.goto("/");
		await expect(page.getByTestId("share-card")).toBeVisible();
		await expect(page.getByTestId("share-card").getByRole("img")).toBeVisible();
		const link = await page.getByTestId("share-link").innerText();
		expect(link).toMatch(/^https:\/\/127\.0\.0\.1:\d+\/R$/);

		await guest.goto(link.toUpperCase());
		await expect(guest.getByTestId("send")).toBeVisible();
		expect(await graveFindings(guest)).toEqual([]);
		await guest.getByTestId("send").tap();
		await expect(guest).toHaveURL(/\/lobby$/);
		await expect(guest.locator('[data-state="live"]').first()).toBeVisible();
	});

	test("joins a room by code and recovers from a network outage", async ({ platform }) => {
		const { address } = await platform.api<{ address: string }>("/api/share");
		const { room } = await platform.api<{ room: { id: string; join_code: string } }>("/api/rooms", "POST", {
			name: "Tonight",
		});
		const [sensor] = (await platform.sensors()).filter(({ sensor_type }) => sensor_type === "ecg");
		await platform.api(`/api/rooms/${room.id}/sensors/${encodeURIComponent(sensor!.sensor_id)}`, "POST");

		await guest.goto(`${address}/R/${room.join_code}`);
		await guest.getByTestId("guest-name").fill("Bo");
		await guest.getByTestId("send").tap();
		await expect(guest.getByRole("heading", { name: "Tonight" })).toBeVisible();
		const live = guest.getByTestId("room-signals").locator('[data-state="live"]').first();
		await expect(live).toBeVisible();

		await phone.setOffline(true);
		await expect(guest.getByTestId("connection-banner")).toBeVisible();
		const stream = guest.waitForRequest(/\/socket\/events\?.*vsn=/);
		await phone.setOffline(false);
		await stream;
		await expect(guest.getByTestId("connection-banner")).toBeHidden();
		await expect(live).toBeVisible();
	});
});
