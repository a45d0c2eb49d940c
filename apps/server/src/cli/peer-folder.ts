import { createHash } from "node:crypto";
import { mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import path from "node:path";
import { lockFile } from "../infrastructure/file-lock.ts";
import { isExpired, type RoomTicket } from "../storage/documents/tickets/room-ticket.ts";

/** The name of a ticket's folder: its expiry and a hash of its signature. */
const TICKET_FOLDER = /^(\d+)-[\da-f]{16}$/;

/** The folder with the key and the peer list of one `sensocto peer` process. */
export interface PeerFolder {
	readonly path: string;
	release(): Promise<void>;
}

/**
 * Opens the folder in which a ticket's peer keeps its identity, so that the other peers recognise it after a restart.
 * Processes that run at the same time get different folders. Without a writable location, the folder is temporary.
 */
export async function openPeerFolder(ticket: RoomTicket): Promise<PeerFolder> {
	try {
		return await lockFreeFolder(ticket);
	} catch (error) {
		console.error(
			`This peer cannot store its key, so its next start needs the room's home server: ${(error as Error).message}`,
		);
		const folder = await mkdtemp(path.join(tmpdir(), "sensocto-peer-"));
		return { path: folder, release: () => rm(folder, { recursive: true }) };
	}
}

async function lockFreeFolder({ expires_at, signature }: RoomTicket): Promise<PeerFolder> {
	const state = process.env.XDG_STATE_HOME || path.join(homedir(), ".local", "state");
	const root = path.join(state, "sensocto", "peers");
	await mkdir(root, { recursive: true, mode: 0o700 });
	await removeExpired(root);
	const name = `${expires_at}-${createHash("sha256").update(signature).digest("hex").slice(0, 16)}`;
	for (let number = 1; ; number++) {
		const folder = path.join(root, name, String(number));
		await mkdir(folder, { recursive: true });
		const problems: string[] = [];
		const lock = await lockFile(path.join(folder, "in-use"), (reason) => problems.push(reason));
		if (lock === undefined) continue;
		if (problems.length === 0) return { path: folder, release: async () => lock.release() };
		// Without a lock, two processes could use the same key.
		lock.release();
		throw new Error(problems[0]);
	}
}

async function removeExpired(root: string): Promise<void> {
	for (const name of await readdir(root)) {
		const [, expiry] = TICKET_FOLDER.exec(name) ?? [];
		if (expiry !== undefined && isExpired({ expires_at: Number(expiry) }, Date.now()))
			await rm(path.join(root, name), { recursive: true, force: true });
	}
}
