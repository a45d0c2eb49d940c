import type { Clock } from "@sensocto/supervision";
import { decodeText, encodeText } from "../bytes.ts";
import { FrameReader, frame } from "./frames.ts";
import type { Link, LinkListener, PeerNetwork } from "./link.ts";
import type { PeerAddress } from "./peer-address.ts";

/** Maximum request size in bytes. A ticket takes up most of it. */
const MAX_REQUEST_BYTES = 16_384;

/** Timeout for a response, in ms. */
const RESPONSE_MS = 5_000;

/** Encodes the request that {@link listenOnce} reads: one frame of JSON. */
export const requestFrame = (question: object): Uint8Array => frame(0, encodeText(JSON.stringify(question)));

/** Reads one request from a link and responds to it. Closes the link on failure. */
export function listenOnce(
	link: Link,
	answer: (question: unknown, link: Link) => Promise<void>,
): LinkListener {
	return readOneFrame(link, MAX_REQUEST_BYTES, (body) => {
		// Parse immediately: the network layer owns the buffer.
		const question: unknown = JSON.parse(decodeText(body));
		answer(question, link).catch((error: Error) => link.close(error.message));
	});
}

/**
 * Sends one request on a new link, and returns the body of the frame with which the peer responds.
 * @throws Error if the peer is unreachable, closes the link or does not respond in time
 */
export async function askOnce(
	{ clock, node }: { readonly clock: Clock; readonly node: Pick<PeerNetwork, "connect"> },
	{ peer, protocol }: { readonly peer: PeerAddress; readonly protocol: string },
	question: object,
	maxBytes: number,
): Promise<Uint8Array> {
	return await new Promise((resolve, reject) => {
		const open = (link: Link): LinkListener => {
			const timer = clock.setTimeout(() => link.close("timed out waiting for the peer"), RESPONSE_MS);
			link.write(requestFrame(question));
			const { received } = readOneFrame(link, maxBytes, (body) => {
				resolve(new Uint8Array(body));
				link.close("done");
			});
			const closed = (reason: string): void => {
				clock.clearTimeout(timer);
				reject(new Error(reason));
			};
			return { received, closed };
		};
		node.connect(peer, protocol, open).catch(reject);
	});
}

/** Passes the first frame of a link to `take`. Closes the link if the frame is invalid or `take` throws. */
function readOneFrame(link: Link, maxBytes: number, take: (body: Uint8Array) => void): LinkListener {
	let isRead = false;
	const reader = new FrameReader(maxBytes, (_type, body) => {
		if (isRead) return;
		isRead = true;
		take(body);
	});
	return {
		received: (bytes) => {
			try {
				if (!isRead) reader.push(bytes);
			} catch (error) {
				link.close((error as Error).message);
			}
		},
		closed: () => {},
	};
}
