import { Supervisor } from "@sensocto/supervision";
import { FakeClock, SeededRng } from "@sensocto/testkit";
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { frame } from "../network/frames.ts";
import { PROTOCOLS } from "../network/protocols.ts";
import { MemoryNetwork, type MemoryNode } from "../testing/memory-network.ts";
import { FRAME, MESH_VERSION, messageHead } from "./mesh-frames.ts";
import { type MeshOptions, TopicMesh } from "./topic-mesh.ts";

const TOPIC = new Uint8Array(32).fill(7);
const [A, B, C, D] = ["a", "b", "c", "d"].map((letter) => letter.repeat(64)) as [
	string,
	string,
	string,
	string,
];

let clock: FakeClock;
let network: MemoryNetwork;
let running: Supervisor[];
const log = { debug: vi.fn(), info: vi.fn(), error: vi.fn() };
beforeEach(() => {
	clock = new FakeClock();
	network = new MemoryNetwork();
	running = [];
	log.error.mockClear();
});
afterEach(async () => {
	for (const supervisor of running) await supervisor.stop();
});

interface Peer {
	readonly mesh: TopicMesh;
	readonly node: MemoryNode;
}

async function peer(id: string, options: Partial<MeshOptions> = {}): Promise<Peer> {
	const node = network.node(id);
	const rng = new SeededRng(id.charCodeAt(0));
	const random = () => rng.next();
	const mesh = new TopicMesh({ clock, random, log, network: node, admits: () => true, ...options });
	const supervisor = new Supervisor("Test", { strategy: "one_for_one", clock, maxRestarts: 0 }, [
		{ id: "TopicMesh", create: () => mesh },
	]);
	await supervisor.start();
	running.push(supervisor);
	return { mesh, node };
}

/** Joins a topic and records its events in order. */
function member({ mesh }: Peer, topicId = TOPIC) {
	const events: string[] = [];
	const name = (id: string) => id[0];
	const topic = mesh.join(topicId, {
		joined: (id) => void events.push(`${name(id)} joined`),
		left: (id) => void events.push(`${name(id)} left`),
		received: (payload, id) => void events.push(`${name(id)}: ${Buffer.from(payload)}`),
	});
	return { topic, events };
}

const connect = async (from: Peer, to: Peer) => {
	from.mesh.dial(to.node.id);
	await clock.flush();
};

describe("a topic", () => {
	it("lists the peers that have joined it, including earlier ones, until they leave", async () => {
		const [a, b] = [await peer(A), await peer(B)];
		await connect(a, b);
		const atA = member(a);
		await clock.flush();
		const atB = member(b);
		expect([...atB.topic.peers]).toEqual([]);
		await clock.flush();
		expect([[...atA.topic.peers], [...atB.topic.peers]]).toEqual([[B], [A]]);
		expect(a.mesh.topics).toEqual([{ id: "07".repeat(32), name: undefined, neighbours: [B] }]);
		atB.topic.leave();
		await clock.flush();
		const again = member(b);
		await clock.flush();
		await running[0]!.stop();
		await clock.flush();
		expect(atA.events).toEqual(["b joined", "b left", "b joined", "b left"]);
		expect(atB.events).toEqual(["a joined"]);
		expect(again.events).toEqual(["a joined", "a left"]);
	});

	it("delivers a message once to every member, through members only, in any topology", async () => {
		const [a, b, c, d] = [await peer(A), await peer(B), await peer(C), await peer(D)];
		for (const [from, to] of [
			[b, a],
			[c, b],
			[d, a],
		] as const)
			await connect(from, to);
		const members = [a, b, c].map((each) => member(each));
		await clock.flush();
		members[0]!.topic.publish(Buffer.from("in a line"));
		await clock.flush();
		await connect(c, a);
		members[1]!.topic.publish(Buffer.from("in a ring"));
		await clock.flush();
		const messages = members.map(({ events }) => events.filter((event) => event.includes(":")).sort());
		expect(messages[0]).toEqual([expect.stringMatching(/^[bc]: in a ring$/)]);
		expect(messages[1]).toEqual(["a: in a line"]);
		expect(messages[2]).toEqual(["b: in a line", expect.stringMatching(/^[ab]: in a ring$/)]);
		expect(d.mesh.counts.received + d.mesh.counts.repeated).toBe(0);
	});

	it("sends a direct message to one peer only, and not to a peer outside the topic", async () => {
		const [a, b, c] = [await peer(A), await peer(B), await peer(C)];
		await connect(a, b);
		await connect(a, c);
		const [atA, atB, atC] = [member(a), member(b), member(c, new Uint8Array(32))];
		await clock.flush();
		atA.topic.sendTo(B, Buffer.from("for b"));
		atA.topic.sendTo(C, Buffer.from("for c"));
		await clock.flush();
		expect(atB.events).toEqual(["a joined", "a: for b"]);
		expect(atC.events).toEqual([]);
	});

	it("continues when a listener throws", async () => {
		const [a, b] = [await peer(A), await peer(B)];
		await connect(a, b);
		const fail = () => {
			throw new Error("no");
		};
		b.mesh.join(TOPIC, { joined: fail, left: fail, received: fail });
		const [atA, atB] = [member(a), member(b)];
		await clock.flush();
		atA.topic.publish(Buffer.from("hello"));
		await clock.flush();
		expect(atB.events).toEqual(["a joined", "a: hello"]);
		expect(log.error).toHaveBeenCalledTimes(2);
	});

	it("buffers a burst for a slow peer, and drops messages beyond 8 MiB", async () => {
		const [a, b] = [await peer(A), await peer(B)];
		await connect(a, b);
		const [atA] = [member(a), member(b)];
		await clock.flush();
		a.node.isStalled = true;
		for (let count = 0; count < 20_000; count++) atA.topic.publish(new Uint8Array(200));
		expect(a.mesh.counts).toMatchObject({ sent: 20_000, dropped: 0 });
		for (let count = 0; count < 10; count++) atA.topic.publish(new Uint8Array(1_048_576));
		expect(a.mesh.counts).toMatchObject({ sent: 20_003, dropped: 7 });
		expect(() => atA.topic.publish(new Uint8Array(16_777_216))).toThrow(/at most/);
	});
});

describe("peers", () => {
	it("are disconnected 3 to 4 s after their last heartbeat, but not while they are merely idle", async () => {
		const [a, b] = [await peer(A), await peer(B)];
		await connect(a, b);
		await clock.advance(60_000);
		expect([...a.mesh.neighbours]).toEqual([B]);
		b.node.isDead = true;
		await clock.advance(3_000);
		expect([...a.mesh.neighbours]).toEqual([B]);
		await clock.advance(1_000);
		expect([...a.mesh.neighbours]).toEqual([]);
	});

	it("are dialled until they respond, redialled after a disconnect, and not dialled once forgotten", async () => {
		const a = await peer(A);
		a.mesh.dial(B);
		await clock.advance(10_000);
		const b = await peer(B);
		await clock.advance(30_000);
		expect([...a.mesh.neighbours]).toEqual([B]);
		b.node.isDead = true;
		await clock.advance(5_000);
		b.node.isDead = false;
		await clock.advance(30_000);
		expect([...a.mesh.neighbours]).toEqual([B]);
		b.node.isDead = true;
		await clock.advance(3_600_000);
		b.node.isDead = false;
		// Reconnect quickly even after a long outage, because edits made in the meantime are waiting to sync.
		await clock.advance(10_000);
		expect([...a.mesh.neighbours]).toEqual([B]);
		a.mesh.forget(B);
		b.node.isDead = true;
		await clock.advance(5_000);
		b.node.isDead = false;
		await clock.advance(200_000);
		expect([...a.mesh.neighbours]).toEqual([]);
		expect(() => a.mesh.dial("somewhere")).toThrow(/ID@HOST:PORT/);
	});

	it("that dial each other concurrently keep the same single link on both sides", async () => {
		const [a, b] = [await peer(A), await peer(B)];
		const [atA, atB] = [member(a), member(b)];
		a.mesh.dial(B);
		b.mesh.dial(A);
		await clock.advance(60_000);
		expect([atA.topic.peers.size, atB.topic.peers.size]).toEqual([1, 1]);
		atA.topic.publish(Buffer.from("one"));
		atB.topic.publish(Buffer.from("two"));
		await clock.flush();
		expect([atA.events.at(-1), atB.events.at(-1)]).toEqual(["b: two", "a: one"]);
	});

	it("are admitted by the given rule or because they were dialled", async () => {
		const proof = () => Buffer.from("signed");
		const b = await peer(B, {
			admits: (id, shown) => id === A || Buffer.from(shown).toString() === "signed",
		});
		const others = [await peer(A), await peer(C), await peer(D, { proof })];
		for (const other of others) await connect(other, b);
		expect([...b.mesh.neighbours].sort()).toEqual([A, D]);
		expect(b.mesh.counts.refused).toBe(1);
		expect(others[1]!.mesh.isRefused("a topic", B)).toBe(true);
		await connect(b, others[1]!);
		expect([...b.mesh.neighbours].sort()).toEqual([A, C, D]);
	});
});

describe("a hostile peer", () => {
	const hello = frame(FRAME.hello, Buffer.from([MESH_VERSION, 0, 0, 0, 1]));

	/** Connects a raw node that writes these bytes. */
	async function attack(id: string, victim: Peer, bytes: readonly Uint8Array[]) {
		const came: Buffer[] = [];
		const closed = vi.fn();
		await network.node(id).connect({ id: victim.node.id }, PROTOCOLS.mesh, (link) => {
			for (const piece of bytes) link.write(piece);
			return { received: (piece) => void came.push(piece), closed };
		});
		await clock.flush();
		return { came: Buffer.concat(came), closed };
	}

	it("receives nothing before it is admitted", async () => {
		const victim = await peer(A, { admits: () => false });
		member(victim);
		const subscribe = frame(FRAME.subscribe, TOPIC);
		for (const bytes of [
			[hello, subscribe],
			[subscribe],
			[frame(FRAME.hello, Buffer.from([9, 0, 0, 0, 1]))],
		]) {
			const { came, closed } = await attack(B, victim, bytes);
			expect(came).toHaveLength(0);
			expect(closed).toHaveBeenCalledOnce();
		}
		const { closed } = await attack(B, victim, []);
		await clock.advance(4_000);
		expect(closed).toHaveBeenCalledWith("no sign of life");
	});

	it("that was admitted cannot disrupt other peers, whatever it sends", async () => {
		const [a, b] = [await peer(A), await peer(B)];
		await connect(a, b);
		const [atA, atB] = [member(a), member(b)];
		await clock.flush();
		const anyFrame = fc
			.tuple(fc.nat(8), fc.oneof(fc.uint8Array({ maxLength: 90 }), fc.constant(TOPIC)))
			.map(([type, body]) => frame(type, body));
		const anything = fc.array(fc.oneof({ weight: 5, arbitrary: anyFrame }, fc.uint8Array({ maxLength: 50 })));
		await fc.assert(
			fc.property(anything, async (pieces) => {
				await attack(C, a, [hello, ...pieces]);
				const before = atB.events.length;
				atA.topic.publish(Buffer.from("still here"));
				await clock.flush();
				expect(atB.events.slice(before)).toContain("a: still here");
			}),
			{ numRuns: 200 },
		);
		expect(log.error).not.toHaveBeenCalled();
	});

	it("cannot make a message circulate forever", async () => {
		const [a, b] = [await peer(A), await peer(B)];
		await connect(a, b);
		const [, atB] = [member(a), member(b)];
		await clock.flush();
		const join = frame(FRAME.subscribe, TOPIC);
		const messages = [0, 1, 255].map((ttl) =>
			frame(FRAME.message, messageHead("07".repeat(32), D, 1, ttl, ttl), Buffer.from(`ttl ${ttl}`)),
		);
		await attack(C, a, [hello, join, ...messages, ...messages]);
		expect(atB.events).toEqual(["a joined", "a: ttl 1", "a: ttl 255"]);
	});
});
