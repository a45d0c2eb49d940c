import { SensoctoSocket } from "@sensocto/client";
import type { Annotation, GossipView } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import type { LoopbackNetwork } from "../../src/storage/iroh/testing/loopback-network.ts";
import { CrashRig } from "./crash-rig.ts";

/** The Iroh port of the first server. Each network namespace has its own ports. */
const FIRST_PORT = 7_000;

/** One server's copy of a room that several real servers share. */
export class RoomCopy {
	readonly rig: CrashRig;
	readonly irohPort: number;
	/** The room's id on this server. */
	id = "";

	private constructor(rig: CrashRig, irohPort: number) {
		this.rig = rig;
		this.irohPort = irohPort;
	}

	/** Creates the `index`-th server of a network, without starting it. */
	static async create(network: LoopbackNetwork, index: number): Promise<RoomCopy> {
		const port = FIRST_PORT + index;
		return new RoomCopy(await CrashRig.create({ IROH: "on", IROH_PORT: String(port) }, network), port);
	}

	/** Sends a request. @throws Error with the response if it fails */
	// biome-ignore lint/suspicious/noExplicitAny: tests access arbitrary response fields
	async api(method: string, path: string, body?: object): Promise<any> {
		const json = body && { headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
		const answer = await this.rig.server.request(path, { method, ...json });
		if (answer.status >= 300) throw new Error(`${method} ${path}: ${JSON.stringify(answer.body)}`);
		return answer.body;
	}

	/** Creates the room, with this server as its home server. */
	async host(): Promise<void> {
		this.id = (await this.api("POST", "/api/rooms", { name: "Evening" })).room.id;
	}

	/** Issues a ticket, once the server has an address. */
	link(rights: "read" | "write" = "write"): Promise<string> {
		const issue = async () => {
			const path = `/api/rooms/${this.id}/ticket?include_secret=${rights === "write"}`;
			const { ticket, web_url } = await this.api("GET", path);
			return ticket.bootstrap_peers[0].addrs.length > 0 && (web_url as string);
		};
		return waitUntil(issue, { what: "a ticket with an address" });
	}

	/** Issues a link for a browser. */
	async peerLink(rights: "read" | "write" = "write"): Promise<string> {
		await this.link(rights);
		return (await this.api("GET", `/api/rooms/${this.id}/ticket?include_secret=${rights === "write"}`))
			.peer_url;
	}

	/** Uploads a file, and adds it to a playlist. */
	async addFile(
		name: string,
		body: Uint8Array<ArrayBuffer>,
		surface = "media",
	): Promise<{ hash: string; id: string }> {
		const upload = await this.rig.server.request(`/api/rooms/${this.id}/files?name=${name}`, {
			method: "POST",
			body,
		});
		const { hash, url } = upload.body as { hash: string; url: string };
		const { item } = (await this.ask(surface, { do: "add", url, title: name.split(".")[0] })) as {
			item: { id: string };
		};
		return { hash, id: item.id };
	}

	/** Sends a request on the room's channel. */
	async ask(surface: string, request: object): Promise<unknown> {
		const socket = new SensoctoSocket(this.rig.url);
		const channel = socket.channel(`room:${this.id}`, { live: true });
		socket.connect();
		await channel.join();
		return channel.push(surface, request).finally(() => socket.close());
	}

	async join(ticket: string): Promise<void> {
		this.id = (await this.api("POST", "/api/rooms/join-ticket", { ticket })).room.id;
	}

	async note(text: string): Promise<void> {
		await this.api("POST", `/api/rooms/${this.id}/annotations`, { at: 1_000, type: "note", data: { text } });
	}

	/** Returns the sorted texts of the annotations. */
	async notes(): Promise<string[]> {
		const { annotations } = await this.api("GET", `/api/rooms/${this.id}/annotations`);
		return (annotations as Annotation[]).map(({ data }) => data.text ?? "").sort();
	}

	/** Returns the number of connected peers, without the home server. */
	async peers(): Promise<number> {
		return (await this.api("GET", `/api/rooms/${this.id}/leader`)).guests;
	}

	/** Returns the epoch and the heads of the document. */
	async version(): Promise<string> {
		const { documents } = (await this.api("GET", "/api/admin/gossip")) as GossipView;
		const { epoch, heads } = documents!.find(({ room_id }) => room_id === this.id)!;
		return `${epoch} ${heads}`;
	}
}
