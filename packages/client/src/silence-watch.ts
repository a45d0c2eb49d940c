import type { ClientClock } from "./client-clock.ts";
import { CLIENT_LIMITS } from "./client-limits.ts";

/** What a {@link SilenceWatch} does to its connection. */
export interface SilenceEvents {
	/** Sends something that the server answers at once. */
	ask(): void;
	/** The connection has fallen silent, or is heard again. */
	changed(): void;
	/** The connection is to be replaced. */
	giveUp(): void;
}

/** Silence is counted in steps of this many ms, not read from the clock: a page that was blocked has not listened meanwhile. */
const STEP_MS = 250;

/**
 * Notices within seconds that nothing comes over an open connection any more.
 *
 * 1. Any message is a sign of life; only a connection that is quiet is asked for one.
 * 2. Silence is reported first, and the connection given up later: after a long outage TCP waits up to minutes before it
 *    tries again, and a new connection does not.
 * 3. Each connection that is given up doubles the patience with the next one: on a slow line the question waits behind a
 *    backlog, which would never get through otherwise. A failed attempt, or half a minute without silence, undoes that.
 */
export class SilenceWatch {
	readonly #clock: ClientClock;
	readonly #events: SilenceEvents;
	#timer: unknown;
	#quietMs = 0;
	#soundMs = 0;
	#patienceMs: number = CLIENT_LIMITS.silencePatienceMs;

	constructor(clock: ClientClock, events: SilenceEvents) {
		this.#clock = clock;
		this.#events = events;
	}

	get isSilent(): boolean {
		return this.#quietMs >= CLIENT_LIMITS.silentMs;
	}

	start(): void {
		this.#timer ??= this.#clock.setTimeout(() => this.#step(), STEP_MS);
	}

	stop(): void {
		this.#clock.clearTimeout(this.#timer);
		this.#timer = undefined;
		this.heard();
	}

	/** A message has come. */
	heard(): void {
		const wasSilent = this.isSilent;
		this.#quietMs = 0;
		if (wasSilent) this.#events.changed();
	}

	/** No new connection could be made either: the line is cut, not slow. */
	unreachable(): void {
		this.#patienceMs = CLIENT_LIMITS.silencePatienceMs;
	}

	#step(): void {
		const { heartbeatMs, quietMs, silencePatienceMs, silentMs } = CLIENT_LIMITS;
		this.#timer = undefined;
		this.start();
		this.#quietMs += STEP_MS;
		this.#soundMs = this.isSilent ? 0 : this.#soundMs + STEP_MS;
		if (this.#soundMs >= heartbeatMs) this.#patienceMs = silencePatienceMs;
		if (this.#quietMs === quietMs) this.#events.ask();
		else if (this.#quietMs === silentMs) this.#events.changed();
		else if (this.#quietMs >= this.#patienceMs) {
			this.#patienceMs *= 2;
			this.#events.giveUp();
		}
	}
}
