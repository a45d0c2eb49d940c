import { register, signIn } from "./fixtures/register.ts";
import { expect, test } from "./fixtures/test.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

test.use({ settings: WITH_ACCOUNTS });

test("theme, time window, layout, units and language follow a user to another browser", async ({
	browser,
	page,
}) => {
	await register(page, "Ines Roth", "ines@example.org");
	const headers = { origin: new URL(page.url()).origin };
	const made = await page.request.post("/api/me/tokens", { data: { name: "belt" }, headers });
	const { token } = (await made.json()) as { token: string };
	const send = () => page.request.post(`/api/sensors/belt/data?token=${token}`, { data: { heartrate: 61 } });
	await send();
	await page.goto("/lobby");
	await page.getByTestId("time-window").selectOption("60000");
	await page.getByTestId("tile").hover();
	await page.getByTestId("arrange").click();
	await page.getByTestId("tile-collapse").click();
	const stored = page.waitForResponse(
		(response) => response.url().endsWith("/api/me/preferences") && response.request().method() === "PATCH",
	);
	await page.keyboard.press("Control+k");
	await page.getByTestId("palette-input").fill("high contrast");
	await page.keyboard.press("Enter");
	await stored;
	await page.goto("/settings");
	await page.getByTestId("units").selectOption("us");

	const other = await (await browser.newContext()).newPage();
	await signIn(other, "ines@example.org");
	await other.goto("/lobby");
	await expect(other.locator("html")).toHaveAttribute("data-theme", "contrast");
	await expect(other.getByTestId("time-window")).toHaveValue("60000");
	// The first sample may be stale by now.
	await send();
	await expect(other.getByTestId("collapsed-tile")).toContainText("61");
	await other.goto("/settings");
	await expect(other.getByTestId("temperature")).toHaveValue("°F");
	await other.evaluate(() => Object.assign(window, { isSamePage: true }));
	await other.getByTestId("language").selectOption("de");
	await expect(other.getByRole("heading", { name: "Einstellungen", exact: true })).toBeVisible();
	await other.getByRole("link", { name: "Sensoren", exact: true }).first().click();
	await expect(other.getByTestId("sensor-row").first()).toBeVisible();
	expect(await other.evaluate(() => "isSamePage" in window)).toBe(true);
	await expect(other.locator("html")).toHaveAttribute("lang", "de");
	await other.context().close();
});
