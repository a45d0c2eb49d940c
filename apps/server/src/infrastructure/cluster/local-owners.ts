import { SensoctoError } from "@sensocto/protocol";
import type { Release } from "@sensocto/supervision";
import { SingleFlight } from "../single-flight.ts";
import type { Data } from "./bus.ts";
import type { CallHandler, Claim, Fence, Owners } from "./owners.ts";
import { Starters } from "./starters.ts";

/** Implements {@link Owners} for a single server. `call` runs the owner's handler before it returns its promise. */
export class LocalOwners implements Owners {
	readonly #owned = new Map<string, { readonly epoch: number; readonly answer: CallHandler }>();
	readonly #starters = new Starters();
	readonly #starting = new SingleFlight<string, void>();
	#epoch = 0;

	provide(kind: string, start: (id: string) => Promise<void>): Release {
		return this.#starters.add(kind, start);
	}

	async ensure(name: string): Promise<undefined> {
		if (this.#owned.has(name)) return;
		await this.#starting.run(name, () => this.#starters.of(name)());
	}

	async claim(name: string, open: (epoch: number) => CallHandler): Promise<Claim | undefined> {
		if (this.#owned.has(name)) return undefined;
		const epoch = ++this.#epoch;
		const owned = { epoch, answer: open(epoch) };
		this.#owned.set(name, owned);
		return { release: async () => void (this.#owned.get(name) === owned && this.#owned.delete(name)) };
	}

	async find(name: string): Promise<number | undefined> {
		return this.#owned.get(name)?.epoch;
	}

	async call(name: string, request: Data): Promise<unknown> {
		const owned = this.#owned.get(name);
		if (owned === undefined) throw new SensoctoError("unavailable");
		return owned.answer(request);
	}

	session(): Release {
		return () => {};
	}

	fence(): Fence {
		return null;
	}
}
