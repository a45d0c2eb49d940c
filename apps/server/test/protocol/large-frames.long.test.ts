import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

const CHUNKS = 400;
const CHUNK_SAMPLES = 250;
const SAMPLES = CHUNKS * CHUNK_SAMPLES;
const START = Date.now() - 1_000 * (CHUNKS + 1);
const JOIN = { attributes: { ecg: { attribute_type: "ecg", sampling_rate: CHUNK_SAMPLES } } };

const chunks = Array.from({ length: CHUNKS }, (_, n) => ({
	attribute_id: "ecg",
	payload: Array(CHUNK_SAMPLES).fill(1),
	timestamp: START + 1_000 * n,
}));
const last = { attribute_id: "ecg", payload: 2, timestamp: START + 1_000 * (CHUNKS + 1) };

let server: TestServer;
let ann: Caller;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	ann = await Caller.user(server);
});
afterAll(() => server?.stop());

/** Counts the stored samples. Without `to`, the range would end within the newest chunk for a second after its arrival. */
async function stored(id: string): Promise<number> {
	const range = `from=1500000000000&to=${last.timestamp + 60_000}`;
	const { body } = await ann.send("GET", `/api/sensors/${id}/attributes/ecg/history?${range}`);
	return body.samples ?? 0;
}

it("stores a frame that takes many turns, and the frames behind it, although the device closes at once", async () => {
	const [socket, topic] = [await ann.socket(), "sensor:hasty"];
	// The frames are sent before the join has been answered.
	const send = (event: string, payload: unknown) =>
		socket.send({ topic, event, payload, ref: event, joinRef: "1" });
	send("phx_join", JOIN);
	send("measurements_batch", chunks);
	send("measurement", last);
	await socket.received.find(({ ref }) => ref === "phx_join", "the join reply");
	await socket.close();
	await expect.poll(() => stored("hasty")).toBe(SAMPLES + 1);
});

it("reports an invalid value of such a frame before it replies to the next frame", async () => {
	const [socket, topic] = [await ann.socket(), "sensor:flawed"];
	await push(socket, topic, "phx_join", JOIN);
	const order: string[] = [];
	const [reply] = await Promise.all([
		push(socket, topic, "measurements_batch", [...chunks, { ...last, payload: "text" }]).finally(() =>
			order.push("batch"),
		),
		push(socket, topic, "ping").finally(() => order.push("ping")),
	]);
	expect(order).toEqual(["batch", "ping"]);
	expect(JSON.stringify(reply.error)).toContain(`"index":${CHUNKS}`);
	await socket.close();
});

it("stores a numbered batch of that size entirely or not at all, and once", async () => {
	const [socket, topic] = [await ann.socket(), "sensor:numbered"];
	await push(socket, topic, "phx_join", { ...JOIN, session: "s" });
	const send = (seq: number, measurements: object[]) =>
		push(socket, topic, "measurements_batch", { seq, measurements });
	expect(await send(1, [...chunks, { ...last, payload: "text" }])).toHaveProperty("error");
	expect(await stored("numbered")).toBe(0);
	const replies = await Promise.all([send(1, chunks), send(1, chunks), send(2, [last])]);
	expect(replies).toEqual([{ ok: { seq: 1 } }, { ok: { seq: 1 } }, { ok: { seq: 2 } }]);
	expect(await stored("numbered")).toBe(SAMPLES + 1);
	await socket.close();
});

it("reports the number of a large batch to a device that reconnects while it is being stored", async () => {
	const [first, second, topic] = [await ann.socket(), await ann.socket(), "sensor:resumed"];
	const join = { ...JOIN, session: "s" };
	await push(first, topic, "phx_join", join);
	const measurements = [2, 1, 0].flatMap((round) =>
		chunks.map((chunk) => ({ ...chunk, timestamp: chunk.timestamp - round * 1_000 * CHUNKS })),
	);
	// The link drops before the reply.
	push(first, topic, "measurements_batch", { seq: 1, measurements }).catch(() => {});
	const lastValue = async () => (await ann.ok("GET", "/api/sensors/resumed")).sensor.attributes[0].last_value;
	await expect.poll(lastValue, { interval: 10 }).not.toBeNull();
	first.ws.terminate();
	expect(await push(second, topic, "phx_join", join)).toMatchObject({ ok: { last_seq: 1 } });
	expect(await stored("resumed")).toBe(3 * SAMPLES);
	await second.close();
});

it("rejects a frame with too many members, and closes the socket after a malformed one", async () => {
	const [socket, topic] = [await ann.socket(), "sensor:wide"];
	await push(socket, topic, "phx_join", JOIN);
	const data = Object.fromEntries(Array.from({ length: 40_001 }, (_, n) => [`k${n}`, n]));
	expect(await push(socket, topic, "data", { data })).toMatchObject({
		error: { reason: "payload_too_large" },
	});
	expect(await push(socket, topic, "ping", {})).toHaveProperty("ok");
	socket.ws.send(`["1","2","${topic}","data",[${"1,".repeat(200_000)}]]`);
	expect(await socket.closed).toMatchObject({ reason: "malformed_frame" });
});
