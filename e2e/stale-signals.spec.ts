import type { Page } from "@playwright/test";
import { FULL_DELIVERY } from "@sensocto/protocol";
import { BUSY } from "@sensocto/testkit";
import { lobby, tileOf } from "./fixtures/lobby.ts";
import { expect, test } from "./fixtures/test.ts";

const TEMPERATURE = { attribute_type: "temperature", sampling_rate: 10 };
const MINUTE = { attribute_type: "humidity", sampling_rate: 1 / 60 };

/** Resolves with the time at which a tile leaves the live state, in ms since the epoch. */
async function leavesLive(page: Page, sensorId: string): Promise<number> {
	return page.evaluate(
		(id) =>
			new Promise<number>((resolve) => {
				const tile = document.querySelector(`[data-testid="tile"][data-sensor="${id}"]`);
				const look = (): void => {
					if (tile?.getAttribute("data-state") === "live") requestAnimationFrame(look);
					else resolve(performance.timeOrigin + performance.now());
				};
				look();
			}),
		sensorId,
	);
}

test("tiles leave the live state within 2 s after their device disconnects, regardless of sample rate", async ({
	page,
	device,
}) => {
	const fast = await device({ id: "killed-fast", attributes: { temperature: TEMPERATURE } });
	const slow = await device({ id: "killed-slow", attributes: { humidity: MINUTE } });
	fast.play("temperature", (index) => 20 + (index % 10) / 10);
	slow.play("humidity", () => 40);
	await page.goto(lobby("killed-"));
	for (const id of ["killed-fast", "killed-slow"])
		await expect(tileOf(page, id)).toHaveAttribute("data-state", "live");
	const left = Promise.all([leavesLive(page, "killed-fast"), leavesLive(page, "killed-slow")]);
	const killed = Date.now();
	await Promise.all([fast.drop(), slow.drop()]);
	for (const at of await left) expect(at - killed).toBeLessThanOrEqual(BUSY * 2000);
	for (const id of ["killed-fast", "killed-slow"]) {
		await expect(tileOf(page, id)).toHaveAttribute("data-state", "unavailable");
		await expect(tileOf(page, id)).toContainText("offline");
		await expect(tileOf(page, id)).toHaveClass(/\bold\b/);
	}
});

test("a signal with one sample per minute becomes late after 120 s", async ({ page, device }) => {
	const attributes = { temperature: TEMPERATURE, humidity: MINUTE };
	const young = await device({ id: "minute-young", attributes });
	const old = await device({ id: "minute-old", attributes });
	// Send the slow value first. The fast signal then shows the server that the device's clock is correct.
	young.record("humidity", 41, Date.now() - 70_000);
	old.record("humidity", 42, Date.now() - 125_000);
	for (const each of [young, old]) each.play("temperature", () => 21.5);
	await page.goto(lobby("minute-", "environment"));
	const humidity = (id: string) => tileOf(page, id).and(page.locator('[data-attribute="humidity"]'));
	await expect(humidity("minute-old")).toHaveAttribute("data-state", "late");
	await expect(humidity("minute-young")).toHaveAttribute("data-state", "live");
	await expect(humidity("minute-young")).toContainText("41");
});

test("a silent 100 Hz sensor is flagged within 2 s", async ({ page, device }) => {
	const sensor = await device({
		id: "hundred-hertz",
		attributes: { temperature: { attribute_type: "temperature", sampling_rate: 100 } },
	});
	sensor.play("temperature", (index) => 20 + Math.sin(index / 20));
	await page.goto(lobby("hundred-hertz"));
	await expect(tileOf(page, "hundred-hertz")).toHaveAttribute("data-state", "live");
	const left = leavesLive(page, "hundred-hertz");
	sensor.fallSilent();
	expect((await left) - sensor.lastRecorded).toBeLessThanOrEqual(BUSY * 2000);
	await expect(tileOf(page, "hundred-hertz")).toHaveAttribute("data-state", "stale");
	await expect(tileOf(page, "hundred-hertz").getByTestId("tile-value")).toContainText("—");
});

test("a sensor without values is labelled as unknown", async ({ page, device }) => {
	await device({ id: "wordless", attributes: { temperature: TEMPERATURE } });
	await page.goto(lobby("wordless"));
	await expect(tileOf(page, "wordless")).toHaveAttribute("data-state", "unknown");
	await expect(tileOf(page, "wordless")).toContainText("no value yet");
});

test("a tile shows the measured and the declared rate while the rate is reduced", async ({
	page,
	device,
}) => {
	const breathing = { attribute_type: "respiration", sampling_rate: 50 };
	const sensor = await device({ id: "thinned", attributes: { respiration: breathing } });
	let every = false;
	// Send two of every five samples: 20 Hz instead of 50 Hz, and at most three intervals apart.
	sensor.play("respiration", (i) => (every || i % 5 === 0 || i % 5 === 2 ? 50 + (i % 20) : undefined));
	await page.goto(lobby("thinned"));
	const note = tileOf(page, "thinned").locator(".foot .note");
	await expect(note).toHaveText(/^(1[6-9]|2[0-4]) Hz of 50 Hz/);
	await expect(page.getByTestId("delivered")).toContainText(/reduced to (3[2-9]|4[0-8]) %/);
	every = true;
	await expect(note).toHaveText(/^(4\d|5\d|60) Hz ·/);
	await expect(page.getByTestId("delivered")).toContainText("full rate");
});

test.describe("without the sensors of other tests", () => {
	// The lobby also reports the offline sensors that its filter hides.
	test.use({ settings: {} });

	test("the lobby blames no sensor while the server suspends the list for a slow connection", async ({
		page,
		device,
	}) => {
		const sensor = await device({ id: "unblamed", attributes: { temperature: TEMPERATURE } });
		sensor.play("temperature", (index) => 20 + (index % 10) / 10);
		let isSuspended = false;
		let sendNotice = (_label: string): void => {};
		await page.routeWebSocket("**/socket/websocket*", (socket) => {
			socket.connectToServer().onMessage((message) => {
				const [joinRef, , topic, event] = typeof message === "string" ? JSON.parse(message) : [];
				if (event === "directory")
					sendNotice = (label) => {
						const notice = { ...FULL_DELIVERY, label, reason: "your connection" };
						socket.send(JSON.stringify([joinRef, null, topic, "delivery", notice]));
					};
				if (!isSuspended || (event !== "directory" && event !== "delivery")) socket.send(message);
			});
		});
		await page.goto(lobby("unblamed"));
		await expect(tileOf(page, "unblamed")).toHaveAttribute("data-state", "live");
		isSuspended = true;
		sendNotice("paused");
		await expect(page.getByTestId("delivered")).toContainText("your connection");
		// The listed value is stale after 3 s, and the lobby checks every 2 s.
		await page.waitForTimeout(7_000);
		await expect(page.getByTestId("needs-attention")).toHaveCount(0);
		// A slowed connection still gets the list, so a list without new values means that the sensor is silent.
		sendNotice("low");
		await expect(page.getByTestId("needs-attention")).toContainText("no temperature for");
	});
});
