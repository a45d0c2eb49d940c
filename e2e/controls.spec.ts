import type { Locator, Page, Route } from "@playwright/test";
import { emulateBoard } from "./fixtures/emulated-board.ts";
import { expect, test } from "./fixtures/test.ts";
import { expectUsable } from "./fixtures/usable-page.ts";
import type { DeviceFacts, VirtualDevice } from "./fixtures/virtual-device.ts";

const STATE = { fan: false, vent: 20, shade: "Open" };
const FINGER_REST_MS = 150;

/** Connects a device that obeys every command, and returns the values that it receives. */
async function connect(device: (facts: DeviceFacts) => Promise<VirtualDevice>, id: string) {
	const { stream } = await device({
		id,
		attributes: {
			fan: { control: { kind: "switch" } },
			vent: { unit: "%", control: { kind: "number", min: 0, max: 100, step: 1 } },
			shade: { control: { kind: "choice", choices: ["Open", "<b>Half</b>"] } },
			mist: { control: { kind: "button" } },
		},
	});
	const received: unknown[] = [];
	stream.onCommand("*", (value, attributeId) => {
		received.push(value);
		stream.record(attributeId, value, Date.now());
	});
	for (const [attributeId, value] of Object.entries(STATE))
		stream.record(attributeId, value, Date.now() - 5_000);
	await stream.drained();
	return { received, stream };
}

/** Returns the values of the commands that the page sends from now on. */
function commandsOf(page: Page): unknown[] {
	const sent: unknown[] = [];
	page.on(
		"request",
		(request) => request.url().endsWith("/commands") && sent.push(request.postDataJSON().value),
	);
	return sent;
}

const laneOf = (page: Page, id: string): Locator => page.getByTestId(`attribute-${id}`);
const statusOf = (page: Page, id: string): Locator => laneOf(page, id).getByTestId("command-status");

test("controls show the reported state, and what has become of a command", async ({ device, page }) => {
	const { received, stream } = await connect(device, "controls-desk");
	const sent = commandsOf(page);
	await page.goto("/sensors/controls-desk");
	const fan = page.getByRole("switch", { name: "Fan" });
	const vent = page.getByTestId("control").getByRole("slider", { name: "Vent" });
	await expect(fan).toBeEnabled();
	await expect(vent).toHaveAttribute("aria-valuetext", "20 %");
	expect(sent).toEqual([]);

	// A route that is added after another one has ended can miss its request.
	const overrides: ((route: Route) => Promise<void>)[] = [(route) => route.abort()];
	await page.route("**/fan/commands", (route) => overrides.shift()?.(route) ?? route.continue());
	await fan.press("Space");
	await expect(laneOf(page, "fan").getByRole("alert")).toContainText("The server is not responding.");
	await expect(statusOf(page, "fan")).toBeEmpty();

	const decision = Promise.withResolvers<void>();
	stream.onCommand("fan", async () => {
		await decision.promise;
		throw new Error("The fan is blocked.");
	});
	await fan.press("Space");
	await expect(statusOf(page, "fan")).toHaveText("Waiting for the device: On");
	await expect(fan).not.toBeChecked();
	decision.resolve();
	await expect(statusOf(page, "fan")).toHaveText("Refused: On. The fan is blocked.");
	const obeyAgain = stream.onCommand("fan", () => {});
	overrides.push((route) => route.continue({ postData: { value: true, expires_in_s: 0.2 } }));
	await fan.press("Space");
	await expect(statusOf(page, "fan")).toHaveText("Expired without confirmation: On");
	await expect(fan).not.toBeChecked();
	obeyAgain();
	await fan.press("Space");
	await expect(fan).toBeChecked();

	for (const key of ["ArrowRight", "ArrowRight", "ArrowRight"]) await vent.press(key);
	await expect(vent).toHaveAttribute("aria-valuetext", "23 %");
	const half = page.getByRole("button", { name: "<b>Half</b>", exact: true });
	await half.click();
	await expect(half).toHaveAttribute("aria-pressed", "true");
	await page.getByRole("button", { name: "Mist", exact: true }).click();
	await expect.poll(() => received.slice(-3)).toEqual([23, "<b>Half</b>", true]);

	await page.getByRole("button", { name: "Freeze" }).click();
	await expect(fan).toBeDisabled();
	await expect(vent).toBeDisabled();
	await page.getByRole("button", { name: "Live", exact: true }).click();
	await expect(fan).toBeEnabled();
	await expectUsable(page, page.getByRole("navigation", { name: "Main" }));
});

test.describe("on a phone", () => {
	test.use({ viewport: { width: 360, height: 560 }, hasTouch: true, isMobile: true });

	test("scrolling moves no control, and a drag ends with its last value", async ({ device, page }) => {
		const { received } = await connect(device, "controls-phone");
		const sent = commandsOf(page);
		const browser = await page.context().newCDPSession(page);
		async function swipe(target: Locator, [across, down]: [number, number]): Promise<void> {
			await target.evaluate((element) => element.scrollIntoView({ block: "center" }));
			const box = (await target.boundingBox())!;
			const at = (share: number) => [
				{ x: box.x + 40 + share * across, y: box.y + box.height / 2 + share * down },
			];
			await browser.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: at(0) });
			for (let step = 1; step <= 20; step++)
				await browser.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: at(step / 20) });
			// A finger that leaves while it moves starts a fling, and the tap that stops a fling is no click.
			await page.waitForTimeout(FINGER_REST_MS);
			await browser.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
		}
		await page.goto("/sensors/controls-phone");
		const slider = page.getByTestId("control-slider");
		await expect(page.getByRole("switch")).toBeEnabled();
		await page.evaluate(() => addEventListener("pointercancel", () => document.body.append("Scrolled.")));
		for (const target of [
			slider,
			page.getByRole("switch"),
			page.getByRole("button", { name: "Open", exact: true }),
		])
			await swipe(target, [25, -80]);
		await expect(page.locator("body")).toContainText("Scrolled.".repeat(3));
		expect(sent).toEqual([]);

		await swipe(slider, [290, 6]);
		await expect.poll(() => received.at(-1)).toBe(100);
		expect(sent.length).toBeGreaterThan(1);
		await slider.tap();
		await expect.poll(() => received.at(-1)).toBe(50);
	});
});

test("a card that shows a value gets the switch of its new control", async ({ device, page }) => {
	const { stream } = await device({ id: "controls-card", attributes: { led: {} } });
	stream.record("led", 0, Date.now());
	await stream.drained();
	await page.goto("/sensors/controls-card?lanes=led;value");
	await laneOf(page, "led").getByTestId("lane-menu").click();
	await expect(page.getByLabel("Show as")).toHaveValue("value");
	await page.getByTestId("lane-control").click();
	await page.getByRole("button", { name: "Save", exact: true }).click();
	await expect(laneOf(page, "led").getByRole("switch")).toBeVisible();
});

test("a reader who may not command sees the state on a dashboard", async ({ device, page }) => {
	await connect(device, "controls-reader");
	await page.route("**/access", async (route) =>
		route.fulfill({ json: { ...(await (await route.fetch()).json()), may_command: false } }),
	);
	await page.goto("/sensors/controls-reader?lanes=fan;width=1,vent;width=1,shade;width=1,mist;width=1");
	await expect(page.getByRole("button", { name: "Open", exact: true })).toHaveAttribute(
		"aria-pressed",
		"true",
	);
	await expect(page.getByTestId("control")).toHaveCount(4);
	await expect(page.getByTestId("control").locator(":is(button, input):enabled")).toHaveCount(0);
});

for (const link of ["USB", "Bluetooth"])
	test(`the owner makes a control for a board on ${link}, and removes it`, async ({ page }) => {
		await emulateBoard(page, "micro:bit");
		await page.goto("/board");
		await page.getByRole("button", { name: link, exact: true }).click();
		await expect(page.getByTestId("tile").filter({ hasText: "temp" }).first()).toHaveAttribute(
			"data-state",
			"live",
			{ timeout: 20_000 },
		);
		await page.getByRole("link", { name: "Open in the viewer" }).click();
		const openSettings = async (): Promise<void> => {
			await laneOf(page, "A0").getByTestId("lane-menu").click();
			await page.getByTestId("lane-control").click();
		};
		await openSettings();
		await page.getByLabel("Type").selectOption("Choice");
		await page.getByLabel("Choices").fill("eco\nlonger than one Bluetooth write");
		await page.getByRole("button", { name: "Save", exact: true }).click();
		await page.getByRole("button", { name: "longer than" }).click();
		await expect
			.poll(() => page.evaluate(() => window.board.received))
			.toBe("A0=longer than one Bluetooth write\n");
		await page.evaluate(() => window.board.setPresent(false));
		await page.getByRole("button", { name: "eco", exact: true }).click();
		await expect(statusOf(page, "A0")).toHaveText("Refused: eco. The board is not connected.");
		await openSettings();
		await page.getByRole("button", { name: "Remove control" }).click();
		await expect(page.getByTestId("control")).toHaveCount(0);
	});
