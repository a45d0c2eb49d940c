import { graveFindings } from "./fixtures/axe-violations.ts";
import { followMail, signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { AUTH_MODE: "required" } });

test("a user registers, confirms their email, returns to the original page and signs out", async ({
	page,
}) => {
	await page.goto("/lobby/ecg");
	await expect(page.getByRole("heading", { name: "Sign in" })).toBeVisible();
	await expect(page).toHaveURL(/return=%2Flobby%2Fecg/);
	expect(await graveFindings(page)).toEqual([]);
	await page.getByRole("link", { name: "Register" }).click();
	await page.getByLabel("Name").fill("Ann");
	await page.getByLabel("Email address").fill("ann@example.org");
	await page.getByLabel(/Password/).fill("correct horse");
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("send").click();
	await expect(page.getByRole("status")).toContainText("ann@example.org");

	await followMail(page, "Confirm your email address");
	await page.getByTestId("send").click();
	await expect(page).toHaveURL(/\/lobby\/ecg$/);
	await expect(page.getByTestId("person")).toHaveText("Ann");

	// Admin pages are hidden from other users.
	await expect(page.getByTestId("nav-sensors")).toBeVisible();
	await page.keyboard.press("Control+k");
	await page.getByRole("combobox").fill("s");
	await expect(page.getByRole("option", { name: /^Settings/ })).toBeVisible();
	await expect(page.getByRole("option", { name: /Operations|Simulator|Tables/ })).toHaveCount(0);
	await page.keyboard.press("Escape");

	await page.getByTestId("person").click();
	await expect(page.getByRole("navigation", { name: "Pages" }).getByRole("link")).toHaveText([
		"Settings",
		"My data",
		"Help",
	]);
	await expect(page.getByText("this device")).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByLabel("Token name").fill("ESP32");
	await expect(page.getByLabel("Days")).toHaveValue("");
	await page.getByLabel("Days").fill("30");
	await page.getByTestId("make-token").click();
	await expect(page.getByTestId("made-token")).toHaveText(/^sns_/);
	await page.getByRole("button", { name: "Remove expiry" }).click();
	await expect(page.getByText("Never expires")).toBeVisible();
	await page.getByTestId("phone-code").click();
	await expect(page.getByRole("img", { name: /phone/ })).toBeVisible();
	const elsewhere = await page.context().newPage();
	await elsewhere.goto("/sensors");
	await expect(elsewhere.getByText("Connected")).toBeVisible();
	// The sign-in form can appear before the page reloads.
	await Promise.all([page.waitForEvent("load"), page.getByTestId("sign-out").click()]);
	await expect(page).toHaveURL(/\/sign-in/);
	await expect(elsewhere).toHaveURL(/\/sign-in\?return=%2Fsensors/);
	await page.goto("/sensors");
	await expect(page.getByRole("heading", { name: "Sign in" })).toBeVisible();
});

test("a user signs in with an email link", async ({ page }) => {
	await page.goto("/sign-in?return=/sensors");
	await page.getByLabel("Email address").fill("max@example.org");
	await page.getByTestId("send").click();
	await expect(page.getByRole("status")).toContainText("works once");
	await followMail(page, "Sign in");
	await page.getByTestId("send").click();
	await expect(page).toHaveURL(/\/sensors$/);
	await expect(page.getByTestId("person")).toBeVisible();
});

test("a guest joins with only a name", async ({ page }) => {
	await page.setViewportSize({ width: 390, height: 844 });
	await page.goto("/sign-in");
	await page.getByText("Join as a guest").click();
	await page.getByLabel("Your name").fill("Bo");
	await page.getByTestId("guest").click();
	await expect(page.getByRole("heading", { name: "Home" })).toBeVisible();
	await page.getByTestId("bar-settings").click();
	await expect(page.getByText("You are signed in as Bo")).toBeVisible();
});

test("a sensor is transferred to another user", async ({ browser, page }) => {
	await signIn(page, "kim@example.org");
	await page.getByLabel("Token name").fill("belt");
	await page.getByTestId("make-token").click();
	const token = await page.getByTestId("made-token").textContent();
	const sent = await page.request.post(`/api/sensors/belt/data?token=${token}`, { data: { heartrate: 61 } });
	expect(sent.status()).toBe(200);
	await page.goto("/sensors/belt");
	await page.getByTestId("sensor-care").click();
	await expect(page.getByLabel("Who can see it")).toHaveValue("room");
	await page.getByText("Transfer ownership").click();
	await page.getByLabel("New owner's email address").fill("lee@example.org");
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("offer").click();
	await expect(page.getByRole("status").filter({ hasText: "lee@example.org" })).toBeVisible();

	const other = await (await browser.newContext()).newPage();
	await signIn(other, "lee@example.org");
	await expect(other.getByText("Sensors offered to you")).toBeVisible();
	expect(await graveFindings(other)).toEqual([]);
	await other.getByTestId("take").click();
	await expect(other.getByText("Sensors offered to you")).toHaveCount(0);
	await other.goto("/sensors");
	await expect(other.getByTestId("sensor-row")).toHaveText("belt");
	await page.goto("/sensors");
	await expect(page.getByTestId("sensor-row")).toHaveCount(0);
	await other.context().close();
});

test("the link that the server prints creates the admin account", async ({ page, platform }) => {
	await page.goto(await platform.printed(/(\/first-admin\/\S+)/));
	await page.getByLabel("Name").fill("Boss");
	await page.getByLabel("Email address").fill("boss@example.org");
	await page.getByLabel(/Password/).fill("correct horse");
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("send").click();
	await expect(page.getByTestId("person")).toHaveText("Boss");
	await page.goto("/admin/resources/users");
	await expect(page.getByText("boss@example.org")).toBeVisible();
});

test("the mobile sign-in link contains the user's name and a valid token", async ({ page, platform }) => {
	await page.setViewportSize({ width: 390, height: 844 });
	await page.goto("/sign-in?return=/mobile/link");
	await page.getByText("Join as a guest").click();
	await page.getByLabel("Your name").fill("Bo");
	await page.getByTestId("guest").click();
	await expect(page.getByRole("img", { name: /phone/ })).toBeVisible();
	const link = await page.getByRole("link", { name: /Open the app/ }).getAttribute("href");
	const { searchParams } = new URL(link!);
	const token = searchParams.get("token");
	const { user } = await platform.api<{ user: { display_name: string } }>("/api/auth/exchange", "POST", {
		token,
	});
	expect([user.display_name, searchParams.get("user")]).toEqual(["Bo", "Bo"]);
	expect(await graveFindings(page)).toEqual([]);
});

test("the manual needs no account", async ({ page }) => {
	await page.goto("/sign-in");
	await page.getByRole("link", { name: "Help" }).click();
	await page.getByRole("link", { name: "Troubleshooting" }).click();
	await expect(page.getByRole("heading", { name: "Troubleshooting", level: 1 })).toBeVisible();
});
