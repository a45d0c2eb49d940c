import { randomBytes } from "node:crypto";
import { findProgram } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { LoopbackNetwork, networkProblem } from "../../src/storage/iroh/testing/loopback-network.ts";
import { Caller } from "../harness/access-fixture.ts";
import { attachOwnRecording } from "../harness/own-recording.ts";
import { receiveWithSendme } from "../harness/sendme.ts";
import { RoomCopy } from "../harness/shared-room.ts";

let network: LoopbackNetwork;
let home: RoomCopy;

const routeOf = (hash: string) => `/api/blobs/${hash}/ticket`;
const receive = ({ ticket }: { ticket: string }) => receiveWithSendme(network, home.rig.dataDir, ticket);

describe.skipIf(networkProblem() !== undefined || !findProgram("sendme"))(
	"sendme",
	{ timeout: 180_000 },
	() => {
		beforeAll(async () => {
			network = await LoopbackNetwork.open();
			home = await RoomCopy.create(network, 0);
			await home.rig.start();
			await home.host();
			await home.link();
		});
		afterAll(async () => {
			await home?.rig.dispose();
			await network?.close();
		});

		it.each([1, 16_385, 3_000_000])("receives an upload of %i bytes", async (size) => {
			const content = randomBytes(size);
			const { hash } = await home.addFile("talk.wav", content);
			const given = await home.api("GET", routeOf(hash));
			expect(given).toMatchObject({ hash, size, url: `${home.rig.url}/api/blobs/${hash}` });
			expect((await receive(given)).equals(content)).toBe(true);
		});

		it("gets nothing after a revocation or a removal, and an outsider gets no ticket", async () => {
			const { hash, id } = await home.addFile("talk.wav", randomBytes(10));
			const outsider = new Caller(
				home.rig.server,
				(await home.api("POST", "/api/auth/guest", { name: "Cy" })).token,
			);
			expect((await outsider.send("GET", routeOf(hash))).status).toBe(404);
			const revoked = await home.api("GET", routeOf(hash));
			await home.api("DELETE", `/api/rooms/${home.id}/ticket`);
			await expect(receive(revoked)).rejects.toThrow("sendme failed");
			const removed = await home.api("GET", routeOf(hash));
			expect(await receive(removed)).toHaveLength(10);
			await home.ask("media", { do: "remove", item_id: id });
			await expect.poll(async () => (await home.rig.server.request(routeOf(hash))).status).toBe(404);
			await expect(receive(removed)).rejects.toThrow("sendme failed");
		});

		it("receives an attached recording until a withdrawal", async () => {
			const start = Date.now() - 60_000;
			const body = `time,wave (mV)\n${start},1\n${start + 4},2\n${start + 8},3`;
			await home.rig.server.request("/api/imports?name=a.csv&sensor=belt", { method: "POST", body });
			await home.api("POST", `/api/rooms/${home.id}/sensors/belt`);
			const span = { from: new Date(start).toISOString(), to: new Date().toISOString() };
			const { recording } = await home.api("POST", "/api/recordings", {
				name: "Evening",
				sensors: ["belt"],
				...span,
			});
			const attached = await home.api("POST", `/api/rooms/${home.id}/recordings`, {
				recording_id: recording.id,
			});
			const given = await home.api("GET", routeOf(attached.recording.hash));
			expect(await receive(given)).toEqual(Buffer.from(await (await fetch(given.url)).arrayBuffer()));
			await home.api("DELETE", `/api/sensors/belt/rooms/${home.id}`);
			await expect(receive(given)).rejects.toThrow("sendme failed");
		});

		it("appears in My data, also with the owner's own ticket", async () => {
			const { owner, recording } = await attachOwnRecording(home, "own");
			await receive(await owner.ok("GET", routeOf(recording.hash)));
			await expect
				.poll(async () => (await owner.ok("GET", "/api/me/data")).reads)
				.toContainEqual(expect.objectContaining({ reader: "Ann", sensor_id: "own", ticket: "file" }));
		});
	},
);
