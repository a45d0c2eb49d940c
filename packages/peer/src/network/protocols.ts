/** Link protocols (ALPN names). An endpoint must know all of them before its first link. */
export const PROTOCOLS = {
	/** Topic messages. See `../mesh/`. */
	mesh: "sensocto/mesh/1",
	/** Transfers one blob. See the server's `blob-exchange.ts`. */
	blob: "sensocto/blob/1",
	/** Transfers one file of a room that both servers share. See the server's `file-exchange.ts`. */
	roomFile: "sensocto/room-file/1",
	/** Asks a room's home server whether it has revoked all tickets. See `../room/document-peers.ts`. */
	revocation: "sensocto/revocation/1",
	/** Iroh's own protocol for blob tickets. See the server's `blob-connection.ts`. */
	irohBlobs: "/iroh-bytes/4",
} as const;
