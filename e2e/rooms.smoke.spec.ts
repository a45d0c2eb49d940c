import { graveFindings } from "./fixtures/axe-violations.ts";
import { contentShare } from "./fixtures/content-share.ts";
import { silence } from "./fixtures/listening.ts";
import { openSurface } from "./fixtures/room.ts";
import { signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { AUTH_MODE: "required" } });

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

test("a guest joins a new room by link, sees live signals and is removed", async ({
	browser,
	page,
	platform,
}) => {
	await signIn(page, "ida@example.org", "/rooms");
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("new-room").first().click();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByLabel("Name").fill("Thursday choir");
	await page.getByTestId("send").click();
	await expect(page.getByRole("heading", { name: "Thursday choir" })).toBeVisible();

	await page.goto("/settings");
	await page.getByLabel("Token name").fill("belt");
	await page.getByTestId("make-token").click();
	const token = await page.getByTestId("made-token").textContent();
	const beat = setInterval(() => {
		void page.request
			.post(`/api/sensors/chest-belt/data?token=${token}`, { data: { heartrate: 61, respiration: 14 } })
			.catch(() => {});
	}, 1000);
	await page.goto("/rooms");
	await page.getByRole("link", { name: /Thursday choir/ }).click();
	await page.getByTestId("bring-first").click();
	await expect(page.getByRole("checkbox", { name: /chest-belt/ })).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByRole("checkbox", { name: /chest-belt/ }).check();
	await page.getByRole("button", { name: "Done" }).click();
	await expect(page.getByTestId("tile").first()).toBeVisible();
	await page.getByTestId("invite").click();
	expect(await graveFindings(page)).toEqual([]);
	const code = (await page.getByTestId("code").textContent())!.replace(" ", "");
	await page.getByRole("button", { name: "Close" }).click();

	const friend = await browser.newContext({ ...PHONE, baseURL: platform.url });
	const phone = await friend.newPage();
	await phone.goto(`/R/${code}`);
	await phone.getByTestId("guest-name").fill("Bo");
	expect(await graveFindings(phone)).toEqual([]);
	await phone.getByTestId("send").click();
	await expect(phone.getByRole("heading", { name: "Thursday choir" })).toBeVisible();
	await expect(phone.locator('[data-state="live"]').first()).toBeVisible();
	expect(await contentShare(phone)).toBeGreaterThanOrEqual(0.75);
	expect(await graveFindings(phone)).toEqual([]);
	await phone.getByRole("button", { name: "Members", exact: true }).click();
	await expect(phone.getByTestId("person-here")).toHaveCount(2);

	await expect(page.getByTestId("person-here").filter({ hasText: "Bo" })).toBeVisible();
	await phone.getByTestId("controls").click();
	await phone.getByTestId("mark").click();
	expect(await graveFindings(phone)).toEqual([]);
	await phone.getByTestId("mark-text").fill("we laughed");
	await phone.getByTestId("mark-save").click();
	await expect(page.getByTestId("marked")).toContainText("we laughed");
	await expect(page.getByTestId("plot-mark").filter({ hasText: "we laughed" }).first()).toBeVisible();
	await page.getByTestId("tile").locator("canvas").first().hover();
	await phone.getByRole("button", { name: "Signals", exact: true }).click();
	await expect(phone.getByTestId("plot-mark").filter({ hasText: "ida" }).first()).toBeVisible();

	await page.getByTestId("room-settings").click();
	await page.getByRole("button", { name: "Remove Bo" }).click();
	await page
		.getByRole("alertdialog", { name: "Remove Bo" })
		.getByRole("button", { name: "Remove", exact: true })
		.click();
	await expect(phone.getByText("You are not in this room")).toBeVisible();
	await expect(page.getByTestId("new-invite-link")).toContainText("/");
	await page.getByTestId("make-link").click();
	const link = await page.getByTestId("server-link").inputValue();
	await expect(page.getByRole("img", { name: "QR code for the link" })).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);

	await page.getByRole("textbox", { name: "Name" }).fill("Friday chör <b>🎶</b>");
	await page.getByLabel("Open to everyone on this server").check();
	await page.getByRole("button", { name: "Save", exact: true }).click();
	// Reload instead of waiting for the automatic rejoin.
	await phone.reload();
	await expect(phone.getByRole("heading", { name: /Friday chör <b>/ })).toBeVisible();
	await phone.getByTestId("join-open").click();
	await expect(phone.getByRole("alert")).toContainText("You were removed from this room");
	// Another guest can join.
	await phone.request.post("/api/auth/guest", { data: { name: "Cy" } });
	await phone.reload();
	await phone.getByTestId("join-open").click();
	// Joining recreates the header, which closes its controls.
	await expect(phone.getByTestId("join")).toBeVisible();
	await phone.getByTestId("controls").click();
	await expect(phone.getByTestId("mark")).toBeVisible();
	await phone.getByRole("button", { name: "Members", exact: true }).click();
	await phone.getByTestId("leave").click();
	expect(await graveFindings(phone)).toEqual([]);
	await phone.getByTestId("leave-now").click();
	await expect(phone.getByRole("heading", { name: "Rooms", exact: true })).toBeVisible();

	await page.goto("/rooms");
	await page.getByText("Join a room on another server").click();
	await page.getByTestId("room-link").fill(link);
	await page.getByTestId("open-link").click();
	expect(await graveFindings(page)).toEqual([]);
	// Simulate a remote room that was joined with a viewer link.
	await page.routeWebSocket("**/socket/websocket*", (socket) => {
		const server = socket.connectToServer();
		server.onMessage((message) =>
			socket.send(String(message).replaceAll('"led_elsewhere":null', '"led_elsewhere":"read"')),
		);
	});
	await page.reload();
	const room = { description: null, members: { ada: { role: "owner", joined_at: 0 } }, sensor_ids: ["belt"] };
	const leader = { state: "away", ticket_expires_at: 1_800_000_000, room };
	await page.route("**/leader", (route) => route.fulfill({ json: { leader } }));
	await page.getByTestId("join-ticket").click();
	await expect(page.getByTestId("leader-note")).toContainText("You are a viewer in this room");
	await expect(page.getByTestId("bring")).toBeVisible();
	await expect(page.getByTestId("mark")).toBeHidden();
	await expect(page.getByTestId("leader-note")).toContainText("cannot be reached");
	await page.getByText("On the home server: 1 member, 1 sensor").click();
	await expect(page.getByTestId("home-room").getByText("belt")).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);
	leader.state = "expired";
	await expect(page.getByTestId("leader-note")).toContainText("no longer synced");
	await page.getByTestId("room-settings").click();

	// Delete the room while a guest has it open.
	await phone.getByRole("link", { name: /Friday/ }).click();
	await expect(phone.getByTestId("join-open")).toBeVisible();
	await page.getByTestId("delete-room").click();
	await expect(phone.getByText("This room was deleted")).toBeVisible();
	clearInterval(beat);
	await friend.close();
});

test("the lobby shows people and shared content in a panel that is collapsed by default", async ({
	browser,
	page,
	platform,
}) => {
	await signIn(page, "una@example.org", "/lobby");
	const token = (await (
		await page.request.post("/api/me/tokens", { data: { name: "belt" }, headers: { origin: platform.url } })
	).json()) as { token: string };
	await page.request.post(`/api/sensors/unas-belt/data?token=${token.token}`, { data: { heartrate: 61 } });
	await expect(page.getByTestId("tile")).toHaveCount(1);
	await expect(page.getByTestId("person-here")).toHaveCount(0);

	const friend = await browser.newContext({ ...PHONE, baseURL: platform.url });
	const phone = await friend.newPage();
	await phone.request.post("/api/auth/guest", { data: { name: "Bo" }, headers: { origin: platform.url } });
	// The lobby shows only the people who share a room.
	const headers = { origin: platform.url };
	const { room } = await (await page.request.post("/api/rooms", { data: { name: "Duo" }, headers })).json();
	await phone.request.post("/api/rooms/join", { data: { code: room.join_code }, headers });
	await phone.goto("/lobby");

	await phone.getByTestId("together").click();
	await expect(phone.getByTestId("person-here")).toHaveCount(2);
	expect(await graveFindings(phone)).toEqual([]);

	await expect(page.getByTestId("together")).toContainText("2");
	await page.getByTestId("together").click();
	await expect(page.getByTestId("person-here").filter({ hasText: "Bo" })).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);
	await openSurface(page, "Watch");
	await page.getByTestId("media-file").setInputFiles({
		name: "Short silence.wav",
		mimeType: "audio/wav",
		buffer: silence(20),
	});
	await phone.getByRole("button", { name: "Watch" }).click();
	await expect(phone.getByText("Short silence").first()).toBeVisible();
	await page.getByTestId("lens-filter").selectOption("heartrate");
	await expect(page.getByTestId("person-here").first()).toBeVisible();
	await page.getByTestId("together").click();
	await expect(page.getByTestId("person-here")).toHaveCount(0);
	await friend.close();
});
