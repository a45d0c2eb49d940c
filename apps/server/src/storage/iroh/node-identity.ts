import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, renameSync } from "node:fs";
import { type NodeIdentity, nodeIdOf } from "@sensocto/peer";
import { persistentSecret } from "../../infrastructure/persistent-secret.ts";

/** The logger used by {@link loadOrCreateIdentity}. */
export interface IdentityLog {
	error(fields: object, message: string): void;
}

/**
 * Loads the identity from a file, or creates it. The file contains the secret key and the node id, one per line.
 *
 * Any 32 bytes are a valid key, so the stored id serves as the integrity check. A damaged file is renamed rather than
 * overwritten, because peers will not recognise this node under a new key.
 * @param now used in the name of the renamed file
 */
export function loadOrCreateIdentity(file: string, now: number, log: IdentityLog): NodeIdentity {
	if (existsSync(file) && readIdentity(readFileSync(file, "utf8")) === undefined) {
		const renamed = `${file}.damaged-${now}`;
		renameSync(file, renamed);
		log.error(
			{ file: renamed },
			"this node's key file was damaged and has been renamed: configure its peers with the new node id, or restore the file from a backup to keep the old id",
		);
	}
	const make = () => {
		const secretKey = randomBytes(32).toString("hex");
		return `${secretKey}\n${nodeIdOf(secretKey)}\n`;
	};
	return readIdentity(persistentSecret(file, make)) as NodeIdentity;
}

function readIdentity(text: string): NodeIdentity | undefined {
	const [, secretKey = "", id = ""] = /^([\da-f]{64})\n([\da-f]{64})\n$/.exec(text) ?? [];
	return secretKey !== "" && nodeIdOf(secretKey) === id ? { secretKey, id } : undefined;
}
