import { fork } from "node:child_process";
import path from "node:path";
import { createInterface } from "node:readline";
import { orAborted } from "../../infrastructure/or-aborted.ts";
import { ownCodeOptions } from "../../infrastructure/own-code.ts";

/** The program has the same extension as this file, which is `.js` after compilation. */
const PROGRAM = path.join(
	import.meta.dirname,
	`../../cli/backup-program${path.extname(import.meta.filename)}`,
);

/** The message that the backup program sends when it has finished. */
export type BackupOutcome = { readonly lostFiles: number } | { readonly error: string };

/**
 * Writes and verifies a backup in a child process.
 * @param warn receives each line that the process prints
 * @returns the number of stored files that were missing or damaged
 */
export async function runBackupProcess(
	file: string,
	signal: AbortSignal,
	warn: (line: string) => void,
): Promise<number> {
	signal.throwIfAborted();
	const child = fork(PROGRAM, [file], {
		execArgv: ownCodeOptions() ?? [],
		stdio: ["ignore", "ignore", "pipe", "ipc"],
	});
	createInterface({ input: child.stderr! }).on("line", warn);
	const ended = new Promise<BackupOutcome>((resolve, reject) => {
		child.on("message", resolve);
		child.on("error", reject);
		child.on("close", (code, killedBy) =>
			reject(new Error(`The backup process exited (${killedBy ?? code}).`)),
		);
	});
	// A process that waits for a disk may never exit, so nothing waits for that.
	const outcome = await orAborted(ended, signal).finally(() => child.kill("SIGKILL"));
	if ("error" in outcome) throw new Error(outcome.error);
	return outcome.lostFiles;
}
