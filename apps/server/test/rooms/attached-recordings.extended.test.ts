import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import type { AttachedRecording } from "@sensocto/protocol/schemas";
import { CLI_PROGRAM, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { relativePath } from "../../src/storage/blobs/blob-files.ts";
import { LoopbackNetwork, networkProblem } from "../../src/storage/iroh/testing/loopback-network.ts";
import { attachOwnRecording } from "../harness/own-recording.ts";
import { RoomCopy } from "../harness/shared-room.ts";

const WITHIN = { timeout: 30_000, interval: 100 };
const SAMPLES = 5_000;
const problem = networkProblem();

let network: LoopbackNetwork;
let home: RoomCopy;
let other: RoomCopy;

const pathOf = ({ id }: RoomCopy): string => `/api/rooms/${id}/recordings`;

async function listed(copy: RoomCopy): Promise<AttachedRecording[]> {
	return (await copy.api("GET", pathOf(copy))).recordings;
}

const hasFile = ({ rig }: RoomCopy, { hash }: AttachedRecording): boolean =>
	existsSync(path.join(rig.dataDir, "blobs", relativePath(hash)));

/** Stores an ECG of the last minute, shares it with the room and attaches it. */
async function attach(copy: RoomCopy, sensor: string): Promise<AttachedRecording> {
	const start = Date.now() - 60_000;
	const rows = Array.from({ length: SAMPLES }, (_, n) => `${start + 4 * n},${Math.sin(n / 9).toFixed(3)}`);
	const upload = { method: "POST", body: `time,wave (mV)\n${rows.join("\n")}` };
	expect((await copy.rig.server.request(`/api/imports?name=a.csv&sensor=${sensor}`, upload)).status).toBe(
		200,
	);
	await copy.api("POST", `/api/rooms/${copy.id}/sensors/${sensor}`);
	const span = { from: new Date(start).toISOString(), to: new Date().toISOString() };
	const { recording } = await copy.api("POST", "/api/recordings", {
		name: "Evening",
		sensors: [sensor],
		...span,
	});
	return (await copy.api("POST", pathOf(copy), { recording_id: recording.id })).recording;
}

/** Returns the times and values of a sensor. */
async function samplesOf({ rig }: RoomCopy, sensor: string): Promise<string[]> {
	const text = await (await fetch(`${rig.url}/api/export?sensors=${sensor}&format=ndjson`)).text();
	return text.match(/"timestamp":.*"payload":.*/g) ?? [];
}

/** Runs `sensocto peer --fetch`, and returns its exit code and the file that it has saved. */
async function fetchAsPeer(
	link: string,
	what: string,
): Promise<{ code: number | null; file: string | undefined }> {
	const folder = path.join(home.rig.dataDir, "peer");
	const command = network.command(
		process.execPath,
		CLI_PROGRAM,
		"peer",
		link,
		"--fetch",
		what,
		"--output",
		folder,
	);
	const peer = await launchProcess(...command, { env: { XDG_STATE_HOME: folder } });
	const { code } = await peer.exited;
	return { code, file: peer.output.split("\n").find((line) => line.startsWith(folder)) };
}

describe.skipIf(problem !== undefined)(
	`attached recordings on two servers${problem ? ` (left out: ${problem})` : ""}`,
	{ timeout: 180_000 },
	() => {
		beforeAll(async () => {
			network = await LoopbackNetwork.open();
			[home, other] = await Promise.all([RoomCopy.create(network, 0), RoomCopy.create(network, 1)]);
			await Promise.all([home.rig.start(), other.rig.start()]);
			await home.host();
			await other.join(await home.link());
		}, 180_000);
		afterAll(async () => {
			await Promise.all([home?.rig.dispose(), other?.rig.dispose()]);
			await network?.close();
		});

		it("reach a peer with a ticket and another server, which can replay them without the home server, until a withdrawal", async () => {
			const recording = await attach(home, "belt");
			const original = await samplesOf(home, "belt");
			expect(original).toHaveLength(SAMPLES);
			const link = await home.link("read");
			const { code, file } = await fetchAsPeer(link, "all");
			expect(code).toBe(0);
			expect(
				gunzipSync(readFileSync(file!))
					.toString()
					.match(/"timestamp":.*"payload":.*/g),
			).toEqual(original);
			expect((await fetchAsPeer(link, recording.hash)).code).toBe(0);

			await expect.poll(() => listed(other), WITHIN).toEqual([{ ...recording, is_remote: true }]);
			await expect.poll(() => hasFile(other, recording), WITHIN).toBe(true);
			await home.rig.killServer();
			const imported = (await other.api("POST", `${pathOf(other)}/${recording.id}/import`)).import;
			const { sensor_id } = imported.sensors[0];
			expect(await samplesOf(other, sensor_id)).toEqual(original);
			const { replay } = await other.api("POST", "/api/replays", { sensors: [sensor_id], speed: 1 });
			await expect
				.poll(async () => (await samplesOf(other, replay.sensors[0].sensor_id)).length, WITHIN)
				.toBeGreaterThan(0);
			await other.api("DELETE", `/api/replays/${replay.id}`);

			await home.rig.start();
			expect(await listed(home)).toEqual([recording]);
			await home.api("DELETE", `/api/sensors/belt/rooms/${home.id}`);
			expect((await fetchAsPeer(link, recording.hash)).code).toBe(1);
			await expect.poll(() => listed(other), WITHIN).toEqual([]);
			await expect.poll(() => [home, other].some((copy) => hasFile(copy, recording)), WITHIN).toBe(false);
			expect(await samplesOf(other, sensor_id), "the imported copy").toEqual(original);
		});

		it("can come from the other server, and a host of the home server can remove them", async () => {
			const recording = await attach(other, "watch");
			await expect.poll(() => listed(home), WITHIN).toEqual([{ ...recording, is_remote: true }]);
			const download = await fetch(`${home.rig.url}${pathOf(home)}/${recording.id}/file`);
			expect((await download.arrayBuffer()).byteLength).toBe(recording.size);
			await home.api("DELETE", `${pathOf(home)}/${recording.id}`);
			await expect.poll(() => listed(other), WITHIN).toEqual([]);
			await expect.poll(() => [home, other].some((copy) => hasFile(copy, recording)), WITHIN).toBe(false);
		});

		it("appear in My data after a download with a room link", async () => {
			const { owner, recording } = await attachOwnRecording(home, "own");
			expect((await fetchAsPeer(await home.link("read"), recording.hash)).code).toBe(0);
			await expect
				.poll(async () => (await owner.ok("GET", "/api/me/data")).reads, WITHIN)
				.toContainEqual(expect.objectContaining({ reader: "token of another server", ticket: "room" }));
		});
	},
);
