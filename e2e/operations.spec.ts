import { lobby, tileOf } from "./fixtures/lobby.ts";
import { expect, test } from "./fixtures/test.ts";

test.afterEach(({ platform }) => platform.setLoad("normal"));

const TEMPERATURE = { attribute_type: "temperature", sampling_rate: 10 };

test("the attention card offers a signal to view", async ({ device, page }) => {
	const sensor = await device({ id: "example", attributes: { temperature: TEMPERATURE } });
	sensor.play("temperature", () => 20);
	await page.goto("/admin/dashboard");
	const card = page.getByTestId("attention-card");
	await card.getByRole("button", { name: "View a signal here" }).click();
	await card.getByTestId("tile").hover();
	await expect(card.getByRole("row", { name: /^example/ })).toContainText("high");
});

test("the operations page shows attention levels, and a load override reaches the devices", async ({
	context,
	device,
	page,
}) => {
	const sensor = await device({ id: "watched", attributes: { temperature: TEMPERATURE } });
	const idle = await device({ id: "alone", attributes: { temperature: TEMPERATURE } });
	sensor.play("temperature", () => 20);
	const viewer = await context.newPage();
	await viewer.goto(lobby("watched"));
	await expect(tileOf(viewer, "watched")).toHaveAttribute("data-state", "live");

	await page.goto("/admin/dashboard");
	const row = page.getByTestId("attention-card").getByRole("row", { name: /^watched/ });
	await expect(row).toContainText("medium");
	await expect(row).toContainText("viewed");
	await expect(page.getByTestId("tree-card")).toContainText("ResourceArbiter");

	await page.getByTestId("inject-critical").click();
	await expect(page.getByTestId("load-label")).toHaveText("critical");
	await expect.poll(() => idle.stream.config.paused).toBe(true);
	await expect.poll(() => sensor.stream.config.recommended_batch_window).toBe(2_500);
	await expect(row).toContainText("2.5 s");
	const badge = viewer.getByTestId("delivered");
	await expect(badge).toHaveText(/^Delivered [\d.]+ Hz · load override: critical$/);
	await viewer.setViewportSize({ width: 320, height: 800 });
	await expect.poll(() => viewer.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
	await expect(viewer.getByTestId("delivery-reason")).toContainText(
		"The load level was manually set to critical: devices send every 2.5 s",
	);
	await viewer.goto("/sensors/watched");
	await expect(viewer.getByTestId("sensor-pace")).toHaveText(
		"may send every 500 ms: being viewed in detail · load override: critical",
	);
	await viewer.goto("/");
	// Only visible tiles receive samples, and notices about other tests' sensors can push this one off the screen.
	await tileOf(viewer, "watched").scrollIntoViewIfNeeded();
	await expect(viewer.locator("main")).toContainText("The load level was manually set to critical");
	await viewer.goto(lobby("watched"));
	await expect(badge).toContainText("load override");
	await page.getByTestId("inject-normal").click();
	await expect(badge).not.toContainText(/override|busy/);
	await expect.poll(() => idle.stream.config.paused).toBe(false);
	await page.getByTestId("inject-auto").click();
	await expect(page.getByTestId("inject-auto")).toHaveAttribute("aria-pressed", "true");
});

test("a module of the biomimetic layer can be switched to shadow mode and off", async ({ page }) => {
	await page.goto("/admin/dashboard");
	const button = page.getByTestId("mode-ResourceArbiter-shadow");
	await button.click();
	await expect(button).toHaveAttribute("aria-pressed", "true");
	await page.reload();
	await expect(button).toHaveAttribute("aria-pressed", "true");
	await page.getByTestId("mode-ResourceArbiter-on").click();
	await expect(button).toHaveAttribute("aria-pressed", "false");
});

test("the operations page shows feature metrics and job schedules", async ({ page }) => {
	await page.goto("/admin/dashboard");
	const features = page.getByTestId("features-card");
	await expect(features).toContainText(/Connections for requests\s*\d of 5/);
	await expect(features).toContainText(/Signed in\s*\d/);
	await expect(features).toContainText(/Guests\s*\d/);
	const jobs = page.getByTestId("jobs-card").getByRole("listitem");
	await expect(jobs.filter({ hasText: "Delete expired sessions" })).toContainText(/next in \d+ (min|h)/);
});
