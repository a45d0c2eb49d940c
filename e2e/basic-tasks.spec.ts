import type { Page } from "@playwright/test";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { lobby, tileOf } from "./fixtures/lobby.ts";
import { joinAsGuest, openSurface } from "./fixtures/room.ts";
import { signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { WITH_ACCOUNTS } from "./fixtures/worker-servers.ts";

const HEART = { heartrate: { attribute_type: "heartrate", sampling_rate: 5 } };

async function search(page: Page, text: string, title: string): Promise<void> {
	await page.getByTestId("palette").first().click();
	await page.getByTestId("palette-input").fill(text);
	await page.getByRole("option", { name: title }).click();
}

test("the search leads to the manual's section for a task", async ({ page }) => {
	await page.goto("/rooms");
	const tasks = [
		["delete sensor", "Delete a sensor", "Deleting and restoring"],
		["rename", "Rename a sensor", "Renaming"],
		["export trigger", "Export the shown lanes", "Exporting"],
		["3d scene", "Follow the room", "The stage"],
	] as const;
	for (const [text, title, heading] of tasks) {
		await search(page, text, title);
		await expect(page.getByRole("heading", { name: heading, exact: true })).toBeInViewport();
	}
	await page.getByTestId("palette").first().click();
	await page.getByTestId("palette-input").fill("STARTTLS");
	await page.getByRole("link", { name: "Search the manual" }).click();
	await expect(page.getByTestId("help-matches")).toContainText("STARTTLS");
});

test("a sensor is deleted under that name, and restored", async ({ page, platform }) => {
	await platform.api("/api/sensors/old-probe/data", "POST", { level: 4 });
	await page.goto("/sensors/old-probe");
	await page.getByTestId("sensor-care").click();
	await page.getByRole("button", { name: "Delete sensor" }).click();
	await expect(page.getByRole("alertdialog")).toContainText("Delete “old-probe”?");
	await page.getByTestId("confirm").click();
	await page.getByTestId("restore").click();
	await expect(page.getByTestId("attribute-level")).toContainText("4");
});

test("Record suggests the page's online sensors, and takes those that are ticked", async ({
	device,
	page,
	platform,
}) => {
	for (const id of ["lab-amplifier", "lab-unplugged", "cue-markers"]) {
		const sensor = await device({ id, name: id, attributes: HEART });
		sensor.play("heartrate", () => 60);
		await expect
			.poll(async () => (await page.request.get(`/api/export?sensors=${id}&empty=reject`)).ok())
			.toBe(true);
		if (id === "lab-unplugged") await sensor.drop();
	}
	await page.goto(lobby("lab-"));
	await expect(
		page
			.getByText("1 of 2 sensors live")
			.or(tileOf(page, "lab-unplugged").and(page.locator("[data-state=unavailable]")))
			.first(),
	).toBeVisible();
	await page.getByTestId("record").click();
	await expect(page.getByRole("checkbox", { name: "lab-amplifier" })).toBeChecked();
	await expect(page.getByRole("checkbox", { name: "lab-unplugged" })).not.toBeChecked();
	await page.getByRole("checkbox", { name: "cue-markers" }).check();
	expect(await graveFindings(page)).toEqual([]);
	await page.getByTestId("record-start").click();
	await page.getByTestId("record-stop").click();
	const href = await page.getByTestId("recorded").getAttribute("href");
	const { recordings } = await platform.api<{ recordings: { id: string; sensors: string[] }[] }>(
		"/api/recordings",
	);
	expect(recordings.find(({ id }) => href!.endsWith(id))!.sensors.sort()).toEqual([
		"cue-markers",
		"lab-amplifier",
	]);
});

test("many columns of a file get one type", async ({ page }) => {
	const names = [...Array.from({ length: 22 }, (_, at) => `c${at + 1}`), "trigger"];
	const rows = Array.from({ length: 200 }, (_, row) => [
		1_700_000_000_000 + row * 10,
		...names.map((_, at) => Math.sin(row + at).toFixed(3)),
	]);
	const buffer = Buffer.from([["time", ...names], ...rows].join("\n"));
	await page.goto("/sensors");
	await page.getByTestId("import").click();
	await page.getByTestId("import-files").setInputFiles({ name: "cap.csv", mimeType: "text/csv", buffer });
	const column = page.getByRole("group", { name: "c2", exact: true });
	await expect(column.locator("input, select")).toHaveCount(4);
	await page.getByText("Set the type of several signals").click();
	const several = page.getByTestId("several-types");
	await several.getByLabel("trigger").uncheck();
	await several.getByLabel("Type").selectOption("EEG");
	await several.getByRole("button", { name: "Set the type (22)" }).click();
	await expect(column.locator("option:checked")).toHaveText("EEG");
	await expect(column.locator("option").nth(1)).toHaveText("EEG");
	await column.getByRole("button", { name: "More settings" }).click();
	await expect(column.getByLabel("Factor")).toBeVisible();
});

test("statistics have one row for a run of days without data, and a band", async ({ page, platform }) => {
	const start = Date.parse("2025-03-01T00:00Z");
	const readings = [0, 1, 2, 9, 10].flatMap((day) =>
		Array.from({ length: 24 }, (_, hour) => ({
			time: start + day * DAY_MS + hour * HOUR_MS,
			warmth: 18 + day / 4 + (hour % 5),
		})),
	);
	await platform.api("/api/sensors/loft/data", "POST", readings);
	await page.request.get("/api/export?sensors=loft");
	await page.goto("/sensors/loft/statistics/warmth?from=2025-03-01&to=2025-03-11");
	await expect(page.getByTestId("statistics-table").getByRole("row", { name: "No data" })).toHaveText(
		/ – .*9 Mar/,
	);
	await expect(page.getByTestId("statistics-bars")).toContainText(/24\.5\s*18\.0.*Minimum to maximum/s);
});

test.describe("with accounts", () => {
	test.use({ settings: WITH_ACCOUNTS });

	test("a user changes their password", async ({ page, platform }) => {
		await signIn(page, "pia@example.org");
		const post = (path: string, data: object) =>
			page.request.post(`/api/auth/${path}`, { data, headers: { origin: platform.url } });
		await expect(await post("set-password", { password: "correct horse" })).toBeOK();
		await page.goto("/rooms");
		await search(page, "password", "Change password");
		await expect(page.getByLabel("Current password")).toBeFocused();
		await page.getByLabel("Current password").fill("wrong horse");
		await page.getByLabel("New password").fill("battery staple");
		await page.getByTestId("change-password").click();
		await expect(page.getByRole("alert")).toContainText(/password/i);
		await page.getByLabel("Current password").fill("correct horse");
		await page.getByTestId("change-password").click();
		await expect(page.getByText("Your password has been changed")).toBeVisible();
		await expect(
			await post("sign-in/email", { email: "pia@example.org", password: "battery staple" }),
		).toBeOK();
	});

	test("a guest's phone follows the room's video and scene, and shows no rates", async ({
		browser,
		page,
		platform,
	}) => {
		await signIn(page, "sam@example.org");
		const post = async (path: string, data = {}) =>
			(await page.request.post(`/api/${path}`, { data, headers: { origin: platform.url } })).json();
		const { room } = await post("rooms", { name: "Studio" });
		const { token } = await post("me/tokens", { name: "air" });
		await page.request.post("/api/sensors/studio-air/data", {
			data: { level: 3 },
			headers: { authorization: `Bearer ${token}` },
		});
		await post(`rooms/${room.id}/sensors/studio-air`);
		const context = await browser.newContext({
			baseURL: platform.url,
			viewport: { width: 360, height: 740 },
		});
		const phone = await context.newPage();
		await joinAsGuest(phone, `/R/${room.join_code}`, "Gil");
		await phone.goto("/sensors/studio-air");
		await expect(phone.getByLabel("About this sensor")).toContainText(/live|seen/);
		await expect(phone.getByLabel("About this sensor")).not.toContainText(/via|may send/);
		await phone.goto(`/rooms/${room.id}`);
		await phone.getByTestId("join").click();
		await phone.getByTestId("send").click();

		await page.goto(`/rooms/${room.id}`);
		for (const [name, view] of [
			["3D", "object3d"],
			["Watch", "media"],
		] as const) {
			await openSurface(page, name);
			await page.locator(`[data-part=${view}]`).getByRole("button", { name: "Try a sample" }).click();
			await expect(phone.getByTestId("stage")).toHaveAttribute("data-view", view);
		}
	});
});
