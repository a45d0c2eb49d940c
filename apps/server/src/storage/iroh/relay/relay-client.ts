import { createPublicKey, verify } from "node:crypto";
import { blake3 } from "@noble/hashes/blake3.js";
import type { WebSocket } from "ws";
import { CHALLENGE_CONTEXT, KEY_BYTES, PROOF_BYTES, RELAY_FRAME } from "./relay-frames.ts";
import type { RelayPass } from "./relay-passes.ts";

/** DER prefix of a 32-byte Ed25519 public key (RFC 8410). */
const PUBLIC_KEY = Buffer.from("302a300506032b6570032100", "hex");
/** Send buffer limit per client, in bytes. Further datagrams are dropped, as on any network. */
const MAX_WAITING_BYTES = 1_048_576;

/** An endpoint that is connected to the relay. */
export class RelayClient {
	/** Undefined for a client that needs none. */
	readonly pass: RelayPass | undefined;
	readonly #socket: WebSocket;
	readonly #challenge: Uint8Array;
	#id: string | undefined;
	#key: Buffer | undefined;
	#isAlive = true;

	/** @param challenge 16 random bytes that the client must sign to prove that it owns its key */
	constructor(socket: WebSocket, challenge: Uint8Array, pass: RelayPass | undefined) {
		this.pass = pass;
		this.#socket = socket;
		this.#challenge = challenge;
		this.send(RELAY_FRAME.challenge, challenge);
	}

	/** The client's node id, or undefined until it has authenticated. */
	get id(): string | undefined {
		return this.#id;
	}

	/** Verifies the response to the challenge. @returns whether the client owns the key that it claims */
	authenticate(message: Buffer): boolean {
		// The key may or may not have a length prefix.
		const hasLengths = message.length > 1 + KEY_BYTES + 1 + PROOF_BYTES;
		const key = message.subarray(hasLengths ? 2 : 1).subarray(0, KEY_BYTES);
		const proof = message.subarray(-PROOF_BYTES);
		if (message[0] !== RELAY_FRAME.authenticate || message.length < 1 + KEY_BYTES + PROOF_BYTES) return false;
		const signed = blake3(this.#challenge, { context: CHALLENGE_CONTEXT });
		const spki = createPublicKey({ key: Buffer.concat([PUBLIC_KEY, key]), format: "der", type: "spki" });
		if (!verify(null, signed, spki, proof)) return false;
		this.#key = Buffer.from(key);
		this.#id = this.#key.toString("hex");
		this.send(RELAY_FRAME.confirmed);
		return true;
	}

	deny(reason: string): void {
		this.send(RELAY_FRAME.denied, Buffer.from([reason.length]), Buffer.from(reason));
		this.#socket.close();
	}

	/** Forwards datagrams to this client, replacing the receiver's key with the sender's. */
	forward(message: Buffer, from: RelayClient): void {
		if (this.#socket.bufferedAmount > MAX_WAITING_BYTES || from.#key === undefined) return;
		const type = message[0] === RELAY_FRAME.datagram ? RELAY_FRAME.received : RELAY_FRAME.receivedMany;
		this.send(type, from.#key, message.subarray(1 + KEY_BYTES));
	}

	/** Records activity from the client. */
	markAlive(): void {
		this.#isAlive = true;
	}

	/** Sends a ping, or terminates the connection if there was no activity since the last call. */
	beat(): void {
		if (!this.#isAlive) return this.#socket.terminate();
		this.#isAlive = false;
		if (this.#id !== undefined) this.send(RELAY_FRAME.ping, Buffer.alloc(8));
	}

	close(): void {
		this.#socket.close();
	}

	send(type: number, ...body: readonly Uint8Array[]): void {
		this.#socket.send(Buffer.concat([Buffer.from([type]), ...body]));
	}
}
