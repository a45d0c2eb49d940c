import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { SensorStream } from "@sensocto/client";
import type { CallState, CallTopology } from "@sensocto/protocol";
import { findProgram } from "@sensocto/testkit";
import { graveFindings } from "../fixtures/axe-violations.ts";
import { showOnStage } from "../fixtures/room.ts";
import {
	allConnected,
	type Caller,
	CallRoom,
	checkDevices,
	flows,
	joinCall,
	leaveStage,
	PHONE,
	received,
	returnToStage,
	stops,
	tile,
	togglePin,
} from "./call-room.ts";
import { missing } from "./lab-hosts.ts";

let room: CallRoom;
test.afterEach(async () => {
	await room?.stop();
	expect(room?.errors ?? []).toEqual([]);
});

const button = ({ page }: Caller, name: string) => page.getByRole("button", { name, exact: true });
const notices = ({ page }: Caller) => page.getByTestId("call-notices");
/** Saves a screenshot for a developer to look at. CI skips it, because each takes seconds during a call. */
const photograph = ({ page }: Caller, name: string) =>
	process.env.CI ? undefined : page.screenshot({ path: test.info().outputPath(`${name}.png`) });
const openConnections = ({ page }: Caller) =>
	page.evaluate(
		() => window.callProbe.connections.filter(({ signalingState }) => signalingState !== "closed").length,
	);

/** Checks what both topologies must do. Ann is the host. */
async function exercise(
	[ann, ben, cleo]: readonly [Caller, Caller, Caller],
	topology: CallTopology,
): Promise<void> {
	const width = async (viewer: Caller) => (await received(viewer, cleo))?.width;
	await test.step("a muted microphone sends nothing", async () => {
		await tile(ann, cleo).hover();
		await button(ann, "Mute Cleo").click();
		await ann.page.mouse.move(0, 0);
		await expect(notices(cleo)).toContainText("Ann muted you.");
		await expect(tile(ben, cleo).getByLabel("Microphone off")).toBeVisible();
		await expect(button(ann, "Pin Cleo")).toBeFocused();
		await button(ann, "More").focus();
		await expect(ben.page.getByLabel("Mute Ann")).toHaveCount(0);
		await stops(ben, cleo, "microphone", ann);
	});
	await test.step("one viewer's quality changes alone", async () => {
		// Cleo is muted, and so no longer the speaker.
		await expect.poll(() => Promise.all([width(ann), width(ben)])).toEqual([240, 240]);
		await togglePin(ben, cleo);
		await expect.poll(() => Promise.all([width(ann), width(ben)])).toEqual([240, 480]);
		await photograph(ben, `${topology}-pinned`);
	});
	await test.step("two viewers change their quality within 300 ms", async () => {
		const clicks = await Promise.all(
			[ben, ann].map(({ page }) => page.getByLabel("Pin Cleo").elementHandle()),
		);
		const start = Date.now() + 500;
		await Promise.all(
			clicks.map((target, index) =>
				target!.evaluate(
					(element: HTMLElement, at) => setTimeout(() => element.click(), at - Date.now()),
					start + 200 * index,
				),
			),
		);
		await expect.poll(() => Promise.all([width(ann), width(ben)])).toEqual([480, 240]);
		await togglePin(ann, cleo);
	});
	await test.step("a hidden tile receives no video", async () => {
		await leaveStage(ben);
		await stops(ben, cleo, "camera", ann);
		await flows(ann, cleo, "camera", topology);
		await returnToStage(ben);
		await button(cleo, "Unmute").click();
	});
	await test.step("a camera that is off sends nothing", async () => {
		await button(cleo, "Turn off camera").click();
		await stops(ann, cleo, "camera", ben);
		await button(cleo, "Turn on camera").click();
	});
	await test.step("everyone sees a shared screen", async () => {
		await showOnStage(ben.page, "Share your screen");
		await Promise.all([ann, cleo].map((viewer) => flows(viewer, ben, "screen", topology)));
		await photograph(cleo, `${topology}-screen-phone`);
		await button(ben, "Stop sharing your screen").click();
		await expect(ann.page.getByText("Screen of Ben")).toHaveCount(0);
	});
	await allConnected([ann, ben, cleo], topology);
}

async function removeFromRoom(removed: Caller, others: readonly Caller[]): Promise<void> {
	// Without this, the removed member's own page would end the call.
	await removed.page.evaluate(() => {
		RTCPeerConnection.prototype.close = () => {};
	});
	await room.host.session.send("DELETE", `/api/rooms/${room.id}/members/${removed.id}`);
	await expect(removed.page.getByRole("dialog")).toContainText("no longer have permission");
	for (const other of others) await expect(tile(other, removed)).toHaveCount(0);
	const packets = () =>
		removed.page.evaluate(async () => {
			const reports = await Promise.all(window.callProbe.connections.map((each) => each.getStats()));
			return reports
				.flatMap((stats) => [...stats.values()])
				.reduce((sum, each) => sum + (each.type === "inbound-rtp" ? each.packetsReceived : 0), 0);
		});
	const topology = (await received(others[0]!, others[1]!))!.topology;
	await expect(async () => {
		const before = await packets();
		await allConnected(others, topology);
		expect(await packets()).toBe(before);
	}).toPass();
}

/** Streams a steady heart and breath as a member's private sensor. */
async function streamBody(caller: Caller): Promise<() => void> {
	const stream = new SensorStream(room.socket(caller), {
		sensorId: "belt",
		sensorName: "Belt",
		sensorType: "belt",
		connectorId: "belt",
		connectorName: "Belt",
		connectorType: "test",
		provenance: "real" as const,
		attributes: {
			rr: { attribute_type: "rr", sampling_rate: 1 },
			respiration: { attribute_type: "respiration", sampling_rate: 10 },
		},
	});
	await stream.open();
	let step = 0;
	const timer = setInterval(() => {
		stream.record("respiration", Math.sin(Date.now() / 700), Date.now());
		if (step++ % 10 === 0) stream.record("rr", 1_000, Date.now());
	}, 100).unref();
	return () => clearInterval(timer);
}

test("three people hold a mesh call, which outlives the server", async () => {
	room = await CallRoom.start();
	const ann = await room.open(room.host, { device: { viewport: { width: 1280, height: 800 } } });
	await checkDevices(ann);
	await ann.page.getByText("Devices and call privacy").click();
	await expect
		.poll(
			() => ann.page.getByLabel("Microphone level").evaluate((meter: HTMLProgressElement) => meter.value),
			{ intervals: [50] },
		)
		.toBeGreaterThan(0);
	await photograph(ann, "device-check");
	await joinCall(ann);
	const ben = await room.open(await room.guest("Ben"));
	await expect(ben.page.getByTestId("join")).toHaveText("Join 1");
	await checkDevices(ben);
	await joinCall(ben);
	const cleo = await room.call(await room.guest("Cleo"), { device: PHONE });
	const all = [ann, ben, cleo] as const;
	await allConnected(all, "mesh");

	await test.step("a tile shows pulse and breath only to viewers who may see the sensor", async () => {
		const stop = await streamBody(ben);
		await expect(tile(ben, ben).getByTestId("heart-rate")).toContainText("60");
		await expect(ann.page.getByTestId("heart-rate")).toHaveCount(0);
		await ben.session.post(`/api/rooms/${room.id}/sensors/belt`);
		for (const [id, property] of [
			["beat", "opacity"],
			["breath", "scale"],
		] as const) {
			const drawn = await tile(ann, ben)
				.getByTestId(id)
				.evaluateHandle((element, name) => {
					const values: number[] = [];
					new MutationObserver(() => values.push(Number(element.style[name]))).observe(element, {
						attributes: true,
					});
					return values;
				}, property);
			const range = () => drawn.evaluate((values) => Math.max(...values) - Math.min(...values));
			await expect.poll(range, { message: `range of the ${id}` }).toBeGreaterThan(0.4);
		}
		await photograph(ann, "desktop");
		await photograph(cleo, "phone");
		stop();
		await expect(tile(ann, ben).getByTestId("beat")).toHaveCSS("opacity", "0");
	});
	expect(await graveFindings(ann.page, "all", "[data-testid=stage]")).toEqual([]);
	await exercise(all, "mesh");

	await test.step("the call follows to another page", async () => {
		await leaveStage(cleo);
		await expect(cleo.page.getByTestId("call-window")).toHaveCSS("position", "fixed");
		await flows(ann, cleo, "camera", "mesh");
		await photograph(cleo, "small-phone");
		await returnToStage(cleo);
	});
	await test.step("the connections survive a killed server", async () => {
		const count = () => ann.page.evaluate(() => window.callProbe.connections.length);
		const before = await count();
		await room.platform.halt("SIGKILL");
		await expect(notices(ann)).toContainText("The call continues");
		await allConnected(all, "mesh");
		await button(ben, "Mute").click();
		await expect(tile(ann, ben).getByLabel("Microphone off")).toBeVisible();
		await room.platform.launch();
		for (const caller of all) await expect(notices(caller)).not.toContainText("The call continues");
		await button(ben, "Unmute").click();
		await allConnected(all, "mesh");
		expect(await count()).toBe(before);
	});
	await removeFromRoom(cleo, [ann, ben]);
	await button(ben, "Leave").click();
	await expect.poll(() => openConnections(ann)).toBe(0);
	expect(
		await ben.page.evaluate(
			() => window.callProbe.captured.filter(({ readyState }) => readyState === "live").length,
		),
	).toBe(0);
});

test("a call copes with busy and unplugged devices, blocked autoplay and push-to-talk, in German too", async () => {
	room = await CallRoom.start();
	const ann = await room.call(room.host);
	const ben = await room.open(await room.guest("Ben"), { device: { ...PHONE, locale: "de-DE" } });
	await ben.page.evaluate(() => {
		const { mediaDevices } = navigator;
		const { getUserMedia } = mediaDevices;
		mediaDevices.getUserMedia = (constraints) => {
			if (!constraints?.video) return getUserMedia(constraints);
			mediaDevices.getUserMedia = getUserMedia;
			return Promise.reject(new DOMException("", "NotReadableError"));
		};
		const { play } = HTMLAudioElement.prototype;
		HTMLAudioElement.prototype.play = () => Promise.reject(new DOMException("", "NotAllowedError"));
		const allow = ({ target }: Event): void => {
			if ((target as Element).closest("[role=status]")) HTMLAudioElement.prototype.play = play;
		};
		addEventListener("click", allow, { capture: true });
	});
	await ben.page.getByTestId("join").click();
	await ben.page.getByTestId("use-devices").click();
	await expect(ben.page.getByRole("alert")).toContainText("Die Kamera konnte nicht gestartet werden.");
	await photograph(ben, "device-check-phone");
	await joinCall(ben);
	await button(ben, "Zum Fortsetzen tippen").click();
	await button(ben, "Kamera einschalten").click();
	await allConnected([ann, ben], "mesh");

	await ann.page.evaluate(() => {
		for (const element of document.querySelectorAll<HTMLMediaElement>("[data-source] > *")) element.pause();
		window.callProbe.captured.find(({ kind }) => kind === "video")!.dispatchEvent(new Event("ended"));
	});
	await expect(notices(ann)).toContainText("The selected camera is not available. Switched to");
	await allConnected([ann, ben], "mesh");

	await button(ann, "More").click();
	const microphones = ann.page.getByLabel("Microphone", { exact: true });
	const [deviceId] = await microphones.selectOption({ index: 1 });
	const used = () =>
		ann.page.evaluate(
			() => window.callProbe.captured.findLast(({ kind }) => kind === "audio")!.getSettings().deviceId,
		);
	await expect.poll(used).toBe(deviceId);
	await expect(microphones).toHaveValue(deviceId!);
	const [sinkId] = await ann.page.getByLabel("Speaker", { exact: true }).selectOption({ index: 1 });
	await expect(ann.page.locator("[data-source=microphone] audio")).toHaveJSProperty("sinkId", sinkId);
	await button(ann, "Play test sound").click();
	await expect(button(ann, "Play test sound")).toBeEnabled();
	await expect(ann.page.getByRole("dialog")).not.toContainText("could not be played");
	await ann.page.getByLabel("Push to talk").check();
	await button(ann, "Done").click();
	await stops(ben, ann, "microphone", ann);
	await button(ann, "Hold to talk").focus();
	await ann.page.keyboard.down("Space");
	await flows(ben, ann, "microphone", "mesh");
	await ann.page.keyboard.up("Space");
	await stops(ben, ann, "microphone", ann);
});

test("a call moves to Janus, recovers from kills, and returns to the mesh if Janus stays down", async () => {
	test.skip(missing("janus") !== undefined, missing("janus"));
	const programs = mkdtempSync(path.join(tmpdir(), "sensocto-programs-"));
	for (const name of ["janus", "setpriv"]) symlinkSync(findProgram(name)!, path.join(programs, name));
	room = await CallRoom.start({ CALL_SERVER: "janus", PATH: programs });
	const ann = await room.call(room.host);
	const ben = await room.call(await room.guest("Ben"));
	await allConnected([ann, ben], "mesh");

	// The move doubles each browser's work. With three browsers on two cores, it can outlast the old connections.
	await test.step("the picture stays while the call moves", async () => {
		const gaps = await tile(ann, ben).evaluateHandle((element) => {
			const seen = { count: 0 };
			setInterval(() => {
				const video = element.querySelector<HTMLVideoElement>(".shown video:last-child");
				if (!video?.videoWidth || !(video.srcObject as MediaStream).active) seen.count++;
			}, 20);
			return seen;
		});
		await room.moveToJanus(2);
		await allConnected([ann, ben], "janus");
		await expect.poll(() => openConnections(ann)).toBe(2);
		expect(await gaps.jsonValue()).toEqual({ count: 0 });
		await expect(notices(ann)).toContainText("decrypts the call");
	});
	const cleo = await room.call(await room.guest("Cleo"), { device: PHONE });
	const all = [ann, ben, cleo] as const;
	await allConnected(all, "janus");
	await exercise(all, "janus");
	const reconnects = async (fault: () => unknown): Promise<void> => {
		const count = () =>
			Promise.all(all.map(({ page }) => page.evaluate(() => window.callProbe.connections.length)));
		const before = await count();
		await fault();
		await expect.poll(async () => (await count()).every((now, index) => now > before[index]!)).toBe(true);
		await allConnected(all, "janus");
	};
	await test.step("Janus is killed", () => reconnects(() => process.kill(room.janusPid!, "SIGKILL")));
	await test.step("the server is killed", () =>
		reconnects(() => room.platform.halt("SIGKILL").then(() => room.platform.launch())));
	await removeFromRoom(cleo, [ann, ben]);

	await test.step("twenty people fit, and the first eight stay without Janus", async () => {
		const listeners = [];
		while (listeners.length < 18) listeners.push(await room.listener());
		await expect(room.listener()).rejects.toMatchObject({ code: "call_full", details: { limit: 20 } });
		await photograph(ann, "twenty");
		const reasons: unknown[] = [];
		for (const channel of listeners) channel.on("call_ended", (payload) => reasons.push(payload));
		let state: CallState | undefined;
		listeners[0]!.on("call_state", (payload) => (state = payload as CallState));
		rmSync(programs, { recursive: true });
		process.kill(room.janusPid!, "SIGKILL");
		await expect.poll(() => [state?.topology, state?.people.length]).toEqual(["mesh", 8]);
		await expect.poll(() => reasons).toEqual(Array(12).fill({ reason: "call_full" }));
		await expect(notices(ann)).toContainText("only the speaker's video");
		await allConnected([ann, ben], "mesh");
	});
});
