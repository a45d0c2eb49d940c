import type { Scope } from "@sensocto/supervision";

/** Receives each value published on a wire. */
export type WireListener<T> = (value: T) => void;

/** Gives a polling consumer the latest value of a wire. `end` unsubscribes. */
export interface Watched<T> {
	readonly latest: T | undefined;
	readonly end: () => void;
}

/**
 * A named in-process event topic of the adaptive layer, with its producers, consumers and latest value.
 *
 * Invariants:
 * 1. Values are delivered synchronously, to consumers in order of registration. `latest` is updated first.
 * 2. Producers and consumers are registered by name, so that a test can verify that every output has a consumer.
 * 3. A wire outlives its workers, so a restarted worker can read the latest value.
 *
 * Wires carry decisions and measurements, a few hundred per second. They never carry samples.
 */
export class Wire<T> {
	readonly name: string;
	readonly #producers = new Map<string, number>();
	readonly #consumers = new Map<WireListener<T>, string>();
	#latest: T | undefined;
	#carried = 0;

	constructor(name: string) {
		this.name = name;
	}

	/** The latest value, or undefined if none has been published. */
	get latest(): T | undefined {
		return this.#latest;
	}

	/** Number of values published since startup. */
	get carried(): number {
		return this.#carried;
	}

	/** Names of the current producers. */
	get producers(): string[] {
		return [...this.#producers.keys()];
	}

	/** Names of the current consumers. */
	get consumers(): string[] {
		return [...new Set(this.#consumers.values())];
	}

	/** Registers a producer, which calls `send` with each value and `end` when it stops. */
	produce(name: string): { send: WireListener<T>; end: () => void } {
		this.#producers.set(name, (this.#producers.get(name) ?? 0) + 1);
		let open = true;
		return {
			send: (value) => this.#send(value),
			end: () => {
				if (!open) return;
				open = false;
				const left = this.#producers.get(name)! - 1;
				if (left > 0) this.#producers.set(name, left);
				else this.#producers.delete(name);
			},
		};
	}

	/** Registers a consumer. Returns a function that unsubscribes it. */
	consume(name: string, listener: WireListener<T>): () => void {
		const own: WireListener<T> = (value) => listener(value);
		this.#consumers.set(own, name);
		return () => this.#consumers.delete(own);
	}

	/** Registers a worker as a producer until it stops. Returns the function that publishes a value. */
	produceIn(scope: Scope, name: string): WireListener<T> {
		const { end, send } = this.produce(name);
		scope.defer(end);
		return send;
	}

	/** Registers a worker as a consumer until it stops. An exception in the listener crashes only that worker. */
	consumeIn(scope: Scope, name: string, listener: WireListener<T>): void {
		scope.defer(this.consume(name, scope.bind(listener)));
	}

	/** Registers a consumer that polls the latest value instead of being notified. */
	watch(name: string): Watched<T> {
		const wire = this;
		return {
			get latest() {
				return wire.latest;
			},
			end: wire.consume(name, () => {}),
		};
	}

	#send(value: T): void {
		this.#latest = value;
		this.#carried++;
		for (const listener of this.#consumers.keys()) listener(value);
	}
}
