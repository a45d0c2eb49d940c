import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { queryDatabase } from "../apps/server/test/harness/query-database.ts";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

// The tests break the server, so they have their own.
test.use({ settings: { BACKUP_KEEP: "2" } });
const SLOW = { timeout: 60_000 };

test("a host sees when a session is not being stored", async ({ device, page, platform }) => {
	test.slow();
	const sensor = await device({ id: "belt", attributes: { temperature: { attribute_type: "temperature" } } });
	sensor.play("temperature", () => 20);
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Tuesday" });
	await platform.api(`/api/rooms/${room.id}/sessions`, "POST", { name: "Week 1", plan: [{ name: "Rest" }] });
	await page.goto(`/rooms/${room.id}`);
	await page.getByRole("button", { name: "Join", exact: true }).click();
	await expect(page.getByTestId("session-bar")).toBeVisible();
	const notice = page.getByTestId("storage-notice");
	await expect(notice).toBeHidden();

	await queryDatabase(platform.dataDir, "alter table history_writers rename to unavailable");
	await expect(notice).toContainText("Signals are not being stored.", SLOW);
	await queryDatabase(platform.dataDir, "alter table unavailable rename to history_writers");
	await expect(notice).toBeHidden(SLOW);
});

test("an admin downloads a backup, and sees a failed one on every page", async ({ page, platform }) => {
	test.slow();
	await page.goto("/admin/dashboard");
	const card = page.getByTestId("backups-card");
	await card.getByRole("button", { name: "Back up now" }).click();
	const downloading = page.waitForEvent("download", SLOW);
	await card.getByRole("link", { name: "Download" }).click(SLOW);
	expect((await downloading).suggestedFilename()).toMatch(/^sensocto-.*\.backup$/);

	const folder = path.join(platform.dataDir, "backups");
	rmSync(folder, { recursive: true });
	writeFileSync(folder, "");
	await card.getByRole("button", { name: "Back up now" }).click();
	await expect(page.getByTestId("checks-card")).toContainText("The last backup failed");
	expect(await graveFindings(page)).toEqual([]);
	await page.goto("/rooms");
	await expect(page.getByTestId("checks-banner")).toContainText("set BACKUP_DIR to another folder");
});
