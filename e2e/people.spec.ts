import { graveFindings } from "./fixtures/axe-violations.ts";
import { register } from "./fixtures/register.ts";
import { expect, test } from "./fixtures/test.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

test.use({ settings: WITH_ACCOUNTS });

test("search finds a public profile, which lists the user's public rooms", async ({ page }) => {
	await register(page, "Cleo Diver", "cleo@example.org");
	await page.goto("/settings");
	await page.getByTestId("is-public").check();
	const origin = new URL(page.url()).origin;
	const room = { name: "Reef watch", is_public: true };
	expect((await page.request.post("/api/rooms", { data: room, headers: { origin } })).ok()).toBe(true);
	await page.reload();
	await expect(page.getByTestId("is-public")).toBeChecked();
	expect(await graveFindings(page)).toEqual([]);

	await page.keyboard.press("Control+k");
	await page.getByTestId("palette-input").fill("diver");
	await expect(page.getByRole("listbox", { name: "Results" }).getByRole("option").first()).toContainText(
		"Cleo Diver",
	);
	await page.keyboard.press("Enter");
	await expect(page.locator("h1")).toHaveText("Cleo Diver");
	expect(await graveFindings(page)).toEqual([]);
	await expect(page.getByRole("link", { name: "Reef watch" })).toBeVisible();
});
