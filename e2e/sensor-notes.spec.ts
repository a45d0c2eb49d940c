import type { Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { joinAsGuest } from "./fixtures/room.ts";
import { confirmSignInLink } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { pointAt } from "./fixtures/viewer.ts";

test.use({ settings: { AUTH_MODE: "required" }, viewport: { width: 1280, height: 800 } });

test("a host's note names its room, and the sensor's owner deletes it", async ({
	browser,
	page,
	platform,
}) => {
	const post = async ({ request }: Page, path: string, data: object) =>
		(await request.post(path, { data, headers: { origin: platform.url } })).json();
	await confirmSignInLink(page, "note-host@example.org", "/");
	const { room } = await post(page, "/api/rooms", { name: "Monday group" });
	const owner = await (await browser.newContext({ baseURL: platform.url })).newPage();
	await joinAsGuest(owner, `/R/${room.join_code}`, "Bo");
	const cookie = (await owner.context().cookies()).find(({ name }) => name === "sensocto_guest")!;
	const headers = { authorization: `Bearer guest:${cookie.value.replace(".", ":")}` };
	const measure = () =>
		owner.request.post("/api/sensors/noted-belt/data", { data: { heartrate: 70 }, headers });
	await measure();
	await post(owner, `/api/rooms/${room.id}/sensors/noted-belt`, {});
	await measure();
	const sensor = (await (await owner.request.get("/api/me/data")).json()).sensors[0].sensor_id;
	const path = `/sensors/${encodeURIComponent(sensor)}`;

	await page.goto(path);
	await pointAt(page, 0.5);
	await page.keyboard.down("Shift");
	await page.mouse.down();
	await pointAt(page, 0.6);
	await page.mouse.up();
	await page.keyboard.up("Shift");
	for (const audience of ["room", "author"]) {
		await page.getByTestId("add-note").click();
		await page.getByTestId("note-text").fill(`For the ${audience}`);
		await page.getByLabel("Visible to").selectOption(audience);
		if (audience === "room") await expect(page.getByRole("dialog")).toContainText("in Monday group.");
		await page.getByRole("button", { name: "Save", exact: true }).click();
		await expect(page.getByRole("dialog")).toBeHidden();
	}

	await owner.goto(path);
	await expect(owner.getByTestId("event-list")).toBeVisible();
	await owner.getByTestId("delete-note").click();
	await expect(owner.getByRole("alertdialog")).toContainText("For the room");
	expect(await graveFindings(owner)).toEqual([]);
	await owner.getByRole("button", { name: "Delete", exact: true }).click();
	await expect(owner.getByTestId("event-list")).toBeHidden();

	const stored = async () => (await (await page.request.get(`/api${path}/notes`)).json()).annotations;
	expect(await stored()).toMatchObject([{ audience: "author" }]);
	await owner.getByTestId("sensor-care").click();
	await owner.getByText("Delete all notes", { exact: true }).click();
	await owner.getByTestId("remove-notes").click();
	await owner.getByTestId("confirm").click();
	await expect(owner.getByText("All notes about this sensor were deleted.")).toBeVisible();
	expect(await stored()).toEqual([]);
});
