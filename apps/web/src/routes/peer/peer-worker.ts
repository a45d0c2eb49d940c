// The peer runs in a worker, because browsers slow down the timers of a hidden tab, on which QUIC depends.

import "../../ui/polyfills.ts";
import {
	leaderOf,
	type PeerContent,
	type PeerStatus,
	passOf,
	type RoomTicket,
	readTicket,
} from "@sensocto/peer";
import { BrowserPeer, type BrowserPeerOptions } from "@sensocto/peer/browser";
import type { SensoctoError } from "@sensocto/protocol";
import { openRoomStorage } from "./room-storage.ts";

const STATUS_MS = 200;

/** The facts of a valid link. `database` names the room's copy, which continues with a new link. */
export type LinkFacts = Pick<RoomTicket, "expires_at" | "rights" | "room_name"> & {
	readonly database: string;
};

/** A message from the worker. */
export type PeerEvent =
	| { kind: "content"; content: PeerContent }
	| { kind: "status"; status: PeerStatus }
	| { kind: "result"; id: number; value: unknown }
	| { kind: "error"; id: number; error: Pick<SensoctoError, "code" | "details" | "message"> };

let peer: BrowserPeer;
let clockOffsetMs = 0;
let sentStatus = "";
let isContentQueued = false;

const send = (event: PeerEvent): void => postMessage(event);
const databaseOf = (ticket: RoomTicket): string =>
	`sensocto-peer-${leaderOf(ticket)}-${ticket.docs_namespace}`;

function sendStatus(): void {
	const status = peer.checkStatus();
	const text = JSON.stringify(status);
	if (text !== sentStatus) send({ kind: "status", status });
	sentStatus = text;
}

function queueContent(): void {
	if (isContentQueued) return;
	isContentQueued = true;
	setTimeout(() => {
		isContentQueued = false;
		// The status goes first, so that a new annotation never appears as saved too early.
		sendStatus();
		send({ kind: "content", content: peer.content });
	});
}

const methods = {
	readLink(link: string): LinkFacts | undefined {
		const ticket = readTicket(link);
		return ticket && { ...ticket, database: databaseOf(ticket) };
	},
	async open(
		link: string,
		name: string,
		options: Pick<BrowserPeerOptions, "modules" | "relayUrl">,
	): Promise<void> {
		const ticket = readTicket(link)!;
		const storage = await openRoomStorage(databaseOf(ticket));
		peer = await BrowserPeer.open({
			...options,
			ticket,
			storage,
			pass: passOf(link),
			now: () => Date.now() + clockOffsetMs,
		});
		peer.rename(name);
		peer.onContent(queueContent);
		queueContent();
		setInterval(sendStatus, STATUS_MS);
	},
	setClockOffset(ms: number): void {
		clockOffsetMs = ms;
	},
	rename: (name: string): void => peer.rename(name),
	annotate: (id: string, text: string): void => peer.annotate(id, text),
	removeAnnotation: (id: string): void => peer.removeAnnotation(id),
	ask: (surface: string, request: object): void => peer.ask(surface, request),
	download: (address: string): Promise<Blob> => peer.download(address),
};

/** The methods that the page can call. */
export type PeerMethods = typeof methods;

addEventListener(
	"message",
	async ({ data }: MessageEvent<{ id: number; method: keyof PeerMethods; args: unknown[] }>) => {
		try {
			send({
				kind: "result",
				id: data.id,
				value: await Reflect.apply(methods[data.method], undefined, data.args),
			});
		} catch (error) {
			const { code, details, message } = error as SensoctoError;
			send({ kind: "error", id: data.id, error: { code, details, message } });
		}
	},
);
