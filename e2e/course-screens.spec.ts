import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { Course, phoneOf, practised, practisedEightWeeks } from "./fixtures/course.ts";
import { feel, signInAsGuest, waitUntilCached } from "./fixtures/offline-practice.ts";
import { register, signIn } from "./fixtures/register.ts";
import { expect, test } from "./fixtures/test.ts";

// One of these tests stops its server.
test.use({ settings: { SIMULATOR_ENABLED: "false" } });

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Checks a screen's number of words, its width, and its accessibility in both themes. */
async function inspect(page: Page, maxWords: number): Promise<void> {
	const words = (await page.getByRole("main").innerText()).split(/\s+/).filter((word) => /\w/.test(word));
	expect(words.length, words.join(" ")).toBeLessThanOrEqual(maxWords);
	expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
	for (const colorScheme of ["dark", "light"] as const) {
		await page.emulateMedia({ colorScheme });
		await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
		expect(await graveFindings(page, colorScheme === "dark" ? "colors" : "all")).toEqual([]);
	}
}

/** Checks that a page prints on one sheet, and returns the printed text. */
async function printed(page: Page): Promise<string> {
	await expect(button(page, "Print")).toBeEnabled();
	await page.emulateMedia({ media: "print" });
	for (const format of ["A4", "Letter"])
		expect((await page.pdf({ format })).toString("latin1").match(/\/Type \/Page\b/g), format).toHaveLength(1);
	const text = await page.locator("body").innerText();
	await page.emulateMedia({ media: null });
	return text;
}

test("eight weeks fit one screen and one sheet, which has only what its reader may see", async ({
	browser,
	page,
	platform,
}) => {
	const course = await Course.create(platform);
	const [client, other] = [await course.join(browser, "Client"), await course.join(browser, "Other")];
	await practisedEightWeeks(client);
	await course.meet(9, [client, other]);
	await course.meet(2, [other]);
	await client.send("PUT", "me/practice-plan", { minutes: 3, days_per_week: 4, rhythm: null });
	// The page has the default plan until this response arrives, and must not print it.
	await client.page.route("**/api/me/practice-plan", async (route) => {
		await sleep(3_000);
		await route.continue();
	});

	for (const [reader, plan] of [
		[client.page, /Plan: 3 minutes.*4 days/],
		[page, /Plan: 10 minutes.*5 days/],
	] as const) {
		await reader.goto(`/progress?person=${client.id}`);
		await expect(reader.getByTestId("progress-days")).toContainText("Attended 1 of 2 meetings");
		const text = await printed(reader);
		expect(text).toMatch(
			/^Progress of Client\s+Tuesday group.*34 days of practice in 8 weeks.*Higher than.*Better afterwards in 31 of 34/s,
		);
		expect(text).toMatch(plan);
		expect(text).not.toContain("Other");
	}
	await inspect(client.page, 120);

	await client.send("DELETE", `rooms/${course.room.id}/practice`);
	await page.reload();
	await expect(page.getByTestId("progress-days")).toContainText("Practice is not shared");
	expect(await printed(page)).not.toMatch(/Feelings|days of practice|Higher/);
});

test("a practice with the pacer alone counts, asks for both feelings, and can hide its numbers", async ({
	browser,
	page,
	platform,
}) => {
	const client = await (await Course.create(platform)).join(browser, "Unmeasured");
	const phone = client.page;
	await practised(client, 2);
	await phone.goto("/");
	await expect(phone.getByTestId("my-week")).toHaveText("1 of 5 days");
	await phone.getByTestId("start-practice").click();
	await feel(phone, "Bad");
	await button(phone, "Pause").press("Tab");
	await expect(button(phone, "More")).toBeFocused();
	await button(phone, "Hide numbers").click();
	await expect(phone.getByTestId("stage")).not.toContainText(/\d/, { useInnerText: true });
	await inspect(phone, 50);
	await button(phone, "Show numbers").click();
	await expect(phone.getByRole("timer")).toBeVisible();
	await phone.getByTestId("leave-meeting").click();

	await expect(phone.getByTestId("report-outcome")).toContainText("Nothing was measured.");
	await expect(phone.getByTestId("practice-done")).toContainText(
		/Day 2 of 5 done.*Your host sees your answers\..*emergencies/s,
	);
	await inspect(phone, 50);
	await Promise.all([phone.waitForResponse(/api\/practice\//), feel(phone, "Good")]);
	await phone.getByRole("link", { name: "Done" }).click();
	await expect(phone.getByTestId("my-week")).toHaveText("2 of 5 days");
	await inspect(phone, 50);

	await page.goto(`/progress?person=${client.id}`);
	await expect(page.getByTestId("progress-days")).toContainText("2 days of practice in 1 week");
	await expect(page.getByTestId("progress-feelings")).toContainText("Better afterwards in 1 of 1");
});

test("the client and the host both see a pause, and Home resumes it", async ({ browser, page, platform }) => {
	const course = await Course.create(platform);
	const client = await course.join(browser, "Pausing");
	await course.meet(3, [client]);
	await practised(client, 2);
	await client.send("PATCH", `sensors/${phoneOf(client)}/rooms/${course.room.id}`, { paused: true });
	await client.page.goto("/");
	const notice = client.page.getByTestId("practice-paused");
	await expect(notice).toContainText("Paused: The hosts of Tuesday group get no new practice.");
	expect(await graveFindings(client.page)).toEqual([]);
	await notice.getByRole("button", { name: "Resume" }).click();
	await expect(notice).toBeHidden();

	// Resuming does not reveal the time of the pause.
	await page.goto(`/progress?person=${client.id}`);
	await expect(page.getByTestId("progress-days")).toContainText(/At least 1 day of practice.*Paused/s);
	await inspect(page, 120);
});

test("Home and Progress open without the server, and keep nothing for the next person", async ({
	browser,
	platform,
}) => {
	const client = await (await Course.create(platform)).join(browser, "Travelling");
	for (const daysAgo of [1, 9]) await practised(client, daysAgo, 70);
	const stored = (page: Page) => page.evaluate(() => JSON.stringify(localStorage));
	await client.page.goto("/");
	await waitUntilCached(client.page);
	await expect.poll(() => stored(client.page)).toContain("coherence");
	await platform.halt("SIGKILL");
	const phone = await client.page.context().newPage();
	await client.page.close();

	await phone.goto("/");
	await expect(phone.getByTestId("my-week")).toHaveText("1 of 5 days");
	await expect(phone.getByTestId("plan-origin")).toHaveText("Plan from Tuesday group");
	await phone.getByTestId("start-practice").click();
	await phone.getByTestId("leave-meeting").click();
	await expect(phone.getByTestId("practice-done")).toContainText(/Day 2 of 5 done.*Saved on this device/s);
	await phone.goto("/progress");
	await expect(phone.getByTestId("progress-days")).toContainText("3 days of practice in 2 weeks");
	await expect(phone.getByTestId("progress-coherence")).toBeVisible();
	const notice = phone.getByText("This is what this device last knew.");
	await expect(notice).toBeVisible();
	await platform.launch();
	await expect(notice).toBeHidden();

	await phone.context().clearCookies();
	await signInAsGuest(phone, "Next");
	await expect(phone.getByTestId("my-week")).toHaveText("0 of 7 days");
	expect(await stored(phone)).not.toMatch(/coherence|Tuesday group/);
	await phone.goto("/settings");
	await button(phone, "Sign out").click();
	await button(phone, "Sign out without deleting").click();
	await phone.waitForURL((url) => url.pathname !== "/settings");
	expect(await stored(phone)).not.toContain("sensocto:own:week");
});

test("a meeting without a sensor counts, and a host's open pages follow the person", async ({
	browser,
	page,
	platform,
}) => {
	const course = await Course.create(platform);
	const client = await course.join(browser, "Unwell");
	const sessions = `/api/rooms/${course.room.id}/sessions`;
	await client.page.goto(`/rooms/${course.room.id}/session`);
	await client.page.getByText("Just take part").click();
	await client.page.getByTestId("send").click();
	const [{ session }] = await Promise.all([
		platform.api<{ session: { id: string } }>(sessions, "POST", { name: "Week 1", plan: [{ name: "Rest" }] }),
		client.page.waitForResponse(/attendance$/),
	]);
	await platform.api(`${sessions}/${session.id}`, "PATCH", { ended: true });
	for (const reader of [page, client.page]) {
		await reader.goto(`/sessions?room=${course.room.id}`);
		await expect(reader.getByTestId("session")).toContainText("1 person");
	}

	const [home, people] = [await page.context().newPage(), await page.context().newPage()];
	await home.goto("/?view=next");
	await expect(home.getByRole("link", { name: "All people" })).toBeVisible();
	await people.goto("/people");
	await expect(people.getByTestId("hosted-person").filter({ hasText: "Unwell" })).toContainText(
		"Last session",
	);
	await page.goto(`/progress?person=${client.id}`);
	await expect(page.getByTestId("progress-days")).toContainText("Attended 1 of 1 meeting");
	for (const daysAgo of [16, 9, 1]) await practised(client, daysAgo, undefined, { after: 1 });
	for (const each of [home, people, page]) {
		await each.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
		await expect(each.getByText("Felt bad 3 times in a row")).toBeVisible();
	}
	await expect(page.locator("main section").first()).toContainText("Felt bad");
});

test("a group's room shows its overview after a slow response", async ({ browser, platform }) => {
	const course = await Course.create(platform);
	const { page } = await course.join(browser, "Slow", { serviceWorkers: "block" });
	const held = Promise.withResolvers<void>();
	await page.route(/practice-plans$/, (route) => held.promise.then(() => route.continue()));
	await page.goto(`/rooms/${course.room.id}`);
	await expect(page.getByText("No signals yet")).toBeVisible();
	held.resolve();
	await expect(page.getByTestId("group-overview")).toContainText("5 days a week");
});

test("a latecomer misses no earlier meeting, and discards a short practice", async ({
	browser,
	page,
	platform,
}) => {
	const course = await Course.create(platform);
	await course.meet(3, [await course.join(browser, "Early")]);
	const late = await course.join(browser, "Late");
	await practised(late, 1);
	for (const reader of [page, late.page]) {
		await reader.goto(`/progress?person=${late.id}`);
		await expect(button(reader, "Print")).toBeEnabled();
		await expect(reader.getByTestId("progress-days")).not.toContainText("meeting");
	}

	await late.page.goto("/");
	await late.page.getByTestId("start-practice").click();
	await late.page.getByTestId("leave-meeting").click();
	await expect(late.page.getByTestId("report-outcome")).toBeVisible();
	await button(late.page, "Discard").click();
	await button(late.page, "Discard permanently").click();
	await expect(late.page.getByTestId("my-week")).toHaveText("1 of 5 days");
	await late.page.reload();
	await expect(late.page.getByTestId("my-week")).toHaveText("1 of 5 days");
});

test("a plan that was changed offline yields to the host's newer one", async ({ browser, platform }) => {
	const course = await Course.create(platform);
	const { page } = await course.join(browser, "Offline", { serviceWorkers: "block" });
	await page.goto("/");
	await expect(page.getByTestId("plan-origin")).toHaveText("Plan from Tuesday group");
	await page.route(/me\/practice-plan/, (route) => route.abort());
	await button(page, "Options").click();
	await page.getByLabel("Length").selectOption("3 minutes");
	await expect(page.getByTestId("plan-origin")).toHaveText("Your own plan");
	await platform.api(`/api/rooms/${course.room.id}/practice-plan`, "PUT", {
		minutes: 20,
		days_per_week: 5,
		rhythm: null,
	});
	// The change must be older than the host's by more than the time that its request takes.
	await page.clock.setSystemTime(Date.now() + 60_000);
	await page.unrouteAll();
	await page.reload();
	await expect(page.getByTestId("practice-plan")).toContainText("20 minutes");
});

test("every page prints without the navigation and buttons, and keeps a row together", async ({
	browser,
	page,
	platform,
}) => {
	await (await Course.create(platform)).join(browser, "Printed");
	await page.emulateMedia({ media: "print" });
	for (const path of ["/rooms", "/sessions", "/settings", "/help", "/people"]) {
		await page.goto(path);
		await expect(page.getByRole("heading", { level: 1 }).first()).toBeVisible();
		await expect(page.locator("nav[aria-label=Main]:visible, .btn:visible")).toHaveCount(0);
	}
	await expect(page.getByRole("listitem").filter({ hasText: "Printed" })).toHaveCSS("break-inside", "avoid");
});

test.describe("with required sign-in", () => {
	test.use({ settings: { SIMULATOR_ENABLED: "false", AUTH_MODE: "required" } });

	test("Home and Progress offer a guest's history to the account that was confirmed elsewhere", async ({
		browser,
		page,
		platform,
	}) => {
		await signInAsGuest(page, "Ida");
		await page.getByTestId("start-practice").click();
		await page.getByTestId("leave-meeting").click();
		await expect(page.getByTestId("report-outcome")).toBeVisible();
		await register(
			await (await browser.newContext({ baseURL: platform.url })).newPage(),
			"Ida",
			"ida@example.org",
		);
		await signIn(page, "ida@example.org");
		await page.goto("/");
		await expect(button(page, "Move to this account")).toBeVisible();
		await page.goto("/progress");
		await button(page, "Move to this account").click();
		await expect(page.getByTestId("progress-days")).toContainText("1 day of practice");
		await expect(button(page, "Move to this account")).toBeHidden();
	});
});
