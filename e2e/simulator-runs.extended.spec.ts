import { graveFindings } from "./fixtures/axe-violations.ts";
import { lobby, tileOf } from "./fixtures/lobby.ts";
import type { Platform } from "./fixtures/platform.ts";
import { expect, test } from "./fixtures/test.ts";

/** Two devices with one probe each. */
const BOXES = `version: 1
seed: 4
title: Two boxes
connectors:
  - id: box-{n}
    name: Box {n}
    count: 2
    sensors:
      - id: box-probe-{n}
        name: Box probe {n}
        type: probe
        attributes:
          - type: temperature
            rate: 5
`;

const HEART = `version: 1
seed: 5
title: A heart
connectors:
  - id: heart
    name: Heart
    sensors:
      - id: heart-1
        name: Heart 1
        type: chest-belt
        person: { heart_rate: 60, heart_rate_spread: 0 }
        attributes:
          - type: ecg
`;

/** Eye-tracking glasses that are always worn. */
const GLASSES = `version: 1
seed: 6
title: Glasses
connectors:
  - id: glasses
    name: Glasses
    sensors:
      - id: glasses-1
        name: Always worn
        type: glasses
        glasses: { off_turns: 0 }
        attributes:
          - type: eye_gaze
          - type: eye_worn
`;

test.afterEach("stop all scenarios", async ({ platform }) => {
	const { scenarios } = await platform.api<{ scenarios: { name: string; running: boolean }[] }>(
		"/api/simulator",
	);
	for (const { name, running } of scenarios)
		if (running) await platform.api(`/api/simulator/scenarios/${name}/stop`, "POST");
});

/** Counts the beats and samples of the stored ECG in a time range (epoch ms). Returns undefined until it is all stored. */
async function beats(
	platform: Platform,
	from: number,
	to: number,
): Promise<{ beats: number; samples: number } | undefined> {
	const path = `/api/sensors/heart-1/attributes/ecg/history?from=${from}&to=${to}&max_points=10000`;
	const { dt, t0, v } = await platform.api<{ t0: number; dt: number[]; v: number[] }>(path);
	if (t0 + (dt.at(-1) ?? 0) < to - 100) return undefined;
	const threshold = Math.max(...v) / 2;
	const rises = v.filter((value, index) => value > threshold && (v[index - 1] ?? value) <= threshold);
	return { beats: rises.length, samples: v.length };
}

test("a paused scenario stays connected, sends nothing and can be resumed", async ({ page, platform }) => {
	await platform.play("boxes", BOXES);
	await page.goto(lobby("box probe"));
	const tile = tileOf(page, "box-probe-1");
	await expect(tile).toHaveAttribute("data-state", "live");

	await page.goto("/simulator");
	const card = page.getByTestId("scenario-boxes");
	const pause = card.getByTestId("pause-boxes");
	await pause.focus();
	await page.keyboard.press("Enter");
	await expect(card).toContainText(/paused, started .+ ago/);
	await expect(pause).toHaveText(/Resume/);
	await expect(pause).toBeFocused();
	await page.goto(lobby("box probe"));
	await expect(tile).toHaveAttribute("data-state", /late|stale/);
	const status = (await platform.sensors()).find(({ sensor_id }) => sensor_id === "box-probe-1")?.status;
	expect(status).toBe("online");

	await page.goto("/simulator");
	await pause.click();
	await expect(card).toContainText(/running for/);
	await page.goto(lobby("box probe"));
	await expect(tile).toHaveAttribute("data-state", "live");
});

test("a single connector can be paused, stopped and started", async ({ page, platform }) => {
	await platform.play("boxes", BOXES);
	await page.goto("/simulator");
	const card = page.getByTestId("scenario-boxes");
	await card.getByTestId("controls-boxes").click();
	const box = card.getByTestId("connector-box-1");
	await expect(box).toContainText("connected · 1 sensor");
	await box.getByRole("button", { name: "Pause Box 1" }).click();
	await expect(box).toContainText("paused: connected, not sending");
	await expect(card).toContainText(/running for/);
	await box.getByRole("button", { name: "Stop Box 1" }).click();
	await expect(box).toContainText("stopped: disconnected");
	await expect(card.getByTestId("controls-boxes")).toContainText("1 stopped");
	await card.getByRole("button", { name: "Stop Box 2" }).click();
	await expect(card).toContainText("all connectors stopped");
	await card.getByRole("button", { name: "Start Box 2" }).click();
	await expect(card).toContainText(/running for/);

	await page.goto(lobby("box probe"));
	await expect(tileOf(page, "box-probe-1")).toHaveAttribute("data-state", "unavailable");
	await expect(tileOf(page, "box-probe-2")).toHaveAttribute("data-state", "live");

	await page.goto("/simulator");
	await card.getByTestId("controls-boxes").click();
	await box.getByRole("button", { name: "Start Box 1" }).click();
	await expect(box).toContainText("connected · 1 sensor");
	await page.goto(lobby("box probe"));
	await expect(tileOf(page, "box-probe-1")).toHaveAttribute("data-state", "live");
});

test("speed 4 quadruples the heart rate and keeps the ECG's sample rate", async ({ page, platform }) => {
	await platform.play("heart", HEART);
	await page.goto("/simulator");
	const card = page.getByTestId("scenario-heart");
	await card.getByTestId("controls-heart").click();
	await expect(card.getByText("Signals run in real time.")).toBeVisible();
	await card.getByTestId("speed-heart").selectOption("4");
	await expect(card.getByText("Signals run 4 times as fast as real time")).toBeVisible();
	await expect(card).toContainText("4× speed");
	// Allow half a second for the new speed to take effect.
	const from = Date.now() + 500;
	await expect.poll(() => beats(platform, from, from + 6000), { timeout: 60_000 }).toBeDefined();
	const found = await beats(platform, from, from + 6000);
	expect(found!.beats).toBeGreaterThan(19);
	expect(found!.beats).toBeLessThan(29);
	expect(Math.abs(found!.samples - 1500)).toBeLessThan(20);
});

test("a rejected speed change shows the error and reverts the control", async ({ page, platform }) => {
	await platform.play("boxes", BOXES);
	await page.route("**/scenarios/boxes/speed", (route) =>
		route.fulfill({
			status: 503,
			json: { error: "unavailable", message: "The simulator is being restarted." },
		}),
	);
	await page.goto("/simulator");
	const card = page.getByTestId("scenario-boxes");
	await card.getByTestId("controls-boxes").click();
	await card.getByTestId("speed-boxes").selectOption("16");
	await expect(card.getByRole("alert")).toContainText("The simulator is being restarted.");
	await expect(card.getByTestId("speed-boxes")).toHaveValue("1");
	await expect(card).not.toContainText("16× speed");
});

test("the scenario controls fit a narrow phone and are large enough to tap", async ({ page, platform }) => {
	await platform.play("boxes", BOXES);
	await page.setViewportSize({ width: 320, height: 700 });
	await page.goto("/simulator");
	const card = page.getByTestId("scenario-boxes");
	await card.getByTestId("controls-boxes").click();
	for (const control of await card.locator("button, select, summary, a").all()) {
		const box = await control.boundingBox();
		expect(box?.height, await control.innerText()).toBeGreaterThanOrEqual(44);
	}
	expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
	expect(await graveFindings(page)).toEqual([]);
});

test("pose, gaze and button signals have their own visualisations", async ({ page, platform }) => {
	for (const name of ["pose", "motion"]) await platform.api(`/api/simulator/scenarios/${name}/start`, "POST");
	await platform.play("glasses", GLASSES);
	await page.goto(lobby("person 1 pose", "skeleton"));
	const figure = tileOf(page, "pose-person-1").getByRole("img", {
		name: /\d+ of 33 body landmarks visible/,
	});
	await expect(figure).toBeVisible();
	const bones = figure.locator("path");
	const before = await bones.getAttribute("d");
	await expect.poll(() => bones.getAttribute("d")).not.toBe(before);

	await page.goto(lobby("always worn", "gaze"));
	const eyes = tileOf(page, "glasses-1");
	const gaze = eyes.and(page.locator('[data-attribute="eye_gaze"]'));
	await expect(gaze.getByRole("img", { name: /gaze position/ })).toBeVisible();
	await expect(gaze.getByTestId("tile-value")).toHaveText(/^\d\.\d{3} · \d\.\d{3}\s*$/);
	const worn = eyes.and(page.locator('[data-attribute="eye_worn"]'));
	await expect(worn.getByTestId("tile-value")).toHaveText(/yes|—/);

	await page.goto(lobby("remote with buttons"));
	await expect(tileOf(page, "motion-remote")).toContainText(/(nothing|once|\d+ times) in the last 10 s/);
});
