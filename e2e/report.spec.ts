import { backdate, breathingPerson, PLAN } from "../apps/server/test/harness/past-session.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

const WEEK_MS = 7 * 86_400_000;
const PEOPLE = [
	["Mira", 12, ["rr", "respiration"]],
	["Jonas", 15, ["rr", "respiration"]],
	["Tove", 17, ["heartrate"]],
	["Yusuf", 13, ["respiration"]],
] as const;

test("a host reads a report, and prints and exports one client's part with earlier weeks", async ({
	page,
	platform,
}) => {
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Practice" });
	const roomPath = `/api/rooms/${room.id}`;
	const today = Math.floor(Date.now() / 60_000) * 60_000 - 3_600_000;
	let id = "";
	for (const weeks of [1, 0]) {
		const start = today - weeks * WEEK_MS;
		for (const [name, rate, shared] of PEOPLE) {
			const body = breathingPerson(start, rate + 3 * weeks, shared);
			await fetch(`${platform.url}/api/imports?name=${name}.csv&sensor=${name}`, { method: "POST", body });
		}
		const plan = { name: "Tuesday breathing group", plan: PLAN };
		id = (await platform.api<{ session: { id: string } }>(`${roomPath}/sessions`, "POST", plan)).session.id;
		await backdate(
			platform.dataDir,
			id,
			start,
			PEOPLE.map(([name]) => name),
		);
	}
	for (const [audience, text] of [
		["room", "Practise for five minutes a day."],
		["hosts", "Jonas seemed tired."],
	])
		await platform.api(`${roomPath}/annotations`, "POST", { at: today + 500_000, audience, data: { text } });

	await page.goto(`/reports/${id}`);
	await expect(page.getByTestId("report-outcome")).toContainText(/Mira\s*\d+ %.*Tove\s*Pulse only/s);
	const people = page.getByTestId("report-person");
	await expect(people.first()).toBeHidden();
	await page.getByTestId("report-details").click();
	await expect(people).toHaveCount(4);
	await expect(people.first().getByRole("row", { name: /Slow breathing/ })).toContainText(/paced\s*64/);
	await expect(people.nth(2)).toContainText("Pulse only: The sensor sent a heart rate");
	await expect(page.getByTestId("report-group")).toHaveCount(2);
	await expect(page.getByText("Not a medical device")).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);

	await page.getByLabel("Report for").selectOption({ label: "Mira" });
	// The paced rate varies between 4 and 8 per minute, and its slowest periods get no rate.
	await expect(page.getByTestId("report-summary")).toContainText(
		/You slowed from 12 to 6(\.5)? breaths per minute\./,
	);
	await page.getByRole("button", { name: "Compare sessions" }).click();
	await expect(page.getByTestId("report-outcome")).toContainText(/Coherence: High.*Last time: \d+ %/s);
	const comparison = page.getByTestId("report-comparison");
	await expect(comparison.getByRole("rowheader")).toHaveCount(6);
	await page.getByRole("button", { name: "By start" }).click();
	await expect(comparison.getByRole("rowheader")).toHaveCount(10);
	await page.setViewportSize({ width: 390, height: 800 });
	expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
	for (const table of await page.getByRole("table").all())
		expect(await table.evaluate((node) => node.parentElement!.scrollWidth)).toBeLessThan(390);
	expect(await graveFindings(page)).toEqual([]);
	const download = page.waitForEvent("download");
	await page.getByRole("button", { name: "Export CSV" }).click();
	expect((await download).suggestedFilename()).toMatch(/^report-.*\.csv$/);

	// A print has the details even if they are closed.
	await page.getByTestId("report-details").click();
	await page.emulateMedia({ media: "print" });
	const printed = await page.locator("body").innerText();
	expect(printed).toMatch(/^Tuesday breathing group.*Mira.*five minutes a day.*How to read/s);
	expect(printed).not.toMatch(/Jonas|Tove|Yusuf|Export CSV/);
});
