import { expect, test } from "@playwright/test";
import { SensorStream } from "@sensocto/client";
import { graveFindings } from "../fixtures/axe-violations.ts";
import {
	allConnected,
	type Caller,
	CallRoom,
	checkDevices,
	flows,
	joinCall,
	leaveStage,
	PHONE,
	returnToStage,
	stops,
	tile,
} from "./call-room.ts";
import { button, exercise, notices, openConnections, photograph, removeFromRoom } from "./call-steps.ts";

let room: CallRoom;
test.afterEach(async () => {
	await room?.stop();
	expect(room?.errors ?? []).toEqual([]);
});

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
	await removeFromRoom(room, cleo, [ann, ben]);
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
