import { tileOf } from "./fixtures/lobby.ts";
import { DEMO } from "./fixtures/routes.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { ...DEMO, DEMO_ROOM: "true" }, viewport: { width: 1280, height: 700 } });

async function startTour(page) {
	await page.goto("/");
	await page.getByRole("button", { name: "Take a tour" }).click();
}

test("Home opens on a live ECG, unless the user has a plan or has chosen the other view", async ({
	page,
	platform,
}) => {
	await page.goto("/");
	const ecg = tileOf(page, "demo-mitdb-208");
	await expect(ecg).toHaveAttribute("data-state", "live");
	await expect(page.getByText("Sensocto shows signals from any device")).toHaveCount(0);
	await expect(page.getByRole("navigation", { name: "Main" }).getByText("samples/s")).toBeInViewport({
		ratio: 1,
	});
	await page.setViewportSize({ width: 360, height: 640 });
	await expect(ecg).toBeInViewport({ ratio: 0.9 });

	await platform.api("/api/me/practice-plan", "PUT", { minutes: 10, days_per_week: 5, rhythm: null });
	await page.reload();
	await expect(page.getByTestId("up-next")).toBeVisible();
	await platform.api("/api/me/practice-plan", "DELETE");
	await page.getByRole("link", { name: "Up next" }).click();
	await page.goto("/");
	await expect(page.getByTestId("up-next")).toBeVisible();
});

test("an admin crashes a worker and sees its restart beside a live signal", async ({ page }) => {
	await startTour(page);
	await page.getByRole("link", { name: "See how the server works" }).click();
	await page.getByRole("button", { name: "Crash this worker" }).click();
	await page.getByRole("button", { name: "Crash it now" }).click();
	const details = page.getByTestId("worker-details");
	await expect(details).toContainText(/Running since.*1 restart/s);
	await expect(details.getByTestId("tile")).toHaveAttribute("data-state", "live");
	await page.getByText("Storage.Supervisor", { exact: true }).click();
	// The branch must stay open across updates of the dashboard.
	for (let count = 0; count < 2; count++) await page.waitForResponse(/api\/admin\/overview/);
	await page.getByRole("button", { name: "Removals" }).click();
	await expect(details).toContainText("these restart with it: StagingCleaner");
	await expect(details.getByRole("button")).toHaveCount(0);
});

test("the samples of Watch and 3D take the room's main area", async ({ page }) => {
	test.slow();
	for (const [link, screen] of [
		["Watch together", page.locator("video")],
		["3D scene", page.locator('[data-loaded="true"]')],
	] as const) {
		await startTour(page);
		await page.getByRole("link", { name: link }).click();
		await page.getByRole("button", { name: "Try a sample" }).click();
		await expect
			.poll(async () => (await screen.boundingBox())?.width, { timeout: 60_000 })
			.toBeGreaterThan(600);
		await expect(screen).toBeInViewport({ ratio: 0.9 });
		if (link === "Watch together") await expect(screen).toHaveJSProperty("paused", false);
	}
	await page.getByRole("button", { name: "Signals", exact: true }).click();
	await expect.poll(async () => (await page.getByTestId("scene").boundingBox())?.width).toBeLessThan(340);
});

test("the lenses have signals, or offer a scenario", async ({ page }) => {
	await page.goto("/lobby/imu");
	await expect(tileOf(page, "demo-motion")).toBeVisible();
	await page.goto("/lobby/breathing");
	await expect(page.getByTestId("group-demo-circle")).toHaveAttribute("aria-pressed", "true");
	await page.getByTestId("group-all").click();
	await expect(page.getByTestId("group-all")).toHaveAttribute("aria-pressed", "true");
	await page.goto("/lobby/marine");
	await page.getByRole("button", { name: "Simulate “" }).click();
	await expect(page.getByTestId("tile").first()).toBeVisible();
});

test("the search finds the design's systems and the manual's pages", async ({ page }) => {
	await page.goto("/recordings");
	await page.getByTestId("palette").first().click();
	const titles = {
		design: "From the design",
		supervision: "Supervision tree",
		Iroh: "Other servers",
		attention: "Attention",
	};
	for (const [text, title] of Object.entries(titles)) {
		await page.getByTestId("palette-input").fill(text);
		await expect(page.getByRole("option").first()).toContainText(title);
	}
	await page.keyboard.press("Enter");
	await expect(page.getByRole("heading", { name: "Attention", exact: true })).toBeInViewport();
});

test("Home leads to a recording with its phases, and to a call", async ({ page }) => {
	test.slow();
	await startTour(page);
	const link = page.getByRole("link", { name: "Open the signal viewer" });
	await expect(link).toHaveAttribute("href", /compare/, { timeout: 90_000 });
	await link.click();
	await expect(page.getByText("Paced breathing").first()).toBeVisible();
	await startTour(page);
	await page.getByRole("link", { name: "Start a call" }).click();
	await page.getByTestId("send").click();
	await expect(page.getByRole("button", { name: /camera/i }).first()).toBeVisible();
});
