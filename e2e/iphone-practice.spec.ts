import type { Page } from "@playwright/test";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import { signInAsGuest } from "./fixtures/offline-practice.ts";
import { expect, test } from "./fixtures/test.ts";

// Chromium imitates the faults of iOS as their bug reports describe them.

test.use({
	viewport: { width: 360, height: 640 },
	userAgent: "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148",
});

async function startPractice(page: Page): Promise<void> {
	await page.getByTestId("start-practice").click();
	await expect(page.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
}

test("a waiting practice survives a closed database, and asks for persistent storage", async ({
	context,
	page,
}) => {
	await emulatePhone(context);
	await page.addInitScript(() => {
		const { transaction } = IDBDatabase.prototype;
		IDBDatabase.prototype.transaction = function (...args) {
			if (sessionStorage.database === "to close" && args[1] === "readwrite") {
				sessionStorage.database = "closed";
				this.close();
			}
			return transaction.apply(this, args);
		};
		navigator.storage.persist = async () => {
			sessionStorage.persist = "requested";
			return true;
		};
	});
	await signInAsGuest(page, "Bo");
	await context.route("**/api/practice{,/*}", (route) => route.abort());
	await page.getByRole("button", { name: "Pulse", exact: true }).click();
	await startPractice(page);
	await page.evaluate(() => sessionStorage.setItem("database", "to close"));
	await expect.poll(() => page.evaluate(() => sessionStorage.database)).toBe("closed");
	await expect(page.getByTestId("own-pulse")).toContainText(/7\d/);
	expect(await page.evaluate(() => sessionStorage.persist)).toBeUndefined();
	const leftMs = Date.now();
	await page.getByTestId("leave-meeting").click();
	await expect.poll(() => page.evaluate(() => sessionStorage.persist)).toBe("requested");
	await page.close();

	await context.unrouteAll();
	const later = await context.newPage();
	await later.goto("/");
	const sessions = async () => (await (await later.request.get("/api/sessions")).json()).sessions;
	await expect.poll(sessions).toHaveLength(1);
	// The page's estimate of the server's time is not exact.
	expect(Date.parse((await sessions())[0].to)).toBeGreaterThan(leftMs - 1_000);
});

test("the pacer's sound returns if the audio clock stops while its state is running", async ({ page }) => {
	await page.addInitScript(() => {
		const { resume, suspend } = AudioContext.prototype;
		AudioContext.prototype.resume = function () {
			Object.assign(window, { audioContext: this });
			return resume.call(this);
		};
		AudioContext.prototype.suspend = function () {
			Reflect.deleteProperty(this, "currentTime");
			return suspend.call(this);
		};
	});
	await signInAsGuest(page, "Bo");
	await startPractice(page);
	const clock = () => page.evaluate<number>("audioContext.currentTime");
	await expect.poll(clock).toBeGreaterThan(1);
	const stoppedAt = await page.evaluate<number>(
		`Object.defineProperty(audioContext, "currentTime", { value: audioContext.currentTime, configurable: true }).currentTime`,
	);
	await expect.poll(clock).toBeGreaterThan(stoppedAt + 4);
	await expect(page.getByTestId("restore")).toBeHidden();
});

test("a Home Screen app warns that the screen may lock, and shows the reminder's link", async ({
	page,
	platform,
}) => {
	await page.addInitScript(() => Object.assign(navigator, { standalone: true }));
	await signInAsGuest(page, "Bo");
	await expect(page.getByTestId("practice")).toContainText("set Auto-Lock to Never");
	await page.getByTestId("reminder").click();
	const download = page.waitForEvent("download");
	await page.getByRole("button", { name: "Add to calendar" }).click();
	expect((await download).suggestedFilename()).toBe("practice.ics");
	await expect(page.getByLabel("Only Safari passes the file")).toHaveValue(
		`${platform.url}/?view=next#practise`,
	);
});
