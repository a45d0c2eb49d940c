import type { Page } from "@playwright/test";
import { emulateBoard } from "./fixtures/emulated-board.ts";
import { expect, test } from "./fixtures/test.ts";
import { expectUsable } from "./fixtures/usable-page.ts";

// Unique settings give this file its own server, which it stops.
test.use({ settings: { HOST_SENSOR: "false", SENSOR_GRACE_MS: "4000" } });

declare global {
	interface Window {
		audioContext?: AudioContext;
	}
}

const EEG = `
version: 1
title: EEG
connectors:
  - id: amplifier
    name: Amplifier
    sensors:
      - { id: head, name: Head, type: eeg, attributes: [{ id: O1, type: eeg }] }
`;

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const audioState = (page: Page) => page.evaluate(() => window.audioContext?.state);
const panelOf = (page: Page) => page.getByTestId("feedback-panel");

test.beforeEach(({ page }) =>
	page.addInitScript(() => {
		window.AudioContext = class extends AudioContext {
			constructor() {
				super();
				window.audioContext = this;
			}
		};
	}),
);

test("a lane's signal is trained alone, from its baseline to a silent stop", async ({ page, platform }) => {
	const panel = panelOf(page);
	const target = async () => Number(await page.getByTestId("feedback-bar").getAttribute("data-target"));
	await platform.play("eeg", EEG);
	await page.goto("/sensors/head");
	await page.getByTestId("lane-menu").click();
	await page.getByRole("link", { name: "Train with this" }).click();
	await expect(page.getByRole("combobox", { name: "Feedback" })).toHaveValue("alpha");

	await page.getByText("Expression and target").click();
	await page.getByLabel("Level, as an expression in x").fill("bandpower(x, 8, 200, 1s)");
	await expect(page.getByRole("alert")).toContainText("Position 17: The frequency must be below 125 Hz");
	await press(page, "Start");
	await expect(page.getByLabel("Level, as an expression in x")).toBeFocused();
	await page.getByRole("combobox", { name: "Feedback" }).selectOption("Raise alpha");
	await press(page, "Start");
	await expect(panel).toHaveAttribute("data-status", "baseline");
	await expect.poll(() => audioState(page)).toBe("running");

	await expect(page.getByTestId("time-on-target")).toBeVisible({ timeout: 90_000 });
	const first = await target();
	expect(first).toBeGreaterThan(2);
	await press(page, "Harder");
	await expect.poll(target).toBeGreaterThan(first);
	await press(page, "Easier");
	await expect.poll(target).toBeCloseTo(first);
	const slider = page.getByRole("slider", { name: "Target" });
	await slider.press("Home");
	await expect(panel).toHaveAttribute("data-status", "reward");
	await slider.press("End");
	await expect(panel).toHaveAttribute("data-status", "miss");
	await expectUsable(page, panel);

	await press(page, "Pause");
	await expect(panel).toContainText("Paused");
	await expect.poll(() => audioState(page)).toBe("suspended");
	await press(page, "Resume");
	await expect.poll(() => audioState(page)).toBe("running");
	await expect(panel).toHaveAttribute("data-status", "miss");
	await platform.api("/api/simulator/scenarios/eeg/stop", "POST");
	await expect(panel).toContainText("No signal");
	await press(page, "Stop");
	await expect(page.getByTestId("time-on-target")).toHaveText(/^On target for \d+ % of 0:\d\d$/);
	await expect.poll(() => audioState(page)).toBe("suspended");
});

test("a board on the same page feeds the feedback without the server, and leaving ends the sound", async ({
	page,
	platform,
}) => {
	const measuredMs = async () =>
		Number(
			await panelOf(page)
				.getByRole("progressbar")
				.evaluate((bar: HTMLProgressElement) => bar.value),
		);
	await emulateBoard(page);
	await page.goto("/board");
	await press(page, "USB");
	await expect(page.getByTestId("tile").filter({ hasText: "A0" })).toHaveAttribute("data-state", "live");
	await page.getByRole("link", { name: "Open in the viewer" }).click();
	await page.getByTestId("attribute-A0").getByTestId("lane-menu").click();
	await page.getByRole("link", { name: "Train with this" }).click();
	await press(page, "Start");
	await expect(panelOf(page)).toHaveAttribute("data-status", "baseline");

	await platform.halt();
	try {
		const before = await measuredMs();
		await expect.poll(measuredMs).toBeGreaterThan(before + 2_000);
		await expect(panelOf(page).getByTestId("panel-value")).toHaveText(/^3[4-9]\d/);
		await page.evaluate(() => window.board.setPresent(false));
		await expect(panelOf(page)).toHaveAttribute("data-status", "gap");
		await page.evaluate(() => window.board.setPresent(true));
		await expect(panelOf(page)).toHaveAttribute("data-status", "baseline");
		expect(await audioState(page)).toBe("running");
		await page.goBack();
		await expect.poll(() => audioState(page)).toBe("suspended");
	} finally {
		await platform.launch();
	}
});
