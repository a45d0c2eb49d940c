import { expect, test } from "@playwright/test";
import { callTopic } from "@sensocto/protocol";
import { CallRoom, flows, PHONE, tile } from "./call-room.ts";

let room: CallRoom;
test.afterEach(async () => {
	await room?.stop();
	expect(room?.errors ?? []).toEqual([]);
});

test("a device is in the call only to send or to play, and a listener makes way for a speaker", async () => {
	room = await CallRoom.start();
	const ben = await room.open(await room.guest("Ben"), { device: PHONE });
	const stage = ben.page.getByTestId("stage");
	await ben.page.getByTestId("join").tap();
	await ben.page.getByTestId("send").tap();
	await expect(stage).toBeVisible();
	const ann = await room.open(room.host);
	await expect(ann.page.getByTestId("join")).toHaveText("Join");

	await test.step("a listener without a microphone hears the host with no further tap", async () => {
		await ann.page.getByTestId("join").click();
		await ann.page.getByTestId("use-devices").click();
		await ann.page.getByTestId("send").click();
		await flows(ben, ann, "microphone", "mesh");
		expect(await ben.page.evaluate(() => window.callProbe.captured.length)).toBe(0);
	});
	await test.step("the host hides their own video, which the listener still sees", async () => {
		await tile(ann, ann).hover();
		await ann.page.getByLabel("Hide my own video").click();
		await expect(tile(ann, ann)).toHaveCount(0);
		await flows(ben, ann, "camera", "mesh");
	});
	await test.step("a full call", async () => {
		const others = [];
		while (others.length < 6) others.push(await room.listener());
		const speaker = room.socket(await room.guest("Cleo")).channel(callTopic(room.id));
		await speaker.join();
		await speaker.push("join_call", { audio_enabled: true });
		await expect(ben.page.getByTestId("call-notices")).toContainText("when a place in it is free");
		await expect(ben.page.getByRole("dialog")).toHaveCount(0);
		for (const channel of [speaker, ...others]) await channel.leave();
		await flows(ben, ann, "microphone", "mesh");
	});
	await test.step("a listener can stop playing the call, and leaves it with the last speaker", async () => {
		await ben.page.getByTestId("more").tap();
		await ben.page.getByLabel("Play the call on this device").uncheck();
		await expect(stage).not.toHaveAttribute("data-topology");
		await ben.page.getByLabel("Play the call on this device").check();
		await flows(ben, ann, "microphone", "mesh");
		await ann.page.getByTestId("leave-meeting").click();
		await expect(stage).not.toHaveAttribute("data-topology");
	});
});
