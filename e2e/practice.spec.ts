import { readFileSync } from "node:fs";
import type { Browser, Page } from "@playwright/test";
import { uuidV7 } from "../apps/server/src/infrastructure/database/uuid-v7.ts";
import { finishedPractice, pacedBeats } from "../apps/server/test/harness/finished-practice.ts";
import {
	backdate,
	breathingPerson,
	PLAN,
	RESONANCE_RATES,
	resonatingPerson,
} from "../apps/server/test/harness/past-session.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import type { Platform } from "./fixtures/platform.ts";
import { countTaps, joinAsGuest, visibleControls } from "./fixtures/room.ts";
import { signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

test.use({ settings: WITH_ACCOUNTS });

const DAY_MS = 86_400_000;

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Sends a request with the sign-in of a page. */
async function post(page: Page, platform: Platform, path: string, data: object) {
	const response = await page.request.post(path, { data, headers: { origin: platform.url } });
	expect(response.ok(), await response.text()).toBe(true);
	return response.json();
}

/** Sends samples as a device of the guest. A device authenticates with a token instead of the cookie. */
async function sendData(phone: Page, platform: Platform, sensorId: string, body: string) {
	const cookie = (await phone.context().cookies()).find(({ name }) => name === "sensocto_guest")!;
	const headers = {
		authorization: `Bearer guest:${cookie.value.replace(".", ":")}`,
		"content-type": "text/csv",
	};
	const response = await fetch(`${platform.url}/api/sensors/${sensorId}/data`, {
		method: "POST",
		headers,
		body,
	});
	expect(response.ok, await response.text()).toBe(true);
}

/** Signs a host in, creates a room, and lets a guest join it on a phone. */
async function openGroup(page: Page, browser: Browser, platform: Platform, email: string) {
	await signIn(page, email, "/rooms");
	const { room } = await post(page, platform, "/api/rooms", { name: "Tuesday group" });
	const context = await browser.newContext({ baseURL: platform.url, viewport: { width: 390, height: 844 } });
	await emulatePhone(context);
	const phone = await context.newPage();
	const taps = await countTaps(phone);
	await joinAsGuest(phone, `/R/${room.join_code}`, "Bo", ["breath"]);
	await expect(phone.getByTestId("stage")).toBeVisible();
	return { room, phone, taps };
}

/** Stores an earlier practice of the guest. */
async function practised(
	phone: Page,
	platform: Platform,
	daysAgo: number,
	csv: (start: number) => string,
	phases?: object[],
	plan: object[] = PLAN,
) {
	const start = Math.floor(Date.now() / 60_000) * 60_000 - daysAgo * DAY_MS;
	const { session } = await post(phone, platform, "/api/practice", { name: "Practice", plan });
	// The tests share a server, so each guest needs a sensor id of their own.
	const sensorId = `phone-${session.room_id}`;
	// Without a current sample, the old ones would look like a device clock that is behind.
	for (const body of [csv(start), `time,battery\n${Date.now()},90`])
		await sendData(phone, platform, sensorId, body);
	await post(phone, platform, `/api/rooms/${session.room_id}/sensors/${sensorId}`, { history: "all" });
	await backdate(platform.dataDir, session.id, start, [sensorId], phases);
	return session.id;
}

test("a guest keeps their results, practises in one tap, and shares progress that the host opens in two taps", async ({
	browser,
	page,
	platform,
}) => {
	test.slow();
	const { phone, room, taps } = await openGroup(page, browser, platform, "una@example.org");
	const plan = [{ name: "Paced breathing", duration_s: 3, paced: true }];
	await post(page, platform, `/api/rooms/${room.id}/sessions`, { name: "Week 1", plan });
	await expect(phone.getByTestId("keep-or-delete")).toContainText(/expires two hours after you leave: at \d/);
	await button(phone, "Keep my results").click();
	await expect(phone.getByText("This device will remember you.")).toBeVisible();
	await phone.getByTestId("leave-meeting").click();

	const phases = RESONANCE_RATES.map((rate) => ({
		name: String(rate),
		duration_s: 120,
		paced: true,
		pacer_rate: { min: rate, max: rate },
	}));
	await practised(phone, platform, 7, (start) => resonatingPerson(start, [50, 70, 110, 70, 50]), phases);
	for (const days of [6, 5, 4, 3, 2, 1])
		await practised(phone, platform, days, (start) => breathingPerson(start, 12 + 2 * days, ["rr"]));

	await phone.goto("/");
	await expect(phone.getByTestId("practice-plan")).toHaveText(
		/10 minutes at your resonance rate, 5\.5 breaths/,
	);
	await expect(phone.getByTestId("my-week")).toHaveText("6 of 7 days");
	await expect(phone.getByRole("heading", { name: "Live now" })).toHaveCount(0);
	expect(await graveFindings(phone)).toEqual([]);

	taps();
	await phone.getByTestId("start-practice").click();
	await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
	expect(taps()).toBe(1);
	expect((await visibleControls(phone)).length).toBeLessThanOrEqual(7);
	const sessions = async () => (await (await phone.request.get("/api/sessions")).json()).sessions;
	await expect
		.poll(async () => (await sessions())[0])
		.toMatchObject({ to: null, phases: [{ pacer_rate: { min: 5.5 } }] });
	await button(phone, "Pause").click();
	await button(phone, "Resume").click();
	await expect(button(phone, "End session")).toHaveCount(0);
	await phone.getByTestId("leave-meeting").click();
	await phone.getByRole("link", { name: "Details" }).click();
	await expect(phone.getByTestId("report-summary")).toContainText(
		"The pacer was set to 5.5 breaths per minute.",
	);
	await button(phone, "Remove").click();
	await button(phone, "Remove from my progress").click();

	await expect(phone.getByTestId("my-week")).toHaveText("6 of 7 days");
	await phone.getByRole("main").getByRole("link", { name: "Progress" }).click();
	await button(phone, "Measures").click();
	await expect(phone.getByTestId("progress-coherence")).toContainText(/Alone\s*Usual range/);
	await phone.getByTestId("progress-view-sessions").click();
	await phone.getByTestId("progress-session").filter({ hasText: "Coherence" }).first().click();
	await expect(phone.getByTestId("report-outcome")).toContainText(/Coherence: High.*the usual range/s);
	await expect(phone.getByTestId("report-summary")).toBeInViewport({ ratio: 1 });
	await expect(phone.getByTestId("report-person")).toBeHidden();
	expect(await graveFindings(phone)).toEqual([]);
	await phone.goBack();
	await phone.getByTestId("progress-session").last().click();
	await expect(phone.getByTestId("report-outcome")).toContainText("5.5 breaths per minute");
	await expect(phone.getByTestId("resonance-chart")).toBeInViewport({ ratio: 1 });

	await phone.goto("/");
	const sharing = phone.getByRole("switch", { name: "Share my practice with the hosts of Tuesday group" });
	await Promise.all([phone.waitForResponse(/\/practice$/), sharing.check()]);
	const hostTaps = await countTaps(page);
	await page.goto("/");
	await page.getByRole("link", { name: "All people" }).click();
	const row = page.getByTestId("hosted-person");
	await expect(row).toContainText(/Bo.*[56] days\s*· 3\d min.*Too few weeks to tell/s);
	expect(await graveFindings(page)).toEqual([]);
	await row.click();
	await expect(page.getByRole("heading", { name: "Progress of Bo", level: 1 })).toBeVisible();
	expect(hostTaps()).toBe(2);
	await page.getByTestId("progress-view-sessions").click();
	const practice = page.getByTestId("progress-session").filter({ hasText: "Practice" });
	await expect(practice).toHaveCount(7);
	expect(await graveFindings(page)).toEqual([]);

	await Promise.all([phone.waitForResponse(/\/practice$/), sharing.uncheck()]);
	await page.reload();
	await expect(page.getByText("Analysing")).toBeHidden();
	await expect(page.getByRole("heading", { name: /Progress/ })).toBeVisible();
	await expect(practice).toHaveCount(0);
	await page.goBack();
	await expect(row).toContainText(/Last session.*Not shared/s);

	await sendData(phone, platform, "board", `time,temperature\n${Date.now()},21`);
	await expect(phone.getByRole("heading", { name: "Live now" })).toBeVisible();
});

test("a report compares sessions of which only one has an estimated breathing rate", async ({
	browser,
	page,
	platform,
}) => {
	const { phone } = await openGroup(page, browser, platform, "eva@example.org");
	await phone.getByTestId("leave-meeting").click();
	await practised(phone, platform, 2, (start) => breathingPerson(start, 14, ["rr"]));
	const id = await practised(phone, platform, 1, (start) => breathingPerson(start, 14, ["respiration"]));
	await phone.goto(`/reports/${id}?details=1`);
	const estimates = phone.getByTestId("report-comparison").locator('[data-title="Estimated breathing rate"]');
	await expect(estimates.filter({ hasText: /\d/ }).first()).toBeVisible();
	await expect(estimates.filter({ hasText: "—" })).toHaveCount(PLAN.length);
});

test("the stage advises about dizziness in the first phase of a person's first resonance test", async ({
	browser,
	page,
	platform,
}) => {
	const { phone, room } = await openGroup(page, browser, platform, "resonance-host@example.org");
	const path = `/api/rooms/${room.id}/sessions`;
	const ratio = { inhale: 1, hold: 0, exhale: 1 };
	const start = async (name: string, rates: number[]) => {
		const plan = rates.map((rate) => ({ name: `${name} ${rate}`, paced: true, rhythm: { rate, ratio } }));
		const { session } = await post(page, platform, path, { name, plan });
		await expect(phone.getByTestId("phase")).toHaveText(plan[0]!.name);
		return `${path}/${session.id}`;
	};
	const end = async (session: string) => {
		await page.request.patch(session, { data: { ended: true }, headers: { origin: platform.url } });
		await expect(phone.getByText("The session has ended.")).toBeVisible();
	};
	const notice = phone.getByTestId("dizziness-resonance");

	const paced = await start("Paced", [6]);
	await expect(notice).toBeHidden();
	await end(paced);
	const first = await start("First", [6, 5.5, 5]);
	await expect(notice).toBeInViewport({ ratio: 1 });
	await post(page, platform, `${first}/next`, { current: 0 });
	await expect(notice).toBeHidden();
	await end(first);
	await start("Second", [6, 5.5, 5]);
	await expect(notice).toBeHidden();
});

test("a guest deletes their data when the session ends", async ({ browser, page, platform }) => {
	const { phone, room } = await openGroup(page, browser, platform, "ida@example.org");
	const path = `/api/rooms/${room.id}/sessions`;
	const { session } = await post(page, platform, path, { name: "Week 1", plan: [{ name: "Rest" }] });
	const participants = async () =>
		(await (await page.request.get(`/api/sessions/${session.id}`)).json()).session.participants;
	await expect.poll(participants).toHaveLength(1);
	await post(page, platform, `${path}/${session.id}/next`, { current: 0 });
	await button(phone, "Delete my data").click();
	await expect(phone.getByRole("alertdialog")).toContainText("It cannot be undone.");
	await button(phone, "Delete my data and sign out").click();
	await expect(phone).toHaveURL(/\/sign-in/);
	expect(await participants()).toEqual([]);
});

/** Checks a screen of 360 px for accessibility in both themes, and for content that is too wide. */
async function checkScreen(page: Page): Promise<void> {
	await page.setViewportSize({ width: 360, height: 740 });
	await page.emulateMedia({ colorScheme: "light" });
	expect(await graveFindings(page)).toEqual([]);
	await page.emulateMedia({ colorScheme: "dark" });
	expect(await graveFindings(page, "colors")).toEqual([]);
	expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
}

test("a host sets a plan in four actions, which a participant follows, changes and adds to a calendar", async ({
	browser,
	page,
	platform,
}) => {
	test.slow();
	const { phone, taps } = await openGroup(page, browser, platform, "plan-host@example.org");
	await phone.getByTestId("leave-meeting").click();
	for (const days of [2, 1])
		await practised(phone, platform, days, (start) => breathingPerson(start, 14, ["rr"]));
	await phone.goto("/");
	const summary = phone.getByTestId("practice-plan");
	await expect(summary).toHaveText(/^10 minutes /);
	await expect(phone.getByTestId("my-week")).toHaveText("2 of 7 days");

	await page.goto("/");
	await button(page, "Plan for Tuesday group").click();
	await page.getByLabel("Length").selectOption("15 minutes");
	await button(page, "Box").click();
	await checkScreen(page);
	await button(page, "Save").click();
	await expect(page.getByRole("dialog")).toBeHidden();

	await phone.reload();
	await expect(summary).toHaveText("15 minutes in the rhythm 4-4-4-4");
	await expect(phone.getByTestId("plan-origin")).toHaveText("Plan from Tuesday group");
	await expect(phone.getByTestId("my-week")).toHaveText("2 of 5 days");
	await expect(phone.getByTestId("dizziness-practice")).toBeVisible();
	await checkScreen(phone);

	await button(phone, "Reminder").click();
	await button(phone, "Fri").click();
	await phone.getByLabel("Time").fill("07:30");
	await checkScreen(phone);
	const [download] = await Promise.all([
		phone.waitForEvent("download"),
		button(phone, "Add to calendar").click(),
	]);
	const file = readFileSync(await download.path(), "utf8").replaceAll("\r\n ", "");
	expect(file).toMatch(/T073000\r\nDURATION:PT15M\r\nRRULE:FREQ=WEEKLY;BYDAY=MO,TU,WE,TH\r\n/);
	const link = /^URL:(.*)\r$/m.exec(file)![1]!;
	expect(link).toBe(`${platform.url}/?view=next#practise`);

	// The phone remembers the plan and a change to it while the server does not respond.
	await phone.route(/api\/me\/practice-plan/, (route) => route.abort());
	await phone.goto(link);
	await expect(phone.getByTestId("my-week")).toBeVisible();
	await expect(phone.getByTestId("start-practice")).toBeInViewport();
	await expect(summary).toHaveText("15 minutes in the rhythm 4-4-4-4");
	await button(phone, "Options").click();
	await button(phone, "4-7-8").click();
	await expect(phone.getByTestId("plan-origin")).toHaveText("Your own plan");
	await expect(phone.getByTestId("dizziness-resonance")).toBeVisible();
	await checkScreen(phone);
	await phone.unrouteAll();
	await phone.reload();
	const stored = async () => (await (await phone.request.get("/api/me/practice-plan")).json()).plan;
	await expect.poll(stored).toMatchObject({ room_id: null, minutes: 15, rhythm: { ratio: { hold: 7 } } });
	await button(phone, "Options").click();
	await button(phone, "Use the plan from Tuesday group").click();
	await expect(summary).toHaveText("15 minutes in the rhythm 4-4-4-4");
	await phone.getByLabel("Length").selectOption("3 minutes");
	await expect.poll(stored).toMatchObject({ room_id: null, minutes: 3 });

	await page.goto("/people");
	await page.getByTestId("hosted-person").click();
	await expect(page.getByTestId("person-plan")).toContainText(/The room's plan\s*15 minutes/);
	await button(page, "Plan for Bo").click();
	await page.getByLabel("Days per week").selectOption("3 days");
	await button(page, "Even").click();
	await page.getByLabel("Breaths per minute").fill("5");
	await button(page, "Save").click();
	await expect(page.getByTestId("person-plan")).toContainText(
		/Personal plan\s*15 minutes at 5 breaths per minute · 3 days a week/,
	);
	await checkScreen(page);

	await phone.reload();
	await expect(summary).toHaveText("15 minutes at 5 breaths per minute");
	taps();
	await phone.getByTestId("start-practice").click();
	await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
	expect(taps()).toBe(1);
	await phone.getByTestId("leave-meeting").click();
	await phone.getByRole("link", { name: "Details" }).click();
	await expect(phone.getByTestId("report-summary")).toContainText(
		"The pacer was set to 5 breaths per minute.",
	);
	await phone.goto("/");
	await expect(summary).toBeVisible();
	await expect(phone.getByTestId("dizziness-practice")).toHaveCount(0);
});

test("a resting reading has no pacer, and its own report and progress", async ({
	browser,
	page,
	platform,
}) => {
	const { phone } = await openGroup(page, browser, platform, "resting-host@example.org");
	await phone.getByTestId("leave-meeting").click();
	const rest = [{ name: "Rest", duration_s: 110 }];
	for (const days of [3, 2, 1])
		await practised(
			phone,
			platform,
			days,
			(start) => breathingPerson(start, 10 + 2 * days, ["rr"]),
			undefined,
			rest,
		);
	await phone.goto("/progress");
	await expect(phone.getByTestId("progress-days")).toContainText("3 days of practice");
	await phone.getByTestId("progress-view-sessions").click();
	await expect(button(phone, "Resting readings")).toHaveAttribute("aria-pressed", "true");
	await expect(phone.getByTestId("progress-session")).toHaveCount(3);
	await button(phone, "Measures").click();
	await expect(phone.getByTestId("trend-heart_rate")).toContainText("Too few weeks to tell");
	await expect(phone.getByTestId("progress-rmssd")).toBeVisible();
	await expect(phone.getByTestId("progress-coherence")).toHaveCount(0);
	await checkScreen(phone);
	await phone.getByTestId("progress-view-sessions").click();
	await phone.getByTestId("progress-session").first().click();
	await expect(phone.getByTestId("report-outcome")).toContainText(
		/Heart rate\s*70\s*bpm.*too few.*RMSSD\s*\d+\s*ms/s,
	);
	await checkScreen(phone);

	await phone.goto("/");
	await button(phone, "Options").click();
	await button(phone, "Resting reading").click();
	await expect(phone.getByText("A resting reading needs your pulse.")).toBeVisible();
	await button(phone, "Pulse").click();
	await button(phone, "Resting reading").click();
	await expect(phone.getByTestId("phase")).toHaveText("Rest");
	await expect(phone.getByText(/Breathe (in|out)/)).toHaveCount(0);
});

test("My data says whether hosts can read a phone's practice", async ({ browser, page, platform }) => {
	const { phone, room } = await openGroup(page, browser, platform, "my-data-host@example.org");
	await phone.getByTestId("leave-meeting").click();
	const body = finishedPractice(
		(await (await phone.request.get("/api/me")).json()).user.id,
		Date.now() - DAY_MS,
		60_000,
		[pacedBeats(60_000)],
	);
	const headers = { origin: platform.url };
	const data = { ...body, device: { id: `phone-${room.id}`, name: "Phone" } };
	await expect(await phone.request.put(`/api/practice/${uuidV7(Date.now())}`, { data, headers })).toBeOK();
	const practice = phone.getByTestId("sensor-practice");
	await phone.goto("/my-data");
	await expect(practice).toHaveText(/^\s*Practice\s+Not shared\s+Withdraw my data\s*$/);

	await phone.request.put(`/api/rooms/${room.id}/practice`, { headers });
	await phone.reload();
	await expect(practice).toContainText("Visible to the hosts with whom you share your practice");
	await expect(practice).not.toContainText("paused");
	await practice.getByRole("button", { name: "Withdraw my data" }).click();
	await button(phone, "Withdraw").click();
	await expect(phone.getByText("Visible to the hosts with whom")).toBeHidden();

	// The stop applies to all devices. The phone that has withdrawn its practice cannot share it again.
	const notice = phone.getByTestId("practice-paused");
	await phone.goto("/?view=next");
	await expect(phone.getByRole("switch")).toBeChecked();
	await expect(notice).toContainText("get no new practice.");
	await phone.evaluate(
		({ device, person_id }) => localStorage.setItem(`sensocto:sense:id:${person_id}`, device.id),
		data,
	);
	await phone.reload();
	await expect(notice.getByRole("button")).toHaveText(["Resume"]);
	await notice.getByRole("button").click();
	await expect(notice).toHaveCount(0);
});

test("a long room name fits a phone", async ({ browser, page, platform }) => {
	await signIn(page, "ida@example.org", "/rooms");
	const name = "Herzratenvariabilitätsbiofeedbackgruppe am Dienstagabend";
	await post(page, platform, "/api/rooms", { name: "Short" });
	const { room } = await post(page, platform, "/api/rooms", { name, description: name.replaceAll(" ", "") });
	const viewport = { width: 320, height: 640 };
	const widthOf = (shown: Page) => shown.evaluate(() => document.documentElement.scrollWidth);
	const phone = await (await browser.newContext({ baseURL: platform.url, viewport })).newPage();
	await phone.goto(`/R/${room.join_code}`);
	await expect(phone.getByRole("heading", { name })).toBeVisible();
	expect(await widthOf(phone)).toBe(viewport.width);
	await post(phone, platform, "/api/auth/guest", { name: "Bo" });
	await post(phone, platform, "/api/rooms/join", { code: room.join_code });

	await page.setViewportSize(viewport);
	for (const path of ["/people", "/sessions"]) {
		await page.goto(path);
		await expect(page.getByRole("combobox", { name: "Room", exact: true })).toBeVisible();
		expect(await widthOf(page), path).toBe(viewport.width);
	}
});
