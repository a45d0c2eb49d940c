import { FOLLOWED_KINDS, type FollowedKind, readFollow, SensoctoError } from "@sensocto/protocol";
import type { Clock, Timer } from "@sensocto/supervision";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import { SetIndex } from "../../infrastructure/set-index.ts";
import type { Identity } from "../../policy/identity.ts";
import type { FedViewer, ViewerFeed } from "../delivery/viewer-feed.ts";

/** Delay before states are compared, in ms. One change of a room touches each of its sensors. */
const COMPARE_AFTER_MS = 500;

/** Number of changes that are retained for viewers that reconnect. */
const MAX_RECENT = 1_000;

/** Describes the part of a thing that a caller may know. Equal descriptions mean that nothing has changed for them. */
export type StateOf = (who: Identity, id: string) => string;

interface Change {
	readonly kind: FollowedKind;
	readonly id: string;
	readonly isNoticedBy: (who: Identity) => boolean;
	/** Server time in ms. */
	readonly at: number;
}

/** One thing that one viewer follows. */
interface Followed {
	readonly viewer: FedViewer;
	readonly kind: FollowedKind;
	readonly id: string;
	state: string;
}

const keyOf = (kind: FollowedKind, id: string): string => `${kind} ${id}`;

/**
 * Sends the `changed` event to the viewers that follow a sensor, a room, a person or a view.
 *
 * Invariant: the event contains only IDs that the viewer has sent. The viewer loads the data through the usual routes.
 */
export class ChangeFeeds {
	readonly #clock: Clock;
	readonly #states: Partial<Record<FollowedKind, StateOf>>;
	readonly #followed = new SetIndex<string, Followed>();
	readonly #touched = new Set<string>();
	readonly #recent: Change[] = [];
	#timer: Timer | undefined;

	constructor(clock: Clock, states: Partial<Record<FollowedKind, StateOf>>) {
		this.#clock = clock;
		this.#states = states;
	}

	/** Notifies the followers for whom `isNoticedBy` is true. */
	report(kind: FollowedKind, id: string, isNoticedBy: Change["isNoticedBy"]): void {
		if (this.#recent.push({ kind, id, isNoticedBy, at: this.#clock.now() }) > MAX_RECENT)
			this.#recent.shift();
		notify([...this.#followed.get(keyOf(kind, id))].filter(({ viewer }) => isNoticedBy(viewer.identity)));
	}

	/** Notifies the followers for whom the state has changed, after a short delay. */
	touch(kind: FollowedKind, id: string): void {
		const key = keyOf(kind, id);
		if (this.#followed.get(key).size === 0) return;
		this.#touched.add(key);
		this.#timer ??= this.#clock.setTimeout(() => this.#compare(), COMPARE_AFTER_MS);
	}

	/** Opens a viewer's feed, which is silent until the viewer sends `follow`. */
	feed(viewer: FedViewer): ViewerFeed {
		let own = new Map<string, Followed>();
		const replace = (next: typeof own): void => {
			for (const [key, followed] of own) this.#followed.delete(key, followed);
			for (const [key, followed] of next) this.#followed.add(key, followed);
			own = next;
		};
		const follow = (payload: unknown): object | SensoctoError => {
			const request = readFollow(payload);
			if ("reason" in request) return new SensoctoError(request.reason);
			const next: typeof own = new Map();
			for (const kind of FOLLOWED_KINDS)
				for (const id of request[kind] ?? []) {
					const key = keyOf(kind, id);
					getOrInsert(
						next,
						key,
						() => own.get(key) ?? { viewer, kind, id, state: this.#stateOf(viewer, kind, id) },
					);
				}
			replace(next);
			const { since = Number.POSITIVE_INFINITY } = request;
			const missed = this.#recent.flatMap(({ at, id, isNoticedBy, kind }) => {
				const followed = at >= since && own.get(keyOf(kind, id));
				return followed && isNoticedBy(viewer.identity) ? followed : [];
			});
			notify(new Set(missed));
			return {};
		};
		return { requests: { follow }, end: () => replace(new Map()) };
	}

	#stateOf(viewer: FedViewer, kind: FollowedKind, id: string): string {
		return this.#states[kind]?.(viewer.identity, id) ?? "";
	}

	#compare(): void {
		this.#timer = undefined;
		const touched = [...this.#touched].flatMap((key) => [...this.#followed.get(key)]);
		this.#touched.clear();
		const changed: Followed[] = [];
		for (const followed of touched) {
			const state = this.#stateOf(followed.viewer, followed.kind, followed.id);
			if (state !== followed.state) changed.push(followed);
			followed.state = state;
		}
		notify(changed);
	}
}

/** Sends one event to each viewer. */
function notify(changed: Iterable<Followed>): void {
	for (const [viewer, own] of Map.groupBy(changed, (each) => each.viewer)) {
		const ids = Array.from(
			Map.groupBy(own, ({ kind }) => kind),
			([kind, some]) => [kind, some.map(({ id }) => id).sort()],
		);
		viewer.pushJson("changed", JSON.stringify(Object.fromEntries(ids.sort())));
	}
}
