import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { devices, type Locator, type Page } from "@playwright/test";
import { readPlots } from "./fixtures/chart-probe.ts";
import { Course, practisedEightWeeks } from "./fixtures/course.ts";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import { feel } from "./fixtures/offline-practice.ts";
import { joinAsGuest } from "./fixtures/room.ts";
import { DEMO } from "./fixtures/routes.ts";
import { openSettled } from "./fixtures/settled.ts";
import { expect, test } from "./fixtures/test.ts";

// Regenerates docs/images from the running product: `npm run screenshots`.

const ROOT = join(import.meta.dirname, "..");
const MAX_BYTES = 150_000;
const ROOM_NAME = "Breathing circle";

test.use({
	settings: { ...DEMO, DEMO_ROOM: "true", SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0" },
	viewport: { width: 1360, height: 700 },
	colorScheme: "light",
});

async function save(name: string, subject: Page | Locator, maxBytes = MAX_BYTES): Promise<void> {
	const image = await subject.screenshot({ animations: "disabled" });
	writeFileSync(join(ROOT, "docs", "images", `${name}.png`), image);
	expect.soft(image.length, `size of ${name}.png`).toBeLessThan(maxBytes);
}

/** Returns the open dialog without its backdrop. */
const dialogOf = (page: Page): Locator => page.getByRole("dialog").locator(".modal-box");

/** Waits until live plots have filled their time window. */
const fillPlots = (page: Page, seconds: number): Promise<void> => page.waitForTimeout(seconds * 1_000);

test("lobby", async ({ page }) => {
	await page.setViewportSize({ width: 1360, height: 586 });
	await openSettled(page, "/lobby?probe");
	// Breathing rates need half a minute.
	await fillPlots(page, 45);
	// A busy machine delays samples, so retry until the plots have no gaps.
	await expect(async () => {
		expect([...(await readPlots(page)).values()].flatMap(({ gaps }) => gaps)).toEqual([]);
		await expect(page.getByTestId("tile").first()).toHaveAttribute("data-state", "live", { timeout: 1_000 });
		await save("lobby", page);
	}).toPass({ intervals: [500] });
});

test("sensor page", async ({ page }) => {
	await fillPlots(page, 35);
	await page.setViewportSize({ width: 1360, height: 950 });
	await openSettled(page, "/sensors/demo-person-4?window=30000");
	await expect(page.getByTestId("figures")).toContainText(/n\s*7,?\d+\s*gaps\s*none/s);
	await expect(page.getByText(/viewed in the background|server busy/)).toHaveCount(0);
	await expect(page.getByText("0 samples/s", { exact: true })).toHaveCount(0);
	await save("sensor", page);
});

test("viewer", async ({ page }) => {
	const signals = "demo-mitdb-208/ecg,demo-person-1/ecg,demo-person-1/respiration,demo-person-1/heartrate";
	await page.setViewportSize({ width: 1360, height: 760 });
	await openSettled(page, `/compare?signals=${signals}&window=10000`);
	await fillPlots(page, 15);
	await save("viewer", page);
});

test("dashboard", async ({ page }) => {
	await page.setViewportSize({ width: 1360, height: 830 });
	await page.goto("/");
	await page.getByRole("link", { name: "Demo dashboard" }).click();
	// The heart rate variability needs a minute.
	await fillPlots(page, 70);
	await save("dashboard", page);
});

test("alarm and export dialogs", async ({ page }) => {
	await page.goto("/sensors/demo-station");
	await page.getByTestId("time-freeze").click();
	await page.getByTestId("alarm-temperature").click();
	await page.keyboard.type("30");
	await page.getByText("Notifications", { exact: true }).click();
	await page.setViewportSize({ width: 1360, height: 1250 });
	await expect(dialogOf(page)).not.toContainText("no value yet", { timeout: 60_000 });
	await save("alarm", dialogOf(page));
	await page.keyboard.press("Escape");

	await page.getByTestId("export").click();
	await save("export", dialogOf(page));
});

test("device examples and import", async ({ page }) => {
	await openSettled(page, "/sensors");
	await page.getByRole("button", { name: "Connect a device" }).click();
	await save("connect", page.getByRole("region", { name: "Connect a device" }));

	await page.getByTestId("import").click();
	await page.getByTestId("import-files").setInputFiles({
		name: "lake-walk.gpx",
		mimeType: "application/gpx+xml",
		buffer: readFileSync(join(ROOT, "packages/simulator/recordings/gps/cerknicko-jezero.gpx")),
	});
	await expect(page.getByTestId("import-start")).toBeEnabled();
	await save("import", dialogOf(page));
});

test("invitation, room and privacy settings", async ({ page, platform }) => {
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: ROOM_NAME });
	await page.goto(`/rooms/${room.id}`);
	await page.getByTestId("invite").click();
	await expect(page.getByTestId("qr-code")).toBeVisible();
	await save("invite", dialogOf(page));
	await page.getByRole("button", { name: "Close" }).click();

	for (const n of [1, 2, 3, 4]) await platform.api(`/api/rooms/${room.id}/sensors/demo-person-${n}`, "POST");
	await expect(page.getByTestId("tile")).toHaveCount(4);
	await fillPlots(page, 10);
	await save("room", page);

	await page.getByTestId("room-settings").click();
	await save("room-privacy", page.getByRole("region", { name: "Privacy" }));
});

test("the demo room", async ({ page }) => {
	test.slow();
	await page.setViewportSize({ width: 1360, height: 760 });
	await page.goto("/?view=next");
	await page.getByRole("button", { name: "Enter the demo room" }).click();
	await expect(page.getByTestId("breathing-rate")).toHaveCount(6, { timeout: 90_000 });
	// Coherence covers the last 64 s, in which the people should already follow the pacer.
	await fillPlots(page, 85);
	await page.mouse.move(0, 0);
	await expect(page.getByTestId("pacer-stage")).toHaveText("Breathe in");
	await page.getByTestId("pacer-stage").getByText("Breathe out").waitFor();
	// The gradients of the rings compress poorly.
	await save("session", page, 2 * MAX_BYTES);
});

test("a guest's phone", async ({ browser, platform }) => {
	const { address } = await platform.api<{ address: string }>("/api/share");
	const { room } = await platform.api<{ room: { join_code: string } }>("/api/rooms", "POST", {
		name: ROOM_NAME,
	});
	const phone = await browser.newContext({
		ignoreHTTPSErrors: true,
		userAgent: devices["Pixel 7"].userAgent,
		viewport: { width: 390, height: 844 },
	});
	await phone.clock.install();
	await emulatePhone(phone);
	const guest = await phone.newPage();
	await guest.goto(`${address}/R/${room.join_code}`);
	await guest.getByTestId("measure-breath").check();
	await save("join", guest);
	await joinAsGuest(guest, guest.url(), "Guest", ["breath"]);
	await guest.getByTestId("my-signals").click();
	await guest.getByRole("link", { name: "More signals" }).click();
	await expect(guest.getByTestId("sharing")).toContainText("Live");
	// A controlled clock keeps the emulated motion events regular on a busy machine.
	await phone.clock.pauseAt((await guest.evaluate(() => Date.now())) + 5_000);
	await phone.clock.runFor(25_000);
	await save("sense", guest);
	await phone.clock.resume();

	await guest.goto(`${address}/my-data`);
	await expect(guest.getByTestId("shared-room")).toBeVisible();
	const dismiss = guest.getByRole("button", { name: "Not now" });
	while (await dismiss.isVisible()) await dismiss.click();
	await save("my-data", guest);
	await phone.close();
});

test("a client's Home, end of practice and Progress", async ({ browser, page, platform }) => {
	test.slow();
	const course = await Course.create(platform);
	const plan = { minutes: 3, days_per_week: 5, rhythm: null };
	await platform.api(`/api/rooms/${course.room.id}/practice-plan`, "PUT", plan);
	const client = await course.join(browser, "Guest", { viewport: { width: 390, height: 844 } });
	await practisedEightWeeks(client);
	const phone = client.page;
	const capture = async (): Promise<string> => {
		await phone.mouse.move(0, 0);
		const image = await phone.screenshot({ animations: "disabled" });
		return `<img src="data:image/png;base64,${image.toString("base64")}">`;
	};

	await phone.goto("/");
	await phone.getByRole("button", { name: "Pulse (strap)" }).click();
	await phone.evaluate(() => {
		const rateAt = (ms: number) => 66 + 6 * Math.sin((2 * Math.PI * ms) / 10_000) + 2 * Math.sin(ms / 700);
		setInterval(() => window.emulated.beat(rateAt(Date.now())), 150);
	});
	await expect(phone.getByTestId("practice-plan")).toContainText("3 minutes");
	await phone.getByTestId("start-practice").click();
	await phone.waitForURL(/\/reports\//, { timeout: 240_000 });
	await expect(phone.getByTestId("practice-done")).toContainText(/Day 4 of 5 done.*%/s);
	await Promise.all([phone.waitForResponse(/api\/practice\//), feel(phone, "Good")]);
	const done = await capture();

	await phone.goto("/");
	await expect(phone.getByTestId("my-week")).toHaveText("4 of 5 days");
	await expect(phone.getByText("Share my practice")).toBeVisible();
	const home = await capture();

	await phone.goto("/progress");
	await expect(phone.getByRole("main")).toContainText("Higher than");
	const progress = await capture();

	await page.setContent(`<style>
		main { display: inline-flex; gap: 32px; padding: 24px; background: #e8ebef }
		img { border: 1px solid #c5cad3; border-radius: 20px }
	</style><main>${home}${done}${progress}</main>`);
	await save("course", page.getByRole("main"), 2 * MAX_BYTES);
	await phone.context().close();
});
