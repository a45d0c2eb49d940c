import { DEMO_ROOM_ID } from "@sensocto/protocol";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";
import { expectUsable } from "./fixtures/usable-page.ts";

test.use({ settings: { DEMO_ROOM: "true" } });

// This test comes first, because the absent person returns with the next session.
test("Home lists the demo's people who need their host, and People sorts them", async ({ page }) => {
	await page.goto("/?view=next");
	const lines = page.getByRole("region", { name: "Needs attention" }).getByRole("listitem");
	const [unwell, absent, behind] = [
		/Simulated 2\s*Felt bad 4 times in a row/,
		/Simulated 6\s*Absent since/,
		/Simulated 4\s*Behind the plan: 1 of 4 days/,
	];
	await expect(lines).toHaveText([unwell, absent, behind], { timeout: 90_000 });
	await expectUsable(page, page.getByRole("navigation", { name: "Main" }));
	await page.getByRole("button", { name: "Dismiss: Simulated 6" }).click();
	const later = await page.context().newPage();
	await later.goto("/?view=next");
	await expect(later.getByRole("region", { name: "Needs attention" }).getByRole("listitem")).toHaveText([
		unwell,
		behind,
	]);
	await later.close();
	await lines.last().getByRole("link").click();
	await expect(page.getByRole("heading", { name: "Progress of Simulated 4", level: 1 })).toBeVisible();

	await page.goto("/people");
	const rows = page.getByTestId("hosted-person");
	await page.getByLabel("Sort by").selectOption("Longest absent");
	await expect(rows.first()).toContainText(/Simulated 6.*Absent since.*As of/s);
	await expect(rows.first()).not.toContainText("the pacer");
	await page.getByLabel("Sort by").selectOption("Fewest days");
	await page.reload();
	await expect(rows.first()).toContainText(/Simulated 4.*1 of 4 days/s);
	await expect(rows.filter({ hasText: "Coherence is higher" }).first()).toBeVisible();
	await expectUsable(page, page.getByRole("navigation", { name: "Main" }));
});

test("one click on Home enters the demo room, whose earlier sessions have reports", async ({
	page,
	platform,
}) => {
	const sessions = () => platform.api<{ sessions: object[] }>(`/api/rooms/${DEMO_ROOM_ID}/sessions`);
	await expect(async () => expect((await sessions()).sessions).toHaveLength(6)).toPass();
	await page.goto("/?view=next");
	await page.getByRole("link", { name: "Open a report" }).click();
	const outcome = page.getByTestId("report-outcome");
	await expect(outcome.getByRole("link", { name: /Simulated \d \d+.%/ })).toHaveCount(5);
	expect(await graveFindings(page)).toEqual([]);
	await outcome.getByRole("link", { name: "Simulated 3" }).click();
	await expect(outcome).toContainText(/Coherence: High.*usual range/s);
	await expect(page.getByText("simulated", { exact: true })).toBeVisible();

	await page.goto("/?view=next");
	await page.getByRole("button", { name: "Enter the demo room" }).click();
	await expect(page.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
	await expect(page.getByTestId("stage")).toContainText(/Simulated 1.*Simulated 6/s);
	await expect(page.getByText("1 person here, plus 6 simulated")).toBeVisible();
});

test("the demo shows both views of Home, a simulated person's progress, and its people", async ({
	page,
	platform,
}) => {
	const sessions = () => platform.api<{ sessions: object[] }>(`/api/rooms/${DEMO_ROOM_ID}/sessions`);
	await expect(async () => expect((await sessions()).sessions.length).toBeGreaterThanOrEqual(6)).toPass();
	await page.goto("/");
	await page.getByRole("link", { name: "Live signals" }).click();
	await expect(page.getByRole("heading", { name: "Live now" })).toBeVisible();
	await page.getByTestId("nav-progress").click();
	await expect(page.getByTestId("progress-example")).toContainText("You have no results yet.");
	await page.getByTestId("progress-view-sessions").click();
	await expect(page.getByTestId("progress-session")).toHaveCount(26);
	await page.getByTestId("tab-people").click();
	await expect(page.getByTestId("hosted-person")).toHaveCount(6);
	await page.getByTestId("hosted-person").first().click();
	await expect(page.getByTestId("progress-example")).toContainText("no simulated practice");
	await page.goBack();
	await expect(page.getByTestId("hosted-person").nth(2)).toContainText(
		/4 of 4 days.*Last feeling.*Coherence is higher/s,
	);
});

test("Home shows the demo room and its report as soon as they exist", async ({ page, platform }) => {
	const sessions = () => platform.api<{ sessions: object[] }>(`/api/rooms/${DEMO_ROOM_ID}/sessions`);
	await expect(async () => expect((await sessions()).sessions.length).toBeGreaterThanOrEqual(6)).toPass();
	// The server is faster than a browser starts, so the test replays the responses of its first seconds.
	await page.route("/api/rooms?sensors=false", (route) => route.fulfill({ json: { rooms: [] } }), {
		times: 1,
	});
	await page.route(`/api/rooms/${DEMO_ROOM_ID}/sessions`, (route) =>
		route.fulfill({ json: { sessions: [] } }),
	);
	await page.goto("/?view=next");
	const report = page.getByRole("link", { name: "Open a report" });
	await expect(page.getByTestId("demo-room")).toBeVisible();
	await expect(report).toBeHidden();

	await page.unrouteAll();
	await expect(report).toBeVisible();
});

test.describe("in German", () => {
	test.use({ locale: "de-DE", viewport: { width: 390, height: 664 } });

	test("the demo's sessions and phases have German names", async ({ page, platform }) => {
		const path = `/api/rooms/${DEMO_ROOM_ID}/sessions`;
		const sessions = async () =>
			(await platform.api<{ sessions: { id: string; name: string }[] }>(path)).sessions;
		// The first test may have started a session on this server.
		for (const { id, name } of await sessions())
			if (name.startsWith("Demo session")) await platform.api(`${path}/${id}`, "DELETE");
		await expect(async () => expect(await sessions()).toHaveLength(6)).toPass();
		await page.goto(`/reports/${(await sessions())[0]!.id}`);
		await expect(page.getByRole("heading", { name: "Woche 6 (simuliert)" })).toBeVisible();
		await page.getByText("Details", { exact: true }).click();
		await expect(page.getByRole("main")).toContainText("1. Ausgangsmessung");
		await expect(page.getByRole("main")).not.toContainText(/Baseline|Paced breathing/);

		const plan = [{ name: "Paced breathing", duration_s: 300, paced: true }];
		await platform.api(path, "POST", { name: "Demo session (simulated)", plan });
		await page.goto(`/rooms/${DEMO_ROOM_ID}/session`);
		await page.getByTestId("send").click();
		await expect(page.getByTestId("phase")).toHaveText("Geführte Atmung");
	});
});
