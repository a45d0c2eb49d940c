// Replaces `portable.ts` in Node. A server verifies the proofs of unknown nodes, so it needs the faster code.

import { createPrivateKey, createPublicKey, type KeyObject, sign, verify } from "node:crypto";
import type { NodeIdentity } from "../network/node-identity.ts";

/** DER prefixes of a 32-byte Ed25519 key (RFC 8410). */
const PRIVATE_KEY = Buffer.from("302e020100300506032b657004220420", "hex");
const PUBLIC_KEY = Buffer.from("302a300506032b6570032100", "hex");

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
