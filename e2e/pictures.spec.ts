import { openSettled } from "./fixtures/settled.ts";
import { expect, test } from "./fixtures/test.ts";

for (const [width, colorScheme] of [
	[390, "dark"],
	[1_440, "light"],
] as const)
	test(`every playground view matches its baseline (${width} px, ${colorScheme})`, async ({ page }) => {
		test.slow();
		await page.setViewportSize({ width, height: 2_400 });
		await page.emulateMedia({ colorScheme });
		await openSettled(page, "/playground");
		const links = page.getByRole("navigation", { name: "Views" }).getByRole("link");
		await expect(links.filter({ hasText: "Graph" })).toBeVisible();
		const views = await links.evaluateAll((all) => all.map((link) => (link as HTMLAnchorElement).href));
		const filters = await page
			.getByTestId("lens-filter")
			.locator("option:not(:first-child)")
			.evaluateAll((all) => all.map((option) => new URL(`?lens=${option.value}`, location.href).href));
		for (const href of [...views, ...filters]) {
			await openSettled(page, href);
			const view = page.getByTestId("playground");
			await expect(view.locator("section").first()).toBeVisible();
			await page.waitForLoadState("networkidle");
			await expect
				.soft(page)
				.toHaveScreenshot(`${new URL(href).searchParams.get("lens") ?? "tiles"}-${width}.png`, {
					timeout: 10_000,
				});
		}
	});
