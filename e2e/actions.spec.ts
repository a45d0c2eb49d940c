import type { Locator, Page } from "@playwright/test";
import type { RoomView } from "@sensocto/protocol";
import { storageKey, viewKey } from "../apps/web/src/features/viewer/saved/browser-views.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { Course } from "./fixtures/course.ts";
import { confirmSignInLink } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { importTable } from "./fixtures/viewer.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

test.use({ viewport: { width: 360, height: 640 } });

const WARMTH = { temperature: { attribute_type: "temperature", sampling_rate: 1, unit: "°C" } };

const button = (scope: Page | Locator, name: string): Locator =>
	scope.getByRole("button", { name, exact: true });

/** Presses a button of the page's header, which a phone collapses. */
async function openControl(page: Page, testId: string): Promise<void> {
	await page.getByTestId(testId).waitFor({ state: "attached" });
	if (!(await page.getByTestId(testId).isVisible())) await page.getByTestId("controls").click();
	await page.getByTestId(testId).click();
}

/** Expects an element with a text, on the screen and not covered. */
async function expectSeen(element: Locator, text: string | RegExp): Promise<void> {
	await expect(element).toContainText(text);
	await expect(element).toBeInViewport({ ratio: 0.99 });
	const isOnTop = (node: Element): boolean => {
		const { bottom, left, width } = node.getBoundingClientRect();
		return node.contains(document.elementFromPoint(left + width / 2, bottom - 6));
	};
	await expect.poll(() => element.evaluate(isOnTop)).toBe(true);
}

test.describe("on a server of its own", () => {
	test.use({ settings: {} });

	test("an alarm reports an invalid value in German, is saved once, and asks before its deletion", async ({
		device,
		page,
		platform,
	}) => {
		(await device({ id: "kiln", name: "Kiln", attributes: WARMTH })).play("temperature", () => 20);
		await page.addInitScript(() => localStorage.setItem("sensocto:language", "de"));
		await page.goto("/sensors/kiln");
		await page.getByTestId("alarm-temperature").click();
		await page.getByTestId("threshold-above").fill("900");
		await page.locator("[name=for_s]").fill("99999");
		await page.getByTestId("threshold-save").click();
		await expectSeen(page.locator("label:has([name=for_s])").getByRole("alert"), "Gib höchstens 86.400 ein.");
		await page.locator("[name=for_s]").fill("5");

		// The browser accepts this URL, and the server does not.
		await page.getByRole("dialog").locator("summary").click();
		await page.locator("[name=webhook]").fill("ftp://127.0.0.1/alarm");
		await page.getByTestId("threshold-save").click();
		await expectSeen(page.locator("label:has([name=webhook])").getByRole("alert"), "nicht erlaubt");
		expect(await graveFindings(page)).toEqual([]);
		await page.locator("[name=webhook]").fill("");
		await page.getByTestId("threshold-below").fill("950");
		await page.getByTestId("threshold-save").click();
		await expectSeen(page.locator("label:has([name=below])").getByRole("alert"), "muss höher sein");
		await page.getByTestId("threshold-below").fill("");
		await page.getByTestId("threshold-save").dblclick();
		await expect(page.getByRole("dialog")).toHaveCount(0);
		expect(await platform.api("/api/me/thresholds")).toMatchObject({ thresholds: [{ above: 900 }] });

		await page.goto("/alarms");
		await button(page, "Löschen").dblclick();
		await expectSeen(page.getByRole("alertdialog").locator("p"), "endgültig gelöscht");
		await expect(page.getByTestId("confirm")).toHaveText("Löschen");
		expect(await graveFindings(page)).toEqual([]);
		await button(page, "Abbrechen").click();
		await expect(button(page, "Löschen")).toBeFocused();
		expect(await platform.api("/api/me/thresholds")).toMatchObject({ thresholds: [{ above: 900 }] });
	});

	test("a repair names its invalid value, applies once, and offers Undo", async ({ page, platform }) => {
		await importTable(platform, "scale", { header: "mass", rows: [1, 2, 3] });
		const { sensor_id } = (await platform.sensors()).find((each) => each.connector_id === "import")!;
		await page.goto(`/sensors/${encodeURIComponent(sensor_id)}`);
		await openControl(page, "sensor-care");
		const repair = page.getByTestId("repair");
		await repair.getByText("Repair samples").click();
		await repair.getByRole("spinbutton").first().fill("99999999");
		await button(repair, "Apply").click();
		await expect(repair.getByRole("alert")).toContainText("between the years 1970 and 9999");
		await repair.getByLabel("Action").selectOption("rescale");
		await expect(repair.getByRole("alert")).toHaveCount(0);
		await button(repair, "Apply").click();
		await expectSeen(repair.getByRole("alert"), "Enter a factor other than 1, or a number to add.");
		await repair.getByLabel("Multiply by").fill("10");
		await button(repair, "Apply").dblclick({ delay: 150 });
		await expectSeen(page.getByTestId("edits").getByRole("button"), "Undo");
		const edits = await platform.api(`/api/sensors/${encodeURIComponent(sensor_id)}/edits`);
		expect(edits).toMatchObject({ edits: [{ kind: "rescale" }] });
	});

	test("a formula names its invalid field, and asks before its deletion", async ({ device, page }) => {
		(await device({ id: "vat", attributes: WARMTH })).play("temperature", () => 20);
		await page.goto("/formulas/new?expression=2*x&input.x=vat/temperature");
		await expect(page.getByTestId("verdict")).toContainText("valid");
		await page.getByLabel("Name").fill("Twice");
		await page.getByLabel("At most one result").fill("-1");
		await button(page, "Save").click();
		await expectSeen(page.locator("label").getByRole("alert"), "Enter 0.001 or more.");
		await page.getByLabel("At most one result").fill("");
		await button(page, "Save").click();
		await page.getByTestId("formula-delete").click();
		await expectSeen(page.getByRole("alertdialog").locator("p"), "its alarms are no longer checked");
	});

	test("a room's settings show their true state after a failure or a cancelled question", async ({
		browser,
		page,
		platform,
	}) => {
		const course = await Course.create(platform);
		const member = await course.join(browser, "Bo");
		await member.send("POST", "sensors/bo-belt/data", { respiration: 1 });
		await member.send("POST", `rooms/${course.room.id}/sensors/bo-belt`);
		await page.goto(`/rooms/${course.room.id}/settings`);
		await page.route(`**/api/rooms/${course.room.id}`, (route) =>
			route.request().method() === "GET" ? route.continue() : route.abort(),
		);
		await page.getByLabel("Waiting room").click();
		await expectSeen(page.getByRole("alert"), "The server is not responding.");
		await expect(page.getByLabel("Waiting room")).not.toBeChecked();

		await page.goto(`/rooms/${course.room.id}?view=signals`);
		await openControl(page, "bring");
		await page.getByRole("checkbox", { name: "bo-belt" }).click();
		await expectSeen(page.getByRole("alertdialog").locator("p"), "loses this sensor's past data");
		await page.keyboard.press("Escape");
		await expect(page.getByRole("checkbox", { name: "bo-belt" })).toBeChecked();
	});

	test("a plan with an inhale of 99 s stays open with its error", async ({ browser, page, platform }) => {
		const course = await Course.create(platform);
		await course.join(browser, "Cy");
		await page.goto(`/people?room=${course.room.id}`);
		await page.getByTestId("set-plan").first().click();
		const dialog = page.getByRole("dialog");
		await dialog.getByRole("switch").uncheck();
		await dialog.getByLabel("Inhale (s)").fill("99");
		await button(dialog, "Save").click();
		await button(dialog, "Save").click();
		await expectSeen(dialog.getByRole("alert"), "Inhale must be from 1 to 20 s.");
		await dialog.getByLabel("Inhale (s)").fill("5");
		await dialog.getByLabel("Inhale (s)").press("Enter");
		await expect(dialog).toHaveCount(0);
	});

	test("the rest of a double click does not reach the next row", async ({ page, platform }) => {
		// Only a view in the browser's storage is deleted without a question.
		const { user } = await platform.api<{ user: { id: string } }>("/api/me");
		const views = JSON.stringify({ [viewKey("First")]: "/compare", [viewKey("Second")]: "/compare" });
		await page.addInitScript(
			([key, value]) => localStorage.setItem(key!, value!),
			[storageKey(user.id), views],
		);
		await page.goto("/?view=live");
		await page
			.getByRole("button", { name: /^Delete (First|Second)/ })
			.first()
			.dblclick({ delay: 100 });
		await expect(page.getByRole("button", { name: /^Delete (First|Second)/ })).toHaveCount(1);
		await button(page, "Undo").click();
		await expect(page.getByRole("button", { name: /^Delete (First|Second)/ })).toHaveCount(2);
	});

	test("a question ends when another row of a table opens", async ({ page, platform }) => {
		for (const name of ["Attic", "Basement"]) await platform.api("/api/rooms", "POST", { name });
		await page.goto("/admin/resources/rooms");
		await page.getByRole("link", { name: "Attic" }).first().click();
		await button(page, "Delete …").click();
		await expectSeen(page.getByRole("alertdialog").locator("h2"), "Delete “Attic”?");
		await page.goBack();
		await page.getByRole("link", { name: "Basement" }).first().click();
		await expect(button(page, "Delete …")).toBeVisible();
		await expect(page.getByRole("alertdialog")).toHaveCount(0);
	});

	test("a scenario asks before it replaces another one", async ({ page }) => {
		for (const _ of ["original", "namesake"]) {
			await page.goto("/simulator?edit=new");
			await page.getByTestId("scenario-name").fill("pantry");
			await page.getByTestId("scenario-save").click();
			await expect(page.getByRole("alertdialog").or(page.getByText("Saved as"))).toBeVisible();
		}
		await expectSeen(page.getByRole("alertdialog").locator("h2"), "Replace “pantry”?");
		await page.getByTestId("confirm").click();
		await expect(page).toHaveURL(/edit=pantry/);
	});

	test("Enter in the search waits for the results of the new query", async ({ device, page }) => {
		for (const id of ["walnut", "quince"]) await device({ id, attributes: WARMTH });
		await page.goto("/rooms");
		await expect(page.getByTestId("room-code")).toBeVisible();
		await page.keyboard.press("Control+k");
		await page.getByTestId("palette-input").fill("walnut");
		await expect(page.getByRole("option").first()).toContainText("walnut");
		const network = Promise.withResolvers<void>();
		await page.route("**/api/search?*", (route) => network.promise.then(() => route.continue()));
		await page.getByTestId("palette-input").fill("quince");
		await page.keyboard.press("Enter");
		network.resolve();
		await expect(page).toHaveURL(/\/sensors\/quince/);
	});

	test("a failed join shows its error above the button", async ({ page, platform }) => {
		const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", { name: "Loft" });
		await page.route("**/api/rooms/join", (route) => route.abort());
		await page.goto(`/R/${room.join_code}`);
		await page.getByTestId("measure-breath").waitFor();
		await page.getByTestId("send").dispatchEvent("click");
		await expectSeen(page.getByRole("alert"), "The server is not responding.");
	});
});

test.describe("with accounts", () => {
	test.use({ settings: WITH_ACCOUNTS });

	test("a wrong access token or password returns to the form, in German", async ({ page }) => {
		await page.addInitScript(() => localStorage.setItem("sensocto:language", "de"));
		await page.goto("/sign-in");
		await page.locator("details:has([data-testid=unlock]) summary").click();
		await page.getByLabel("Zugriffstoken").fill("wrong");
		await page.getByTestId("unlock").click();
		await expectSeen(page.getByRole("alert"), "Dieses Zugriffstoken ist falsch oder abgelaufen.");
		await page.reload();
		await page.getByLabel("E-Mail-Adresse").fill("unknown@example.org");
		await page.getByLabel("Passwort").fill("not the password");
		await page.getByTestId("send").click();
		await expectSeen(page.getByRole("alert"), "E-Mail-Adresse oder Passwort ist falsch.");
	});

	test("a stored token that the server rejects does not block the next sign-in", async ({ page }) => {
		await page.goto("/sign-in");
		await page.evaluate(() => localStorage.setItem("sensocto.access-token", "revoked"));
		await page.goto("/settings");
		await expect(page).toHaveURL(/sign-in/);
		await confirmSignInLink(page, "locked-out@example.org", "/settings");
		await expect(page.getByTestId("sign-out")).toBeVisible();
	});

	test("a waiting room and a transfer of ownership each have a way back", async ({
		browser,
		page,
		platform,
	}) => {
		const owner = await (
			await browser.newContext({ baseURL: platform.url, viewport: page.viewportSize() })
		).newPage();
		await confirmSignInLink(owner, "gatekeeper@example.org", "/rooms");
		await confirmSignInLink(page, "caller@example.org", "/rooms");
		const request = { headers: { origin: platform.url }, data: { name: "Porch", waiting_room: true } };
		const { room } = await (await owner.request.post("/api/rooms", request)).json();
		await page.getByTestId("room-code").fill(room.join_code);
		await page.getByTestId("join").click();
		await page.getByTestId("send").click();
		await expectSeen(page.getByRole("link", { name: "Stop waiting" }), "Stop waiting");
		await page.getByRole("link", { name: "Stop waiting" }).click();
		await expect(page).toHaveURL(/\/rooms$/);

		await owner.goto(`/rooms/${room.id}/settings`);
		await Promise.all([
			owner.waitForResponse(`**/rooms/${room.id}`),
			owner.getByLabel("Waiting room").uncheck(),
		]);
		await page.getByTestId("room-code").fill(room.join_code);
		await page.getByTestId("join").click();
		const role = owner.getByLabel(/^Role of/);
		await role.selectOption("owner");
		await expectSeen(owner.getByRole("alertdialog").locator("p"), "Only the new owner can undo this.");
		await button(owner, "Cancel").click();
		await expect(role).toHaveValue("member");
	});
});
