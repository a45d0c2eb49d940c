import { readFileSync } from "node:fs";
import { expect, test } from "./fixtures/test.ts";

test("a room's breathing synchrony is exported as CSV with its annotations", async ({ page, platform }) => {
	test.setTimeout(240_000);
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Choir" });
	await platform.api(`/api/rooms/${room.id}/simulations`, "POST", { scenario: "small-group" });
	await page.goto(`/rooms/${room.id}/lens/respiration`);
	// Test the paging of annotations while the first value is computed.
	for (let at = 1; at <= 51; at++) await platform.api(`/api/rooms/${room.id}/annotations`, "POST", { at });
	await expect(page.getByTestId("marked")).toHaveCount(50);
	await page.getByRole("button", { name: "Show earlier annotations" }).click();
	await expect(page.getByTestId("marked")).toHaveCount(51);
	await expect(page.getByTestId("plot-mark"), "annotations outside the plotted range").toHaveCount(0);
	await expect(page.getByTestId("sync-index")).toHaveText(/\d/, { timeout: 90_000 });
	await page.getByTestId("sync-details").click();
	await expect(page.getByTestId("sync-test")).toContainText(/p = |chance/);
	await expect(page.getByTestId("sync-verdict")).not.toContainText(/p = |chance/);
	await page.getByTestId("mark").click();
	await page.getByTestId("mark-text").fill("all breathe out");
	await page.getByTestId("mark-save").click();
	await expect(page.getByTestId("marked").first()).toContainText("all breathe out");

	// The download works only after the first value is stored.
	let file = "";
	await expect(async () => {
		const download = page.waitForEvent("download", { timeout: 3_000 });
		await page.getByTestId("sync-csv").click();
		file = await (await download).path();
	}).toPass();
	const lines = readFileSync(file, "utf8").split("\r\n");
	expect(lines).toContainEqual(expect.stringMatching(/^# attribute: breathing_sync/));
	expect(lines).toContainEqual(expect.stringMatching(/^# note: .*all breathe out/));
	const values = lines.filter((line) => /^\d{4}-/.test(line)).map((line) => Number(line.split(",")[2]));
	expect(values.length).toBeGreaterThan(0);
	for (const value of values) expect(Math.abs(value)).toBeLessThanOrEqual(1);
	// Ends the simulation, which would load the server during later tests.
	await platform.api(`/api/rooms/${room.id}`, "DELETE");
});
