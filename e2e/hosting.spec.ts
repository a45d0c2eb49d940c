import type { Browser, Locator, Page } from "@playwright/test";
import { HOUR_MS } from "@sensocto/protocol";
import { uuidV7 } from "../apps/server/src/infrastructure/database/uuid-v7.ts";
import { finishedPractice } from "../apps/server/test/harness/finished-practice.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { navigateTo } from "./fixtures/navigation.ts";
import type { Platform } from "./fixtures/platform.ts";
import { joinAsGuest, ringOf } from "./fixtures/room.ts";
import { signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { expectUsable } from "./fixtures/usable-page.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

test.use({ settings: WITH_ACCOUNTS });

const PLAN = [{ name: "Paced breathing", duration_s: 600, paced: true }];

const ENTRIES = ["Home", "Progress", "Rooms", "Sensors", "History", "Settings"];

const entriesOf = (page: Page): Locator => page.getByRole("navigation", { name: "Main" }).getByRole("link");
const button = (within: Page | Locator, name: string) => within.getByRole("button", { name, exact: true });
const colorOf = (avatar: Locator) => avatar.evaluate((node) => getComputedStyle(node).backgroundColor);

/** Sends a request with the sign-in of a page. */
async function send(page: Page, platform: Platform, path: string, data: object, method = "POST") {
	const response = await page.request.fetch(path, { data, method, headers: { origin: platform.url } });
	expect(response.ok(), await response.text()).toBe(true);
	return response.json();
}

async function joinOnPhone(browser: Browser, platform: Platform, code: string, name: string): Promise<Page> {
	const context = await browser.newContext({ baseURL: platform.url, viewport: { width: 390, height: 664 } });
	const phone = await context.newPage();
	await joinAsGuest(phone, `/R/${code}`, name);
	return phone;
}

test("the navigation and Home follow what a person does", async ({ browser, page, platform }) => {
	await signIn(page, "nia@example.org", "/rooms");
	await expect(entriesOf(page)).toHaveText([...ENTRIES.slice(0, -1), /Settings\s*nia/]);
	await page.keyboard.press("Control+k");
	await page.getByTestId("palette-input").fill("alarms");
	await page
		.getByRole("option", { name: /^Alarms/ })
		.first()
		.click();
	await expect(page.getByTestId("nav-sensors")).toHaveAttribute("aria-current", "page");
	await navigateTo(page, "progress");
	await expect(page.locator("h1")).toHaveText("Your progress");
	await expect(page.getByTestId("tab-people")).toHaveCount(0);

	const { room } = await send(page, platform, "/api/rooms", { name: "Monday group" });
	await navigateTo(page, "rooms");
	await navigateTo(page, "people");
	await expect(page.locator("h1")).toHaveText("People");

	const phone = await joinOnPhone(browser, platform, room.join_code, "Bo");
	await phone.goto("/");
	await expect(entriesOf(phone)).toHaveText(ENTRIES);
	await send(page, platform, `/api/rooms/${room.id}/sessions`, { name: "Week 1", plan: PLAN });
	await expect(phone.getByRole("heading", { level: 2 })).toHaveText([
		"Week 1",
		"Practise",
		"0 of 7 days",
		"Your rooms",
	]);
	expect(await graveFindings(phone)).toEqual([]);
	await phone.getByRole("link", { name: "Join the session" }).click();
	await phone.getByTestId("send").click();
	await expect(phone.getByTestId("phase")).toHaveText("Paced breathing");

	await navigateTo(page, "sessions");
	await expect(page.getByTestId("session")).toContainText(/Week 1.*Running now.*Monday group/s);
});

test("namesakes get numbers until one corrects their name, and each keeps their colour", async ({
	browser,
	page,
	platform,
}) => {
	await signIn(page, "ola@example.org", "/rooms");
	const { room } = await send(page, platform, "/api/rooms", { name: "Friday group" });
	await page.goto(`/rooms/${room.id}`);
	const first = await joinOnPhone(browser, platform, room.join_code, "Anna");
	const second = await joinOnPhone(browser, platform, room.join_code, "Anna");
	const present = page.getByTestId("person-here").filter({ hasText: "Anna" });
	await expect(present).toHaveText([/Anna #\d+/, /Anna #\d+/]);
	const names = (await present.allInnerTexts()).map((text) => /Anna #\d+/.exec(text)![0]);
	expect(names[0]).not.toBe(names[1]);
	const color = await colorOf(present.first().locator(".avatar"));
	expect(await colorOf(present.last().locator(".avatar"))).not.toBe(color);

	await navigateTo(page, "people");
	const row = page.getByTestId("hosted-person").filter({ hasText: names[0]! });
	expect(await colorOf(row.locator(".avatar"))).toBe(color);

	await send(page, platform, `/api/rooms/${room.id}/sessions`, { name: "Week 1", plan: PLAN });
	await expect(ringOf(first, names[1]!)).toBeVisible();
	await second.getByTestId("more").click();
	await button(second, "Change my name").click();
	await second.getByLabel("Your name").fill("Annika");
	await second.keyboard.press("Enter");
	await expect(ringOf(first, "Annika")).toBeVisible();
	await expect(first.getByTestId("circle")).not.toContainText("#");
	await page.reload();
	await expect(page.getByTestId("hosted-person")).toHaveText([/Anna\s/, /Annika/]);
});

test("a guest's corrected name appears on their earlier and later annotations", async ({
	browser,
	page,
	platform,
}) => {
	await signIn(page, "uma@example.org", "/rooms");
	const { room } = await send(page, platform, "/api/rooms", { name: "Choir" });
	await page.goto(`/rooms/${room.id}`);
	const guest = await (await browser.newContext({ baseURL: platform.url })).newPage();
	await joinAsGuest(guest, `/R/${room.join_code}`, "Lae");
	async function annotate(text: string): Promise<void> {
		await guest.getByTestId("mark").click();
		await guest.getByTestId("mark-text").fill(text);
		await guest.getByTestId("mark-save").click();
		await expect(page.getByTestId("marked").filter({ hasText: text })).toBeVisible();
	}
	await annotate("Earlier");
	// From now on the tab signs its annotations, with the name that it had when it connected.
	await expect(guest.getByTestId("marks-saved")).toHaveText("Saved");

	await button(guest, "Change my name").click();
	await guest.getByLabel("Your name").fill("Lea");
	await guest.keyboard.press("Enter");
	await expect(page.getByTestId("marked")).toContainText("Lea");
	await annotate("Later");
	for (const each of [page, guest])
		await expect(each.getByTestId("marked")).toHaveText([/Lea \(guest\)/, /Lea \(guest\)/]);
	const stored = await page.request.get(`/api/rooms/${room.id}/annotations`);
	expect(await stored.text()).not.toContain("Lae");
});

test("Back asks before it leaves a session, and an outage takes one line", async ({
	browser,
	page,
	platform,
}) => {
	await signIn(page, "pia@example.org", "/rooms");
	const { room } = await send(page, platform, "/api/rooms", { name: "Sunday group" });
	const path = `/api/rooms/${room.id}/sessions`;
	const { session } = await send(page, platform, path, { name: "Week 1", plan: PLAN });
	const phone = await joinOnPhone(browser, platform, room.join_code, "Bo");
	const stage = phone.getByTestId("stage");
	const question = phone.getByRole("dialog", { name: "Leave the session?" });
	await expect(phone.getByTestId("phase")).toBeVisible();

	// The room is the first page of this document, as after scanning a QR code.
	await phone.goBack();
	await button(question, "Stay").click();
	await expect(stage).toBeVisible();
	// Back asks again whether or not the person has answered, and adds no entry that a browser could skip.
	const entryKey = () => phone.evaluate("navigation.currentEntry.key");
	const spareKey = await entryKey();
	for (const closes of [false, true]) {
		await phone.goBack();
		await expect(question).toBeVisible();
		await expect.poll(entryKey).toBe(spareKey);
		if (closes) await phone.keyboard.press("Escape");
	}
	await expect(question).toBeHidden();
	await phone.goBack();
	await expect.poll(entryKey).toBe(spareKey);
	await button(question, "Leave").click();
	await expect(stage).toBeHidden();

	await phone.goto("/");
	await phone.getByRole("link", { name: "Join the session" }).click();
	await phone.getByTestId("send").click();
	await expect(phone.getByTestId("phase")).toBeVisible();
	await send(page, platform, `${path}/${session.id}`, { ended: true }, "PATCH");
	await expect(phone.getByTestId("phase")).toBeHidden();
	await phone.goBack();
	await expect(phone.getByRole("heading", { name: "Home", level: 1 })).toBeVisible();

	await platform.halt();
	const banner = phone.getByTestId("connection-banner");
	await expect(banner).toHaveText("Offline. Reconnecting …");
	expect((await banner.boundingBox())!.height).toBeLessThan(40);
	await platform.launch();
	await expect(banner).toBeHidden();
});

test("a group's Home and room start with its people, and a pause is no missed practice", async ({
	browser,
	page,
	platform,
}) => {
	await signIn(page, "vera@example.org", "/rooms");
	const { room } = await send(page, platform, "/api/rooms", { name: "Sunday group" });
	const phone = await joinOnPhone(browser, platform, room.join_code, "Cy");
	const { user } = await (await phone.request.get("/api/me")).json();
	const navigation = page.getByRole("navigation", { name: "Main" });
	await send(phone, platform, `/api/rooms/${room.id}/practice`, {}, "PUT");
	for (let hours = 1; hours <= 3; hours++) {
		const practice = finishedPractice(user.id, Date.now() - hours * HOUR_MS, 10_000);
		await send(
			phone,
			platform,
			`/api/practice/${uuidV7(Date.now())}`,
			{ ...practice, feeling: { after: 1 } },
			"PUT",
		);
	}
	await send(phone, platform, `/api/me/rooms/${room.id}/sensors`, { paused: true }, "PATCH");
	// The server responds like this while many sessions need an analysis.
	await page.route(
		/summaries.*if_ready/,
		(route) => route.fulfill({ json: { summaries: [], pending: [user.id] } }),
		{ times: 1 },
	);
	const analysed = Promise.withResolvers<void>();
	await page.route(/summaries.*wait/, (route) => analysed.promise.then(() => route.continue()));

	await page.goto("/");
	const attention = page.getByRole("region", { name: "Needs attention" });
	await expect(attention).toContainText("Results are still being computed");
	analysed.resolve();
	await expect(attention).toContainText(/Felt bad 3 times in a row.*Paused sharing: Cy/s);
	await expect(attention).not.toContainText("being computed");
	await button(page, "Plan for Sunday group").click();
	await button(page, "Save").click();
	await expect(page.getByTestId("my-group")).toContainText("10 minutes · 5 days a week");
	await expectUsable(page, navigation);
	await expect(page.getByTestId("start-practice")).toBeHidden();
	await page.getByRole("link", { name: "Practise myself" }).click();
	await expect(page.getByTestId("start-practice")).toBeVisible();

	await page.getByTestId("my-room").click();
	const overview = page.getByTestId("group-overview");
	await expect(overview).toContainText(/Here now.*Cy.*5 days a week/s);
	await expectUsable(page, navigation);
	await page.getByTestId("open-signals").click();
	await button(page, "Members").click();
	await button(page, "Signals").click();
	await page.reload();
	await expect(page.getByText("No signals yet")).toBeVisible();
	await page.goBack();
	await overview.getByRole("link", { name: "People" }).click();
	await expect(page.getByTestId("hosted-person")).toContainText(/Cy.*Paused.*Felt bad/s);
	await expect(page.getByTestId("hosted-person")).not.toContainText("of 5");
	await expectUsable(page, navigation);
});
