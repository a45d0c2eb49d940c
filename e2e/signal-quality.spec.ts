import type { RoomView } from "@sensocto/protocol";
import { beatOn, emulatePhone } from "./fixtures/emulated-phone.ts";
import { joinAsGuest, rowOf } from "./fixtures/room.ts";
import { expect, test } from "./fixtures/test.ts";

test.use({ settings: { SHARE_ENABLED: "true", SHARE_HOST: "127.0.0.1", SHARE_PORT: "0" } });

test("the person and the host see each signal's state, and a missing signal is not called recorded", async ({
	browser,
	page,
	platform,
}) => {
	const { address } = await platform.api<{ address: string }>("/api/share");
	const { room } = await platform.api<{ room: RoomView }>("/api/rooms", "POST", {
		name: "Practice",
		calls_enabled: false,
	});
	await page.goto(`/rooms/${room.id}/session`);
	await page.getByTestId("send").click();
	const context = await browser.newContext({
		ignoreHTTPSErrors: true,
		viewport: { width: 390, height: 664 },
	});
	await emulatePhone(context);
	const phone = await context.newPage();
	await joinAsGuest(phone, `${address}/R/${room.join_code}`, "Ada", ["belt"]);
	const own = phone.getByTestId("own-quality");
	const notice = phone.getByTestId("being-recorded");
	const row = rowOf(page, "Ada");

	await expect(own).toHaveText("Pulse (strap): No signal");
	await page.getByTestId("sessions").click();
	await expect(page.getByTestId("signal-check")).toContainText(
		"Ada Pulse (strap): No signal Ask them to moisten the strap",
	);
	await page.getByRole("dialog").getByRole("button", { name: "Start session" }).click();
	await expect(notice).toHaveText("Recording is on, but there is no signal from you.");
	await expect(row).toContainText("Pulse (strap): No signal");

	await beatOn(phone, 72);
	await expect(own).toHaveText("Pulse (strap): Good signal");
	await expect(notice).toContainText("Your pulse is being recorded.");
	await expect(row.getByTestId("row-pulse")).toHaveText("72");
	await expect(row).not.toContainText("No signal");

	// The strap falls silent without disconnecting.
	await phone.evaluate(() => clearInterval(window.emulated.heart));
	await expect(phone.getByText("No values arrive.")).toBeVisible();
	await expect(own).toHaveText("Pulse (strap): No signal");
	await expect(notice).not.toContainText("being recorded");
	await expect(row).toContainText("Pulse (strap): No signal");
});
