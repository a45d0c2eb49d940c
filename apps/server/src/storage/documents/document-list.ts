import { leaderOf, readTicket, type TopicMesh } from "@sensocto/peer";
import type { GossipView } from "@sensocto/protocol";
import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { DocumentActivity } from "./document-activity.ts";
import type { DocumentHealth } from "./document-health.ts";
import type { DocumentRights } from "./tickets/document-rights.ts";

/** Maximum number of listed documents. */
const MAX_LISTED = 100;

type DocumentView = NonNullable<GossipView["documents"]>[number];

/** Dependencies of {@link DocumentList}. */
export interface DocumentListContext {
	readonly database: DatabaseRef;
	readonly activity: Pick<DocumentActivity, "conflictsOf" | "inUse">;
	readonly health: Pick<DocumentHealth, "of">;
	readonly mesh: Pick<TopicMesh, "topics">;
	readonly rights: Pick<DocumentRights, "topicOf">;
}

/** Lists room documents for operators: shared ones first, then by most recent change. */
export class DocumentList {
	readonly #context: DocumentListContext;

	constructor(context: DocumentListContext) {
		this.#context = context;
	}

	/** @throws SensoctoError `storage_unavailable` */
	async read(): Promise<DocumentView[]> {
		const { activity, database, health, mesh, rights } = this.#context;
		const rows = await database
			.get()
			.kysely.selectFrom("room_docs")
			.innerJoin("rooms", "rooms.id", "room_docs.room_id")
			.select(["room_id", "name", "epoch", "heads", "ticket"])
			.select(
				sql<string>`coalesce(octet_length(snapshot), 0) + (
					select coalesce(sum(octet_length(change)), 0) from room_doc_changes
					where room_doc_changes.room_id = room_docs.room_id
				)`.as("bytes"),
			)
			.where("deleted_at", "is", null)
			.orderBy(sql`ticket is null and secret is null`)
			.orderBy("room_docs.updated_at", "desc")
			.limit(MAX_LISTED)
			.execute();
		const syncedAt = new Map(mesh.topics.map(({ id, lastMessageAt }) => [id, lastMessageAt]));
		return rows.map(({ bytes, epoch, heads, name, room_id, ticket: text }) => {
			const ticket = text === null ? undefined : readTicket(text);
			const topic = ticket?.gossip_topic ?? rights.topicOf(room_id);
			const current = activity.inUse.get(room_id)?.();
			return {
				room_id,
				name,
				leader: ticket === undefined ? null : leaderOf(ticket),
				shared: topic !== undefined,
				in_use: current !== undefined,
				epoch: current?.epoch ?? epoch,
				heads: [...(current?.heads ?? heads)],
				bytes: Number(bytes),
				last_sync_at:
					ticket === undefined ? (syncedAt.get(topic ?? "") ?? null) : health.of(room_id).syncedAt,
				conflicts: activity.conflictsOf(room_id),
			};
		});
	}
}
