import path from "node:path";
import { HeldTickets } from "@sensocto/peer";
import { roomTopic } from "@sensocto/protocol";
import { Ref, Supervisor, type SupervisorOptions } from "@sensocto/supervision";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, UNBOUNDED, worker } from "../../part.ts";
import { IROH_CLAIM, type IrohPart } from "../iroh/part.ts";
import { ChangeJournal } from "./change-journal.ts";
import { DocumentHealth } from "./document-health.ts";
import { DocumentList } from "./document-list.ts";
import { DocumentRegistry } from "./document-registry.ts";
import { DocumentStore } from "./document-store.ts";
import type { RoomTables } from "./room-tables.ts";
import { DocumentRights } from "./tickets/document-rights.ts";
import { TicketIssuers, type TicketIssuersContext } from "./tickets/ticket-issuers.ts";
import { TicketRows } from "./tickets/ticket-rows.ts";

/** Dependencies of {@link documentsPart}. */
interface Dependencies {
	readonly cluster: ClusterPart;
	readonly database: DatabasePart;
	readonly iroh: IrohPart;
	/** Returns the tables that mirror the documents. Available once the rooms part exists. */
	readonly tables: () => RoomTables;
	/** Whether a room's document is led by another server, which only the node that runs Iroh can reach. */
	readonly hasHomeElsewhere: (roomId: string) => boolean;
	readonly checkCredentials: TicketIssuersContext["checkCredentials"];
	readonly mayIssue: TicketIssuersContext["mayIssue"];
}

/** Shared room state, stored as documents that many servers and browsers can edit concurrently. */
export function documentsPart(
	{ clock, config, log, parts, retries }: Base,
	{
		cluster: { bus, ownerNode, owners },
		database,
		iroh: { connection, mesh, relayList },
		checkCredentials,
		mayIssue,
		hasHomeElsewhere,
		tables,
	}: Dependencies,
) {
	const journal = new ChangeJournal(path.join(config.dataDir, "documents"), log);
	const store = new DocumentStore({ clock, database: database.ref, journal, log });
	const supervisor = new Ref<Supervisor>("the documents' supervisor");
	const { PUBLIC_URL } = config.settings;
	const held = new HeldTickets();
	const registry = new DocumentRegistry({
		bus,
		clock,
		log,
		mesh,
		owners,
		retries,
		store,
		supervisor,
		held,
		node: connection,
		// Prefer the node that runs the live room, where a new document also gets the playlist changes that are not stored
		// yet. A document led by another server must run on the node that runs Iroh.
		preferredNode: (roomId) => ownerNode(hasHomeElsewhere(roomId) ? IROH_CLAIM : roomTopic(roomId)),
		isShared: (roomId): boolean => rights.isShared(roomId),
		serverName: PUBLIC_URL === undefined ? "another server" : new URL(PUBLIC_URL).host,
		get tables() {
			return tables();
		},
	});
	const tickets = new TicketRows(database.ref);
	const issuers = new TicketIssuers({ checkCredentials, clock, database: database.ref, log, mayIssue });
	const rights = new DocumentRights({
		admitsGuests: config.settings.GUESTS !== "off",
		issuers,
		bus,
		clock,
		log,
		mesh,
		retries,
		call: (...call) => registry.call(...call),
		node: connection,
		relay: () => relayList.preferredUrl(),
		rows: tickets,
	});
	const health = new DocumentHealth({ bus, clock });
	const list = new DocumentList({ activity: store.activity, database: database.ref, health, mesh, rights });
	const inUse = () => supervisor.peek()?.tree().children?.length ?? 0;
	return parts.make(
		{
			workers: [
				worker("DocumentStore", () => store),
				worker(
					"DocumentSyncSupervisor",
					() => {
						const options: SupervisorOptions = { strategy: "one_for_one", stopTogether: true, ...UNBOUNDED };
						return new Supervisor("DocumentSyncSupervisor", options);
					},
					supervisor,
				),
			],
			jobs: [issuers.job, store.draining],
			pendingWrites: [issuers.unsaved, rights.unsavedRosters, store.unsavedRecords],
			caches: {
				room_tickets: (signatures) => issuers.load(signatures),
				room_docs: async (roomIds) => {
					for (const id of roomIds) await rights.follow(id);
				},
			},
			resources: {
				room_docs: {
					title: "Room documents",
					about: "Shared playlists, scenes and annotations of a room",
					label: "room_id",
					secret: ["secret", "ticket", "roster", "peer_list", "leader_record"],
				},
			},
			statistics: {
				title: "Room documents",
				read: () => [
					{ name: "In use", value: inUse() },
					{ name: "Pending changes", value: store.depth },
					{
						name: "Buffered on disk",
						value: `${Math.ceil(store.journalBytes / 1_000)} kB`,
						...(store.journalBytes > 0 && { warning: "waiting for the database" }),
					},
					...store.activity.statistics(),
				],
			},
			metrics: (telemetry) => {
				telemetry.gauge("sensocto_documents", "Room documents in use", inUse);
				store.activity.metrics(telemetry);
				telemetry.gauge(
					"sensocto_document_changes_waiting",
					"Changes to room documents that are not stored yet",
					() => store.depth,
				);
				telemetry.gauge(
					"sensocto_document_journal_bytes",
					"Bytes of document changes buffered on disk until the database is available",
					() => store.journalBytes,
				);
			},
		},
		{ health, held, issuers, list, registry, rights, tickets },
	);
}

export type DocumentsPart = ReturnType<typeof documentsPart>;
