import type { Link, LinkListener, OpenLink, PeerNetwork } from "../network/link.ts";
import type { PeerAddress } from "../network/peer-address.ts";

/** An in-process network without sockets. Data is delivered in the next microtask. */
export class MemoryNetwork {
	readonly #nodes = new Map<string, MemoryNode>();
	#reaches: (from: string, to: string) => boolean = () => true;
	/** Data that waits for a partition to heal, as it would in a QUIC connection. */
	readonly #delayed: Parameters<MemoryNetwork["carry"]>[] = [];

	node(id: string): MemoryNode {
		const node = new MemoryNode(id, this);
		this.#nodes.set(id, node);
		return node;
	}

	/** Returns a node, unless a partition separates it from `from`. */
	find(from: string, id: string): MemoryNode | undefined {
		return this.#reaches(from, id) ? this.#nodes.get(id) : undefined;
	}

	/** Replaces the current partition. @param reaches Whether two nodes can reach each other. */
	partition(reaches: (from: string, to: string) => boolean): void {
		this.#reaches = reaches;
		for (const delayed of this.#delayed.splice(0)) this.carry(...delayed);
	}

	heal(): void {
		this.partition(() => true);
	}

	/** Calls `deliver` as soon as one node reaches the other. */
	carry(from: string, to: string, deliver: () => void): void {
		if (this.#reaches(from, to)) queueMicrotask(deliver);
		else this.#delayed.push([from, to, deliver]);
	}
}

export class MemoryNode implements PeerNetwork {
	readonly id: string;
	readonly network: MemoryNetwork;
	readonly #acceptors = new Map<string, OpenLink>();
	/** If set, the node silently stops sending and receiving. */
	isDead = false;
	/** If set, the node's writes stay buffered. */
	isStalled = false;
	/** If set, a connection attempt that names only other addresses fails. */
	address: string | undefined;

	constructor(id: string, network: MemoryNetwork) {
		this.id = id;
		this.network = network;
	}

	async connect({ direct = [], id }: PeerAddress, protocol: string, open: OpenLink): Promise<void> {
		const peer = this.network.find(this.id, id);
		const accept = peer?.isDead === false ? peer.#acceptors.get(protocol) : undefined;
		if (peer === undefined || accept === undefined) throw new Error("no response");
		if (peer.address !== undefined && direct.length > 0 && !direct.includes(peer.address))
			throw new Error("no response at these addresses");
		const ours = new MemoryLink(this, peer, true);
		const theirs = new MemoryLink(peer, this, false);
		ours.other = theirs;
		theirs.other = ours;
		theirs.listener = accept(theirs);
		ours.listener = open(ours);
	}

	accept(protocol: string, open: OpenLink): () => void {
		this.#acceptors.set(protocol, open);
		return () => this.#acceptors.delete(protocol);
	}

	onUp(): () => void {
		return () => {};
	}
}

class MemoryLink implements Link {
	readonly peer: string;
	readonly isOutgoing: boolean;
	readonly #from: MemoryNode;
	readonly #to: MemoryNode;
	other!: MemoryLink;
	listener: LinkListener | undefined;
	waiting = 0;
	#isClosed = false;

	constructor(from: MemoryNode, to: MemoryNode, isOutgoing: boolean) {
		this.#from = from;
		this.#to = to;
		this.peer = to.id;
		this.isOutgoing = isOutgoing;
	}

	write(bytes: Uint8Array): void {
		if (this.#from.isStalled) this.waiting += bytes.length;
		else this.#later(() => void this.other.listener?.received(Buffer.from(bytes)));
	}

	async below(): Promise<void> {}

	close(reason: string): void {
		this.end(reason);
		this.#later(() => this.other.end(reason));
	}

	end(reason: string): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.listener?.closed(reason);
	}

	#later(deliver: () => void): void {
		this.#from.network.carry(this.#from.id, this.#to.id, () => {
			if (!this.#from.isDead && !this.#to.isDead && !this.other.#isClosed) deliver();
		});
	}
}
