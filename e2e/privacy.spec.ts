import type { Page } from "@playwright/test";
import { totpCode } from "../apps/server/test/harness/totp-code.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import { tileOf } from "./fixtures/lobby.ts";
import { joinAsGuest, openMoreSignals } from "./fixtures/room.ts";
import { confirmSignInLink } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { openLaneMenu } from "./fixtures/viewer.ts";

test.use({ settings: { AUTH_MODE: "required" } });

async function inspect(page: Page, name: string): Promise<void> {
	expect(await graveFindings(page), name).toEqual([]);
}

test("a guest sees who gets their signals, is asked before that widens, and can stop a recording", async ({
	browser,
	page,
	platform,
}) => {
	const api = async (path: string, data: object) =>
		(await page.request.post(path, { data, headers: { origin: platform.url } })).json();
	await confirmSignInLink(page, "therapist@example.org", "/");
	const { room } = await api("/api/rooms", { name: "Practice" });
	await page.goto(`/rooms/${room.id}/settings`);
	await page.getByLabel("Who sees live signals").selectOption("hosts");
	await page.getByLabel("When guests' signals are stored").selectOption("recordings");
	await expect(page.getByLabel("Who sees past data")).toBeDisabled();
	await inspect(page, "room-settings");

	const phone = await browser.newContext({ baseURL: platform.url, viewport: { width: 390, height: 844 } });
	await emulatePhone(phone);
	const guest = await phone.newPage();
	await joinAsGuest(guest, `/R/${room.join_code}`, "Bo");
	await openMoreSignals(guest);
	await expect(guest.getByTestId("consent")).toHaveText(
		/^Only the room's hosts .* only while a recording runs/,
	);
	const breath = guest.getByTestId("source-breath");
	await breath.getByRole("button").first().click();
	await breath.getByRole("button", { name: "Share", exact: true }).click();
	const sensor = (await guest.getByTestId("sharing").getByRole("link").getAttribute("href"))!
		.split("/")
		.at(-1)!;
	await expect
		.poll(async () => (await (await page.request.get(`/api/rooms/${room.id}`)).json()).room.sensor_count)
		.toBe(1);

	await page.getByLabel("Who sees live signals").selectOption("everyone");
	await expect(guest.getByTestId("consent-request")).toContainText("All people in this room");
	await inspect(guest, "consent");
	await guest.getByRole("button", { name: "Allow" }).click();
	await expect(guest.getByTestId("consent-request")).toBeHidden();

	await page.goto(`/rooms/${room.id}`);
	await expect(tileOf(page, sensor).first()).toHaveAttribute("data-state", "live");
	for (const audience of ["hosts", "room"]) {
		await page.getByTestId("mark").click();
		await page.getByTestId("mark-text").fill(`For the ${audience}`);
		await page.getByTestId("mark-audience").selectOption(audience);
		if (audience === "hosts") await inspect(page, "note");
		await page.getByTestId("mark-save").click();
	}
	await expect(page.getByTestId("marked")).toHaveText([/For the room/, /For the hosts.*Hosts only/s]);
	await expect
		.poll(
			async () => (await (await guest.request.get(`/api/rooms/${room.id}/annotations`)).json()).annotations,
		)
		.toMatchObject([{ data: { text: "For the room" } }]);

	await api("/api/recordings", { name: "Session", sensors: [sensor] });
	await expect(guest.getByTestId("being-recorded")).toBeVisible();
	await inspect(guest, "recorded");
	await expect.poll(async () => (await page.request.get(`/api/export?sensors=${sensor}`)).status()).toBe(200);
	await guest.getByRole("button", { name: "Pause sharing" }).click();
	await expect(tileOf(page, sensor)).toHaveCount(0);
	await expect(guest.getByTestId("being-recorded")).toBeHidden();

	await guest.goto("/my-data");
	await expect(guest.getByTestId("reads")).toContainText("Exported by therapist");
	await phone.close();
});

test("a pause keeps the earlier times for the room, and a withdrawal removes them after a confirmation", async ({
	browser,
	page,
	platform,
}) => {
	const headers = { origin: platform.url };
	await confirmSignInLink(page, "coach@example.org", "/");
	const { room } = await (
		await page.request.post("/api/rooms", { data: { name: "Tuesday group" }, headers })
	).json();
	const phone = await browser.newContext({ baseURL: platform.url, viewport: { width: 390, height: 844 } });
	const guest = await phone.newPage();
	await joinAsGuest(guest, `/R/${room.join_code}`, "Bo");
	const cookie = (await phone.cookies()).find(({ name }) => name === "sensocto_guest")!;
	const token = `guest:${cookie.value.replace(".", ":")}`;
	const send = async (heartrate: number) =>
		expect(
			await guest.request.post("/api/sensors/strap/data", {
				data: { heartrate },
				headers: { authorization: `Bearer ${token}` },
			}),
		).toBeOK();
	const exported = async () =>
		[
			...(await (await page.request.get("/api/export?sensors=strap")).text()).matchAll(/^20.*,(\d+)\r?$/gm),
		].map(([, value]) => Number(value));
	await send(60);
	await guest.request.post(`/api/rooms/${room.id}/sensors/strap`, { headers });
	await send(61);

	await guest.goto("/my-data");
	const shared = guest.getByTestId("shared-room");
	await shared.getByRole("button", { name: "Pause sharing" }).click();
	await expect(shared).toContainText(/Sharing is paused.*History is shared from .* to /s);
	await send(62);
	expect(await exported()).toEqual([61]);
	await inspect(guest, "paused");

	await guest.goto(`/rooms/${room.id}`);
	await expect(guest.getByTestId("sharing-paused")).toContainText("strap");
	await inspect(guest, "paused-in-room");
	await guest.getByRole("button", { name: "Resume sharing" }).click();
	await expect(guest.getByTestId("sharing-paused")).toBeHidden();
	await send(63);
	expect(await exported()).toEqual([61, 63]);

	await page.request.delete(`/api/rooms/${room.id}`, { headers });
	await guest.getByRole("button", { name: "Withdraw my data" }).click();
	await inspect(guest, "deleted-room");
	await guest.goto("/my-data");
	await expect(shared).toContainText("This room was deleted");
	await shared.getByRole("button", { name: "Withdraw my data" }).click();
	await expect(guest.getByRole("alertdialog")).toContainText("earlier reports");
	await inspect(guest, "withdraw");
	await guest.getByRole("button", { name: "Withdraw", exact: true }).click();
	await expect(shared).toHaveCount(0);
	await expect(await page.request.post(`/api/rooms/${room.id}/restore`, { headers })).toBeOK();
	expect(await exported()).toEqual([]);
	await phone.close();
});

test("a user sets up two-factor authentication and an alarm for an on/off signal", async ({
	browser,
	page,
	platform,
}) => {
	await confirmSignInLink(page, "maker@example.org", "/");
	await page.goto("/settings");
	await page.getByTestId("toggle-totp").click();
	const key = await page.getByTestId("totp-key").innerText();
	await inspect(page, "totp");
	await page.getByLabel("Six-digit code").fill(totpCode(key));
	await page.getByRole("button", { name: "Verify" }).click();
	await expect(page.getByTestId("toggle-totp")).toHaveText("Turn off");
	const recovery = await browser.newContext({ baseURL: platform.url });
	const other = await recovery.newPage();
	await confirmSignInLink(other, "maker@example.org", "/");
	await other.getByTestId("second-factor").fill(totpCode(key, 1));
	await other.getByTestId("send").click();
	await expect(other.getByTestId("person")).toBeVisible();
	await recovery.close();

	const made = await page.request.post("/api/me/tokens", {
		data: { name: "Door" },
		headers: { origin: platform.url },
	});
	const { token } = await made.json();
	const send = (open: string) =>
		page.request.post(`/api/sensors/door/data?token=${token}`, { data: { open } });
	await expect(await send("OFF")).toBeOK();
	await page.goto("/sensors/door");
	await (await openLaneMenu(page, "open")).getByTestId("lane-alarm").click();
	await inspect(page, "alarm");
	await page.getByTestId("threshold-save").click();
	await expect(page.getByTestId("threshold-save")).toBeHidden();
	await send("ON");
	await expect(page.getByTestId("alarm")).toContainText("Turned on");
});

test("a guest is asked again if the audience widens before the tap, and sees an admin's access", async ({
	browser,
	page,
	platform,
}) => {
	const headers = { origin: platform.url };
	await page.goto(await platform.printed(/(\/first-admin\/\S+)/));
	await page.getByLabel("Name").fill("Boss");
	await page.getByLabel("Email address").fill("founder@example.org");
	await page.getByLabel(/Password/).fill("correct horse");
	await page.getByTestId("send").click();
	await expect(page.getByTestId("person")).toHaveText("Boss");
	const created = await page.request.post("/api/rooms", {
		data: { name: "Friday", live_audience: "hosts" },
		headers,
	});
	const { room } = await created.json();
	const phone = await browser.newContext({ baseURL: platform.url, viewport: { width: 390, height: 844 } });
	await emulatePhone(phone);
	const guest = await phone.newPage();
	await guest.goto(`/R/${room.join_code}`);
	await guest.getByTestId("guest-name").fill("Bo");
	await guest.getByTestId("measure-breath").check();
	await expect(guest.getByTestId("consent")).toContainText("Only the room's hosts");
	await page.request.patch(`/api/rooms/${room.id}`, { data: { live_audience: "everyone" }, headers });
	await guest.getByTestId("send").click();
	await expect(guest.getByTestId("consent-request")).toContainText("All people in this room");
	await inspect(guest, "asked-again");
	await guest.getByRole("button", { name: "Allow" }).click();
	await expect(guest.getByTestId("consent-request")).toBeHidden();

	await guest.request.put(`/api/rooms/${room.id}/practice`, { headers });
	await guest.getByRole("button", { name: "My signals" }).click();
	await expect(guest.getByRole("dialog").getByTestId("admin-access")).toBeVisible();
	await inspect(guest, "pause-control");
	await guest.getByRole("button", { name: "Pause sharing" }).click();
	const myData = async () => (await guest.request.get("/api/me/data")).json();
	await expect.poll(myData).toMatchObject({ sensors: [{ rooms: [{ paused: true }] }] });
	const [{ sensor_id }] = (await myData()).sensors;

	await page.goto(`/sensors/${encodeURIComponent(sensor_id)}`);
	// The page has the earlier times if a sample arrived before the pause.
	const limited = page.getByText(/Sensor not found|Sharing stopped at/);
	await expect(limited).toBeVisible();
	await inspect(page, "admin-finds-stopped-sensor");
	expect(JSON.stringify(await myData())).not.toContain("as_admin");
	await page.getByRole("button", { name: "Open with admin access" }).click();
	await expect(page.getByTestId("export")).toBeVisible();
	await expect(page.getByTestId("admin-access-bar")).toContainText("You are using admin access");
	await inspect(page, "admin-opens-sensor");
	await expect.poll(async () => JSON.stringify(await myData())).toContain("as_admin");
	await page.getByRole("button", { name: "End admin access" }).click();
	await expect(limited).toBeVisible();
	await page.goto("/dev/mailbox");
	await expect(page.getByText(/^No emails yet$|^to \S+@/).first()).toBeVisible();
	await guest.goto("/dev/mailbox");
	await expect(guest.getByText("Only the server's admins can open the mailbox")).toBeVisible();
	await guest.goto("/my-data");
	await expect(guest.getByTestId("reads")).toContainText("With admin access");
	await inspect(guest, "admin-access");

	await guest.goto("/");
	await expect(guest.getByTestId("practice-paused")).toBeVisible();
	await inspect(guest, "practice-paused");
	await guest.getByRole("button", { name: "Share all my practice" }).click();
	await expect(guest.getByTestId("practice-paused")).toBeHidden();
	await phone.close();
});

test.describe("on a new server", () => {
	test.use({ settings: { AUTH_MODE: "required", SIMULATOR_ENABLED: "false" } });

	test("a replay keeps a pause, and neither it nor an admin's other pages give access unasked", async ({
		browser,
		page,
		platform,
	}) => {
		const headers = { origin: platform.url };
		await page.goto(await platform.printed(/(\/first-admin\/\S+)/));
		await page.getByLabel("Name").fill("Boss");
		await page.getByLabel("Email address").fill("founder@example.org");
		await page.getByLabel(/Password/).fill("correct horse");
		await page.getByTestId("send").click();
		await expect(page.getByTestId("person")).toHaveText("Boss");
		// Home may show the sensor's tile, which does read its history.
		await page.goto("/settings");
		const createRoom = async (name: string) =>
			(await (await page.request.post("/api/rooms", { data: { name }, headers })).json()).room;
		const [paused, other] = [await createRoom("Paused"), await createRoom("Other")];
		const member = await (await browser.newContext({ baseURL: platform.url })).newPage();
		await confirmSignInLink(member, "member@example.org", "/");
		const send = async (method: string, path: string, data: object = {}) =>
			expect(await member.request.fetch(`/api/${path}`, { method, data, headers })).toBeOK();
		const myData = async () => (await member.request.get("/api/me/data")).json();
		for (const { join_code } of [paused, other]) await send("POST", "rooms/join", { code: join_code });
		const from = new Date().toISOString();
		const { token } = await (
			await member.request.post("/api/me/tokens", { data: { name: "Strap" }, headers })
		).json();
		await send("POST", `sensors/strap/data?token=${token}`, { heartrate: 60 });
		await send("POST", `rooms/${paused.id}/sensors/strap`);
		await send("POST", `sensors/strap/data?token=${token}`, { heartrate: 61 });
		for (const path of ["/?view=next", "/rooms", "/people", "/sessions", "/settings", "/admin/dashboard"]) {
			await page.goto(path);
			await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
		}
		const to = new Date().toISOString();
		await send("POST", "recordings", { name: "Walk", sensors: ["strap"], from, to });
		await send("PATCH", `sensors/strap/rooms/${paused.id}`, { paused: true });

		await member.goto("/recordings");
		await member.getByTestId("play-live").click();
		await member.getByTestId("play-live-room").selectOption("Other");
		await expect(member.getByLabel("Also add the original sensors")).not.toBeChecked();
		await member.getByTestId("play-live-room").selectOption("Paused");
		await expect(member.getByRole("dialog")).toContainText("stays paused");
		await member.getByTestId("play-live-start").click();
		await expect(member.getByRole("dialog")).toBeHidden();
		const { reads, sensors } = await myData();
		expect(sensors.find(({ sensor_id }) => sensor_id === "strap").rooms).toMatchObject([{ paused: true }]);
		expect(reads).toEqual([]);

		const file = {
			name: "night.csv",
			mimeType: "text/csv",
			buffer: Buffer.from("time,heartrate\n2025-03-01T00:00:00Z,55\n2025-03-01T00:10:00Z,56\n"),
		};
		await expect(
			await member.request.post("/api/imports", { multipart: { sensor: "night", file }, headers }),
		).toBeOK();
		const roomsOfImport = async () =>
			(await myData()).sensors.find(({ sensor_id }) => sensor_id === "night")?.rooms;
		await expect.poll(roomsOfImport).toEqual([]);
		await member.goto("/sensors/night");
		for (const isChosen of [false, true]) {
			await member.getByTestId("play-live").click();
			await member.getByTestId("play-live-room").selectOption("Other");
			const choice = member.getByLabel("Also add the original sensors");
			await expect(choice).not.toBeChecked();
			if (isChosen) await choice.check();
			await member.getByTestId("play-live-start").click();
			await expect(member.getByRole("dialog")).toBeHidden();
			expect(await roomsOfImport()).toMatchObject(isChosen ? [{ room_id: other.id }] : []);
		}
	});
});
