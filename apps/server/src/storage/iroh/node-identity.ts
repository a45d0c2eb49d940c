import { createPrivateKey, createPublicKey, type KeyObject, randomBytes, sign, verify } from "node:crypto";
import { existsSync, readFileSync, renameSync } from "node:fs";
import { persistentSecret } from "../../infrastructure/persistent-secret.ts";

/** DER prefixes of a 32-byte Ed25519 key (RFC 8410). */
const PRIVATE_KEY = Buffer.from("302e020100300506032b657004220420", "hex");
const PUBLIC_KEY = Buffer.from("302a300506032b6570032100", "hex");

/** The key pair that identifies this node to others. */
export interface NodeIdentity {
	/** 32 bytes as hexadecimal digits. */
	readonly secretKey: string;
	/** The public key, in the same format. */
	readonly id: string;
}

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

/** Signs a text with a node's key. Returns the 64-byte signature in hexadecimal. */
export const signAs = ({ secretKey }: NodeIdentity, text: string): string =>
	sign(null, Buffer.from(text), privateKeyOf(secretKey)).toString("hex");

/** Verifies that the node with this id signed a text. */
export function isSignedBy(id: string, text: string, signature: string): boolean {
	const der = Buffer.concat([PUBLIC_KEY, Buffer.from(id, "hex")]);
	const key = createPublicKey({ key: der, format: "der", type: "spki" });
	return verify(null, Buffer.from(text), key, Buffer.from(signature, "hex"));
}

/** Derives the node id (the public key) from a secret key. */
export const nodeIdOf = (secretKey: string): string =>
	createPublicKey(privateKeyOf(secretKey)).export({ format: "der", type: "spki" }).toString("hex", 12);

const privateKeyOf = (secretKey: string): KeyObject =>
	createPrivateKey({
		key: Buffer.concat([PRIVATE_KEY, Buffer.from(secretKey, "hex")]),
		format: "der",
		type: "pkcs8",
	});
