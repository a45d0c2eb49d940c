import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import {
	encodeTicket,
	type NodeIdentity,
	PEER_MESSAGE,
	peerMessage,
	type RoomTicket,
	signTicket,
	TopicMesh,
} from "@sensocto/peer";
import { MemoryNetwork } from "@sensocto/peer/testing";
import { documentTopic } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import * as fc from "fast-check";
import { afterAll, afterEach, beforeEach, expect, it } from "vitest";
import { LocalBus } from "../../../infrastructure/cluster/local-bus.ts";
import { Retries } from "../../../infrastructure/retries.ts";
import { loadOrCreateIdentity } from "../../iroh/node-identity.ts";
import type { DocumentCall } from "../document-messages.ts";
import { DocumentRights } from "./document-rights.ts";

const [ROOM, OTHER] = ["0193f1a0-0000-7000-8000-000000000001", "0193f1a0-0000-7000-8000-000000000002"];
const log = { debug: () => {}, info: () => {}, error: () => {} };
const folder = mkdtempSync(path.join(tmpdir(), "sensocto-rights-"));
afterAll(() => rmSync(folder, { recursive: true }));
const identity = (name: string): NodeIdentity =>
	loadOrCreateIdentity(path.join(folder, name), 0, { error: () => {} });
const [leader, stranger] = [identity("leader"), identity("stranger")];

let clock: FakeClock;
let bus: LocalBus;
let network: MemoryNetwork;
let rights: DocumentRights;
/** The recorded calls to room documents. */
let calls: (readonly [room: string, call: DocumentCall])[];
let running: Supervisor[];

const run = async (id: string, create: () => TopicMesh | DocumentRights) => {
	const supervisor = new Supervisor(id, { strategy: "one_for_one", clock }, [{ id, create }]);
	await supervisor.start();
	running.push(supervisor);
};

beforeEach(async () => {
	clock = new FakeClock();
	network = new MemoryNetwork();
	calls = [];
	running = [];
	const base = { clock, log, random: () => 0.5 };
	const admits = (_peer: string, proof: Uint8Array) => rights.admits(proof);
	const mesh = new TopicMesh({ ...base, network: network.node(leader.id), admits });
	bus = new LocalBus();
	const secrets = new Map<string, string>();
	let made = 0;
	rights = new DocumentRights({
		admitsGuests: true,
		issuers: { add: async () => true, check: async () => {}, hasIssuer: () => true, isRevoked: () => false },
		bus,
		clock,
		log,
		mesh,
		relay: async () => undefined,
		retries: new Retries({ warn: () => {} }),
		node: {
			accept: () => () => {},
			connect: async () => {},
			identity: leader,
			state: { kind: "up", id: leader.id, ticket: "", addresses: [] },
		},
		rows: {
			shared: async () => [],
			roster: async () => null,
			storeRoster: async () => {},
			share: async (roomId) => {
				if (!secrets.has(roomId)) secrets.set(roomId, String(++made).padStart(64, "0"));
				return { roomId, name: "Studio", docId: roomId, secret: secrets.get(roomId)! };
			},
			unshare: async (roomId) => void secrets.delete(roomId),
		},
		call: async (room, call) => {
			calls.push([room, call]);
			const frame = Buffer.from(`content of ${room}`).toString("base64");
			if (call.kind === "connect")
				bus.publish(documentTopic(room), { kind: "frame", link: call.link, frame });
		},
	});
	await run("mesh", () => mesh);
	await run("rights", () => rights);
});
afterEach(async () => {
	for (const supervisor of running.reverse()) await supervisor.stop();
});

const give = (id: string, more: Partial<{ rights: RoomTicket["rights"]; lifetimeS: number }> = {}) =>
	rights.issue({ id, name: "Breath" }, { rights: "write", lifetimeS: 60, ...more });

let visitors = 0;

/** Connects with one ticket text and presents another in a topic. Returns the received messages. */
async function visit(shown: string, topicId: string, ticket = shown) {
	const id = String(++visitors).padStart(64, "f");
	const proof = () => Buffer.from(shown);
	const options = { clock, log, random: () => 0.5, network: network.node(id), proof, admits: () => true };
	const mesh = new TopicMesh(options);
	await run(id, () => mesh);
	const came: string[] = [];
	const topic = mesh.join(Buffer.from(topicId, "hex"), {
		joined: (peer) => {
			topic.sendTo(peer, peerMessage(PEER_MESSAGE.ticket, Buffer.from(ticket)));
			topic.sendTo(peer, peerMessage(PEER_MESSAGE.frame, Buffer.from("hello")));
		},
		left: () => {},
		received: (payload) => void came.push(Buffer.from(payload.subarray(1)).toString()),
	});
	mesh.dial(leader.id);
	await clock.flush();
	return { came, id, topic, isAdmitted: mesh.neighbours.size > 0 };
}

it("admits ticket holders with the ticket's rights and lifetime, and sends the room's name", async () => {
	for (const access of ["read", "write"] as const) {
		const ticket = await give(ROOM!, { rights: access });
		const { came, id } = await visit(encodeTicket(ticket), ticket.gossip_topic);
		rights.rename(ROOM!, `For ${access}`);
		await clock.flush();
		expect(came.slice(1)).toEqual([`content of ${ROOM}`, `For ${access}`]);
		expect(calls.splice(0)).toEqual([
			[ROOM, { kind: "connect", link: id, access, writer: { kind: "peer" }, meets: false }],
			[ROOM, { kind: "receive", link: id, frame: Buffer.from("hello").toString("base64") }],
		]);
	}
	await rights.revokeAll(ROOM!);
	expect(calls.map(([, { kind }]) => kind)).toEqual(["disconnect", "disconnect"]);
});

it("rejects forged, expired, revoked and corrupt tickets, and refuses their connections", async () => {
	const good = await give(ROOM!);
	const takenBack = await give(OTHER!);
	await rights.revokeAll(OTHER!);
	await give(OTHER!);
	const { signature: _, ...fields } = good;
	const over = await give(ROOM!, { lifetimeS: 0 });
	const refused = [
		"",
		encodeTicket(over),
		encodeTicket(takenBack),
		encodeTicket(signTicket(fields, stranger)),
		encodeTicket(
			signTicket(
				{ ...fields, bootstrap_peers: [{ node_id: stranger.id, addrs: [], relay_url: null }] },
				stranger,
			),
		),
	];
	for (const text of refused)
		expect(await visit(text, good.gossip_topic)).toMatchObject({ came: [], isAdmitted: false });
	const changes = fc.record(
		{
			expires_at: fc.nat({ max: 2 ** 40 }),
			rights: fc.constantFrom("read", "write"),
			gossip_topic: fc.constantFrom(good.gossip_topic, takenBack.gossip_topic),
			docs_secret: fc.constantFrom(good.docs_secret, takenBack.docs_secret, undefined),
			room_id: fc.constantFrom(ROOM!, OTHER!),
			docs_namespace: fc.uuid(),
		},
		{ requiredKeys: [] },
	);
	await fc.assert(
		fc.property(changes, fc.boolean(), (change, isResigned) => {
			const forged = { ...good, ...change } as RoomTicket;
			if (isDeepStrictEqual(forged, good)) return;
			const text = encodeTicket(isResigned ? signTicket(forged, stranger) : forged);
			expect(rights.admits(Buffer.from(text))).toBe(false);
		}),
	);
	expect(calls).toEqual([]);
});

it("rejects the ticket of another document", async () => {
	const [here, there] = [await give(ROOM!), await give(OTHER!)];
	const { came, isAdmitted } = await visit(encodeTicket(there), here.gossip_topic);
	expect([came, isAdmitted, calls]).toEqual([[], true, []]);
});

it("ends access when a ticket expires", async () => {
	const ticket = await give(ROOM!);
	const { came, id } = await visit(encodeTicket(ticket), ticket.gossip_topic);
	const publish = async (text: string) => {
		const frame = Buffer.from(text).toString("base64");
		bus.publish(documentTopic(ROOM!), { kind: "frame", link: id, frame });
		await clock.flush();
	};
	await publish("in time");
	await clock.advance(60_000);
	await publish("too late");
	expect(came).toEqual(["Studio", `content of ${ROOM}`, "in time"]);
	expect(calls.at(-1)).toEqual([ROOM, { kind: "disconnect", link: id }]);
});

it("ignores messages published in the topic, because the relaying node is not their author", async () => {
	const ticket = await give(ROOM!);
	const { topic } = await visit(encodeTicket(ticket), ticket.gossip_topic);
	const before = calls.length;
	for (const kind of Object.values(PEER_MESSAGE))
		topic.publish(peerMessage(kind, Buffer.from(encodeTicket(ticket))));
	await clock.flush();
	expect(calls).toHaveLength(before);
});
