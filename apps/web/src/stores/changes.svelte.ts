import {
	type Changed,
	FOLLOWED_KINDS,
	type FollowedKind,
	ListenerSet,
	MAX_FOLLOWED,
	MINUTE_MS,
} from "@sensocto/protocol";
import { untrack } from "svelte";
import { createSubscriber, SvelteMap } from "svelte/reactivity";
import { session } from "./session.svelte.ts";

/** Delay that combines the IDs of a page into one request, in ms. */
const FOLLOW_AFTER_MS = 100;

/** Longest time for which a connection can be dead unnoticed, in ms. */
const UNNOTICED_MS = MINUTE_MS;

/** The changes of one kind of thing. The tab follows an ID for as long as an effect reads its count. */
class Counts {
	readonly followed = new Set<string>();
	/** Called before the effects that read the count. */
	readonly listeners = new ListenerSet<[id: string]>();
	readonly #counts = new SvelteMap<string, number>();
	readonly #subscribers = new Map<string, () => void>();

	/** Returns a number that increases with each change of one of these. A `$derived` keeps other IDs from causing a reload. */
	of(ids: Iterable<string | undefined>): number {
		let sum = 0;
		for (const id of ids) {
			if (id === undefined) continue;
			if (!this.#subscribers.has(id))
				this.#subscribers.set(
					id,
					createSubscriber(() => this.#follow(id)),
				);
			this.#subscribers.get(id)!();
			sum += this.#counts.get(id) ?? 0;
		}
		return sum;
	}

	/** Records a change. Call it after the tab's own edit too, because the socket may be down or have fewer rights. */
	report(id: string): void {
		this.listeners.emit(id);
		this.#counts.set(id, untrack(() => this.#counts.get(id) ?? 0) + 1);
	}

	#follow(id: string): () => void {
		this.followed.add(id);
		followSoon();
		return () => {
			this.followed.delete(id);
			followSoon();
		};
	}
}

/** Changes made in any tab, by any user. Code that keeps loaded data reads their count, and loads the data again. */
export const changes: Readonly<Record<FollowedKind, Counts>> = {
	sensors: new Counts(),
	rooms: new Counts(),
	people: new Counts(),
	views: new Counts(),
};

const { channel } = session.viewer;
let isScheduled = false;
let sent = "";
let lostAt: number | undefined;

function followSoon(): void {
	if (!isScheduled) setTimeout(follow, FOLLOW_AFTER_MS);
	isScheduled = true;
}

function follow(): void {
	isScheduled = false;
	const ids = FOLLOWED_KINDS.map((kind) => [kind, [...changes[kind].followed].slice(-MAX_FOLLOWED).sort()]);
	if (channel.state !== "joined" || JSON.stringify(ids) === sent) return;
	channel.send("follow", { ...Object.fromEntries(ids), ...(lostAt !== undefined && { since: lostAt }) });
	sent = JSON.stringify(ids);
	lostAt = undefined;
}

channel.on("changed", (payload) => {
	for (const kind of FOLLOWED_KINDS)
		for (const id of (payload as Changed)[kind] ?? []) changes[kind].report(id);
});
channel.onJoin(() => {
	sent = "";
	followSoon();
});
session.socket.onState((state) => {
	if (state !== "open" && sent !== "") lostAt ??= session.serverNow() - UNNOTICED_MS;
});
