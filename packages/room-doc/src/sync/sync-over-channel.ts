import { fromBase64, toBase64 } from "@sensocto/protocol";

/**
 * Time for which a browser stays connected to a peer that the channel no longer lists, in ms. A server that is stopping
 * or starting briefly lists no peers.
 */
export const PEER_GRACE_MS = 10_000;

/** The subset of a Sensocto client channel that is needed to exchange frames. */
export interface FrameChannel {
	on(event: string, callback: (payload: unknown) => void): () => void;
	onJoin(callback: () => void): () => void;
	send(event: string, payload: unknown): boolean;
}

interface Connectable {
	connect(
		send: (bytes: Uint8Array<ArrayBuffer>) => void,
		access: "lead",
	): { receive(bytes: Uint8Array): unknown; close(): void };
}

/**
 * Synchronises a document with the server while the channel `doc:<room id>` is joined.
 *
 * Changes made while disconnected are sent after the next join. Returns a function that stops the synchronisation.
 */
export function syncOverChannel(doc: Connectable, channel: FrameChannel): () => void {
	let link: ReturnType<Connectable["connect"]> | undefined;
	// In Node, frames that arrive together with the reply to the first join are delivered before `onJoin` is called.
	// Buffer them until the link exists.
	const early: Uint8Array[] = [];
	const unsubscribe = [
		channel.onJoin(() => {
			link?.close();
			link = doc.connect((bytes) => channel.send("frame", { frame: toBase64(bytes) }), "lead");
			for (const bytes of early.splice(0)) link.receive(bytes);
		}),
		channel.on("frame", (payload) => {
			const bytes = fromBase64((payload as { frame: string }).frame);
			if (link === undefined) early.push(bytes);
			else link.receive(bytes);
		}),
	];
	return () => {
		for (const end of unsubscribe) end();
		link?.close();
	};
}
