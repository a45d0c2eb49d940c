/** A channel's exclusive right to submit batches for a device session. */
export interface SessionTurn {
	/** False once a later channel has joined with the same session. */
	readonly isCurrent: boolean;
	/** Resolves when no earlier channel is still applying a batch of the session. */
	readonly ready: Promise<unknown> | undefined;
	/** Makes later channels wait until a batch has been applied or given up. */
	holdUntil(applied: Promise<unknown>): void;
	/** Releases the session when the channel closes. */
	end(): void;
}

/**
 * Tracks which channel owns each device session: always the one that joined last.
 *
 * A device may reconnect while frames from its old connection are still in flight. They must not be accepted after
 * the new channel has reported what is stored, because the device would then send them a second time.
 *
 * Invariant: every entry belongs to an open or opening channel.
 */
export class DeviceSessions {
	readonly #current = new Map<string, SessionTurn>();
	/** The batches that are being applied over several turns of the event loop. They can outlast their channels. */
	readonly #applying = new Map<string, Promise<unknown>>();

	/** Number of sessions in use. */
	get size(): number {
		return this.#current.size;
	}

	/** Assigns a session to a new channel, replacing any earlier one. */
	begin(sensorId: string, session: string): SessionTurn {
		const current = this.#current;
		const applying = this.#applying;
		const key = JSON.stringify([sensorId, session]);
		const turn: SessionTurn = {
			get isCurrent() {
				return current.get(key) === turn;
			},
			ready: applying.get(key),
			holdUntil(applied) {
				const release = (): boolean => applying.delete(key);
				applying.set(key, applied.then(release, release));
			},
			end() {
				if (turn.isCurrent) current.delete(key);
			},
		};
		current.set(key, turn);
		return turn;
	}
}
