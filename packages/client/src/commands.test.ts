import { backpressureConfig, type CommandValue } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import type { CommandHandler } from "./commands.ts";
import { DurableStream } from "./durable/durable-stream.ts";
import { SensoctoSocket } from "./socket.ts";
import { MemoryNetwork } from "./testing/memory-network.ts";
import { VirtualDurableServer } from "./testing/virtual-durable-server.ts";

const TOPIC = "sensocto:sensor:desk";

async function desk(handlers: Record<string, CommandHandler>) {
	const [clock, network] = [new FakeClock(), new MemoryNetwork()];
	const server = Object.assign(new VirtualDurableServer(network), { storesAtOnce: true });
	const socket = new SensoctoSocket("ws://server.test", { clock, WebSocket: network.WebSocket });
	const stream = new DurableStream(socket, {
		sensorId: "desk",
		sensorName: "Desk",
		sensorType: "desk",
		connectorId: "desk",
		connectorName: "Desk",
		connectorType: "test",
		attributes: { lamp: { control: { kind: "switch" } }, bell: { control: { kind: "button" } } },
		provenance: "real",
	});
	for (const [name, handler] of Object.entries(handlers)) stream.onCommand(name, handler);
	socket.connect();
	await stream.open();
	const push = (event: string, payload: unknown) => network.socket.deliver(null, null, TOPIC, event, payload);
	return {
		clock,
		stream,
		push,
		command: (id: string, attribute_id: string, value: CommandValue) =>
			push("command", { id, attribute_id, value }),
		sent: (event: string) => network.socket.sent(event).map((frame) => frame[4]),
		stored: () => server.stored.map(({ attribute_id, payload }) => [attribute_id, payload]),
	};
}

describe("a stream's commands", () => {
	it("are declared in the join", async () => {
		const { sent } = await desk({});
		expect(sent("phx_join")).toMatchObject([
			{ sampling_rate: 1, attributes: { lamp: { control: { kind: "switch" } } } },
		]);
	});

	it("send only their signal during a pause, in order, and only until it has the value", async () => {
		const { clock, command, push, stored, stream } = await desk({ lamp: () => {} });
		const pause = { level: "none", load: "critical", memoryProtection: false, timestamp: 0 } as const;
		push("backpressure_config", backpressureConfig(pause));
		stream.record("lamp", 0, 1);
		stream.record("noise", 40, 1);
		command("a", "lamp", true);
		stream.record("lamp", 1, 2);
		stream.record("lamp", 1, 3);
		await clock.advance(0);
		expect(stored()).toEqual([
			["lamp", 0],
			["lamp", 1],
		]);
	});

	it("leave a block of a control's samples in one batch", async () => {
		const { clock, push, sent, stream } = await desk({ lamp: () => {} });
		const config = backpressureConfig({
			level: "none",
			load: "normal",
			memoryProtection: false,
			timestamp: 0,
		});
		push("backpressure_config", { ...config, attributes: { lamp: { max_age_ms: 0, keep: "all" } } });
		for (const time of [1, 2, 3]) stream.record("lamp", true, time);
		await clock.advance(0);
		expect(sent("measurements_batch")).toMatchObject([{ measurements: { length: 3 } }]);
	});

	it("are refused if the handler throws or rejects, also when they are repeated", async () => {
		let calls = 0;
		const { clock, command, sent } = await desk({
			lamp: () => {
				calls++;
				throw new Error("The bulb is missing.");
			},
			bell: () => Promise.reject(new Error("x".repeat(300))),
		});
		command("a", "lamp", true);
		command("a", "lamp", true);
		command("b", "bell", true);
		await clock.advance(0);
		const refusal = { id: "a", reason: "The bulb is missing." };
		expect(sent("command_refused")).toEqual([refusal, refusal, { id: "b", reason: "x".repeat(200) }]);
		expect(calls).toBe(1);
	});

	it("run again after a repetition only if they are known to set a state", async () => {
		const calls: string[] = [];
		const { command } = await desk({ "*": (_, attributeId) => calls.push(attributeId) });
		for (const name of ["lamp", "bell", "undeclared"]) for (const _ of [1, 2]) command(name, name, true);
		command("next", "bell", true);
		expect(calls).toEqual(["lamp", "lamp", "bell", "undeclared", "bell"]);
	});

	it("wait for a slow handler, which then gets the newest", async () => {
		const calls: CommandValue[] = [];
		const slow = Promise.withResolvers<void>();
		const { clock, command } = await desk({ "Fan speed": (value) => calls.push(value) && slow.promise });
		for (const speed of [1, 2, 3]) command(`id ${speed}`, "Fan_speed", speed);
		expect(calls).toEqual([1]);
		slow.resolve();
		await clock.advance(0);
		expect(calls).toEqual([1, 3]);
	});
});
