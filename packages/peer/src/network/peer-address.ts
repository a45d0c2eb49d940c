import { bytesToHex } from "@noble/hashes/utils.js";

/** The address of another node. */
export interface PeerAddress {
	/** The node id: its public key as 64 hexadecimal digits. */
	readonly id: string;
	/** An Iroh ticket, which contains the id and addresses. */
	readonly ticket?: string;
	/** Direct addresses as `host:port`. If there are none, the node is reached through the relays. */
	readonly direct?: readonly string[];
}

const TICKET = /^endpoint([a-z2-7]{53,})$/;
const NODE = /^([\da-f]{64})((?:@[^@\s]+:\d{1,5})*)$/;
const BASE32 = "abcdefghijklmnopqrstuvwxyz234567";

/**
 * Parses an endpoint ticket, or a node id with addresses: `<id>@192.0.2.7:4433@[2001:db8::7]:4433`.
 * @returns undefined for any other text
 */
export function readPeerAddress(text: string): PeerAddress | undefined {
	const [, encoded] = TICKET.exec(text) ?? [];
	// A ticket is base32-encoded: the version byte 0, the id, then the addresses.
	if (encoded !== undefined) {
		const bytes = decodeBase32(encoded.slice(0, 53));
		return bytes[0] === 0 ? { id: bytesToHex(bytes.subarray(1, 33)), ticket: text } : undefined;
	}
	const [, id, addresses = ""] = NODE.exec(text) ?? [];
	return id === undefined ? undefined : { id, direct: addresses.split("@").slice(1) };
}

function decodeBase32(text: string): Uint8Array {
	const bytes: number[] = [];
	let bits = 0;
	let value = 0;
	for (const letter of text) {
		value = ((value << 5) | BASE32.indexOf(letter)) & 0xfff;
		bits += 5;
		if (bits >= 8) {
			bits -= 8;
			bytes.push((value >> bits) & 0xff);
		}
	}
	return Uint8Array.from(bytes);
}
