import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { encodeTicket, signTicket } from "../../../storage/documents/tickets/room-ticket.ts";
import type { TicketRows } from "../../../storage/documents/tickets/ticket-rows.ts";
import { loadOrCreateIdentity } from "../../../storage/iroh/node-identity.ts";
import type { RoomStore } from "../room-store.ts";
import { RemoteRooms } from "./remote-rooms.ts";

it("reports the connection state of a room's leader, and an expired ticket", async () => {
	const folder = mkdtempSync(path.join(tmpdir(), "sensocto-others-"));
	const leader = loadOrCreateIdentity(path.join(folder, "identity"), 0, { error: () => {} });
	rmSync(folder, { recursive: true });
	const [id, gossip_topic] = ["0193f1a0-0000-7000-8000-000000000001", "7".repeat(64)];
	const ticket = signTicket(
		{
			room_id: id,
			room_name: "Choir",
			docs_namespace: id,
			gossip_topic,
			rights: "read",
			created_at: 0,
			expires_at: 60,
			bootstrap_peers: [{ node_id: leader.id, addrs: [], relay_url: null }],
		},
		leader,
	);
	const clock = new FakeClock({ startMs: 0 });
	const inTopic = new Set<string>();
	let isRefused = false;
	const others = new RemoteRooms({
		clock,
		documents: { call: async () => {} },
		held: { find: () => undefined },
		mesh: { isIn: (topic, peer) => inTopic.has(`${topic} ${peer}`), isRefused: () => isRefused },
		rights: { isValid: () => false, isConnecting: true, isOwn: () => false },
		rows: {
			visiting: async ({ roomId } = {}) => (roomId === id ? [{ roomId, ticket: encodeTicket(ticket) }] : []),
		} as TicketRows,
		store: {} as RoomStore,
	});
	expect(await others.leader("another")).toBeNull();
	expect(await others.leader(id)).toEqual({ state: "away", ticket_expires_at: 60 });
	isRefused = true;
	expect(await others.leader(id)).toMatchObject({ state: "refused" });
	inTopic.add(`${gossip_topic} ${leader.id}`);
	expect(await others.leader(id)).toMatchObject({ state: "connected" });
	await clock.advance(60_000);
	expect(await others.leader(id)).toMatchObject({ state: "expired" });
});
