import { ed25519 } from "@noble/curves/ed25519.js";
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import { encodeText } from "../bytes.ts";
import type { NodeIdentity } from "../network/node-identity.ts";

/** Signs a text with a node's key. Returns the 64-byte signature in hexadecimal. */
export const signAs = ({ secretKey }: NodeIdentity, text: string): string =>
	bytesToHex(ed25519.sign(encodeText(text), hexToBytes(secretKey)));

/** Verifies that the node with this id signed a text. WebCrypto would make all callers asynchronous. */
export const isSignedBy = (id: string, text: string, signature: string): boolean =>
	ed25519.verify(hexToBytes(signature), encodeText(text), hexToBytes(id), { zip215: false });

/** Derives the node id (the public key) from a secret key. */
export const nodeIdOf = (secretKey: string): string =>
	bytesToHex(ed25519.getPublicKey(hexToBytes(secretKey)));
