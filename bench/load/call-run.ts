// Measures a call and prints the results as JSON. `call.bench.ts` runs it in the network lab.
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { SensorStream } from "@sensocto/client";
import {
	allConnected,
	type Caller,
	CallRoom,
	checkDevices,
	leaveStage,
	received,
	returnToStage,
	togglePin,
} from "../../e2e/calls/call-room.ts";
import { missing } from "../../e2e/calls/lab-hosts.ts";

/** The results of one run. */
export interface CallMeasurements {
	readonly joinMs: number[];
	/** For each beat in the picture, the time from it to the nearest drawn beat. */
	readonly pulseMs: number[];
	readonly hiddenBytes: number;
	readonly callScriptsInFirstLoad: number;
	readonly callScriptBytes: number;
	readonly framesWithoutServer: number;
	/** Null without Janus. */
	readonly janusMs: number[] | null;
}

const BEAT_MS = 900;
const BEATS = 15;
const WINDOW_MS = 3_000;

const repeats = Number(process.argv[2]);
const hasJanus = missing("janus") === undefined;
const click = ({ page }: Caller, name: string) => page.getByRole("button", { name, exact: true }).click();

/** Resolves with the wall-clock time at which two remote videos that did not exist before have a picture. */
async function newPictures({ page }: Caller): Promise<() => Promise<number>> {
	const watch = await page.evaluateHandle(() => {
		const videos = () => [
			...document.querySelectorAll<HTMLVideoElement>(".shown [data-source=camera] video"),
		];
		const old = new Set(videos());
		const done = new Promise<number>((resolve) => {
			const timer = setInterval(() => {
				if (videos().filter((video) => !old.has(video) && video.videoWidth > 0 && !video.paused).length < 2)
					return;
				clearInterval(timer);
				resolve(Date.now());
			}, 10);
		});
		return { done };
	});
	return () => watch.evaluate(({ done }) => done);
}

async function timeJoin(caller: Caller): Promise<number> {
	const pictures = await newPictures(caller);
	const clickedAt = await caller.page.getByTestId("send").evaluate((button: HTMLElement) => {
		const now = Date.now();
		button.click();
		return now;
	});
	return (await pictures()) - clickedAt;
}

/** Sends the beats at which the member's camera flashes, each 200 ms late, as a chest strap does. */
async function streamHeart(room: CallRoom, caller: Caller): Promise<() => void> {
	const stream = new SensorStream(room.socket(caller), {
		sensorId: "heart",
		sensorName: "Heart",
		sensorType: "belt",
		connectorId: "belt",
		connectorName: "Belt",
		connectorType: "test",
		provenance: "real" as const,
		attributes: { rr: { attribute_type: "rr", sampling_rate: 1 } },
	});
	await stream.open();
	await caller.session.post(`/api/rooms/${room.id}/sensors/heart`);
	let last = 0;
	const timer = setInterval(() => {
		const beat = Math.floor((Date.now() - 200) / BEAT_MS) * BEAT_MS;
		if (beat > last) stream.record("rr", BEAT_MS, beat);
		last = beat;
	}, 20);
	return () => clearInterval(timer);
}

/** Compares the flashes in the displayed picture with those of the tile's border. */
function pulseErrors({ page }: Caller, of: Caller): Promise<number[]> {
	return page.locator(`[data-of="${of.id}"][data-shows=camera]`).evaluate(async (tile, count) => {
		const video = tile.querySelector("video")!;
		const border = tile.querySelector<HTMLElement>("[data-testid=beat]")!;
		const context = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true })!;
		const [shown, drawn]: [number[], number[]] = [[], []];
		let [wasBright, glow] = [true, 1];
		const observer = new MutationObserver(() => {
			if (Number(border.style.opacity) > glow + 0.2) drawn.push(performance.now());
			glow = Number(border.style.opacity);
		});
		observer.observe(border, { attributes: true });
		while (shown.length <= count + 1) {
			const at = await new Promise<number>((resolve) =>
				video.requestVideoFrameCallback((_, { expectedDisplayTime }) => resolve(expectedDisplayTime)),
			);
			context.drawImage(video, 0, 0, 1, 1);
			const isBright = context.getImageData(0, 0, 1, 1).data[0]! > 128;
			if (isBright && !wasBright) shown.push(at);
			wasBright = isBright;
		}
		observer.disconnect();
		return shown
			.slice(1, -1)
			.map((at) => drawn.map((time) => time - at).sort((a, b) => Math.abs(a) - Math.abs(b))[0]!);
	}, BEATS);
}

/** Returns the loaded scripts that contain code of a call's connections or devices. */
async function callScripts(room: CallRoom, { page }: Caller): Promise<string[]> {
	const urls = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
	const paths = new Set(urls.map((url) => new URL(url).pathname).filter((path) => path.endsWith(".js")));
	const texts = await Promise.all(
		Array.from(paths, async (path) => (await fetch(room.platform.url + path)).text()),
	);
	return texts.filter((text) => /speaking_state|addTransceiver|getDisplayMedia/.test(text));
}

async function increase(read: () => Promise<number | undefined>): Promise<number> {
	const before = (await read())!;
	await sleep(WINDOW_MS);
	return (await read())! - before;
}

async function measure(room: CallRoom): Promise<CallMeasurements> {
	const ann = await room.call(room.host);
	const ben = await room.call(await room.guest("Ben"), { camera: { beatMs: BEAT_MS } });
	const stopHeart = await streamHeart(room, ben);
	await allConnected([ann, ben], "mesh");
	await ann.page.getByTestId("heart-rate").waitFor();
	// The capture times are known after the first RTCP reports.
	await sleep(2 * WINDOW_MS);
	const pulseMs = await pulseErrors(ann, ben);
	stopHeart();

	const cleo = await room.open(await room.guest("Cleo"));
	await cleo.page.getByTestId("join").waitFor();
	await cleo.page.waitForLoadState("networkidle");
	const callScriptsInFirstLoad = (await callScripts(room, cleo)).length;
	const joinMs: number[] = [];
	while (joinMs.length < Math.max(5, repeats)) {
		if (joinMs.length > 0) await click(cleo, "Leave");
		await checkDevices(cleo);
		joinMs.push(await timeJoin(cleo));
	}
	const callScriptBytes = (await callScripts(room, cleo)).reduce(
		(sum, text) => sum + gzipSync(text).length,
		0,
	);
	const all = [ann, ben, cleo];
	await allConnected(all, "mesh");

	await togglePin(ann, ben);
	await leaveStage(ann);
	await sleep(WINDOW_MS);
	const hiddenBytes = await increase(async () => (await received(ann, cleo))?.bytes);
	await returnToStage(ann);

	await room.platform.halt("SIGKILL");
	const framesWithoutServer = await increase(async () => (await received(ben, cleo))?.frames);
	await room.platform.launch();

	const janusMs: number[] = [];
	if (hasJanus) {
		for (const { page } of all) await page.getByText("The call continues").waitFor({ state: "hidden" });
		await room.moveToJanus(3);
		while (janusMs.length < repeats) {
			await allConnected(all, "janus");
			const pictures = await Promise.all(all.map(newPictures));
			const killedAt = Date.now();
			process.kill(room.janusPid!, "SIGKILL");
			janusMs.push(Math.max(...(await Promise.all(pictures.map((time) => time())))) - killedAt);
		}
	}
	const results = {
		callScriptBytes,
		callScriptsInFirstLoad,
		framesWithoutServer,
		hiddenBytes,
		joinMs,
		pulseMs,
	};
	return { ...results, janusMs: hasJanus ? janusMs : null };
}

const room = await CallRoom.start(hasJanus ? { CALL_SERVER: "janus" } : {});
try {
	console.log(JSON.stringify(await measure(room)));
} finally {
	await room.stop();
}
// The emulated heart still waits to deliver its last samples.
process.exit();
