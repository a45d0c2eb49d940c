import type { Page } from "@playwright/test";
import { totpCode } from "../apps/server/test/harness/totp-code.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { emulatePhone } from "./fixtures/emulated-phone.ts";
import { suppliedSettings } from "./fixtures/supplied-settings.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: suppliedSettings() });

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const link = (page: Page, name: string) => page.getByRole("link", { name, exact: true });

async function inspect(page: Page, name: string): Promise<void> {
	expect(await graveFindings(page), name).toEqual([]);
}

/** Shares the pulse in a meeting, practises with it afterwards, and returns the path of the report. */
async function attendAndPractise(phone: Page, roomCode: string): Promise<string> {
	const sensorAdded = () => phone.waitForResponse(/\/api\/rooms\/[^/]+\/sensors\//);
	await phone.goto(`/R/${roomCode}`);
	await phone.getByTestId("measure-pulse").check();
	await Promise.all([sensorAdded(), phone.getByTestId("send").click()]);
	await expect(phone.getByTestId("own-pulse")).toContainText(/7\d/);
	await phone.getByTestId("leave-meeting").click();
	await phone.goto("/?view=next");
	const streamed = sensorAdded();
	await phone.getByTestId("start-practice").click();
	expect((await streamed).status()).toBe(200);
	await expect(phone.getByTestId("pacer-stage")).toHaveText(/Breathe out/);
	await phone.getByTestId("leave-meeting").click();
	await expect(phone).toHaveURL(/\/reports\//);
	return new URL(phone.url()).pathname;
}

test("a guest follows the guide to a new phone, with a code and then with the link of a host who is no admin", async ({
	browser,
	page: host,
	platform,
}) => {
	test.slow();
	const newPhone = async (): Promise<Page> => {
		const context = await browser.newContext({
			baseURL: platform.url,
			viewport: { width: 360, height: 740 },
			permissions: ["clipboard-read", "clipboard-write"],
		});
		await emulatePhone(context);
		return context.newPage();
	};
	const send = async (page: Page, method: string, path: string, data: object = {}) => {
		const options = { method, data, headers: { origin: platform.url }, failOnStatusCode: true };
		return (await page.request.fetch(`/api/${path}`, options)).json();
	};

	const { room } = await test.step("an admin invites the host, who creates a room", async () => {
		const [admin, password] = [await newPhone(), "correct horse"];
		const token = await platform.printed(/\/first-admin\/(\S+)/);
		await send(admin, "POST", "auth/first-admin", {
			token,
			account: { name: "Admin", email: "admin@example.org", password },
		});
		const { totpURI } = await send(admin, "POST", "auth/two-factor/enable", { password });
		await send(admin, "POST", "auth/two-factor/verify-totp", {
			code: totpCode(new URL(totpURI).searchParams.get("secret")!),
		});
		const { url } = await send(admin, "POST", "admin/invitations", { email: "host@example.org" });
		await send(host, "POST", "auth/accept-invitation", {
			token: new URL(url).pathname.split("/").at(-1),
			name: "Ida",
			password,
		});
		return send(host, "POST", "rooms", { name: "Tuesday group" });
	});

	const old = await newPhone();
	await old.goto(`/R/${room.join_code}`);
	await old.getByTestId("guest-name").fill("Ada");
	await old.getByLabel("Remember me on this device").check();
	await button(old, "Join").click();
	await expect(old).toHaveURL(`/rooms/${room.id}`);
	await send(old, "PUT", `rooms/${room.id}/practice`);

	const phone = await newPhone();
	await test.step("the link signs the new phone in, also after a scanner has opened it", async () => {
		await old.goto("/");
		await link(old, "Settings").click();
		await button(old, "Show code").click();
		await button(old, "Copy link").click();
		await inspect(old, "code");
		const url = await old.evaluate(() => navigator.clipboard.readText());
		const scanner = await newPhone();
		await scanner.goto(url);
		await expect(button(scanner, "Continue")).toBeVisible();
		await phone.goto(url);
		await button(phone, "Continue").click();
		await expect(phone.getByRole("main")).toContainText("Tuesday group");
		await expect(old.getByText("Your other device is signed in.")).toBeVisible();
		await button(scanner, "Continue").click();
		await expect(scanner.getByRole("alert")).toContainText("already used");
		await inspect(scanner, "used");
		await scanner.context().close();
	});

	await test.step("a reminder in another browser takes a typed code, and Settings sign that browser out", async () => {
		const other = await newPhone();
		await other.goto("/?view=next#practise");
		await expect(other.getByTestId("other-browser")).toBeVisible();
		await inspect(other, "reminder");
		await old.goto("/settings");
		await button(old, "Show code").click();
		await other
			.getByLabel("Code from your other device")
			.fill(await old.getByTestId("sign-in-code").innerText());
		await button(other, "Continue").click();
		await expect(other.getByTestId("start-practice")).toBeVisible();
		const devices = old.getByRole("region", { name: "Where you are signed in" }).getByRole("listitem");
		await expect(devices).toHaveCount(3);
		await devices.last().getByRole("button", { name: "Sign out" }).click();
		await expect(other.getByTestId("other-browser")).toBeVisible();
		await inspect(old, "devices");
		await other.context().close();
	});

	const earlier = await test.step("the new phone practises after the old one has signed out", async () => {
		await button(old, "Sign out").first().click();
		await button(old, "Sign out on this device").click();
		await expect(link(old, "Use a code from another device")).toBeVisible();
		await old.context().close();
		return attendAndPractise(phone, room.join_code);
	});
	await phone.context().close();

	await test.step("after that phone is lost, the host's link can practise until sharing is paused", async () => {
		await host.goto(`/rooms/${room.id}/settings`);
		await button(host, "New phone for Ada").click();
		await button(host, "Create link").click();
		const spare = await newPhone();
		const refused: string[] = [];
		spare.on("response", (response) => void (response.status() === 403 && refused.push(response.url())));
		await spare.goto(await host.getByTestId("device-link-url").innerText());
		await button(spare, "Continue").click();
		await expect(spare).toHaveURL(`/rooms/${room.id}`);
		await spare.goto("/");
		await expect(spare.getByTestId("restricted")).toContainText("Your hosts see your practice");
		await inspect(spare, "home");
		for (const report of [earlier, await attendAndPractise(spare, room.join_code)])
			for (const reader of [host, spare]) await expect(await reader.request.get(`/api${report}`)).toBeOK();
		await spare.goto("/progress", { waitUntil: "networkidle" });
		await inspect(spare, "progress");
		await send(spare, "PATCH", `me/rooms/${room.id}/sensors`, { paused: true });
		await spare.goto("/");
		await expect(spare.getByTestId("restricted")).toContainText("You cannot practise here");
		await expect(spare.getByTestId("start-practice")).toBeHidden();
		await inspect(spare, "paused");
		expect(refused).toEqual([]);
	});
});
