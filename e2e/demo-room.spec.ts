import { DEMO_ROOM_ID } from "@sensocto/protocol";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { DEMO_ROOM: "true" } });

test("one click on Home enters the demo room, whose earlier sessions have reports", async ({
	page,
	platform,
}) => {
	const sessions = () => platform.api<{ sessions: object[] }>(`/api/rooms/${DEMO_ROOM_ID}/sessions`);
	await expect(async () => expect((await sessions()).sessions).toHaveLength(6)).toPass();
	await page.goto("/");
	await page.getByRole("link", { name: "Open a report" }).click();
	const outcome = page.getByTestId("report-outcome");
	await expect(outcome.getByRole("link", { name: /Simulated \d.*% was \d+/ })).toHaveCount(6);
	expect(await graveFindings(page)).toEqual([]);
	await outcome.getByRole("link", { name: "Simulated 3" }).click();
	await expect(outcome).toContainText(/Coherence: High.*Last time/s);
	await expect(page.getByText("simulated", { exact: true })).toBeVisible();

	await page.goto("/");
	await page.getByRole("button", { name: "Enter the demo room" }).click();
	await expect(page.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
	await expect(page.getByTestId("stage")).toContainText(/Simulated 1.*Simulated 6/s);
});
