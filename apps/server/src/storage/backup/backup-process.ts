import { fork } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { createInterface } from "node:readline";

/** The program has the same extension as this file, which is `.js` after compilation. */
const PROGRAM = path.join(
	import.meta.dirname,
	`../../cli/backup-program${path.extname(import.meta.filename)}`,
);

/** The message that the backup program sends before it exits. */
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
	const child = fork(PROGRAM, [file], { execArgv: [], stdio: ["ignore", "ignore", "pipe", "ipc"] });
	const kill = (): boolean => child.kill("SIGKILL");
	signal.addEventListener("abort", kill);
	createInterface({ input: child.stderr! }).on("line", warn);
	let outcome: BackupOutcome | undefined;
	child.on("message", (message: BackupOutcome) => {
		outcome = message;
	});
	const [code, killedBy] = await once(child, "close").finally(() =>
		signal.removeEventListener("abort", kill),
	);
	if (outcome === undefined) throw new Error(`The backup process exited (${killedBy ?? code}).`);
	if ("error" in outcome) throw new Error(outcome.error);
	return outcome.lostFiles;
}
