import type { TopicMesh } from "../mesh/topic-mesh.ts";

/** A node and the addresses at which it may be found. */
export interface NodeAddresses {
	readonly node_id: string;
	readonly addrs: readonly string[];
}

/** Keeps a changing set of nodes connected. */
export class DialledPeers {
	readonly #mesh: Pick<TopicMesh, "dial" | "forget">;
	#dialled: readonly string[] = [];

	constructor(mesh: Pick<TopicMesh, "dial" | "forget">) {
		this.#mesh = mesh;
	}

	/** Dials these nodes, and stops dialling all others. */
	set(nodes: readonly NodeAddresses[]): void {
		const addresses = nodes.map(({ addrs, node_id }) => [node_id, ...addrs].join("@"));
		const dialled = this.#dialled;
		this.#dialled = addresses;
		// Dialling first keeps a node admitted whose address has changed.
		for (const address of addresses) if (!dialled.includes(address)) this.#mesh.dial(address);
		for (const address of dialled) if (!addresses.includes(address)) this.#mesh.forget(address);
	}
}
