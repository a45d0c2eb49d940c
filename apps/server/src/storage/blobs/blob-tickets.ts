import { randomBytes } from "node:crypto";
import { Collection } from "@sensocto/iroh-wasm";
import { loadIroh } from "@sensocto/iroh-wasm/node";
import { type Link, type LinkListener, listenOnce, PROTOCOLS } from "@sensocto/peer";
import { DAY_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { type GrantedFile, toJson } from "../iroh/endpoint/endpoint-messages.ts";
import type { IrohConnectionManager } from "../iroh/iroh-connection-manager.ts";

/** Maximum number of tickets. A further one ends the oldest. */
const MAX_TICKETS = 10_000;
const MAX_PER_ISSUER = 100;
/** Maximum number of concurrent downloads. Each holds 1/256 of its file's size in memory. */
const MAX_DOWNLOADS = 16;
/** Interval for checking the permission of a running download, in ms. */
const CHECK_MS = 1_000;

const ENDED = "the ticket is unknown, has expired or has been revoked";

/** A file, as one caller may download it. */
export interface BlobOffer {
	readonly hash: string;
	readonly fileName: string;
	readonly roomIds: readonly string[];
	readonly issuerId: string;
	/** Whether the rooms still have the file, and the issuer may still download it. */
	isAllowed(): Promise<boolean>;
	/** Called for each download. Returns the file's path on this server, or undefined if it is unavailable. */
	open(): Promise<string | undefined>;
	/** Calls `end` when the issuer's session or token ends. Returns a function that stops watching. */
	whileValid(end: () => void): () => void;
}

interface Issued {
	readonly offer: BlobOffer;
	readonly name: string;
	readonly release: () => void;
}

/** Dependencies of {@link BlobTickets}. */
interface BlobTicketsOptions {
	readonly clock: Clock;
	readonly node: Pick<IrohConnectionManager, "accept" | "state">;
	/** Returns the URL of a relay that admits everyone. */
	readonly relay: () => Promise<string | undefined>;
}

/**
 * Issues and checks the tickets with which Iroh's own tools download a file.
 *
 * 1. A ticket names a collection with a random folder, so its hash is a secret, unlike the file's.
 * 2. It gives what its issuer may download at present, for a day at most. A running download ends with it.
 * 3. Tickets are not stored, so a restart ends them.
 */
export class BlobTickets implements Worker {
	readonly #options: BlobTicketsOptions;
	/** By the collection's hash, oldest first. */
	readonly #issued = new Map<string, Issued>();
	/** The requested hash of each running download. */
	readonly #downloads = new Map<Link, string>();

	constructor(options: BlobTicketsOptions) {
		this.#options = options;
	}

	start(scope: Scope): void {
		scope.defer(this.#options.node.accept(PROTOCOLS.irohBlobs, (link) => this.#listen(link)));
		scope.defer(() => {
			for (const hash of this.#issued.keys()) this.#end(hash);
		});
	}

	/** Returns a new ticket, or null while Iroh is not running. */
	async issue(offer: BlobOffer): Promise<string | null> {
		const { clock, node } = this.#options;
		const relay = await this.#options.relay();
		const { state } = node;
		if (state.kind !== "up") return null;
		loadIroh();
		const name = `sensocto-${randomBytes(16).toString("hex")}/${offer.fileName}`;
		const collection = new Collection(name, Buffer.from(offer.hash, "hex"));
		const { hash } = collection;
		const ticket = collection.ticket(state.id, [...state.addresses], relay);
		collection.free();
		this.#makeSpace(offer.issuerId);
		const timer = clock.setTimeout(() => this.#end(hash), DAY_MS);
		const unwatch = offer.whileValid(() => this.#end(hash));
		const release = (): void => {
			clock.clearTimeout(timer);
			unwatch();
		};
		this.#issued.set(hash, { offer, name, release });
		return ticket;
	}

	/** Ends all tickets for a room's files. */
	revokeAll(roomId: string): void {
		for (const [hash, { offer }] of this.#issued) if (offer.roomIds.includes(roomId)) this.#end(hash);
	}

	#makeSpace(issuerId: string): void {
		const all = [...this.#issued.keys()];
		const own = all.filter((hash) => this.#issued.get(hash)?.offer.issuerId === issuerId);
		if (own.length >= MAX_PER_ISSUER) this.#end(own[0]!);
		else if (all.length >= MAX_TICKETS) this.#end(all[0]!);
	}

	#listen(link: Link): LinkListener {
		const { clock } = this.#options;
		const timer = clock.setInterval(() => void this.#check(link), CHECK_MS);
		const { received } = listenOnce(link, (question) =>
			this.#grant((question as { hash: string }).hash, link),
		);
		const closed = (): void => {
			clock.clearInterval(timer);
			this.#downloads.delete(link);
		};
		return { received, closed };
	}

	async #grant(hash: string, link: Link): Promise<void> {
		const issued = this.#issued.get(hash);
		if (issued === undefined) return link.close(ENDED);
		if (this.#downloads.size >= MAX_DOWNLOADS) return link.close("too many concurrent downloads");
		this.#downloads.set(link, hash);
		await this.#check(link);
		if (!this.#downloads.has(link)) return;
		const { name, offer } = issued;
		// The cause could name the server's storage.
		const path = await offer.open().catch(() => undefined);
		if (path === undefined) return link.close("the file is unavailable");
		link.write(toJson({ path, name, hash: offer.hash } satisfies GrantedFile));
	}

	async #check(link: Link): Promise<void> {
		const hash = this.#downloads.get(link);
		if (hash === undefined) return;
		try {
			if (!(await this.#issued.get(hash)?.offer.isAllowed())) this.#end(hash);
		} catch {
			link.close("the server cannot check the ticket at present");
		}
	}

	#end(hash: string): void {
		this.#issued.get(hash)?.release();
		this.#issued.delete(hash);
		for (const [link, requested] of this.#downloads) if (requested === hash) link.close(ENDED);
	}
}
