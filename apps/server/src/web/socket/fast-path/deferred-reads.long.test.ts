import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "node:net";
import { setImmediate as turn } from "node:timers/promises";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock, withSeed } from "@sensocto/testkit";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { WebSocketServer } from "ws";
import { WsConn } from "../transports/ws-conn.ts";
import { DeferredReads } from "./deferred-reads.ts";

const MASK = Buffer.from([7, 200, 31, 4]);
const UPGRADE =
	"GET / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";

function frame(text, first = 0x81) {
	const body = Buffer.from(text).map((byte, k) => byte ^ MASK[k & 3]);
	const length = body.length < 126 ? [0x80 | body.length] : [0xfe, body.length >> 8, body.length & 255];
	return Buffer.concat([Buffer.from([first, ...length]), MASK, body]);
}

/** Opens a real connection, whose reads may wait for `maxReadDelayMs`. */
async function open(maxReadDelayMs) {
	const clock = new FakeClock();
	let reads: DeferredReads;
	const create = () => ({
		start: (scope) => {
			reads = new DeferredReads(scope);
		},
	});
	const supervisor = new Supervisor("test", { strategy: "one_for_one", clock }, [{ id: "reads", create }]);
	await supervisor.start();
	const events = [];
	const listener = {
		maxReadDelayMs,
		text: (bytes) => events.push(`text ${bytes}`),
		binary: (bytes) => events.push(`binary ${bytes}`),
		activity: () => {},
		closed: (code) => events.push(`closed ${code}`),
	};
	const http = createServer();
	await once(http.listen(0, "127.0.0.1"), "listening");
	const client = connect(http.address().port, "127.0.0.1").setNoDelay(true);
	client.write(UPGRADE);
	const [request, socket, head] = await once(http, "upgrade");
	const engine = new WebSocketServer({ noServer: true });
	const ws = await new Promise((resolve) => engine.handleUpgrade(request, socket, head, resolve));
	const conn = new WsConn(ws, socket, clock, reads);
	conn.listen(listener);
	await once(client, "data");
	onTestFinished(async () => {
		client.destroy();
		conn.terminate();
		http.close();
		await supervisor.stop();
	});
	/** Sends bytes, lets the event loop read them if it wants to, and advances the clock. */
	const send = async (bytes, ms = 20) => {
		await new Promise((resolve) => client.write(bytes, resolve));
		for (let turns = 0; turns < 3; turns++) await turn();
		await clock.advance(ms);
	};
	/** Sends a frame every 20 ms until the socket has just been deferred. */
	const becomeBusy = async () => {
		for (let n = 0; n < 100 && reads.size === 0; n++) await send(frame("warm-up"));
		expect(reads.size).toBe(1);
		events.length = 0;
	};
	return { becomeBusy, client, clock, conn, events, listener, reads, send, supervisor };
}

const until = (events, expected) => vi.waitFor(() => expect(events).toEqual(expected), 10_000);

describe.runIf(process.platform === "linux")("deferred reads", () => {
	it(
		"deliver the same events as ordinary reads",
		() =>
			withSeed(async (rng) => {
				const [ordinary, deferred] = [await open(0), await open(100)];
				let deferredSteps = 0;
				for (let step = 0; step < 1_500; step++) {
					const text = `${step} ${"é".repeat(rng.int(0, 100))}`;
					const whole = frame(text);
					const cut = rng.int(1, whole.length - 1);
					const unusual = [
						[whole.subarray(0, cut), whole.subarray(cut)],
						[frame(text, 0x82)],
						[frame(text, 0x01), frame("", 0x89), frame("end", 0x80)],
						[frame("x".repeat(60_000)), whole],
					];
					const chunks = rng.chance(0.02) ? unusual[rng.int(0, 3)] : [whole];
					const gapMs = rng.chance(0.01) ? 300 : rng.int(5, 30);
					const action = rng.int(0, 300);
					for (const { conn, reads, send } of [ordinary, deferred]) {
						for (const chunk of chunks) await send(chunk, gapMs);
						if (action === 0) conn.sendText("push");
						if (action === 1) conn.pauseUntil(turn());
						if (action < 20) reads.beforeFlush(100);
					}
					deferredSteps += deferred.reads.size;
					expect(ordinary.reads.size).toBe(0);
				}
				for (const { client, clock, events, send } of [ordinary, deferred]) {
					await send(frame("last"), 0);
					client.end();
					await clock.advance(300);
					await vi.waitFor(() => expect(events.at(-1)).toBe("closed 1006"), 10_000);
				}
				expect(deferred.events).toEqual(ordinary.events);
				expect(ordinary.events.length).toBeGreaterThan(1_500);
				expect(deferredSteps).toBeGreaterThan(100);
			}),
		60_000,
	);

	it("leave frames unread until the flush of their window", async () => {
		const { becomeBusy, events, reads, send } = await open(100);
		await becomeBusy();
		await send(frame("a"));
		await send(frame("b"));
		reads.beforeFlush(25);
		expect(events).toEqual([]);
		reads.beforeFlush(100);
		expect(events).toEqual(["text a", "text b"]);
	});

	it.each([
		["writes", ({ conn }) => conn.sendText("push")],
		["pings", ({ conn }) => conn.ping(() => {})],
		["closes the connection", ({ conn }) => conn.close(1012, "server restarts")],
		["stops the worker", ({ supervisor }) => supervisor.stop()],
	])("end without losing a frame when the server %s", async (_, act) => {
		const world = await open(100);
		await world.becomeBusy();
		await world.send(frame("waiting"), 0);
		await act(world);
		expect(world.reads.size).toBe(0);
		await until(world.events, ["text waiting"]);
	});

	it("end when frames may no longer wait, and at least every 10 s", async () => {
		const { becomeBusy, listener, reads, send } = await open(100);
		await becomeBusy();
		let frames = 0;
		for (; frames < 1_000 && reads.size === 1; frames++) await send(frame("a"));
		expect(frames * 20).toBeGreaterThan(5_000);
		expect(frames * 20).toBeLessThan(10_000);
		await becomeBusy();
		listener.maxReadDelayMs = 0;
		for (let n = 0; n < 30; n++) await send(frame("a"));
		expect(reads.size).toBe(0);
	});

	it.each([
		["one frame per window", 10, 100],
		["large frames", 8_000, 20],
	])("do not begin for %s", async (_, bytes, everyMs) => {
		const { reads, send } = await open(100);
		for (let n = 0; n < 40; n++) {
			await send(frame("x".repeat(bytes)), everyMs);
			expect(reads.size).toBe(0);
		}
	});
});
