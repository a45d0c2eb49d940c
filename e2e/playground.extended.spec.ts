import { graveFindings } from "./fixtures/axe-violations.ts";
import { navigateTo } from "./fixtures/navigation.ts";
import { openSettled } from "./fixtures/settled.ts";
import { expect, test } from "./fixtures/test.ts";

test("the playground shows every lens without a sensor", async ({ page }) => {
	await openSettled(page, "/playground?lens=people");
	const lenses = page.getByRole("navigation", { name: "Views" }).getByRole("link");
	const view = page.getByTestId("playground");
	for (const lens of await lenses.all()) {
		await lens.click();
		await expect(lens).toHaveAttribute("aria-current", "page");
		await expect(view.getByText(/^(Loading|Nothing to show)/)).toHaveCount(0);
		await expect(view.locator("section").first()).toBeVisible();
	}
});

test("the playground's graph has no serious accessibility violations in either theme", async ({ page }) => {
	await openSettled(page, "/playground");
	for (const theme of ["light", "dark"]) {
		await page.evaluate((choice) => localStorage.setItem("sensocto:theme", choice), theme);
		await openSettled(page, "/playground?lens=graph");
		await expect(page.locator("html")).toHaveAttribute("data-theme", theme);
		await expect(page.getByTestId("graph-person").first()).toContainText("Ada");
		expect(await graveFindings(page)).toEqual([]);
	}
});

test("the playground is deterministic until its clock is started", async ({ page }) => {
	const signal = (id: string) => page.locator(`[data-sensor="playground-person-1"][data-attribute="${id}"]`);
	const summaries: (string | null)[] = [];
	for (let visit = 0; visit < 2; visit++) {
		await openSettled(page, "/playground");
		const ecg = signal("ecg").getByRole("img").first();
		await expect(ecg).toHaveAttribute("aria-label", /Between/);
		summaries.push(await ecg.getAttribute("aria-label"));
	}
	expect(summaries[1]).toBe(summaries[0]);
	const breath = signal("respiration").getByTestId("tile-value");
	const before = await breath.innerText();
	await page.getByTestId("playground-run").click();
	await expect(breath).not.toHaveText(before, { useInnerText: true });
	await navigateTo(page, "lobby");
	await expect(page.locator("h1")).toHaveText("Lobby");
	await expect(page.locator('[data-sensor^="playground-"]')).toHaveCount(0);
});
