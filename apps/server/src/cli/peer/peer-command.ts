import { randomUUID } from "node:crypto";
import { userInfo } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { passOf, type RoomTicket, readTicket } from "@sensocto/peer";
import { authorLabel, PEER_ID_PREFIX } from "@sensocto/protocol";
import {
	differences,
	type Json,
	type JsonMap,
	loadAutomerge,
	type Path,
	RoomDoc,
	withHomeMembership,
} from "@sensocto/room-doc";
import { roomSettings } from "../../domain/rooms/room-settings.ts";
import { ALL_FILES, listedFiles, readFileAddress, saveFile } from "./peer-files.ts";
import { openPeerFolders } from "./peer-folder.ts";
import { PeerNode, type PeerRelay, type PeerStatus } from "./peer-node.ts";

/** Polling interval, in ms. */
const POLL_MS = 50;
/** Interval at which a follower checks its connections, in ms. It reports a status that two checks in a row find. */
const STATUS_MS = 1_000;
/** Timeout for a response from the room's server, in ms. */
const RESPONSE_TIMEOUT_MS = 30_000;

const USAGE =
	"Usage: sensocto peer TICKET [--note TEXT] [--fetch all|URL|HASH]... [--output FOLDER] [--json]";

const NO_RESPONSE =
	"The room's server is not responding. If it is running, the link may have been revoked. Ask the room's host for a new link.";
const NOT_LISTED =
	"Other peers accept this one only after the home server has admitted it, and each process that runs at the same time needs its own admission.";
const NO_WRITER =
	"The room's home server is not connected, and no other peer with write access has responded. Try again when one of them is running.";

const STATUS_TEXTS: Readonly<Record<PeerStatus, string>> = {
	home: "The room's home server is connected.",
	stalled: "The room's home server is reachable, but has not confirmed the synchronisation.",
	refused:
		"This link has been revoked, unless the room's server is still starting. Ask the room's host for a new link.",
	expired: "This link has expired. Ask the room's host for a new link.",
	peers: "The room's home server is not connected. Synchronising with the other peers.",
	alone:
		"The room's home server is not connected, and neither is a peer with write access. Waiting for them …",
};

/** `sensocto peer TICKET`: joins a room without running a server. Returns the exit code. */
export async function peerCommand(args: readonly string[]): Promise<number> {
	const { positionals, values } = parseArgs({
		args: [...args],
		allowPositionals: true,
		options: {
			fetch: { type: "string", multiple: true, default: [] },
			json: { type: "boolean", default: false },
			note: { type: "string" },
			output: { type: "string" },
		},
	});
	const ticket = positionals.length === 1 ? readTicket(positionals[0]!) : undefined;
	if (ticket === undefined) {
		if (positionals.length === 1)
			console.error(
				"The ticket is invalid or incomplete. Create a link in the room's settings under “Other servers” and put it in quotes.",
			);
		console.error(USAGE);
		return 64;
	}
	const problem = fetchProblem(values);
	if (problem !== undefined) {
		console.error(`${problem}\n${USAGE}`);
		return 64;
	}
	if (values.note !== undefined && ticket.rights === "read") {
		console.error("This ticket is read-only. Ask for a ticket with write access.");
		return 1;
	}
	const maxFileMb = roomSettings.ROOM_FILES_MB.safeParse(process.env.ROOM_FILES_MB || undefined);
	if (!maxFileMb.success) {
		console.error(`ROOM_FILES_MB: ${maxFileMb.error.issues[0]!.message}`);
		return 64;
	}
	console.error(`Connecting to the server of “${ticket.room_name}” …`);
	/** Resolves when the reader of standard output has closed the pipe, as `head` does. */
	const outputClosed = new Promise<void>((resolve) => void process.stdout.on("error", () => resolve()));
	await loadAutomerge();
	const isFollowing = values.note === undefined && values.fetch.length === 0;
	const folders = await openPeerFolders(ticket);
	const node = new PeerNode(ticket, folders, maxFileMb.data * 1e6, relayOf(positionals[0]!, ticket));
	await node.start();
	try {
		const isReady = await waitFor(() => (isFollowing ? node.isConnected : node.isCurrent));
		// A listed peer can use its stored copy alone, but only another node can confirm an annotation.
		const problem = isReady ? undefined : startProblem(node, values.note !== undefined);
		if (problem !== undefined) {
			console.error(problem);
			return 1;
		}
		if (values.fetch.length === 0) printContent(node.doc, values.json);
		if (isFollowing) {
			// Other peers request no files from a read-only peer.
			if (ticket.rights === "write") node.copyFiles();
			return await follow(node, outputClosed);
		}
		if (!isReady) console.error("No other node has responded. Using the stored copy, which may be outdated.");
		const isNoted = values.note === undefined || (await addNote(node, values.note));
		const areFetched = await fetchFiles(node, values);
		return isNoted && areFetched ? 0 : 1;
	} finally {
		await node.stop();
		await folders.release();
	}
}

/** Returns the relay for a link. The host of a link with a pass is a relay. */
function relayOf(link: string, { relay_url }: RoomTicket): PeerRelay {
	const pass = passOf(link);
	const url = URL.parse(link);
	if (pass !== undefined && url !== null) return { relays: [url.origin], relayToken: pass };
	return {
		relays: relay_url === undefined ? [] : [relay_url],
		relayToken: process.env.IROH_RELAY_TOKEN || undefined,
	};
}

/** Returns the reason why a peer that no node has responded to cannot continue, or undefined if it can. */
function startProblem(node: PeerNode, isWriting: boolean): string | undefined {
	const { status } = node;
	if (status === "refused" || status === "expired") return STATUS_TEXTS[status];
	if (status !== "peers" && status !== "alone") return NO_RESPONSE;
	if (!node.isListed) return `${NO_RESPONSE}\n${NOT_LISTED}`;
	return isWriting ? NO_WRITER : undefined;
}

/** The options that select and place downloads. */
interface FetchOptions {
	readonly fetch: readonly string[];
	readonly json: boolean;
	readonly output?: string | undefined;
}

function fetchProblem({ fetch, output }: FetchOptions): string | undefined {
	if (output !== undefined && fetch.length === 0) return "--output needs --fetch.";
	const invalid = fetch.find((text) => text !== ALL_FILES && readFileAddress(text) === undefined);
	if (invalid === undefined) return undefined;
	return `--fetch expects "all", the URL of an upload (/api/media/…) or a BLAKE3 hash, got ${JSON.stringify(invalid)}.`;
}

/** Prints a document's content, and then its changes. */
function printContent(doc: RoomDoc, isJson: boolean): void {
	const print = (place: Path, value: Json | undefined): void => {
		// Presence and pointer positions change constantly and are not part of the document.
		if (place[0] === "participants" || place[0] === "ticks") return;
		const change = { path: place, value: value ?? null };
		console.log(isJson ? JSON.stringify(change) : lineOf(doc, place, value));
	};
	const empty = new RoomDoc({ session: "0".repeat(32), now: Date.now });
	for (const change of differences(empty.state as object as JsonMap, doc.state as object as JsonMap))
		print(...change);
	doc.subscribe(print);
}

/** Reports changes of the connections until a signal arrives or the output closes. */
async function follow(node: PeerNode, outputClosed: Promise<void>): Promise<number> {
	let reported: PeerStatus = "home";
	let previous = node.status;
	const timer = setInterval(() => {
		const { status } = node;
		if (status === previous && status !== reported) {
			console.error(STATUS_TEXTS[status]);
			reported = status;
		}
		previous = status;
	}, STATUS_MS);
	await new Promise((resolve) => {
		process.once("SIGINT", resolve);
		process.once("SIGTERM", resolve);
		void outputClosed.then(resolve);
	});
	clearInterval(timer);
	return 0;
}

/** Adds an annotation. Returns whether the home server, or another peer in its absence, has stored it. */
async function addNote(node: PeerNode, text: string): Promise<boolean> {
	const id = randomUUID();
	const now = Date.now();
	const { username } = userInfo();
	node.doc.putAnnotation({
		id,
		type: "note",
		at: now,
		data: { text },
		sensor_id: null,
		author: { id: PEER_ID_PREFIX + username, name: username },
		created_at: new Date(now).toISOString(),
	});
	const isSaved = await waitFor(() => node.isSaved);
	if (!(id in node.doc.state.annotations)) {
		console.error("The room has rejected or deleted the annotation. It may have too many annotations.");
		return false;
	}
	if (!isSaved) {
		console.error("No other node has confirmed the annotation.");
		if (await node.stored()) console.error("This peer has stored it, and sends it on its next run.");
	} else if (node.doc.unsaved > 0)
		console.error("The room's home server is not connected. Another peer has stored the annotation.");
	return isSaved;
}

/** Downloads the requested files and prints their names. Returns whether all have arrived. */
async function fetchFiles(node: PeerNode, { fetch, json, output = "." }: FetchOptions): Promise<boolean> {
	const addresses = new Set(fetch.flatMap((text) => readFileAddress(text) ?? listedFiles(node.doc)));
	if (fetch.length > 0 && addresses.size === 0)
		console.error("The room's playlists contain no uploaded files, and no recording is attached.");
	let areFetched = true;
	for (const address of addresses) {
		try {
			const saved = await saveFile(node, address, output);
			console.log(json ? JSON.stringify({ address, ...saved }) : saved.file);
		} catch (error) {
			console.error(`Failed to fetch ${address}: ${(error as Error).message}`);
			areFetched = false;
		}
	}
	return areFetched;
}

/** Polls until the condition is true. Returns false on timeout. */
async function waitFor(condition: () => boolean): Promise<boolean> {
	for (let waited = 0; waited < RESPONSE_TIMEOUT_MS; waited += POLL_MS) {
		if (condition()) return true;
		await sleep(POLL_MS);
	}
	return false;
}

/** Formats a change as a human-readable line. */
function lineOf(doc: RoomDoc, place: Path, value: Json | undefined): string {
	const [part, id = ""] = place;
	const note = part === "annotations" ? doc.state.annotations[id] : undefined;
	if (note === undefined)
		return `${place.join(" ")}: ${value === undefined ? "removed" : JSON.stringify(value)}`;
	const { author, data, type } = withHomeMembership(note, doc.state.room);
	// The indentation keeps a further line from passing for another author's annotation.
	return `${authorLabel(author)}: ${(data.text ?? type).replace(/\r\n?|\n/g, "\n  ")}`;
}
