import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { expect, test } from "./fixtures/test.ts";

// The test breaks the backups, so it has its own server.
test.use({ settings: { BACKUP_KEEP: "2" } });
const SLOW = { timeout: 60_000 };

test("an admin downloads a backup, and sees a failed one on other pages", async ({ page, platform }) => {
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
