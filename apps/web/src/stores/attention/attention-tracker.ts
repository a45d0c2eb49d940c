import type { Interest } from "@sensocto/client";
import type { LeaseKind } from "@sensocto/protocol";

/** Sends a change of attention to the server. */
export type SendAttention = (change: { add: Interest[]; remove: Interest[]; hidden?: boolean }) => void;

/**
 * Reference-counts the interests of all panels and sends the changes to the server.
 *
 * 1. An interest is sent once, however many panels hold it, and is removed when the last panel releases it.
 * 2. Changes within one tick are sent in one message. An interest added and released within a tick is never sent.
 */
export class AttentionTracker {
	readonly #send: SendAttention;
	readonly #schedule: (flush: () => void) => void;
	readonly #held = new Map<string, { interest: Interest; count: number }>();
	readonly #sent = new Map<string, Interest>();
	readonly #touched = new Set<string>();
	#scheduled = false;

	/** @param schedule runs a function soon, for example `queueMicrotask`. */
	constructor(send: SendAttention, schedule: (flush: () => void) => void) {
		this.#send = send;
		this.#schedule = schedule;
	}

	/** Registers an interest. Returns a release function that is safe to call twice. */
	hold(sensorId: string, attributeId: string, kind: LeaseKind): () => void {
		const key = JSON.stringify([sensorId, attributeId, kind]);
		const interest = { sensor_id: sensorId, attribute_id: attributeId, kind };
		const entry = this.#held.get(key) ?? { interest, count: 0 };
		entry.count++;
		this.#held.set(key, entry);
		this.#touch(key);
		let held = true;
		return () => {
			if (!held) return;
			held = false;
			entry.count--;
			if (entry.count === 0) this.#held.delete(key);
			this.#touch(key);
		};
	}

	/** Reports whether the tab is hidden. The interests are unchanged. */
	setHidden(hidden: boolean): void {
		this.#send({ add: [], remove: [], hidden });
	}

	#touch(key: string): void {
		this.#touched.add(key);
		if (this.#scheduled) return;
		this.#scheduled = true;
		this.#schedule(() => this.#flush());
	}

	#flush(): void {
		this.#scheduled = false;
		const add: Interest[] = [];
		const remove: Interest[] = [];
		for (const key of this.#touched) {
			const held = this.#held.get(key)?.interest;
			const sent = this.#sent.get(key);
			if (held !== undefined && sent === undefined) {
				this.#sent.set(key, held);
				add.push(held);
			} else if (held === undefined && sent !== undefined) {
				this.#sent.delete(key);
				remove.push(sent);
			}
		}
		this.#touched.clear();
		if (add.length > 0 || remove.length > 0) this.#send({ add, remove });
	}
}
