import { graveFindings } from "./fixtures/axe-violations.ts";
import { signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { AUTH_MODE: "required" } });

test("a remembered guest returns with one tap, moves to a new phone, and adds an address with full access", async ({
	browser,
	page,
	platform,
}) => {
	test.slow();
	const viewport = { width: 390, height: 844 };
	const newPhone = async () => (await browser.newContext({ baseURL: platform.url, viewport })).newPage();
	await signIn(page, "una@example.org", "/rooms");
	const made = await page.request.post("/api/rooms", {
		data: { name: "Weekly" },
		headers: { origin: platform.url },
	});
	const { room } = (await made.json()) as { room: { id: string; join_code: string } };

	const old = await newPhone();
	await old.goto(`/R/${room.join_code}`);
	await old.getByTestId("guest-name").fill("Bo");
	await old.getByLabel("Remember me on this device").check();
	await old.getByRole("button", { name: "Join" }).click();
	await expect(old).toHaveURL(`/rooms/${room.id}`);
	await old.goto(`/R/${room.join_code}`);
	await expect(old.getByText("Welcome back, Bo.")).toBeVisible();

	await page.goto(`/rooms/${room.id}/settings`);
	await page.getByRole("button", { name: "New phone for Bo" }).click();
	await page.getByRole("button", { name: "Create link" }).click();
	const phone = await newPhone();
	const rejected: string[] = [];
	phone.on("response", (response) => void (response.status() === 403 && rejected.push(response.url())));
	await phone.goto(await page.getByTestId("device-link-url").innerText());
	await phone.getByRole("button", { name: "Continue" }).click();
	await expect(phone).toHaveURL(`/rooms/${room.id}`);
	await old.reload();
	await expect(old.getByTestId("signed-out-by-link")).toContainText("a link from una");
	await old.context().close();

	// The pages that a participant needs call only routes that are open to a restricted sign-in.
	for (const path of [`/rooms/${room.id}`, "/rooms", "/lobby", "/sense", "/my-data"]) {
		await phone.goto(path);
		await phone.waitForLoadState("networkidle");
	}
	expect(rejected).toEqual([]);
	await phone.goto("/settings");
	await expect(phone.getByTestId("device-links")).toContainText("The link from una was used");
	await expect(phone.getByTestId("restricted")).toContainText("ask a server admin");
	await expect(phone.getByRole("link", { name: "Add an email address" })).toBeHidden();

	const token = await platform.printed(/\/first-admin\/(\S+)/);
	await page.request.post("/api/auth/first-admin", { data: { token }, headers: { origin: platform.url } });
	await page.reload();
	await page.getByRole("button", { name: "New phone for Bo" }).click();
	await page.getByLabel("Give full access").check();
	await page.getByRole("button", { name: "Create link" }).click();
	await phone.goto(await page.getByTestId("device-link-url").innerText());
	await phone.getByRole("button", { name: "Continue" }).click();
	await expect(phone).toHaveURL(`/rooms/${room.id}`);
	await phone.goto("/settings");
	await phone.getByRole("button", { name: "Sign out" }).click();
	await expect(phone.getByRole("alert")).toContainText("you cannot sign in again");
	expect(await graveFindings(phone)).toEqual([]);
	await phone.setViewportSize(page.viewportSize()!);
	await signIn(phone, "bo-returns@example.org", "/settings");
	await phone.getByRole("button", { name: "Move to this account" }).click();
	await expect(phone.getByRole("link", { name: /Weekly/ })).toBeVisible();
	await phone.context().close();
});
