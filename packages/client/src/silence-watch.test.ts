import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { SensoctoSocket } from "./socket.ts";
import { MemoryNetwork } from "./testing/memory-network.ts";

async function watched() {
	const clock = new FakeClock();
	const network = new MemoryNetwork();
	const socket = new SensoctoSocket("http://server.test", {
		clock,
		random: () => 0.5,
		WebSocket: network.WebSocket,
	});
	const silences: boolean[] = [];
	socket.onSilence((isSilent) => silences.push(isSilent));
	const unwatch = socket.watch();
	socket.connect();
	await clock.advance(0);
	const { respond } = network;
	/** The server's answers take so long from now on. */
	const delay = (ms: number) => {
		network.respond = (...frame) => clock.setTimeout(() => respond(...frame), ms);
	};
	return { clock, delay, network, silences, socket, unwatch };
}

const NEVER = 1e9;

describe("a watched connection", () => {
	it("is asked for a sign of life only while nothing else comes", async () => {
		const { clock, network, silences } = await watched();
		for (let i = 0; i < 20; i++) {
			await clock.advance(500);
			network.socket.deliver(null, null, "room:a", "people", {});
		}
		expect(network.socket.frames).toEqual([]);
		await clock.advance(10_000);
		expect(network.socket.sent("heartbeat")).toHaveLength(10);
		expect(silences).toEqual([]);
	});

	it.each([0, 1, 400, 999])(
		"is silent within 2.5 s and replaced within 6 s of a cut at %i ms",
		async (at) => {
			const { clock, delay, network, silences, socket } = await watched();
			await clock.advance(at);
			delay(NEVER);
			await clock.advance(2_500);
			expect([socket.state, socket.isSilent]).toEqual(["open", true]);
			await clock.advance(3_600);
			expect(network.sockets).toHaveLength(2);
			expect(silences).toEqual([true, false]);
		},
	);

	it("stays when it is heard again", async () => {
		const { clock, delay, network, silences } = await watched();
		delay(3_000);
		await clock.advance(2_500);
		delay(0);
		await clock.advance(60_000);
		expect(silences).toEqual([true, false]);
		expect(network.sockets).toHaveLength(1);
	});

	it("gets more time on a slow line, and less again on a good one", async () => {
		const { clock, delay, network } = await watched();
		delay(15_000);
		await clock.advance(300_000);
		expect(network.sockets).toHaveLength(3);
		delay(0);
		await clock.advance(60_000);
		delay(NEVER);
		await clock.advance(6_100);
		expect(network.sockets).toHaveLength(4);
	});

	it("is tried without a pause while attempts get no answer, and every 3 s while they are refused", async () => {
		const { clock, network, socket } = await watched();
		network.accepts = false;
		network.socket.drop(1006);
		const waits: unknown[] = [];
		socket.onState((state, { retryInMs }) => state === "waiting" && waits.push(retryInMs));
		await clock.advance(60_100);
		network.socket.drop(1006);
		expect(waits).toEqual([0, 0, 0, 0, 0, 0, 3_000]);
	});

	it("is replaced as soon after the third outage in a row as after the first", async () => {
		const { clock, delay, network, socket } = await watched();
		delay(NEVER);
		for (let outage = 0; outage < 3; outage++) {
			network.accepts = false;
			await clock.advance(6_000);
			expect(socket.state).toBe("waiting");
			await clock.advance(15_000);
			network.socket.accept();
		}
	});

	it("leaves no listener believing in a silence that another one has ended", async () => {
		const { clock, delay, socket } = await watched();
		const later: boolean[] = [];
		socket.onSilence((isSilent) => isSilent && socket.reconnect());
		socket.onSilence((isSilent) => later.push(isSilent));
		delay(NEVER);
		await clock.advance(2_600);
		expect([socket.state, later.at(-1)]).toEqual(["open", false]);
	});

	it("is watched until the last watcher has gone", async () => {
		const { clock, network, socket, unwatch } = await watched();
		const unwatchOther = socket.watch();
		unwatch();
		unwatch();
		await clock.advance(2_000);
		unwatchOther();
		await clock.advance(20_000);
		expect(network.socket.sent("heartbeat")).toHaveLength(2);
	});

	it("does not pass for sound when its watcher goes while it is silent", async () => {
		const { clock, delay, socket, unwatch } = await watched();
		delay(NEVER);
		await clock.advance(2_500);
		unwatch();
		expect(socket.state).toBe("waiting");
	});

	it("is tried anew at once on request, though an attempt still hangs", async () => {
		const { clock, network, socket } = await watched();
		network.accepts = false;
		socket.reconnect();
		network.accepts = true;
		socket.reconnect();
		await clock.advance(0);
		expect(socket.state).toBe("open");
		await clock.advance(60_000);
		expect(network.sockets.map(({ readyState }) => readyState)).toEqual([3, 3, 1]);
	});
});

it("pauses no longer after a restart than after its first failure", async () => {
	const { clock, network, socket, unwatch } = await watched();
	unwatch();
	network.accepts = false;
	network.socket.drop(1006);
	await clock.advance(120_000);
	const waits: unknown[] = [];
	socket.restart();
	socket.onState((state, { retryInMs }) => state === "waiting" && waits.push(retryInMs));
	network.socket.drop(1006);
	expect(waits).toHaveLength(1);
	expect(waits[0]).toBeLessThanOrEqual(200);
});
