import { randomBytes, randomUUID } from "node:crypto";
import { userInfo } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { type Json, loadAutomerge, type Path, RoomDoc } from "@sensocto/room-doc";
import { readTicket } from "../storage/documents/tickets/room-ticket.ts";
import { ALL_FILES, listedFiles, readFileAddress, saveFile } from "./peer-files.ts";
import { openPeerFolder } from "./peer-folder.ts";
import { PeerNode } from "./peer-node.ts";

/** Polling interval, in ms. */
const POLL_MS = 50;
/** Timeout for a response from the room's server, in ms. */
const RESPONSE_TIMEOUT_MS = 30_000;

const USAGE =
	"Usage: sensocto peer TICKET [--note TEXT] [--fetch all|URL|HASH]... [--output FOLDER] [--json]";

const NO_RESPONSE =
	"The room's server is not responding, or the ticket has expired or been revoked. Ask for a new ticket.";
const ONLY_PEERS =
	"The room's home server is not connected, and no other server has responded. Command-line peers store no annotations or files. Try again when a server is running.";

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
	console.error(`Connecting to the server of “${ticket.room_name}” …`);
	/** Resolves when the reader of standard output has closed the pipe, as `head` does. */
	const outputClosed = new Promise<void>((resolve) => void process.stdout.on("error", () => resolve()));
	await loadAutomerge();
	const doc = new RoomDoc({ session: randomBytes(16).toString("hex"), now: Date.now });
	if (values.fetch.length === 0) printChanges(doc, values.json);
	const isFollowing = values.note === undefined && values.fetch.length === 0;
	const folder = await openPeerFolder(ticket);
	const node = new PeerNode(doc, ticket, folder.path);
	await node.start();
	try {
		if (!(await waitFor(() => (isFollowing ? node.isConnected : node.isCurrent)))) {
			console.error(node.isConnected && !node.hasHome ? ONLY_PEERS : NO_RESPONSE);
			return 1;
		}
		if (isFollowing) return await follow(outputClosed);
		const isNoted = values.note === undefined || (await addNote(doc, node, values.note));
		const areFetched = await fetchFiles(doc, node, values);
		return isNoted && areFetched ? 0 : 1;
	} finally {
		await node.stop();
		await folder.release();
	}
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

function printChanges(doc: RoomDoc, isJson: boolean): void {
	doc.subscribe((place, value) => {
		// Presence and pointer positions change constantly and are not part of the document.
		if (place[0] === "participants" || place[0] === "ticks") return;
		const change = { path: place, value: value ?? null };
		console.log(isJson ? JSON.stringify(change) : lineOf(doc, place, value));
	});
}

/** Runs until a signal arrives or the output closes. */
async function follow(outputClosed: Promise<void>): Promise<number> {
	await new Promise((resolve) => {
		process.once("SIGINT", resolve);
		process.once("SIGTERM", resolve);
		void outputClosed.then(resolve);
	});
	return 0;
}

/** Adds an annotation. Returns whether a server has stored it. */
async function addNote(doc: RoomDoc, node: PeerNode, text: string): Promise<boolean> {
	const now = Date.now();
	const { username } = userInfo();
	doc.putAnnotation({
		id: randomUUID(),
		type: "note",
		at: now,
		data: { text },
		sensor_id: null,
		author: { id: `peer:${username}`, name: username },
		created_at: new Date(now).toISOString(),
	});
	const isSaved = await waitFor(() => node.isSaved);
	if (!isSaved) console.error("The room's server has not stored the annotation.");
	else if (doc.unsaved > 0)
		console.error("The room's home server is not connected. Another server has stored the annotation.");
	return isSaved;
}

/** Downloads the requested files and prints their names. Returns whether all have arrived. */
async function fetchFiles(
	doc: RoomDoc,
	node: PeerNode,
	{ fetch, json, output = "." }: FetchOptions,
): Promise<boolean> {
	const addresses = new Set(fetch.flatMap((text) => readFileAddress(text) ?? listedFiles(doc)));
	if (fetch.length > 0 && addresses.size === 0)
		console.error("The room's playlists contain no uploaded files.");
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
	if (note !== undefined) return `${note.author.name}: ${note.data.text ?? note.type}`;
	return `${place.join(" ")}: ${value === undefined ? "removed" : JSON.stringify(value)}`;
}
