import { isRecord, LIVE_LINK_TOPIC, SensoctoError } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import { coalesce } from "../../infrastructure/coalesce.ts";
import { personOf } from "../../policy/identity.ts";
import { linkIdentity } from "../../policy/live-links.ts";
import { type ChannelSocket, type JoinOutcome, refuse } from "../socket/channels/channel.ts";
import { LinkFeed, type LinkFeedContext } from "./link-feed.ts";
import type { LinkStore } from "./link-store.ts";

/** Dependencies of {@link LinkFeeds}. */
export type LinkFeedsContext = LinkFeedContext & { readonly store: LinkStore };

/** Interval at which the open links are checked in the database, in ms. */
const CHECK_MS = 1_000;

/** Time for which a feed outlasts its last viewer, so that a reload needs no read, in ms. */
const LINGER_MS = 10_000;

const MAX_KEY_LENGTH = 64;

/**
 * Runs a feed for each link that has viewers on this node.
 *
 * One query per second finds the open links that any node has revoked or changed, that have expired, or that have lost
 * their view or creator. An expiry also applies during a database outage.
 */
export class LinkFeeds implements Worker {
	readonly #context: LinkFeedsContext;
	/** By the link's key, so that only the first viewer needs a query. */
	readonly #open = new Map<string, { readonly feed: LinkFeed; usedAt: number }>();
	readonly #opened = new Set<string>();

	constructor(context: LinkFeedsContext) {
		this.#context = context;
	}

	/** Number of viewers of all links. */
	get viewers(): number {
		return [...this.#open.values()].reduce((sum, { feed }) => sum + feed.viewers.size, 0);
	}

	start(scope: Scope): void {
		scope.every(CHECK_MS, () => this.#tick(scope));
		scope.defer(() => {
			for (const key of [...this.#open.keys()]) this.#close(key);
		});
	}

	/** Handles a join. The key identifies the link, regardless of who has opened the socket. */
	async join(socket: ChannelSocket, params: unknown): Promise<JoinOutcome> {
		const { clock, identityOf, store } = this.#context;
		const key = isRecord(params) && socket.topic.canonical === LIVE_LINK_TOPIC ? params.key : undefined;
		if (typeof key !== "string" || key.length > MAX_KEY_LENGTH) return new SensoctoError("invalid_live_link");
		const link = this.#open.get(key)?.feed.link ?? (await store.withKey(key));
		const creator = link && personOf(identityOf(link.owner_id));
		if (!link || !creator) return new SensoctoError("invalid_live_link");
		const open = this.#open.get(key) ?? { feed: new LinkFeed(this.#context, link), usedAt: 0 };
		open.usedAt = clock.monotonic();
		this.#open.set(key, open);
		const { viewers } = open.feed;
		const refusal = viewers.admit() ?? socket.connection.slot?.assign(linkIdentity(link.id, creator, []));
		if (refusal) return refusal;
		this.#opened.add(link.id);
		let expel = (): void => {};
		let leave: (() => void) | undefined;
		return {
			channel: { receive: () => refuse(new SensoctoError("read_only")), left: () => leave?.() },
			joined: () => {
				if (this.#open.get(key) === open) leave = viewers.add(socket, expel);
				else expel();
			},
			until: (end) => {
				expel = end;
				return () => {};
			},
		};
	}

	/** Resolves when the feeds follow the stored links. @throws SensoctoError `storage_unavailable` */
	readonly check = coalesce(async (): Promise<void> => {
		const { store } = this.#context;
		const open = [...this.#open];
		if (open.length === 0) return;
		const revisions = await store.revisions(open.map(([, { feed }]) => feed.link.id));
		for (const [key, { feed }] of open) {
			const revision = revisions.get(feed.link.id);
			if (revision === feed.link.updated_at.getTime()) continue;
			const link = revision === undefined ? undefined : await store.find(feed.link.id);
			if (this.#open.get(key)?.feed !== feed) continue;
			if (link === undefined) this.#close(key);
			else feed.link = link;
		}
		const opened = [...this.#opened];
		if (opened.length > 0) await store.markOpened(opened);
		for (const id of opened) this.#opened.delete(id);
	});

	#tick({ signal }: Scope): void {
		const { clock, retries } = this.#context;
		for (const [key, open] of this.#open) {
			const { expires_at } = open.feed.link;
			if (open.feed.viewers.size > 0) open.usedAt = clock.monotonic();
			const hasExpired = expires_at !== null && expires_at.getTime() <= clock.now();
			if (hasExpired || clock.monotonic() - open.usedAt > LINGER_MS) this.#close(key);
			else open.feed.tick();
		}
		if (this.#open.size > 0) void retries.run("check the open live links", this.check, { signal });
	}

	#close(key: string): void {
		const { feed } = this.#open.get(key)!;
		this.#open.delete(key);
		feed.close();
		feed.viewers.expelAll();
	}
}
