import type { Scope } from "@sensocto/supervision";
import type { Lane } from "./topics/delivery-class.ts";
import type { TopicTable } from "./topics/topic-table.ts";

/** The interface to the delivery lanes that {@link PromptFlush} needs. */
export interface FlushedLanes {
	/** Returns whether the lane's window has nearly elapsed since its last flush. */
	isIdle(lane: Lane): boolean;
	/** Returns whether all of it has elapsed. */
	isOverdue(lane: Lane): boolean;
	flush(lane: Lane): void;
}

/**
 * Flushes between ticks when waiting has no benefit: for the first samples after a pause, and for a burst on one
 * stream. No tick runs while a busy loop reads its sockets, so a focused sample also flushes a lane that is overdue.
 *
 * The flush runs after the callback that stores the samples has returned, so all samples from one network read are sent
 * together. Idle lanes still respect their window: after such a flush, the next one is a full window later.
 */
export class PromptFlush {
	readonly #topics: TopicTable;
	readonly #lanes: FlushedLanes;
	/** Bit mask of the lanes to flush. */
	#due = 0;

	constructor(topics: TopicTable, lanes: FlushedLanes) {
		this.#topics = topics;
		this.#lanes = lanes;
	}

	/** Monitors the topics until the scope closes. */
	start(scope: Scope): void {
		const flushDue = scope.bind(() => this.#flushDue());
		this.#topics.alert = (lane, isBurst) => {
			if (!isBurst && !this.#isDue(lane)) return;
			if (this.#due === 0) queueMicrotask(flushDue);
			this.#due |= 1 << lane;
		};
		scope.defer(() => {
			this.#topics.alert = null;
		});
	}

	#isDue(lane: Lane): boolean {
		const isFirst = this.#topics.dirty[lane]!.length === 1;
		return isFirst ? this.#lanes.isIdle(lane) : this.#lanes.isOverdue(lane);
	}

	#flushDue(): void {
		const due = this.#due;
		this.#due = 0;
		for (let lane = 0; due >> lane !== 0; lane++) if ((due & (1 << lane)) !== 0) this.#lanes.flush(lane);
	}
}
