import { Endpoint, EndpointTicket, presetMinimal, RelayMode } from "@number0/iroh";

/**
 * A test program that connects to a node and misbehaves in the ways open to an unknown peer. Prints `done` at the end.
 *
 * Arguments: the node's ticket, and a protocol that the node supports.
 */
const [ticket = "", protocol = ""] = process.argv.slice(2);
const ROUNDS = 5;

const toBytes = (text: string): number[] => [...Buffer.from(text)];

const builder = Endpoint.builder();
presetMinimal(builder);
builder.relayMode(RelayMode.disabled());
builder.bindAddr("127.0.0.1:0");
builder.bindAddr("[::1]:0");
const endpoint = await builder.bind();
const address = EndpointTicket.fromString(ticket).endpointAddr();
const connect = (spoken = protocol) => endpoint.connect(address, toBytes(spoken));

const WAYS: readonly (() => Promise<unknown>)[] = [
	async () => connect("nobody/speaks/this"),
	async () => (await connect()).close(1n, toBytes("never mind")),
	async () => (await connect()).openBi(),
	async () => (await (await connect()).openUni()).writeAll(toBytes("wrong kind of stream")),
	async () => (await connect()).sendDatagram(toBytes("no stream at all")),
	async () => {
		const stream = await (await connect()).openBi();
		await stream.send.writeAll([255, 255, 255, 255, 255]);
	},
	async () => {
		const stream = await (await connect()).openBi();
		await stream.send.writeAll([0]);
		await stream.send.reset(7n);
	},
	async () => {
		const stream = await (await connect()).openBi();
		await stream.send.writeAll([0]);
		await stream.send.finish();
	},
];

// Rejections are expected.
for (let round = 0; round < ROUNDS; round++) await Promise.allSettled(WAYS.map((way) => way()));
process.stdout.write("done\n");
process.exit();
