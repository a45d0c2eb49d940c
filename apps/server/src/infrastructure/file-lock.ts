import { spawn } from "node:child_process";
import { closeSync, constants, fstatSync, openSync, rmSync, statSync } from "node:fs";

/** Opens a file and locks it in one step: `O_EXLOCK` of macOS and the BSDs, and libuv's flag for Windows. */
const OPEN_LOCKED: Partial<Record<NodeJS.Platform, number>> = {
	darwin: 0x20,
	freebsd: 0x20,
	openbsd: 0x20,
	win32: 0x1000_0000,
};
/** What opening says of a file that somebody else has locked. */
const TAKEN = new Set(["EAGAIN", "EWOULDBLOCK", "EBUSY"]);

/** A lock that is held until it is released, and as long as a process lives that was given its descriptor. */
export interface FileLock {
	/** For `stdio` of a child process that shall hold the lock too. */
	readonly fd: number;
	release(): void;
}

/** Why a file could not be locked by anybody, in words for the log. */
export type OnUnlockable = (reason: string) => void;

/**
 * Locks a file, made when it is missing, against everybody who uses the same directory.
 *
 * The lock is the system's own (`flock`). It belongs to the open file, so that containers with networks and process ids
 * of their own see it, where a port, a socket's name or a recorded process id means nothing to the other. The system
 * takes it back however its holder ends, so nothing stale is left by kill -9 or a power cut and no heartbeat can come
 * late. And a child process can hold it further: the database outlives the server that launched it.
 *
 * Node cannot call `flock`. macOS and Windows lock a file as it is opened; on Linux the program `flock`, part of every
 * usual system, locks the open file that it is handed.
 * @param onUnlockable called where locks are not to be had; the answer is then a lock that holds nobody back
 * @returns `undefined` while somebody else holds the lock
 */
export async function lockFile(file: string, onUnlockable: OnUnlockable): Promise<FileLock | undefined> {
	for (;;) {
		const fd = openLocked(file, onUnlockable);
		if (fd === undefined) return undefined;
		const release = () => closeSync(fd);
		try {
			if (process.platform === "linux" && !(await flock(fd, onUnlockable))) {
				release();
				return undefined;
			}
			if (isStill(file, fd)) return { fd, release };
		} catch (error) {
			release();
			throw error;
		}
		release();
	}
}

/**
 * Like {@link lockFile}, for a file that the caller also reads, writes, moves or deletes while it holds the lock.
 *
 * On Windows a lock denies all other access, even to its holder, so a separate file `<file>.lock` is locked there.
 */
export async function lockDataFile(file: string, onUnlockable: OnUnlockable): Promise<FileLock | undefined> {
	if (process.platform !== "win32") return lockFile(file, onUnlockable);
	const lock = await lockFile(`${file}.lock`, onUnlockable);
	if (lock === undefined) return undefined;
	const release = () => {
		lock.release();
		try {
			rmSync(`${file}.lock`, { force: true });
		} catch {
			// Another process has locked it in the meantime, and will delete it.
		}
	};
	try {
		closeSync(openSync(file, "a", 0o600));
	} catch (error) {
		release();
		throw error;
	}
	return { fd: lock.fd, release };
}

function openLocked(file: string, onUnlockable: OnUnlockable): number | undefined {
	const flags = constants.O_RDWR | constants.O_CREAT;
	const locked = OPEN_LOCKED[process.platform];
	if (locked === undefined) return openSync(file, flags, 0o600);
	try {
		return openSync(file, flags | locked | (constants.O_NONBLOCK ?? 0), 0o600);
	} catch (error) {
		const { code = "", message } = error as NodeJS.ErrnoException;
		if (TAKEN.has(code)) return undefined;
		if (code !== "ENOTSUP" && code !== "EOPNOTSUPP") throw error;
		onUnlockable(message);
		return openSync(file, flags, 0o600);
	}
}

/** Locks an open file. @returns false when somebody else has. */
function flock(fd: number, onUnlockable: OnUnlockable): Promise<boolean> {
	return new Promise((resolve) => {
		const unlockable = (reason: string) => {
			onUnlockable(reason);
			resolve(true);
		};
		const child = spawn("flock", ["-x", "-n", "3"], { stdio: ["ignore", "ignore", "pipe", fd] });
		let complaint = "";
		child.stderr!.setEncoding("utf8").on("data", (text: string) => {
			complaint += text;
		});
		child.once("error", ({ message }) => unlockable(`the program flock cannot be run (${message})`));
		child.once("close", (code) => {
			// Somebody else's lock is the one failure without a word.
			if (code === 0) resolve(true);
			else if (complaint === "") resolve(false);
			else unlockable(complaint.trim());
		});
	});
}

/** Whoever held the lock before may have removed the file: then others lock another one of the same name. */
function isStill(file: string, fd: number): boolean {
	const now = statSync(file, { throwIfNoEntry: false });
	return now?.ino === fstatSync(fd).ino;
}
