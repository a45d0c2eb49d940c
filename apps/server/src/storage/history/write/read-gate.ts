import type { Clock } from "@sensocto/supervision";
import { HISTORY } from "../history-limits.ts";
import type { Barrier } from "./flush.ts";
import type { RepoReplicator } from "./repo-replicator.ts";
import type { ShardQueue } from "./shard-queue.ts";

/** Dependencies of a {@link ReadGate}. */
export interface ReadGateOptions {
	readonly clock: Clock;
	readonly queue: ShardQueue;
	replicator(): Pick<RepoReplicator, "isFailing" | "oldestMs"> | undefined;
}

/** Lets reads wait for a shard's next flush. Each flush adds a row per series, so reads advance it only for a few series. */
export class ReadGate {
	readonly #options: ReadGateOptions;
	readonly #waiting = new Set<Barrier>();
	/** When a read last started a flush, in monotonic ms. */
	#hurriedAt = Number.NEGATIVE_INFINITY;

	constructor(options: ReadGateOptions) {
		this.#options = options;
	}

	/** Whether a flush can be expected in time. During an outage, and the backlog after it, reads do not wait. */
	get isOpen(): boolean {
		const replicator = this.#options.replicator();
		return replicator !== undefined && !replicator.isFailing && replicator.oldestMs < HISTORY.reads.waitMs;
	}

	/** Resolves when the samples appended so far are committed, a flush has failed, or the time is up. */
	wait(): Promise<void> {
		const { clock, queue } = this.#options;
		const { minPauseMs, pauseMsPerSeries, waitMs } = HISTORY.reads;
		const { promise, resolve } = Promise.withResolvers<void>();
		const timers = [clock.setTimeout(() => this.release([barrier]), waitMs)];
		const barrier: Barrier = {
			mayLinger: true,
			done: () => {
				for (const timer of timers) clock.clearTimeout(timer);
				this.#waiting.delete(barrier);
				resolve();
			},
		};
		const hurry = (): void => {
			this.#hurriedAt = clock.monotonic();
			queue.hurry(barrier);
		};
		const pauseMs = Math.max(minPauseMs, queue.activeSeries * pauseMsPerSeries);
		if (pauseMs < HISTORY.lingerMs)
			timers.push(clock.setTimeout(hurry, Math.max(0, this.#hurriedAt + pauseMs - clock.monotonic())));
		this.#waiting.add(barrier);
		queue.addBarrier(barrier);
		return promise;
	}

	/** Lets waiting reads continue without the flush. Default: all. */
	release(barriers: readonly Barrier[] = [...this.#waiting]): void {
		this.#options.queue.removeBarriers(new Set(barriers));
		for (const barrier of barriers) barrier.done();
	}
}
