import { createSocket } from "node:dgram";
import { once } from "node:events";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import * as fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { bindingResponse, RESPONSES_PER_ADDRESS, StunResponder } from "./stun-responder.ts";

/** A Binding request with the transaction id of the test vectors in RFC 5769. */
const REQUEST = Buffer.from("000100002112a442b7e7a701bc34d686fa87dfae", "hex");

it.each([
	["192.0.2.1", "002000080001a147e112a643"],
	["::ffff:192.0.2.1", "002000080001a147e112a643"],
	["2001:db8:1234:5678:11:2233:4455:6677", "002000140002a1470113a9faa5d3f179bc25f4b5bed2b9d9"],
	["fe80::1%eth0", "002000140002a147df92a442b7e7a701bc34d686fa87dfaf"],
])("encodes %s as XOR-MAPPED-ADDRESS", (address, attribute) => {
	const length = (attribute.length / 2).toString(16).padStart(4, "0");
	expect(bindingResponse(REQUEST, { address, port: 32_853 })?.toString("hex")).toBe(
		`0101${length}${REQUEST.subarray(4).toString("hex")}${attribute}`,
	);
});

it("ignores other datagrams, including its own responses", async () => {
	const from = { address: "192.0.2.1", port: 1 };
	expect(bindingResponse(bindingResponse(REQUEST, from)!, from)).toBeUndefined();
	expect(bindingResponse(Buffer.concat([REQUEST, Buffer.alloc(4)]), from)).toBeUndefined();
	await fc.assert(
		fc.property(
			fc.uint8Array({ maxLength: 64 }),
			(bytes) => bindingResponse(Buffer.from(bytes), from) === undefined,
		),
	);
});

async function start(port: number, clock = new FakeClock()): Promise<StunResponder> {
	const responder = new StunResponder({ hosts: ["127.0.0.1"], port, log: { warn: () => {} } });
	const supervisor = new Supervisor("test", { strategy: "one_for_one", clock }, [
		{ id: "stun", create: () => responder },
	]);
	await supervisor.start();
	onTestFinished(() => supervisor.stop());
	return responder;
}

it("limits the responses per second to one address", async () => {
	const clock = new FakeClock();
	const responder = await start(0, clock);
	const client = createSocket("udp4").bind(0, "127.0.0.1");
	onTestFinished(() => void client.close());
	const send = () => new Promise((sent) => client.send(REQUEST, responder.port!, "127.0.0.1", sent));
	for (let count = 0; count < RESPONSES_PER_ADDRESS; count++)
		await Promise.all([once(client, "message"), send()]);
	await send();
	// The datagram is in the responder's buffer, and is read in the next turn of the event loop.
	for (let turn = 0; turn < 3; turn++) await new Promise(setImmediate);
	expect(responder.responses).toBe(RESPONSES_PER_ADDRESS);
	await clock.advance(1_000);
	await Promise.all([once(client, "message"), send()]);
});

it("starts without listening if the port is taken, and names the remedy", async () => {
	const second = await start((await start(0)).port!);
	expect(second.port).toBeNull();
	expect(second.problem).toMatch(/EADDRINUSE.*STUN_PORT/);
});
