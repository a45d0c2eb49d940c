import { DurableStream, SensoctoSocket } from "@sensocto/client";
import { LIMITS } from "@sensocto/protocol";
import { FaultProxy, RefusedWebSocket, TestEventSource, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch({ RATE_LIMIT: "200" });
});
afterAll(() => server?.stop());

const ask = (query: string, init: RequestInit = {}) => fetch(`${server.url}/socket/events?${query}`, init);

/** Opens a session without the client library, and returns its id and incoming events. */
async function open() {
	const source = new TestEventSource(`${server.url}/socket/events?vsn=2.0.0`);
	const events: string[] = [];
	for (const type of ["session", "message", "end"])
		source.addEventListener(type, ({ data }) => events.push(data!));
	const session = await waitUntil(() => events.shift(), { what: "the session" });
	return { events, session, source };
}

describe("an event stream", () => {
	it("is rejected for a foreign origin, an unknown version or an oversized request, like a WebSocket", async () => {
		const foreign = { headers: { origin: "https://elsewhere.example", "sec-fetch-site": "cross-site" } };
		expect((await ask("vsn=2.0.0", foreign)).status).toBe(403);
		expect((await ask("vsn=3.0.0")).status).toBe(403);
		expect((await ask("session=unknown&number=1", { method: "POST", body: "" })).status).toBe(410);
		const { session, source } = await open();
		const next = `session=${session}&number=1`;
		expect((await ask(next, { ...foreign, method: "POST", body: "" })).status).toBe(403);
		const body = "x".repeat(LIMITS.frameBytes + 1);
		expect((await ask(next, { method: "POST", body })).status).toBe(413);
		source.close();
	});

	it("has the same frame rate limit as a WebSocket", async () => {
		const { events, session, source } = await open();
		const frames = Array.from({ length: 1_000 }, (_, n) =>
			JSON.stringify([null, n, "phoenix", "heartbeat", {}]),
		);
		const { status } = await ask(`session=${session}&number=1`, { method: "POST", body: frames.join("\n") });
		expect(status).toBe(204);
		await waitUntil(() => events.length === 1_000, { what: "all replies" });
		const refused = events.filter((event) => event.includes("rate_limited"));
		expect(refused.length).toBeGreaterThan(0);
		expect(refused.length).toBeLessThan(1_000);
		source.close();
	});

	it("ends with a close code after a malformed frame", async () => {
		const { events, session } = await open();
		await ask(`session=${session}&number=1`, { method: "POST", body: "no frame" });
		await waitUntil(() => events.some((event) => event.includes('"code":1007')), { what: "the end" });
	});
});

describe.each([
	["a WebSocket", {}],
	["an event stream", { WebSocket: RefusedWebSocket, EventSource: TestEventSource }],
])("a device over %s", (name, transport) => {
	it("continues after its connections are cut, with every sample stored once", async () => {
		const proxy = await FaultProxy.listen({ port: server.port });
		const socket = new SensoctoSocket(`http://127.0.0.1:${proxy.port}`, { ...transport, random: () => 0 });
		const id = `cut ${name}`;
		const stream = new DurableStream(socket, {
			sensorId: id,
			sensorName: id,
			sensorType: "chest-belt",
			connectorId: id,
			connectorName: id,
			connectorType: "typescript",
			provenance: "simulated",
			attributes: { steps: { attribute_type: "steps", sampling_rate: 1 } },
		});
		let cuts = 0;
		socket.onState((state) => {
			if (state === "waiting") cuts += 1;
		});
		socket.connect();
		await stream.open();
		const before = cuts;
		const t0 = Date.now() - 60_000;
		for (let round = 1; round <= 4; round++) {
			for (let n = 0; n < 50; n++) {
				const index = (round - 1) * 50 + n;
				stream.record("steps", index, t0 + index * 100);
			}
			stream.flush();
			if (round < 4) for (const connection of proxy.connections) connection.reset();
			await waitUntil(() => stream.storedSamples === round * 50, { what: `round ${round}` });
		}
		expect(cuts - before).toBeGreaterThanOrEqual(3);
		const history = await server.history(id, "steps");
		expect(history?.v).toEqual(Array.from({ length: 200 }, (_, n) => n));
		await stream.close();
		await socket.close();
		await proxy.close();
	});
});
