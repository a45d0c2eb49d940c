import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { encodeTicket, signTicket } from "@sensocto/peer";
import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { LocalBus } from "../../../infrastructure/cluster/local-bus.ts";
import {
	DocumentHealth,
	HEALTH_TOPIC,
	type HealthReport,
} from "../../../storage/documents/document-health.ts";
import type { TicketRows } from "../../../storage/documents/tickets/ticket-rows.ts";
import { loadOrCreateIdentity } from "../../../storage/iroh/node-identity.ts";
import type { RoomStore } from "../room-store.ts";
import { RemoteRooms } from "./remote-rooms.ts";

it("reports the published state of a room's synchronisation, and an expired ticket", async () => {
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
	const bus = new LocalBus();
	const room = { id, name: "Choir" };
	const others = new RemoteRooms({
		clock,
		documents: { call: async () => room },
		health: new DocumentHealth({ bus, clock }),
		memberships: { leave: async () => {} },
		rights: {
			askWhetherRevoked: async () => false,
			isValid: () => false,
			isConnecting: true,
			isOwn: () => false,
		},
		rows: {
			visiting: async ({ roomId } = {}) => (roomId === id ? [{ roomId, ticket: encodeTicket(ticket) }] : []),
		} as TicketRows,
		store: {} as RoomStore,
	});
	const leaderAfter = (state: HealthReport["state"]) => {
		bus.publish(HEALTH_TOPIC, { roomId: id, state, forMs: 0, syncedAt: 5, peers: 2 } satisfies HealthReport);
		return others.leader(id);
	};
	expect(await others.leader("another")).toBeNull();
	expect(await others.leader(id)).toEqual({
		state: "away",
		is_stalled: false,
		synced_at: null,
		ticket_expires_at: 60,
		room,
	});
	expect(await leaderAfter("refused")).toMatchObject({ state: "refused", room: null });
	expect(await leaderAfter("stalled")).toMatchObject({ state: "away", is_stalled: true });
	expect([await leaderAfter("connected"), others.peers(id)]).toMatchObject([
		{ state: "connected", synced_at: 5 },
		2,
	]);
	// The worker has stopped, or its node has died.
	await clock.advance(30_000);
	expect([await others.leader(id), others.peers(id)]).toMatchObject([{ state: "away" }, 0]);
	await clock.advance(30_000);
	expect(await others.leader(id)).toMatchObject({ state: "expired", room: null });
});
