import { createHash } from "node:crypto";
import { mkdir, mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import path from "node:path";
import { isExpired, leaderOf, type RoomTicket } from "@sensocto/peer";
import { DAY_MS } from "@sensocto/protocol";
import { type FileLock, lockFile } from "../../infrastructure/file-lock.ts";
import { unlessMissing } from "../../infrastructure/unless-missing.ts";

/** The name of a ticket's folder: its expiry and a hash of its signature. */
const TICKET_FOLDER = /^(\d+)-[\da-f]{16}$/;

/** The name of a copy's folder: a hash of the room's identity, and a number. */
const COPY_FOLDER = /^[\da-f]{16}-\d+$/;

/** Time after its last use or change at which a room's copy is deleted, in ms. */
const COPY_LIFETIME_MS = 30 * DAY_MS;

/** The folders of one `sensocto peer` process. */
export interface PeerFolders {
	/** Contains the key and the peer list, which belong to one ticket. */
	readonly node: string;
	/** Contains the room's document and files. They outlive the ticket, so that a new ticket delivers pending changes. */
	readonly copy: string;
	/** Whether the folders are deleted when the process ends. */
	readonly isTemporary: boolean;
	release(): Promise<void>;
}

/**
 * Opens the folders with which a ticket's peer continues after a restart. Processes that run at the same time get
 * different folders. Without a writable location, the folders are temporary.
 */
export async function openPeerFolders(ticket: RoomTicket): Promise<PeerFolders> {
	try {
		return await lockFolders(ticket);
	} catch (error) {
		console.error(
			`This peer cannot store its key or the room's content, so its next start needs the room's home server: ${(error as Error).message}`,
		);
		const folder = await mkdtemp(path.join(tmpdir(), "sensocto-peer-"));
		return { node: folder, copy: folder, isTemporary: true, release: () => rm(folder, { recursive: true }) };
	}
}

async function lockFolders(ticket: RoomTicket): Promise<PeerFolders> {
	const state = process.env.XDG_STATE_HOME || path.join(homedir(), ".local", "state");
	const peers = path.join(state, "sensocto", "peers");
	const rooms = path.join(state, "sensocto", "rooms");
	for (const root of [peers, rooms]) await mkdir(root, { recursive: true, mode: 0o700 });
	await removeExpiredKeys(peers);
	await removeUnusedCopies(rooms);
	const ticketName = `${ticket.expires_at}-${shortHash(ticket.signature)}`;
	const roomName = shortHash(`${leaderOf(ticket)} ${ticket.docs_namespace}`);
	const node = await lockFreeFolder((number) => path.join(peers, ticketName, String(number)));
	const copy = await lockFreeFolder((number) => path.join(rooms, `${roomName}-${number}`));
	const release = async (): Promise<void> => {
		node.lock.release();
		copy.lock.release();
	};
	return { node: node.folder, copy: copy.folder, isTemporary: false, release };
}

const shortHash = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 16);

async function lockFreeFolder(
	pathOf: (number: number) => string,
): Promise<{ folder: string; lock: FileLock }> {
	for (let number = 1; ; number++) {
		const folder = pathOf(number);
		const lock = await lockFolder(folder);
		if (lock !== undefined) return { folder, lock };
	}
}

/** Returns undefined if another process uses the folder. @throws Error if the file system has no locks */
async function lockFolder(folder: string): Promise<FileLock | undefined> {
	await mkdir(folder, { recursive: true });
	const problems: string[] = [];
	const lock = await lockFile(path.join(folder, "in-use"), (reason) => problems.push(reason));
	if (problems.length === 0) return lock;
	// Without a lock, two processes could use the same key.
	lock?.release();
	throw new Error(problems[0]);
}

async function removeExpiredKeys(root: string): Promise<void> {
	for (const name of await readdir(root)) {
		const [, expiry] = TICKET_FOLDER.exec(name) ?? [];
		if (expiry !== undefined && isExpired({ expires_at: Number(expiry) }, Date.now()))
			await rm(path.join(root, name), { recursive: true, force: true });
	}
}

/** Each run and each change replaces the document, which updates the folder's modification time. */
async function removeUnusedCopies(root: string): Promise<void> {
	for (const name of await readdir(root)) {
		const folder = path.join(root, name);
		const entry = COPY_FOLDER.test(name) ? await unlessMissing(stat(folder)) : undefined;
		if (entry === undefined || Date.now() - entry.mtimeMs < COPY_LIFETIME_MS) continue;
		const lock = await lockFolder(folder);
		if (lock === undefined) continue;
		// Windows cannot delete a locked file.
		lock.release();
		await rm(folder, { recursive: true, force: true });
	}
}
