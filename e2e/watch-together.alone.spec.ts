import type { Page } from "@playwright/test";
import { graveFindings } from "./fixtures/axe-violations.ts";
import { driftOf, silence } from "./fixtures/listening.ts";
import { joinAsGuest, openSurface } from "./fixtures/room.ts";
import { signIn } from "./fixtures/sign-in.ts";
import { expect, test } from "./fixtures/test.ts";
import { texturedModel } from "./fixtures/textured-model.ts";

test.use({ settings: { AUTH_MODE: "required" } });
// Its 3D scenes take every core.
test.describe.configure({ lock: "-exclusive-" });

/** Builds a ring of Gaussian splats. Each has 32 bytes: position, scale, colour and rotation. */
function ring(count: number): Buffer {
	const splats = Buffer.alloc(32 * count);
	for (let i = 0; i < count; i++) {
		const [around, tube] = [i * 2.399, i * 0.71];
		const place = [
			(1 + 0.35 * Math.cos(tube)) * Math.cos(around),
			0.35 * Math.sin(tube),
			(1 + 0.35 * Math.cos(tube)) * Math.sin(around),
		];
		for (const [k, value] of [...place, 0.035, 0.035, 0.035].entries())
			splats.writeFloatLE(value, 32 * i + 4 * k);
		const color = [0, 2.1, 4.2].map((shift) => Math.round(127 + 127 * Math.cos(around + shift)));
		splats.set([...color, 242, 255, 128, 128, 128], 32 * i + 24);
	}
	return splats;
}

/** Returns whether the centre of the rendered scene is green. */
async function showsGreen(page: Page): Promise<boolean> {
	const picture = await page.getByTestId("scene").screenshot();
	return page.evaluate(async (base64) => {
		const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${base64}`)).blob());
		const context = new OffscreenCanvas(1, 1).getContext("2d")!;
		context.drawImage(image, -image.width / 2, -image.height / 2);
		const [red, green] = context.getImageData(0, 0, 1, 1).data;
		return green! > red! + 80;
	}, picture.toString("base64"));
}

test("two people share synchronised playback and a 3D scene, and hand over control", async ({
	browser,
	page,
	platform,
}) => {
	// Both browsers render 3D scenes without a GPU.
	test.slow();
	await signIn(page, "mia@example.org", "/rooms/new");
	await page.getByLabel("Name").fill("Listening");
	await page.getByTestId("send").click();
	await openSurface(page, "Watch");
	await page.getByTestId("media-file").setInputFiles({
		name: "Long silence.wav",
		mimeType: "audio/wav",
		buffer: silence(600),
	});
	await expect(page.getByTestId("play")).toBeEnabled();
	await page.getByTestId("play").click();
	await expect(page.getByTestId("in-sync")).toBeVisible();
	expect(await graveFindings(page)).toEqual([]);

	await page.getByTestId("invite").click();
	const code = (await page.getByTestId("code").textContent())!.replace(" ", "");
	await page.getByRole("button", { name: "Close" }).click();
	const friend = await browser.newContext({
		baseURL: platform.url,
		viewport: { width: 390, height: 844 },
		hasTouch: true,
		isMobile: true,
	});
	const phone = await friend.newPage();
	await joinAsGuest(phone, `/R/${code}`, "Bo");
	// Join has turned on sound, so the music plays.
	await expect.poll(() => driftOf(phone)).toBeLessThan(300);
	await phone.reload();
	// After a reload, the guest is on the signals, where a prompt offers the playback.
	await expect(phone.getByTestId("join-prompt")).toContainText("Playing in this room");
	expect(await graveFindings(phone)).toEqual([]);
	await phone.getByTestId("join-prompt").getByRole("button", { name: "Join playback" }).click();
	await expect(phone.getByTestId("join-prompt")).toHaveCount(0);
	for (const each of [page, phone]) await expect.poll(() => driftOf(each)).toBeLessThan(300);
	await phone.getByRole("button", { name: "Watch" }).click();
	// Simulate a phone that slept for a minute, during which its monotonic clock stopped.
	const positionOf = (each: Page) =>
		each.getByTestId("media").evaluate((player: HTMLMediaElement) => player.currentTime);
	await phone.getByTestId("media").evaluate((player: HTMLMediaElement) => {
		Object.defineProperty(performance, "timeOrigin", { value: performance.timeOrigin - 60_000 });
		player.currentTime = 300;
		document.dispatchEvent(new Event("visibilitychange"));
	});
	await expect
		.poll(async () => Math.abs((await positionOf(phone)) - (await positionOf(page))))
		.toBeLessThan(1);
	expect(await graveFindings(phone)).toEqual([]);
	const follow = page
		.getByTestId("person-here")
		.filter({ hasText: "Bo" })
		.getByRole("link", { name: "Watch" });
	await expect(follow).toHaveAttribute("href", /\?panel=media$/);

	await openSurface(page, "3D");
	await page.getByTestId("scene-file").setInputFiles({
		name: "ring.splat",
		mimeType: "application/octet-stream",
		buffer: ring(3_000),
	});
	await expect(page.getByTestId("scene")).toHaveAttribute("data-loaded", "true");
	await expect(phone.getByTestId("scene").locator("canvas"), "a hidden scene is not loaded").toHaveCount(0);
	await expect(page.getByTestId("scene-file"), "the input is reset").toHaveValue("");
	await phone.getByRole("button", { name: "3D" }).click();
	for (const each of [page, phone])
		await expect(each.getByTestId("scene")).toHaveAttribute("data-loaded", "true");
	const seen = () => phone.getByTestId("scene").screenshot();
	const before = await seen();
	await page.getByRole("button", { name: "Top" }).click();
	await expect.poll(async () => (await seen()).equals(before)).toBe(false);
	expect(await graveFindings(phone)).toEqual([]);
	await phone.getByRole("button", { name: "Watch" }).click();

	await expect(phone.getByTestId("play")).toBeDisabled();
	await phone.getByRole("button", { name: "Request control" }).click();
	await expect(page.getByText("Bo requested control and gets it")).toBeVisible();
	await page.getByRole("button", { name: "Hand over" }).click();
	await expect(phone.getByText("You have control.")).toBeVisible();
	await phone.getByTestId("play").click();
	await expect(page.getByRole("button", { name: "Play", exact: true })).toBeDisabled();
	expect(await page.getByTestId("media").evaluate((player: HTMLMediaElement) => player.paused)).toBe(true);

	const together = phone.getByRole("region", { name: "Watch and listen together" });
	await together.getByText("Playlist", { exact: true }).click();
	await together
		.getByTestId("media-file")
		.setInputFiles({ name: "Short silence.wav", mimeType: "audio/wav", buffer: silence(5) });
	await together.getByRole("button", { name: "Short silence: move up" }).click();
	const entries = together.getByTestId("entry");
	await expect(entries).toHaveText(["Short silence", "Long silence"]);
	await expect(entries.first(), "the list stays open after a change").toBeVisible();

	// Independent playback ignores the room's pause and track changes.
	const playback = () =>
		page.getByTestId("media").evaluate(({ duration, paused }: HTMLMediaElement) => ({ duration, paused }));
	await phone.getByTestId("play").click();
	await expect.poll(playback).toEqual({ duration: 600, paused: false });
	await page.getByLabel("Play independently").check();
	await phone.getByTestId("play").click();
	await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
	await entries.first().click();
	await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
	expect(await playback()).toEqual({ duration: 600, paused: false });

	// The controller sees a request on every panel of the room.
	await phone.getByRole("button", { name: "Signals", exact: true }).click();
	await page.getByRole("button", { name: "Request control" }).click();
	await phone.getByTestId("asked-to-steer").getByRole("button").click();
	await expect(phone.getByRole("button", { name: "Hand over" })).toBeVisible();
	await friend.close();

	// A textured metallic model in millimetres.
	await page
		.getByTestId("scene-file")
		.setInputFiles({ name: "house.glb", mimeType: "model/gltf-binary", buffer: texturedModel(20_000, 1) });
	await page.getByText("Scenes", { exact: true }).click();
	await page.getByRole("button", { name: "house", exact: true }).click();
	// The new scene replaces the canvas, which fails a screenshot that is in progress.
	await expect(async () => expect(await showsGreen(page)).toBe(true)).toPass({ timeout: 60_000 });
});
