import { afterAll, expect, it } from "vitest";
import { CallClient } from "../harness/call-client.ts";
import { ClusterRig, LACKS_NATS, metric } from "../harness/cluster-rig.ts";
import { RawSocket } from "../harness/raw-socket.ts";
import type { TestServer } from "../launch-server.ts";

let rig: ClusterRig;
afterAll(() => rig?.dispose());

const send = (server: TestServer, method: string, path: string, body: object) =>
	server.request(path, {
		method,
		headers: { "content-type": "application/json" },
		body: JSON.stringify(body),
	});

it.skipIf(LACKS_NATS)(
	"a call spans nodes, and keeps its generation when its node drains or dies",
	async () => {
		rig = await ClusterRig.create(3);
		const [first, second, third] = rig.servers as [TestServer, TestServer, TestServer];
		const { id } = (
			(await send(first, "POST", "/api/rooms", { name: "Room" })).body as { room: { id: string } }
		).room;
		const open = (server: TestServer) =>
			CallClient.open({ socket: () => RawSocket.open(server.socketUrl("vsn=2.0.0"), 2) }, id);
		const signals = async (from: CallClient, to: CallClient): Promise<void> => {
			const signal = { random: Math.random() };
			expect(
				await from.media({ kind: "signal", to: to.payloads("call_joined").at(-1).user_id, signal }),
			).toEqual({ ok: {} });
			await expect.poll(() => to.payloads("media_event").at(-1)?.data.signal).toEqual(signal);
		};
		const [ann, ben, cleo] = [await open(first), await open(second), await open(third)];
		await ann.join({ endpoint_id: "ann" });
		await ben.join({ endpoint_id: "ben" });
		await cleo.join({ endpoint_id: "cleo" });
		expect(
			await Promise.all(rig.servers.map((server) => metric(server, "sensocto_call_participants"))),
		).toEqual([3, 0, 0]);
		await signals(ben, cleo);
		await signals(cleo, ann);
		const { generation, topology } = ben.state;
		const rejoin = async (client: CallClient, endpoint_id: string): Promise<void> => {
			await client.next("phx_error");
			// A client retries until a dead node's lease has expired.
			await expect
				.poll(() => client.join({ endpoint_id, generation, topology }), { timeout: 60_000 })
				.toBeUndefined();
		};

		const drained = first.process.stop();
		await rejoin(ben, "ben");
		await rejoin(cleo, "cleo");
		await drained;
		await signals(ben, cleo);

		expect(await metric(second, "sensocto_call_participants")).toBe(2);
		second.process.kill();
		await rejoin(cleo, "cleo");
		const returned = await open(third);
		await returned.join({ endpoint_id: "ben", generation, topology });
		await signals(returned, cleo);
		expect(cleo.state).toMatchObject({
			generation,
			people: [{ endpoint_id: "cleo" }, { endpoint_id: "ben" }],
		});
		// It would have closed the mesh connections.
		expect(cleo.payloads("participant_left")).toEqual([]);
	},
	240_000,
);
