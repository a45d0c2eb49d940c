import { randomBytes } from "node:crypto";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { LeaderLink, type RoomTicket, readTicket, sourcesOf, TopicMesh } from "@sensocto/peer";
import type { MemoryNode } from "@sensocto/peer/testing";
import { RoomDoc } from "@sensocto/room-doc";
import { type Clock, Supervisor } from "@sensocto/supervision";
import { expect } from "vitest";
import { listedFiles } from "../../../src/cli/peer/peer-files.ts";
import { FileDownloader } from "../../../src/domain/rooms/files/file-downloader.ts";
import { NETWORK, type SteppedServer } from "./stepped-server.ts";

/** Server time within which a peer must have the document, in ms. */
const SYNC_MS = 2_000;

const log = { debug: () => {}, info: () => {}, error: () => {} };

/** What a peer gets with a ticket. */
export interface Reached {
	readonly document: RoomDoc["state"];
	/** The content of each attached recording, or the reason why the server refuses it. */
	readonly recordings: readonly string[];
}

/** Connects to a room as `sensocto peer --fetch all` does, but over a network in memory. */
export async function useTicket(stepped: SteppedServer, text: string): Promise<Reached> {
	const { clock } = stepped;
	const ticket = readTicket(text)!;
	const network = NETWORK.node(randomBytes(32).toString("hex"));
	const proof = () => Buffer.from(text);
	const mesh = new TopicMesh({ clock, log, network, proof, random: () => 0.5, admits: () => false });
	const supervisor = new Supervisor("Peer", { strategy: "one_for_one", clock }, [
		{ id: "mesh", create: () => mesh },
	]);
	await supervisor.start();
	const doc = new RoomDoc({ session: randomBytes(16).toString("hex"), now: () => clock.now() });
	const link = new LeaderLink(doc, ticket, mesh);
	// The server's reads and writes take real time, but both twins must spend the same time on their clocks.
	await stepped.advance(SYNC_MS);
	await stepped.during(
		expect
			.poll(() => doc.isCurrent, { timeout: 20_000 })
			.toBe(true)
			.then(() => {}),
	);
	const recordings: string[] = [];
	for (const address of listedFiles(doc))
		recordings.push(await stepped.during(fetchRecording({ clock, network }, ticket, address)));
	link.close();
	await supervisor.stop();
	return { document: doc.state, recordings };
}

async function fetchRecording(
	options: { readonly clock: Clock; readonly network: MemoryNode },
	ticket: RoomTicket,
	address: string,
): Promise<string> {
	const downloader = new FileDownloader({ ...options, log, hostOf: async () => undefined });
	const [home] = sourcesOf(ticket, undefined, new Set(), address);
	let text = "";
	const store = async (content: AsyncIterable<Buffer>, hash: string) => {
		const bytes = await buffer(content);
		text = gunzipSync(bytes).toString();
		return { hash, size: bytes.length };
	};
	return downloader.download(home!, { maxBytes: Number.POSITIVE_INFINITY, store }, false).then(
		() => text,
		(error: Error) => error.message,
	);
}
