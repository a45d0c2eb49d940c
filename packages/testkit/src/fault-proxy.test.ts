import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { FaultPlan } from "./fault-plan.ts";
import { FaultProxy } from "./fault-proxy.ts";
import { waitUntil } from "./wait-until.ts";

/** A server that records the data it receives and how each connection closed. */
let server: Server;
let proxy: FaultProxy;
let received: Buffer[];
let endings: string[];
let peers: Socket[];

beforeEach(async () => {
	received = [];
	endings = [];
	peers = [];
	server = createServer({ allowHalfOpen: true }, (socket) => {
		const index = peers.push(socket) - 1;
		received[index] = Buffer.alloc(0);
		socket.on("data", (chunk: Buffer) => {
			received[index] = Buffer.concat([received[index]!, chunk]);
		});
		socket.on("end", () => endings.push("end"));
		socket.on("error", (error: NodeJS.ErrnoException) => endings.push(error.code!));
	}).listen(0, "127.0.0.1");
	await once(server, "listening");
});

afterEach(async () => {
	await proxy.close();
	for (const peer of peers) peer.destroy();
	server.close();
});

async function client(plan: FaultPlan = {}, seed = 1): Promise<Socket> {
	proxy = await FaultProxy.listen({ port: (server.address() as AddressInfo).port, seed, plan: () => plan });
	return open();
}

async function open(): Promise<Socket> {
	const socket = connect(proxy.port, "127.0.0.1").on("error", () => {});
	await once(socket, "connect");
	return socket;
}

/** Resolves when a socket is closed, whether or not by an error. */
const gone = (socket: Socket) => new Promise<void>((resolve) => socket.once("close", () => resolve()));

/** Bytes that the proxy buffers per flow before it stops reading, excluding the current chunk. */
const HELD_BYTES = 262_144;

const TEXT = Buffer.from(Array.from({ length: 5_000 }, (_, k) => k % 251));
const arrived = (count: number) => waitUntil(() => received[0]?.length === count, { what: `${count} bytes` });

describe("FaultProxy", () => {
	it("resets the connection mid-stream and discards the remaining data", async () => {
		const socket = await client({ toServer: { resetAfterBytes: 1_234 } });
		socket.write(TEXT.subarray(0, 1_000));
		await arrived(1_000);
		socket.write(TEXT.subarray(1_000));
		await gone(socket);
		await waitUntil(() => endings.length === 1);
		expect(endings).toEqual(["ECONNRESET"]);
		// A reset can discard data that was sent just before it.
		expect(received[0]!.length).toBeLessThanOrEqual(1_234);
		expect(received[0]).toEqual(TEXT.subarray(0, received[0]!.length));
	});

	it("closes gracefully after a number of bytes", async () => {
		const socket = await client({ toServer: { cutAfterBytes: 700 } });
		socket.write(TEXT);
		await waitUntil(() => endings.length === 1);
		expect([endings, received[0]]).toEqual([["end"], TEXT.subarray(0, 700)]);
	});

	it("goes half-open: delivers neither further bytes nor FIN", async () => {
		const socket = await client({ toServer: { silentAfterBytes: 10 } });
		socket.end(TEXT);
		await arrived(10);
		peers[0]!.write("still there");
		const [answer] = (await once(socket, "data")) as [Buffer];
		expect([String(answer), endings, received[0]!.length]).toEqual(["still there", [], 10]);
	});

	it("goes half-open at a text, and delivers what came before it", async () => {
		const socket = await client({ toServer: { silentAtText: "stop" } });
		socket.write("first");
		await arrived(5);
		socket.end("then stop");
		await waitUntil(() => proxy.connections[0]!.toServer.bytesRead === 14);
		expect([proxy.connections[0]!.toServer.bytesForwarded, endings]).toEqual([5, []]);
	});

	it("delivers all data unchanged when it only delays and throttles", async () => {
		const slow = { delayMs: 1, jitterMs: 3, pieceBytes: 300, bytesPerSecond: 500_000 };
		const socket = await client({ toServer: slow, toClient: slow });
		socket.end(TEXT);
		await waitUntil(() => endings.length === 1);
		expect(received[0]).toEqual(TEXT);
		let back = Buffer.alloc(0);
		socket.on("data", (chunk: Buffer) => {
			back = Buffer.concat([back, chunk]);
		});
		peers[0]!.end(TEXT);
		await gone(socket);
		expect(back).toEqual(TEXT);
	});

	it("applies backpressure to the sender when throttled", async () => {
		const socket = await client({ toServer: { bytesPerSecond: 1_000 } });
		let drains = 0;
		socket.on("drain", () => drains++);
		// More than the proxy and the OS can buffer.
		socket.write(Buffer.alloc(64 * 1_048_576));
		await waitUntil(() => proxy.connections[0]!.toServer.bytesRead > HELD_BYTES);
		const { toServer } = proxy.connections[0]!;
		const before = toServer.bytesForwarded;
		await waitUntil(() => toServer.bytesForwarded > before + 100);
		expect(toServer.bytesRead).toBeLessThanOrEqual(HELD_BYTES + 2 * 65_536);
		expect([drains, socket.writableNeedDrain]).toEqual([0, true]);
	});

	it("drops and duplicates chunks randomly and reproducibly for a seed", async () => {
		const runs: number[][] = [];
		for (const seed of [7, 7, 8]) {
			peers.length = 0;
			const socket = await client({ toServer: { dropChance: 0.3, duplicateChance: 0.3 } }, seed);
			socket.setNoDelay(true);
			await waitUntil(() => peers.length === 1);
			const sent = proxy.connections;
			for (let k = 0; k < 30; k++) {
				socket.write(Uint8Array.of(k));
				// Wait until the proxy has read each byte, so that each is a separate chunk.
				await waitUntil(() => sent[0]!.toServer.bytesRead === k + 1, { intervalMs: 1 });
			}
			socket.end();
			await waitUntil(() => peers[0]!.readableEnded);
			runs.push([...received[0]!]);
			await proxy.close();
		}
		const counts = runs.map((bytes) => new Set(bytes).size);
		for (const count of counts) expect(count).toBeLessThan(30);
		for (const bytes of runs) expect(bytes.length).toBeGreaterThan(new Set(bytes).size);
		expect(runs[0]).toEqual(runs[1]);
		expect(runs[0]).not.toEqual(runs[2]);
	});

	it("buffers all data during a partition and delivers it afterwards", async () => {
		const socket = await client();
		socket.write("a");
		await arrived(1);
		proxy.partition();
		socket.write("b");
		const late = await open();
		late.write("c");
		await waitUntil(() => proxy.connections.length === 2);
		peers[0]!.write("unheard");
		// Any data that the proxy forwarded would arrive before these direct connections.
		for (const count of [3, 4, 5]) {
			const direct = connect((server.address() as AddressInfo).port, "127.0.0.1");
			direct.end("d");
			await waitUntil(() => received.length === count && String(received.at(-1)) === "d");
		}
		expect(received.map(String)).toEqual(["a", "", "d", "d", "d"]);
		proxy.heal();
		await waitUntil(() => received.map(String).join() === "ab,c,d,d,d");
	});

	it("resets or closes a connection on request, and resets all connections on close", async () => {
		const first = await client();
		const second = await open();
		const third = await open();
		await waitUntil(() => peers.length === 3);
		const [a, b] = proxy.connections;
		a!.reset();
		await gone(first);
		b!.cut();
		await once(second, "end");
		const ended = gone(third);
		await proxy.close();
		await ended;
		await waitUntil(() => endings.length === 3);
		expect(endings.toSorted()).toEqual(["ECONNRESET", "ECONNRESET", "end"]);
	});

	it("closes while a connection is sending its FIN", async () => {
		const socket = await client();
		socket.write(TEXT);
		await arrived(TEXT.length);
		proxy.connections[0]!.cut();
		await new Promise((resolve) => process.nextTick(resolve));
		await proxy.close();
		await waitUntil(() => proxy.connections.length === 0);
	});
});
