import { backdate, breathingPerson, PLAN, steadyPerson } from "../apps/server/test/harness/past-session.ts";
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
	await expect(page.getByTestId("report-outcome")).toContainText(
		/Mira\s*\d+ %.*Tove\s*Heart rate\s*64 bpm.*Heart rate only/s,
	);
	const people = page.getByTestId("report-person");
	await expect(people.first()).toBeHidden();
	await page.getByTestId("report-details").click();
	await expect(people).toHaveCount(4);
	await expect(people.first().getByRole("row", { name: /Slow breathing/ })).toContainText(/paced\s*64/);
	await expect(people.nth(2)).toContainText("Heart rate only: The sensor sent a heart rate");
	await expect(page.getByTestId("report-group")).toHaveCount(2);
	await expect(page.getByText("Not a medical device")).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);

	await page.getByLabel("Report for").selectOption({ label: "Mira" });
	// The paced rate varies between 4 and 8 per minute, and its slowest periods get no rate.
	await expect(page.getByTestId("report-summary")).toContainText(
		/You slowed from 12 to 6(\.5)? breaths per minute\./,
	);
	await page.getByRole("button", { name: "Compare sessions" }).click();
	await expect(page.getByTestId("report-outcome")).toContainText(
		/Coherence: High.*too few earlier sessions/s,
	);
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

test("a report says what was measured, and progress compares only like sessions", async ({
	page,
	platform,
}) => {
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Evenings" });
	const today = Math.floor(Date.now() / 60_000) * 60_000 - 3_600_000;
	const ids: string[] = [];
	for (const [week, rate] of [6, 6, 6, 5, 6, 6, 6].entries()) {
		const start = today - (6 - week) * WEEK_MS;
		const files: Record<string, string> = { Ada: steadyPerson(start, { rate }, "rr") };
		if (week === 6) {
			files.Bo = steadyPerson(start, { rate }, "respiration");
			files.Cem = steadyPerson(start, { rate: 14.6 }, "rr");
			files.Dana = steadyPerson(start, { rate, untilS: 210 }, "rr");
		}
		for (const [name, body] of Object.entries(files))
			await fetch(`${platform.url}/api/imports?name=${name}.csv&sensor=${name}`, { method: "POST", body });
		const path = `/api/rooms/${room.id}/sessions`;
		const { session } = await platform.api<{ session: { id: string } }>(path, "POST", {
			name: `Week ${week + 1}`,
			plan: PLAN,
		});
		const pacer_rate = { min: rate, max: rate };
		const phases = PLAN.map((phase) => ({ paced: false, ...phase, ...(phase.paced && { pacer_rate }) }));
		await backdate(platform.dataDir, session.id, start, Object.keys(files), phases);
		ids.push(session.id);
	}

	await page.goto(`/reports/${ids[6]}`);
	const outcome = page.getByTestId("report-outcome");
	await expect(outcome.getByRole("listitem")).toHaveText([
		/Ada\s*\d+ %\s*Followed the pacer\s*100 % measured/,
		/Bo\s*Breathing rate\s*6\.0 \/min\s*Followed the pacer/,
		/Cem\s*Estimated breathing rate\s*14\.\d \/min\s*Faster than the pacer/,
		/Dana\s*Coherence\s*\d+ %\s*Followed the pacer\s*25 % measured/,
	]);
	await expect(page.getByTestId("report-course").getByRole("figure")).toHaveCount(2);
	expect(await graveFindings(page)).toEqual([]);
	await outcome.getByRole("link", { name: "Cem" }).click();
	await expect(outcome.getByRole("heading")).toHaveText("Faster than the pacer");

	for (const [id, text] of [
		[ids[6], /Coherence: High.*within the usual range/s],
		[ids[3], /first result with this pace, source and length/],
	] as const) {
		await page.goto(`/reports/${id}?person=sensor:Ada`);
		await page.getByRole("button", { name: "Compare sessions" }).click();
		await expect(outcome).toContainText(text);
	}

	await outcome.getByRole("link", { name: "All results" }).click();
	await page.getByTestId("progress-view-sessions").click();
	await expect(page.getByTestId("progress-session").filter({ hasText: "Pace changed" })).toHaveText([
		/Week 5.*6 per minute/s,
		/Week 4.*5 per minute/s,
	]);
	await page.getByTestId("progress-view-measures").click();
	const chart = page.getByTestId("progress-coherence");
	await expect(page.getByTestId("trend-coherence")).toHaveText(
		/No clear change: \d+\s% at first and \d+\s% most recently \(6 measured weeks\)/,
	);
	await expect(chart).toContainText(/Usual range.*Not compared.*Pace changed/s);
	expect(await graveFindings(page)).toEqual([]);
	await page.getByLabel("Compare sessions with").selectOption({ index: 1 });
	await expect(chart).not.toContainText("Usual range");
	await expect(page.getByTestId("trend-coherence")).toContainText("Too few weeks to tell");
});
