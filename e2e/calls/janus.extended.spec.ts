import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "@playwright/test";
import type { CallState } from "@sensocto/protocol";
import { findProgram } from "@sensocto/testkit";
import { allConnected, CallRoom, PHONE, tile } from "./call-room.ts";
import { exercise, notices, openConnections, photograph, removeFromRoom } from "./call-steps.ts";
import { missing } from "./lab-hosts.ts";

let room: CallRoom;
test.afterEach(async () => {
	await room?.stop();
	expect(room?.errors ?? []).toEqual([]);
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
	await removeFromRoom(room, cleo, [ann, ben]);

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
