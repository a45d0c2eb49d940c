import { isDeepStrictEqual } from "node:util";
import {
	type DialledPeers,
	isExpired,
	type ListedPeer,
	MAX_LISTED_PEERS,
	PEER_LIST_S,
	type PeerList,
	type RoomTicket,
} from "@sensocto/peer";
import { HOUR_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";

/** Age at which a list is replaced although its content is unchanged, in ms. */
const RENEW_MS = HOUR_MS;

/** Maximum number of lists that announcements cause between two heartbeats. Every peer verifies and stores each one. */
const MAX_LISTS_PER_BEAT = 5;

/** The fields of a peer's ticket that decide whether it is listed. */
export type TicketFields = Pick<RoomTicket, "created_at" | "expires_at" | "rights" | "signature">;

/** A listed peer with the fields that only the home server knows. */
interface AdmittedPeer extends ListedPeer, TicketFields {
	/** When the peer was last connected, in ms since 1970, to within {@link RENEW_MS}. */
	readonly seen_at: number;
}

/** The content of a room's latest peer list, as the home server stores it. */
export interface StoredRoster extends Pick<PeerList, "gossip_topic" | "issued_at" | "roots"> {
	readonly peers: AdmittedPeer[];
}

/** Dependencies of {@link PeerRoster}. */
export interface PeerRosterContext {
	readonly clock: Pick<Clock, "now">;
	/** Whether this node of the cluster runs Iroh at present. */
	readonly isUp: () => boolean;
	/** Whether the holder of an unexpired ticket may be listed. */
	readonly mayList: (ticket: TicketFields) => boolean;
	/** Signs a list that is later than `issued_at` and than all lists that were signed before. */
	readonly sign: (roster: StoredRoster) => PeerList;
	/** Returns the roster that was last passed to `save`, even if it is not stored yet. */
	readonly load: () => Promise<StoredRoster | null>;
	/** Stores the roster in the background. */
	readonly save: (roster: StoredRoster) => void;
}

/**
 * Maintains the peer list of one room on its home server.
 *
 * 1. A peer is listed once it has presented a valid ticket and announced its addresses.
 * 2. It stays listed while it is disconnected, and across restarts of this server, until its ticket ends or it has been
 *    absent for the lifetime of a list.
 * 3. The roster is in memory only while peers are connected, because another node of a cluster may serve them next.
 * 4. The listed peers are dialled, because their tickets may contain an address that this server no longer has.
 */
export class PeerRoster {
	readonly #topic: string;
	readonly #context: PeerRosterContext;
	readonly #send: (peer: string, list: PeerList) => void;
	readonly #connected = new Map<string, Omit<AdmittedPeer, "seen_at">>();
	/** Connected peers that have not received a list since they announced themselves. */
	readonly #waiting = new Set<string>();
	readonly #dialled: DialledPeers;
	/** The peers of the last roster that this node has loaded or signed. Undefined while it does not run Iroh. */
	#known: readonly AdmittedPeer[] | undefined;
	#roots: string[] | undefined;
	#roster: StoredRoster | undefined;
	#list: PeerList | undefined;
	#listsSinceBeat = 0;
	#isLoading = false;
	#isClosed = false;

	/** @param send Sends a list to a peer, if that peer is connected. */
	constructor(
		topic: string,
		context: PeerRosterContext,
		dialled: DialledPeers,
		send: (peer: string, list: PeerList) => void,
	) {
		this.#dialled = dialled;
		this.#topic = topic;
		this.#context = context;
		this.#send = send;
	}

	/** Lists a peer that has presented this ticket. */
	enter(node_id: string, { created_at, expires_at, rights, signature }: RoomTicket, addrs: string[]): void {
		this.#connected.set(node_id, { node_id, addrs, rights, created_at, expires_at, signature });
		this.#waiting.add(node_id);
		if (this.#listsSinceBeat < MAX_LISTS_PER_BEAT) this.#evaluate();
	}

	leave(peer: string): void {
		this.#connected.delete(peer);
		this.#waiting.delete(peer);
	}

	/** Authorises these first changes of epochs, so that the peers can pass them on to each other. */
	setRoots(roots: readonly string[]): void {
		if (isDeepStrictEqual(roots, this.#roots)) return;
		this.#roots = [...roots];
		this.#evaluate();
	}

	/** Applies revocations and retries a failed load. Must be called once per second. */
	beat(): void {
		this.#listsSinceBeat = 0;
		this.#evaluate();
		this.#dial();
		if (this.#connected.size > 0) return;
		this.#roster = undefined;
		this.#list = undefined;
	}

	/** Returns the list that revokes all peers. No list follows it. */
	revokeAll(): PeerList {
		this.close();
		return this.#context.sign(this.#empty(this.#roster?.issued_at));
	}

	close(): void {
		this.#isClosed = true;
		this.#dial();
	}

	#dial(): void {
		const { clock, isUp, mayList } = this.#context;
		if (this.#isClosed || !isUp()) this.#known = undefined;
		else if (this.#known === undefined) this.#load();
		const peers = this.#known ?? [];
		this.#dialled.set(peers.filter((peer) => !isExpired(peer, clock.now()) && mayList(peer)));
	}

	#evaluate(): void {
		if (this.#isClosed) return;
		const before = this.#roster;
		if (before === undefined) {
			if (this.#connected.size > 0) this.#load();
			return;
		}
		const next = { ...before, peers: this.#peers(before), roots: this.#roots ?? before.roots };
		const isDue = this.#context.clock.now() - before.issued_at >= RENEW_MS;
		if (this.#list === undefined || isDue || !isDeepStrictEqual(contentOf(next), contentOf(before))) {
			this.#list = this.#context.sign(next);
			this.#roster = { ...next, issued_at: this.#list.issued_at };
			this.#known = next.peers;
			this.#context.save(this.#roster);
			this.#listsSinceBeat++;
			// A removed peer gets the list too, so that it stops connecting to the others.
			for (const { node_id } of [...before.peers, ...next.peers]) this.#waiting.add(node_id);
		}
		for (const peer of this.#waiting) this.#send(peer, this.#list);
		this.#waiting.clear();
	}

	/**
	 * Returns the peers to list, ordered by id. A full list prefers peers with an address, which a browser lacks, then
	 * connected peers, then those with write access.
	 */
	#peers({ peers }: StoredRoster): AdmittedPeer[] {
		const { clock, mayList } = this.#context;
		const now = clock.now();
		const absent = peers.filter(({ node_id }) => !this.#connected.has(node_id));
		const present = Array.from(this.#connected.values(), (peer) => ({ ...peer, seen_at: now }));
		const writersFirst = (a: AdmittedPeer, b: AdmittedPeer): number =>
			Number(b.rights === "write") - Number(a.rights === "write") || b.seen_at - a.seen_at;
		return [...present.sort(writersFirst), ...absent.sort(writersFirst)]
			.filter((peer) => now - peer.seen_at < PEER_LIST_S * 1_000 && !isExpired(peer, now) && mayList(peer))
			.sort((a, b) => Number(b.addrs.length > 0) - Number(a.addrs.length > 0))
			.slice(0, MAX_LISTED_PEERS)
			.sort((a, b) => (a.node_id < b.node_id ? -1 : 1));
	}

	#load(): void {
		if (this.#isLoading) return;
		this.#isLoading = true;
		this.#context.load().then(
			(stored) => {
				this.#isLoading = false;
				// The topic changes when all tickets are revoked.
				this.#roster = stored?.gossip_topic === this.#topic ? stored : this.#empty();
				this.#known = this.#roster.peers;
				if (this.#connected.size > 0) this.#evaluate();
				else this.#roster = undefined;
				this.#dial();
			},
			() => {
				// The database is down. The next heartbeat retries.
				this.#isLoading = false;
			},
		);
	}

	#empty(issued_at = 0): StoredRoster {
		return { gossip_topic: this.#topic, issued_at, peers: [], roots: [] };
	}
}

const contentOf = ({ peers, roots }: StoredRoster) => [peers.map(({ seen_at: _, ...peer }) => peer), roots];
