import { expect, test } from "./fixtures/test.ts";

const TEMPERATURE = { attribute_type: "temperature", sampling_rate: 10 };

test("a phone shows the three most serious issues and can expand the rest", async ({ page, device }) => {
	await page.setViewportSize({ width: 390, height: 844 });
	// A connected sensor that stopped sending ranks above sensors that just disconnected.
	for (let n = 1; n <= 6; n++) {
		const gone = await device({ id: `gone-${n}`, attributes: { temperature: TEMPERATURE } });
		gone.play("temperature", () => 20);
		await gone.drop();
	}
	const silent = await device({ id: "silent", name: "Silent one", attributes: { temperature: TEMPERATURE } });
	silent.record("temperature", 20, Date.now() - 120_000);
	silent.stream.flush();

	await page.goto("/");
	const section = page.getByRole("region", { name: "Needs attention" });
	const lines = section.getByRole("listitem");
	const more = page.getByTestId("more-concerns");
	await expect(more).toHaveText(/^\s*\d+ more\s*$/);
	await expect(lines).toHaveCount(3);
	await expect(section).toContainText(/Silent one, no temperature for \d/);
	await expect(page.getByRole("heading", { name: "Live now" })).toBeInViewport();
	await more.focus();
	await page.keyboard.press("Enter");
	await expect(more).toHaveAttribute("aria-expanded", "true");
	await expect.poll(() => lines.count()).toBeGreaterThanOrEqual(7);
	await more.click();
	await expect(lines).toHaveCount(3);
});

test("a dismissed issue stays hidden, and a clean disconnect is not an issue", async ({ page, device }) => {
	await page.goto("/");
	const section = page.getByRole("region", { name: "Needs attention" });
	const all = page.getByTestId("dismiss-all");
	await expect(page.getByRole("heading", { name: "Needs attention" })).toBeVisible();
	if (await all.isVisible()) await all.click();
	const lost = await device({ id: "lost", name: "Lost one", attributes: { temperature: TEMPERATURE } });
	lost.play("temperature", () => 20);
	await lost.drop();
	const leaves = await device({
		id: "leaves",
		name: "Leaving one",
		attributes: { temperature: TEMPERATURE },
	});
	leaves.play("temperature", () => 20);
	await leaves.stream.close();

	await expect(section).toContainText("Lost one, offline for");
	await expect(section).not.toContainText("Leaving one");
	await section.getByRole("button", { name: /Dismiss: Lost one/ }).click();
	await expect(section).not.toContainText("Lost one");
	await page.reload();
	await expect(page.getByRole("heading", { name: "Live now" })).toBeVisible();
	await expect(section).not.toContainText("Lost one");
});
