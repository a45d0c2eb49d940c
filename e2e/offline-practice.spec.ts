import type { Browser, Page } from "@playwright/test";
import type { RoomView } from "@sensocto/protocol";
import type { GuidedSession } from "@sensocto/protocol/schemas";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import { feel, signInAsGuest, waitUntilCached } from "./fixtures/offline-practice.ts";
import type { Platform } from "./fixtures/platform.ts";
import { register, signIn } from "./fixtures/register.ts";
import { expect, test } from "./fixtures/test.ts";

// These tests stop their server.
test.use({ settings: { SIMULATOR_ENABLED: "false" } });

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

const sessionsOf = async (page: Page): Promise<GuidedSession[]> =>
	(await (await page.request.get("/api/sessions")).json()).sessions;

const countStored = (phone: Page): Promise<number> =>
	phone.evaluate(
		() =>
			new Promise<number>((resolve) => {
				const opening = indexedDB.open("sensocto-practice");
				opening.onsuccess = () => {
					const counting = opening.result.transaction("practices").objectStore("practices").count();
					counting.onsuccess = () => resolve(counting.result);
				};
			}),
	);

async function inspect(page: Page, name: string): Promise<void> {
	for (const colorScheme of ["dark", "light"] as const) {
		await page.emulateMedia({ colorScheme });
		await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
		expect(await graveFindings(page, colorScheme === "dark" ? "colors" : "all"), name).toEqual([]);
	}
}

async function newPhone(browser: Browser, platform: Platform): Promise<Page> {
	const context = await browser.newContext({ baseURL: platform.url, viewport: { width: 360, height: 640 } });
	await emulatePhone(context);
	return context.newPage();
}

async function setClockAhead(phone: Page): Promise<void> {
	await phone.context().addInitScript(() => {
		const [now, errorMs] = [Date.now, 3 * 3_600_000];
		Date.now = () => now() + errorMs;
		Object.defineProperty(performance, "timeOrigin", { value: performance.timeOrigin + errorMs });
	});
}

async function practiseBriefly(phone: Page): Promise<void> {
	await phone.getByTestId("start-practice").click();
	await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
	await phone.getByTestId("leave-meeting").click();
}

test("a phone with a wrong clock that has never practised does so without the server, through reloads", async ({
	browser,
	platform,
}) => {
	test.slow();
	const first = await newPhone(browser, platform);
	await setClockAhead(first);
	await signInAsGuest(first, "Bo");
	await waitUntilCached(first);
	await platform.halt("SIGKILL");
	const phone = await first.context().newPage();
	const errors: Error[] = [];
	phone.on("pageerror", (error) => errors.push(error));
	await first.close();

	await phone.goto("/");
	await button(phone, "Pulse").click();
	await inspect(phone, "home");
	// A good signal would end the question.
	await phone.evaluate(() => (window.emulated.isFingerLifted = true));
	await phone.getByTestId("start-practice").click();
	await feel(phone, "Bad");
	await inspect(phone, "signal-wait");
	const beforeMs = Date.now();
	await phone.evaluate(() => (window.emulated.isFingerLifted = false));
	await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
	const startedMs = Date.now();
	await expect(phone.getByTestId("own-pulse")).toContainText(/7\d/);
	await button(phone, "Pause").click();
	await expect(phone.getByTestId("session-bar")).toContainText("Paused");
	await button(phone, "Resume").click();
	await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
	await inspect(phone, "stage");
	await phone.getByTestId("my-signals").click();
	await phone.getByTestId("share-breath").click();
	await expect(phone.getByTestId("share-breath")).toContainText("Stop");
	await button(phone, "Done").click();
	await phone.reload();
	await expect(phone.getByTestId("own-quality")).toContainText("Pulse: No signal");
	await expect(phone.getByTestId("stage")).toContainText("Waiting for clear heartbeats");
	await expect(phone.getByTestId("restore")).toBeHidden();
	await button(phone, "Resume").click();
	await expect(phone.getByTestId("own-pulse")).toContainText(/7\d/);
	await phone.getByTestId("leave-meeting").click();
	await expect(phone.getByTestId("unsent-result")).toBeVisible();
	expect(await phone.evaluate(() => window.emulated.camera!.active)).toBe(false);
	await feel(phone, "Good");
	await expect(phone.getByTestId("report-feeling")).toContainText("Good");
	await phone.reload();
	await expect(phone.getByTestId("report-feeling")).toContainText("Good");
	await inspect(phone, "result");
	await phone.getByRole("main").getByRole("link", { name: "Done" }).click();
	await phone.getByText("1 practice is waiting to be sent").click();
	// Each attempt to send makes the tabs read the store again.
	await phone.evaluate(() => new BroadcastChannel("sensocto:practice").postMessage(null));
	await inspect(phone, "waiting");
	await expect(phone.getByTestId("waiting-practice").getByRole("link")).toBeVisible();

	await button(phone, "Options").click();
	await platform.launch();
	await expect(phone.getByTestId("waiting-practice")).toBeHidden();
	await expect(button(phone, "Keep my results")).toBeVisible();
	await expect(button(phone, "Options")).toHaveAttribute("aria-expanded", "true");
	const sessions = await sessionsOf(phone);
	expect(sessions).toMatchObject([{ participants: [{ name: "Bo" }], phases: [{ paused: [{}, {}] }] }]);
	const { from, id } = sessions[0]!;
	expect(Date.parse(from)).toBeGreaterThan(beforeMs - 2_000);
	expect(Date.parse(from)).toBeLessThan(startedMs);
	await phone.goto(`/reports/${id}`);
	await feel(phone, "Very good");
	const reported = async () =>
		(await (await phone.request.get(`/api/reports/${id}`)).json()).report.people[0];
	await expect.poll(reported).toMatchObject({ beat_source: "ppg", feeling: { before: 2, after: 5 } });
	await inspect(phone, "report");
	expect(errors).toEqual([]);
});

test("a connected phone with a wrong clock streams to its sensor of the practice room, and the report has one sensor", async ({
	browser,
	platform,
}) => {
	const phone = await newPhone(browser, platform);
	await setClockAhead(phone);
	await signInAsGuest(phone, "Bo");
	await button(phone, "Pulse").click();
	await phone.getByTestId("start-practice").click();
	await expect.poll(async () => (await sessionsOf(phone))[0]?.participants).toHaveLength(1);
	const { id, participants, room_id } = (await sessionsOf(phone))[0]!;
	const streamedId = participants[0]!.sensors[0]!;
	expect(streamedId).toMatch(new RegExp(`^phone-\\w+-${room_id.slice(-12)}`));
	const samplesSince = async (fromMs: number) => {
		const history = `/api/sensors/${streamedId}/attributes/ppg/history?from=${fromMs}&to=${Date.now() + 1_000}`;
		return (await (await phone.request.get(history)).json()).samples;
	};
	await expect.poll(() => samplesSince(0)).toBeGreaterThan(30);

	await phone.reload();
	const reloadedMs = Date.now();
	await button(phone, "Resume").click();
	await expect.poll(() => samplesSince(reloadedMs)).toBeGreaterThan(30);
	await phone.getByTestId("leave-meeting").click();
	await expect(phone).toHaveURL(`/reports/${id}`);
	expect(await sessionsOf(phone)).toMatchObject([
		{ participants: [{ sensors: [expect.stringContaining("-practice")] }] },
	]);
	const status = async () =>
		(await (await phone.request.get(`/api/sensors/${streamedId}`)).json()).sensor.status;
	await expect.poll(status).toBe("disconnected");

	await phone.goto("/my-data");
	await expect(button(phone, "Withdraw my data")).toHaveCount(1);
	await button(phone, "Withdraw my data").click();
	await button(phone, "Withdraw").click();
	await expect(button(phone, "Withdraw my data")).toHaveCount(0);
});

test("a refused practice stays until it is discarded, is hidden from the next person, and goes with a sign-out", async ({
	browser,
	platform,
}) => {
	const phone = await newPhone(browser, platform);
	await phone.context().route("**/api/practice/*", (route) => {
		const postData = { ...route.request().postDataJSON(), from: "2999-01-01T00:00:00.000Z" };
		return route.continue({ postData });
	});
	await signInAsGuest(phone, "Ida");
	await practiseBriefly(phone);
	await expect(phone.getByRole("alert")).toContainText("it ends in the future");
	await inspect(phone, "refused");
	await button(phone, "Discard").click();
	await button(phone, "Discard permanently").click();
	await practiseBriefly(phone);
	await phone.getByRole("main").getByRole("link", { name: "Done" }).click();
	await expect(phone.getByTestId("waiting-practice")).toContainText(/1 practice.*Not accepted/s);

	const cookies = await phone.context().cookies();
	await signInAsGuest(phone, "Eva");
	await waitUntilCached(phone);
	await expect(phone.getByTestId("waiting-practice")).toHaveCount(0);
	await phone.context().addCookies(cookies);
	await phone.goto("/settings");
	await button(phone, "Sign out").click();
	await expect(phone.getByTestId("unsent-warning")).toContainText("1 practice on this device");
	await inspect(phone, "sign-out");
	await button(phone, "Sign out without deleting").click();
	await phone.waitForURL((url) => url.pathname !== "/settings");
	expect(await countStored(phone)).toBe(0);
});

test("a sign-out first sends the waiting practice", async ({ browser, platform }) => {
	const phone = await newPhone(browser, platform);
	let isReachable = false;
	await phone
		.context()
		.route("**/api/practice/*", (route) => (isReachable ? route.continue() : route.abort()));
	await signInAsGuest(phone, "Ida");
	await practiseBriefly(phone);
	await phone.getByRole("main").getByRole("link", { name: "Done" }).click();
	await expect(phone.getByTestId("waiting-practice")).toContainText("1 practice");
	await phone.goto("/settings");
	await button(phone, "Sign out").click();
	await expect(phone.getByTestId("unsent-warning")).toContainText("1 practice on this device");
	await button(phone, "Sign out").click();
	await expect(phone.getByTestId("unsent-warning")).toBeHidden();

	isReachable = true;
	await button(phone, "Sign out").click();
	await expect(button(phone, "Sign out without deleting")).toBeVisible();
	expect(await phone.getByTestId("unsent-warning").count()).toBe(0);
	expect(await sessionsOf(phone)).toHaveLength(1);
});

test("a sign-out first sends a change of the plan", async ({ browser, platform }) => {
	const phone = await newPhone(browser, platform);
	await signInAsGuest(phone, "Ida");
	await phone.route("**/api/me/practice-plan?*", (route) => route.abort());
	await button(phone, "Options").click();
	await phone.getByLabel("Length").selectOption("3 minutes");
	await phone.goto("/settings");
	await button(phone, "Sign out").click();
	await expect(phone.getByTestId("unsent-warning")).toContainText("A change of your practice plan");
	await button(phone, "Sign out").click();

	await phone.unrouteAll();
	await button(phone, "Sign out").click();
	await expect(button(phone, "Sign out without deleting")).toBeVisible();
	expect(await phone.getByTestId("unsent-warning").count()).toBe(0);
	expect((await (await phone.request.get("/api/me/practice-plan")).json()).plan).toMatchObject({
		minutes: 3,
	});
});

test.describe("with required sign-in", () => {
	test.use({ settings: { SIMULATOR_ENABLED: "false", AUTH_MODE: "required" } });

	test("a waiting practice follows a guest who moves to an account on another phone, and reaches nobody else", async ({
		browser,
		platform,
	}) => {
		const [phone, other] = [await newPhone(browser, platform), await newPhone(browser, platform)];
		const uploads: string[] = [];
		phone.on("request", (request) => {
			if (request.method() === "PUT" && request.url().includes("/api/practice/"))
				uploads.push(request.postDataJSON().person_id);
		});
		await signInAsGuest(phone, "Ida");
		await waitUntilCached(phone);
		await other.context().addCookies(await phone.context().cookies());
		await phone.context().setOffline(true);
		await practiseBriefly(phone);
		await feel(phone, "Good");
		await phone.getByRole("main").getByRole("link", { name: "Done" }).click();
		await expect(phone.getByTestId("waiting-practice")).toContainText("1 practice is waiting");

		await register(other, "Ida", "ida@example.org");
		await other.goto("/settings");
		await button(other, "Move to this account").click();
		await other.waitForURL("/rooms");
		const { id } = (await (await other.request.get("/api/me")).json()).user;

		await phone.context().setOffline(false);
		await phone.goto("/");
		await expect(phone).toHaveURL(/sign-in/);
		await register(phone, "Eva", "eva@example.org");
		// The outbox asks for the time at the start of each delivery.
		await Promise.all([phone.waitForResponse("**/api/time"), phone.goto("/")]);
		await waitUntilCached(phone);
		await expect(phone.getByTestId("waiting-practice")).toHaveCount(0);
		await phone.goto("/settings");
		await button(phone, "Sign out").click();
		await expect(phone).toHaveURL(/sign-in/);
		expect([uploads, await countStored(phone)]).toEqual([[], 1]);

		await signIn(phone, "ida@example.org");
		await phone.goto("/");
		await expect.poll(() => sessionsOf(other)).toMatchObject([{ participants: [{ name: "Ida" }] }]);
		expect(uploads).toEqual([id]);
		await expect(phone.getByTestId("waiting-practice")).toHaveCount(0);
		await phone.goto(`/reports/${(await sessionsOf(other))[0]!.id}`);
		await expect(phone.getByTestId("report-feeling")).toContainText("Good");
	});
});

test("a browser with full storage warns before the start, and still sends the practice", async ({
	browser,
	platform,
}) => {
	const phone = await newPhone(browser, platform);
	const devTools = await phone.context().newCDPSession(phone);
	await devTools.send("Storage.overrideQuotaForOrigin", { origin: platform.url, quotaSize: 1 });
	await signInAsGuest(phone, "Uma");
	await expect(phone.getByTestId("no-storage")).toBeVisible();
	await inspect(phone, "no-storage");
	await practiseBriefly(phone);
	await expect(phone).toHaveURL(/\/reports\//);
	expect(await sessionsOf(phone)).toMatchObject([{ participants: [{ name: "Uma" }] }]);
});

test("a second tab offers to continue a running practice, and its empty report can be removed", async ({
	browser,
	platform,
}) => {
	const phone = await newPhone(browser, platform);
	await signInAsGuest(phone, "Mia");
	await phone.getByTestId("start-practice").click();
	await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe (in|out)/);
	const tab = await phone.context().newPage();
	await tab.goto("/");
	await expect(tab.getByRole("link", { name: "Continue the unfinished practice" })).toBeVisible();
	await tab.close();
	await phone.getByTestId("leave-meeting").click();
	await expect(phone.getByTestId("report-outcome")).toContainText("Nothing was measured.");
	await phone.getByRole("link", { name: "Details" }).click();
	await button(phone, "Remove").click();
	await button(phone, "Remove from my progress").click();
	await expect.poll(() => sessionsOf(phone)).toEqual([]);
});

test("neither a new nor a continued practice can be shared with the tab's meeting", async ({
	browser,
	platform,
}) => {
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", {
		name: "Group",
		calls_enabled: false,
	});
	const phone = await newPhone(browser, platform);
	const isStreaming = async () => {
		const { sensors } = (await platform.api<{ room: RoomView }>(`/api/rooms/${room.id}`)).room;
		if (sensors.length === 0) return false;
		return (
			(await (await phone.request.get(`/api/sensors/${sensors[0]!.sensor_id}`)).json()).sensor.status ===
			"online"
		);
	};
	const join = async (path: string) => {
		await phone.goto(path);
		await phone.getByTestId("measure-pulse").check();
		await phone.getByTestId("send").click();
		await expect.poll(isStreaming).toBe(true);
	};
	await signInAsGuest(phone, "Noa");
	await join(`/R/${room.join_code}`);
	await phone.goto("/?view=next");
	await expect(button(phone, "Rejoin")).toBeVisible();
	await phone.getByTestId("start-practice").click();
	await expect(phone.getByTestId("own-pulse")).toContainText(/7\d/);
	await expect(phone.getByRole("button", { name: /Resume sharing|Rejoin/ })).toHaveCount(0);
	await expect.poll(isStreaming).toBe(false);

	// Loading another page leaves the practice unfinished. The stage appears before the first write has been committed.
	await expect.poll(() => countStored(phone)).toBe(1);
	await join(`/rooms/${room.id}`);
	await phone.evaluate(() =>
		Object.assign(document.body.appendChild(document.createElement("a")), { href: "/practice" }).click(),
	);
	await button(phone, "Resume").click();
	await expect(phone.getByTestId("own-pulse")).toContainText(/7\d/);
	await expect(phone.getByRole("button", { name: /Resume sharing|Rejoin/ })).toHaveCount(0);
	await expect.poll(isStreaming).toBe(false);
});

test("declining to rejoin after a reload also declines to resume sharing", async ({ browser, platform }) => {
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", {
		name: "Group",
		calls_enabled: false,
	});
	const phone = await newPhone(browser, platform);
	const storedShare = () => phone.evaluate(() => sessionStorage.getItem("sensocto:sharing"));
	await signInAsGuest(phone, "Noa");
	await phone.goto(`/R/${room.join_code}`);
	await phone.getByTestId("measure-pulse").check();
	await phone.getByTestId("send").click();
	await expect.poll(storedShare).toContain(room.id);
	await phone.goto("/?view=next");
	await expect(button(phone, "Rejoin")).toBeVisible();
	expect(await storedShare()).toContain(room.id);

	await button(phone, "Not now").click();
	await expect(phone.getByRole("button", { name: /Resume sharing|Rejoin/ })).toHaveCount(0);
	// The second banner loads on demand, so it could still appear if the share were stored.
	expect(await storedShare()).toBeNull();
});

test("a practice records a paired phone, and the practice room follows its pause", async ({
	browser,
	platform,
}) => {
	const laptop = await newPhone(browser, platform);
	await signInAsGuest(laptop, "Lea");
	await laptop.getByTestId("start-practice").click();
	await laptop.getByTestId("my-signals").click();
	await laptop.getByTestId("use-phone").click();
	const phone = await newPhone(browser, platform);
	await phone.goto((await laptop.getByTestId("phone-link").textContent())!);
	await phone.getByTestId("share-breath").click();
	await expect(laptop.getByText("Your phone is connected.")).toBeVisible();
	await button(laptop, "Done").click();
	await expect(laptop.getByTestId("own-wave")).toBeVisible();
	await button(laptop, "Pause").click();
	await expect
		.poll(() => sessionsOf(laptop))
		.toMatchObject([{ paused_at: expect.any(String), participants: [{}] }]);
	await laptop.getByTestId("leave-meeting").click();
	await expect(laptop).toHaveURL(/\/reports\//);
	expect(await sessionsOf(laptop)).toMatchObject([
		{
			to: expect.any(String),
			participants: [{ sensors: [expect.stringMatching(/^paired-/), expect.stringContaining("-practice")] }],
		},
	]);
});

test("in a group, the error of a control disappears when the connection returns", async ({
	page,
	platform,
}) => {
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", { name: "Group" });
	await platform.api(`/api/rooms/${room.id}/sessions`, "POST", { name: "Evening", plan: [{ name: "Rest" }] });
	await page.goto(`/rooms/${room.id}`);
	await page.getByTestId("send").click();
	await expect(page.getByTestId("stage")).toBeVisible();
	await platform.halt("SIGKILL");
	await button(page, "Pause").click();
	const error = page.getByText("The server is not responding.");
	await expect(error).toBeVisible();
	await platform.launch();
	await expect(error).toBeHidden();
});
