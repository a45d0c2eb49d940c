import { expect, test } from "@playwright/test";
import type { CallTopology } from "@sensocto/protocol";
import { showOnStage } from "../fixtures/room.ts";
import {
	allConnected,
	type Caller,
	type CallRoom,
	flows,
	leaveStage,
	received,
	returnToStage,
	stops,
	tile,
	togglePin,
} from "./call-room.ts";

export const button = ({ page }: Caller, name: string) => page.getByRole("button", { name, exact: true });
export const notices = ({ page }: Caller) => page.getByTestId("call-notices");
/** Saves a screenshot for a developer to look at. CI skips it, because each takes seconds during a call. */
export const photograph = ({ page }: Caller, name: string) =>
	process.env.CI ? undefined : page.screenshot({ path: test.info().outputPath(`${name}.png`) });
export const openConnections = ({ page }: Caller) =>
	page.evaluate(
		() => window.callProbe.connections.filter(({ signalingState }) => signalingState !== "closed").length,
	);

/** Checks what both topologies must do. Ann is the host. */
export async function exercise(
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

export async function removeFromRoom(
	room: CallRoom,
	removed: Caller,
	others: readonly Caller[],
): Promise<void> {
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
