import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { encodeTicket, type RoomTicket, readTicket, signTicket } from "@sensocto/peer";
import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { loadOrCreateIdentity } from "../../iroh/node-identity.ts";

const folder = mkdtempSync(path.join(tmpdir(), "sensocto-tickets-"));
afterAll(() => rmSync(folder, { recursive: true }));
const [node, other] = ["a", "b"].map((name) =>
	loadOrCreateIdentity(path.join(folder, name), 0, { error: () => {} }),
);

const FIELDS: Omit<RoomTicket, "signature"> = {
	room_id: "0193f1a0-0000-7000-8000-000000000001",
	room_name: "Atem 🌬",
	docs_namespace: "0193f1a0-0000-7000-8000-000000000002",
	gossip_topic: "01".repeat(32),
	bootstrap_peers: [{ node_id: node!.id, addrs: ["127.0.0.1:4433", "[::1]:4434"], relay_url: null }],
	created_at: 1_000,
	expires_at: 2_000,
	rights: "read",
};
const reading = signTicket(FIELDS, node!);
const writing = signTicket({ ...FIELDS, rights: "write", docs_secret: "02".repeat(32) }, node!);
const encoded = (value: object): string => Buffer.from(JSON.stringify(value)).toString("base64url");

it("round-trips a ticket, also from a link and with reordered fields", () => {
	for (const ticket of [reading, writing]) {
		const text = encodeTicket(ticket);
		const reversed = Object.fromEntries(Object.entries(ticket).reverse());
		for (const given of [text, `sensocto://room?ticket=${text}`, ` ${text}\n`, encoded(reversed)])
			expect(readTicket(given)).toEqual(ticket);
	}
});

it("rejects a ticket that was modified or signed by another node", () => {
	const changes: [string, unknown][] = [
		["room_id", FIELDS.docs_namespace],
		["room_name", "Other"],
		["docs_namespace", FIELDS.room_id],
		["gossip_topic", "03".repeat(32)],
		["bootstrap_peers", [{ ...FIELDS.bootstrap_peers[0], node_id: other!.id }]],
		["bootstrap_peers", [{ ...FIELDS.bootstrap_peers[0], addrs: ["127.0.0.1:1"] }]],
		["relay_url", "http://relay.example"],
		["created_at", 1_001],
		["expires_at", 2_001],
		["rights", "write"],
		["signature", writing.signature],
	];
	for (const [key, value] of changes)
		expect(readTicket(encoded({ ...reading, [key]: value }))).toBeUndefined();
	const promoted = { ...reading, rights: "write", docs_secret: "02".repeat(32) };
	expect(readTicket(encoded(promoted))).toBeUndefined();
	expect(readTicket(encodeTicket(signTicket(FIELDS, other!)))).toBeUndefined();
});

it("rejects any other text or object without throwing", async () => {
	const text = encodeTicket(writing);
	const damaged = fc
		.tuple(fc.nat(text.length - 1), fc.string({ minLength: 1, maxLength: 3 }))
		.map(([at, piece]) => text.slice(0, at) + piece + text.slice(at + piece.length));
	const altered = fc
		.tuple(fc.constantFrom(...Object.keys(writing)), fc.jsonValue())
		.map(([key, value]) => encoded({ ...writing, [key]: value }));
	await fc.assert(
		fc.property(fc.oneof(damaged, altered, fc.string(), fc.object().map(encoded)), (given) => {
			const read = readTicket(given);
			// A modified text may decode to the same ticket, for example if only its padding bits differ.
			if (read !== undefined) expect(read).toEqual(writing);
		}),
		{ numRuns: 500 },
	);
});
