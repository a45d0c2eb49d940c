import { ListenerSet } from "@sensocto/protocol";
import type { RoomDoc } from "@sensocto/room-doc";
import type { Clock } from "@sensocto/supervision";
import type { TopicMesh } from "../mesh/topic-mesh.ts";
import { isExpired, leaderOf, type RoomTicket } from "./room-ticket.ts";

/** Time for which a confirmation counts, in ms. The home server sends one every 10 s. */
const CONFIRMED_MS = 25_000;

/** Time within which the home server responds to a ticket that it accepts, in ms. */
const RESPONSE_MS = 5_000;

/**
 * The state of a copy's synchronisation with its home server.
 *
 * - `connected`: the copy has everything that the home server has stored, and the home server stores the copy's changes.
 * - `stalled`: the home server is reachable, but has not confirmed that.
 * - `away`: the home server is unreachable.
 * - `refused`: the home server is reachable, but does not accept the ticket.
 * - `expired`: the ticket has expired.
 */
export type SyncState = "connected" | "stalled" | "away" | "refused" | "expired";

/** Dependencies of {@link HomeStatus}. */
export interface HomeStatusContext {
	readonly clock: Clock;
	readonly mesh: Pick<TopicMesh, "isIn" | "isRefused">;
}

/** Derives a {@link SyncState} from the home server's confirmations. An open connection may only serve other rooms. */
export class HomeStatus {
	readonly #doc: RoomDoc;
	readonly #ticket: RoomTicket;
	readonly #context: HomeStatusContext;
	readonly close: () => void;
	/** Called after each confirmation. */
	readonly confirmations = new ListenerSet();
	/** Monotonic time at which the first unanswered ticket was sent. */
	#presentedAt: number | undefined;
	/** Monotonic time of the last confirmation on this connection. */
	#confirmedAt = Number.NEGATIVE_INFINITY;
	#syncedAt: number | null = null;
	/** Whether the home server has announced its stored heads since the last confirmation. */
	#hasAnnounced = false;
	/** The change that the home server must store before the next confirmation. */
	#awaited: string | undefined;

	constructor(doc: RoomDoc, ticket: RoomTicket, context: HomeStatusContext) {
		this.#doc = doc;
		this.#ticket = ticket;
		this.#context = context;
		this.close = doc.onSaved(() => {
			this.#hasAnnounced = true;
		});
	}

	get state(): SyncState {
		const { clock, mesh } = this.#context;
		const { gossip_topic } = this.#ticket;
		const home = leaderOf(this.#ticket);
		const now = clock.monotonic();
		if (isExpired(this.#ticket, clock.now())) return "expired";
		if (mesh.isRefused(gossip_topic, home)) return "refused";
		if (!mesh.isIn(gossip_topic, home)) return "away";
		if (now - (this.#presentedAt ?? now) >= RESPONSE_MS) return "refused";
		return now - this.#confirmedAt < CONFIRMED_MS ? "connected" : "stalled";
	}

	/** Time of the last confirmation in ms since 1970, or null if there has been none. */
	get syncedAt(): number | null {
		return this.#syncedAt;
	}

	/** Records that the ticket has been sent. */
	presented(): void {
		this.#presentedAt ??= this.#context.clock.monotonic();
		this.#awaited = this.#oldestUnsaved;
	}

	/** Records a message that the home server sends only to admitted peers, after the document has handled it. */
	answered(): void {
		const { clock } = this.#context;
		this.#presentedAt = undefined;
		if (!this.#hasAnnounced || !this.#doc.isCurrent) return;
		this.#hasAnnounced = false;
		// A busy copy always has some changes in flight, so it is enough that the oldest one has been stored.
		const oldest = this.#oldestUnsaved;
		if (oldest !== undefined && oldest === this.#awaited) return;
		this.#awaited = oldest;
		this.#confirmedAt = clock.monotonic();
		this.#syncedAt = clock.now();
		this.confirmations.emit();
	}

	/** Records that the connection has ended. */
	left(): void {
		this.#presentedAt = undefined;
		this.#confirmedAt = Number.NEGATIVE_INFINITY;
		this.#hasAnnounced = false;
	}

	get #oldestUnsaved(): string | undefined {
		return this.#ticket.rights === "write" ? this.#doc.oldestUnsaved : undefined;
	}
}
