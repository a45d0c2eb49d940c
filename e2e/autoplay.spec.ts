import { CHROMIUM_ARGS, chromiumPath } from "./fixtures/chromium.ts";
import { silence } from "./fixtures/listening.ts";
import type { Platform } from "./fixtures/platform.ts";
import { expect, test } from "./fixtures/test.ts";

declare global {
	interface Window {
		/** Number of alarm notes that have played to their end. */
		playedNotes: number;
	}
}

/**
 * Applies the rules of an iPhone in silent mode: an `AudioContext` stays suspended until it is resumed during a tap or
 * key press, and is audible only in a `playback` audio session.
 */
function emulateSafariAudio(): void {
	window.playedNotes = 0;
	const audioSession = { type: "auto" };
	Object.assign(navigator, { audioSession });
	window.AudioContext = class extends AudioContext {
		#isAllowed = false;
		constructor() {
			super();
			void super.suspend();
		}
		override resume(): Promise<void> {
			this.#isAllowed ||= ["click", "touchend", "keydown"].includes(window.event?.type ?? "");
			return this.#isAllowed ? super.resume() : new Promise(() => {});
		}
	};
	window.OscillatorNode = class extends OscillatorNode {
		override start(when?: number): void {
			if (audioSession.type === "playback") this.addEventListener("ended", () => window.playedNotes++);
			super.start(when);
		}
	};
}

async function raiseAlarm(platform: Platform, sensor_id: string): Promise<string> {
	await platform.api(`/api/sensors/${sensor_id}/data`, "POST", { temperature: 80 });
	const body = { sensor_id, attribute_id: "temperature", above: 50, sound: true };
	const { threshold } = await platform.api<{ threshold: { id: string } }>("/api/me/thresholds", "POST", body);
	return threshold.id;
}

test("an alarm asks for a tap if its sound is blocked, and any earlier tap permits the sound", async ({
	page,
	platform,
}) => {
	await page.addInitScript(emulateSafariAudio);
	const playedNotes = () => page.evaluate(() => window.playedNotes);
	const prompt = page.getByRole("button", { name: "Turn on alarm sound" });
	await page.goto("/settings");
	const first = await raiseAlarm(platform, "stove");
	await prompt.click();
	await expect.poll(playedNotes).toBe(2);
	await expect(prompt).toBeHidden();
	await expect.poll(() => page.evaluate("navigator.audioSession.type")).toBe("auto");
	await platform.api(`/api/me/thresholds/${first}`, "DELETE");

	await page.reload();
	await page.getByRole("heading", { level: 1 }).click();
	const second = await raiseAlarm(platform, "boiler");
	await expect.poll(playedNotes).toBe(2);
	await platform.api(`/api/me/thresholds/${second}`, "DELETE");
});

test("one tap plays the whole playlist in a browser that permits playback per element", async ({
	page,
	platform,
	playwright,
}) => {
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Concert" });
	const url = `${platform.url}/rooms/${room.id}?panel=media`;
	await page.goto(url);
	// Browsers detect the format from the content, so the third entry plays in the video element.
	const files = ["First.wav", "Second.wav", "Third.webm"].map((name, index) => ({
		name,
		mimeType: "application/octet-stream",
		buffer: silence(200 + index),
	}));
	await page.getByTestId("media-file").setInputFiles(files);
	await expect(page.getByTestId("entry")).toHaveCount(3);
	await page.getByTestId("play").click();

	const strict = await playwright.chromium.launch({
		executablePath: chromiumPath(),
		args: [...CHROMIUM_ARGS, "--autoplay-policy=user-gesture-required"],
	});
	try {
		const listener = await strict.newPage({ locale: "en-GB" });
		// Playwright's own queries count as user gestures, which would permit playback.
		const devtools = await listener.context().newCDPSession(listener);
		const read = async (expression: string): Promise<unknown> =>
			(await devtools.send("Runtime.evaluate", { expression })).result.value;
		const playing = () =>
			read(`[...document.querySelectorAll("audio, video")]
				.filter((each) => !each.paused).map((each) => each.localName + " " + each.duration).join()`);
		await listener.goto(url);
		await listener.getByTestId("watch").click();
		await expect.poll(playing).toBe("audio 200");
		await expect.poll(() => read("navigator.userActivation.isActive")).toBe(false);
		for (const next of ["audio 201", "video 202"]) {
			await page.getByRole("button", { name: "Next", exact: true }).click();
			await expect.poll(playing).toBe(next);
		}
	} finally {
		await strict.close();
	}
});

test("an iPhone asks for a tap if playback is blocked, and can mute", async ({ page, platform }) => {
	await page.addInitScript(() => {
		Object.defineProperty(navigator, "userAgent", { value: "Mozilla/5.0 (iPhone)" });
		const { play } = HTMLMediaElement.prototype;
		HTMLMediaElement.prototype.play = function () {
			const isTapped = (window.event?.target as Element | undefined)?.textContent === "Tap to play";
			return isTapped ? play.call(this) : Promise.reject(new DOMException("Blocked.", "NotAllowedError"));
		};
	});
	const { room } = await platform.api<{ room: { id: string } }>("/api/rooms", "POST", { name: "Radio" });
	await page.goto(`/rooms/${room.id}?panel=media`);
	await page
		.getByTestId("media-file")
		.setInputFiles({ name: "Song.wav", mimeType: "audio/wav", buffer: silence(200) });
	await page.getByTestId("play").click();
	const prompt = page.getByRole("button", { name: "Tap to play" });
	await prompt.click();
	await expect(page.getByTestId("media")).toHaveJSProperty("paused", false);
	await expect(prompt).toBeHidden();

	await expect(page.getByLabel("Volume")).toHaveCount(0);
	await page.getByLabel("Mute", { exact: true }).check();
	await expect(page.getByTestId("media")).toHaveJSProperty("muted", true);
});
