import { rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Report } from "@sensocto/protocol/schemas";
import { findExternalData } from "@sensocto/testkit";
import { CHROMIUM_ARGS, chromiumPath, fakeMediaArgs } from "./fixtures/chromium.ts";
import { waitUntilCached } from "./fixtures/offline-practice.ts";
import { type CameraRow, readRecording, toVideo } from "./fixtures/recorded-phone.ts";
import { expect, test } from "./fixtures/test.ts";

const DATA = findExternalData("data/phones");
const VIDEO = path.join(tmpdir(), `sensocto-practice-${process.pid}.y4m`);

test.skip(DATA === undefined, "needs the phone recordings");
test.use({
	settings: { SIMULATOR_ENABLED: "false" },
	viewport: { width: 360, height: 640 },
	launchOptions: {
		executablePath: chromiumPath(),
		args: [...CHROMIUM_ARGS, ...fakeMediaArgs(30), `--use-file-for-fake-video-capture=${VIDEO}`],
	},
});
test.afterAll(() => rmSync(VIDEO, { force: true }));

test("a real fingertip's coherence on a phone without the server agrees with the later report", async ({
	page,
	platform,
}) => {
	test.slow();
	writeFileSync(VIDEO, toVideo(readRecording<CameraRow>(path.join(DATA!, "pulse/welltory-16.csv.gz"))));
	const button = (name: string) => page.getByRole("button", { name, exact: true });
	await page.goto("/?view=next");
	await waitUntilCached(page);
	await platform.halt("SIGKILL");

	await page.reload();
	await button("Pulse").click();
	await page.getByTestId("start-practice").click();
	await expect(page.getByRole("timer")).toHaveText(/9:5[0-7] left/);
	await button("Pause").click();
	await expect(page.getByTestId("session-bar")).toContainText("Paused");
	await button("Resume").click();
	await expect(page.getByRole("timer")).toHaveText(/8:[0-2]\d left/, { timeout: 150_000 });
	await page.getByTestId("leave-meeting").click();
	await expect(page.getByTestId("unsent-result")).toBeVisible();
	await page.reload();
	await button("Details").click();
	await expect(page.getByTestId("unsent-coherence")).toBeVisible();
	const shown = Number(await page.getByTestId("unsent-coherence").locator("b").textContent());
	const id = page.url().split("/").at(-1);

	await platform.launch();
	await expect(page).toHaveURL(`/reports/${id}`, { timeout: 90_000 });
	const { report } = await platform.api<{ report: Report }>(`/api/reports/${id}`);
	const { coherence, heart_rate } = report.people[0]!.paced!;
	expect(report.phases[0]!.paused).toHaveLength(1);
	expect(Math.abs((coherence.value ?? Number.NaN) - shown)).toBeLessThanOrEqual(3);
	// The recording's reference in this time is 64.4.
	expect(Math.abs(heart_rate.value! - 64.4)).toBeLessThan(2);
});
