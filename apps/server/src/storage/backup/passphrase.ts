import { readFileSync } from "node:fs";
import { text } from "node:stream/consumers";

/** Reads the first line of a file, or of standard input for `-`. An argument would be visible to other users. */
export async function readPassphrase(file: string | undefined): Promise<string | undefined> {
	if (file === undefined) return undefined;
	const [passphrase] = (file === "-" ? await text(process.stdin) : readFileSync(file, "utf8")).split(/\r?\n/);
	if (!passphrase) throw new Error("The first line of the passphrase file is empty.");
	return passphrase;
}
