import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({
	settings: {
		NODE_ENV: "production",
		HOST: "127.0.0.1",
		AUTH_MODE: "required",
		SECRET_KEY_BASE: "x".repeat(32),
	},
});

test("an admin invites a user to a production server that has no mail server", async ({
	browser,
	page,
	platform,
}) => {
	await page.goto(await platform.printed(/(\/first-admin\/\S+)/));
	await page.getByLabel("Name").fill("Boss");
	await page.getByLabel("Email address").fill("boss@example.org");
	await page.getByLabel(/Password/).fill("correct horse");
	await page.getByTestId("send").click();
	await page.getByTestId("person").click();
	const card = page.getByRole("region", { name: "Invitations" });
	for (const email of ["typo@example.org", "ivy@example.org"]) {
		await card.getByLabel("Email address").fill(email);
		await card.getByRole("button", { name: "Create link" }).click();
		await expect(card.getByRole("listitem").first()).toContainText(email);
	}
	await card.getByRole("button", { name: "Revoke" }).last().click();
	await page.getByTestId("confirm").click();
	await expect(card.getByRole("listitem")).toHaveText([/ivy@example.org/]);
	expect(await graveFindings(page)).toEqual([]);
	const { pathname, search } = new URL(await page.getByTestId("invitation-link").innerText());

	const phone = await browser.newContext({ baseURL: platform.url, viewport: { width: 390, height: 844 } });
	const invited = await phone.newPage();
	await invited.goto("/sign-in");
	await expect(invited.getByText("ask an admin for an invitation link")).toBeVisible();
	await invited.goto(pathname + search);
	await expect(invited.getByLabel("Email address")).toHaveValue("ivy@example.org");
	await invited.getByLabel("Name").fill("Ivy");
	await invited.getByLabel(/Password/).fill("battery staple");
	expect(await graveFindings(invited)).toEqual([]);
	await invited.getByRole("button", { name: "Create account" }).click();
	await expect(invited).toHaveURL("/");
	await invited.goto("/settings");
	await expect(invited.getByText("ivy@example.org").first()).toBeVisible();
	await expect(invited.getByRole("region", { name: "Invitations" })).toHaveCount(0);
	await phone.close();
});
