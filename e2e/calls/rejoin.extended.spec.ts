import { expect, type Page, test } from "@playwright/test";
import { waitUntil } from "@sensocto/testkit";
import { countTaps, ringOf } from "../fixtures/room.ts";
import { CallRoom, flows, joinCall, PHONE } from "./call-room.ts";

declare global {
	interface Window {
		/** The context that plays the pacer. */
		toneContext?: AudioContext;
		/** Whether the context may resume only during a tap, as on an iPhone after an interruption. */
		needsTap: boolean;
	}
}

function watchTone(): void {
	window.OscillatorNode = class extends OscillatorNode {
		override start(when?: number): void {
			window.toneContext = this.context as AudioContext;
			super.start(when);
		}
	};
	const { resume } = AudioContext.prototype;
	AudioContext.prototype.resume = function () {
		window.needsTap &&= window.event?.type !== "click";
		return window.needsTap ? new Promise(() => {}) : resume.call(this);
	};
}

/** A headless browser never hides a tab, so this reports the change to the page. */
const setHidden = (page: Page, value: boolean) =>
	page.evaluate((hidden) => {
		Object.defineProperties(document, {
			hidden: { value: hidden, configurable: true },
			visibilityState: { value: hidden ? "hidden" : "visible", configurable: true },
		});
		document.dispatchEvent(new Event("visibilitychange"));
	}, value);

let room: CallRoom;
test.afterEach(async () => {
	await room?.stop();
	expect(room?.errors ?? []).toEqual([]);
});

test("at most one tap restores the call, sharing and sound after each kind of interruption", async () => {
	room = await CallRoom.start();
	const ann = await room.call(room.host);
	const plan = [{ name: "Paced", duration_s: 3_000, paced: true }];
	await room.host.session.post(`/api/rooms/${room.id}/sessions`, { name: "Week 1", plan });
	const ben = await room.open(await room.guest("Ben"), { device: PHONE, hasSensors: true });
	const { page } = ben;
	const taps = await countTaps(page);
	await page.addInitScript(watchTone);
	await page.reload();
	await page.getByTestId("measure-pulse").tap();
	await page.getByTestId("use-devices").tap();
	await joinCall(ben);

	const hasSound = () => page.evaluate(() => window.toneContext?.state === "running");
	async function newestSample(): Promise<number> {
		const { sensors } = (await room.host.session.get("/api/sensors")).body as {
			sensors: { attributes: { attribute_type: string; last_value?: { timestamp: number } }[] }[];
		};
		const attributes = sensors
			.flatMap((sensor) => sensor.attributes)
			.filter(({ attribute_type }) => !["signal_quality", "structured"].includes(attribute_type));
		return Math.max(0, ...attributes.map(({ last_value }) => last_value?.timestamp ?? 0));
	}
	const expectMuted = () => expect(ringOf(ann.page, "Ben")).not.toHaveAccessibleName(/Microphone on/);
	async function expectRestored(tapCount: number, isMuted = false): Promise<void> {
		const since = Date.now();
		await flows(ben, ann, "microphone", "mesh");
		if (!isMuted) await flows(ann, ben, "microphone", "mesh");
		await waitUntil(async () => (await newestSample()) > since, { what: "a new sample", timeoutMs: 90_000 });
		await expect.poll(hasSound).toBe(true);
		await expect(page.getByTestId("restore")).toBeHidden();
		expect(taps()).toBe(tapCount);
	}
	await expectRestored(3);

	await test.step("a reload", async () => {
		await page.reload();
		await expect(page.getByText("You left when the page reloaded.")).toBeVisible();
		await joinCall(ben);
		await expectRestored(1);
	});
	await test.step("a background tab", async () => {
		await setHidden(page, true);
		await expectRestored(0);
		await setHidden(page, false);
		await flows(ben, ann, "camera", "mesh");
	});
	await test.step("a lost network", async () => {
		await page.context().setOffline(true);
		await expect(page.getByTestId("connection-banner")).toBeVisible();
		await page.context().setOffline(false);
		await expect(page.getByTestId("connection-banner")).toBeHidden();
		await expectRestored(0);
	});
	await test.step("a locked phone, which closes the devices and blocks sound", async () => {
		await setHidden(page, true);
		await page.evaluate(async () => {
			window.needsTap = true;
			await window.toneContext!.suspend();
			for (const track of window.emulated.camera!.getTracks()) track.stop();
			const microphone = window.callProbe.captured.findLast(({ kind }) => kind === "audio")!;
			const { getUserMedia } = navigator.mediaDevices;
			navigator.mediaDevices.getUserMedia = (constraints) =>
				document.hidden
					? Promise.reject(new DOMException("", "NotReadableError"))
					: getUserMedia(constraints);
			microphone.dispatchEvent(new Event("ended"));
		});
		await expectMuted();
		await setHidden(page, false);
		await page.getByTestId("restore").tap();
		await expectRestored(1);
	});
	await page.getByRole("button", { name: "Mute", exact: true }).tap();
	taps();
	await test.step("a server reload, which keeps the connection between the browsers", async () => {
		const states = () =>
			page.evaluate(() => window.callProbe.connections.map((each) => each.connectionState));
		const before = await states();
		await room.platform.reload();
		await expectRestored(0, true);
		await page.getByRole("button", { name: "Unmute", exact: true }).tap();
		await expect(ringOf(ann.page, "Ben")).toHaveAccessibleName(/Microphone on/);
		await page.getByRole("button", { name: "Mute", exact: true }).tap();
		await expectMuted();
		taps();
		expect(await states()).toEqual(before);
	});
	await test.step("a server restart", async () => {
		await room.platform.halt("SIGKILL");
		await expect(page.getByTestId("connection-banner")).toBeVisible();
		await room.platform.launch();
		for (const each of [page, ann.page])
			await expect(each.getByTestId("stage")).toHaveAttribute("data-topology");
		await expectRestored(0, true);
		await expectMuted();
	});
	await test.step("a reload on another page", async () => {
		await page.goto(`${room.origin}/my-data`);
		await page.getByRole("button", { name: "Rejoin" }).tap();
		await expectRestored(1, true);
		await expectMuted();
	});
});
