import type { PeerAddress } from "../network/peer-address.ts";

/**
 * Maximum number of heartbeats between connection attempts, before ±50% jitter. After a network outage, users may wait
 * this long for the servers to reconnect.
 */
const MAX_WAIT_BEATS = 4;
/** A connection that lasts this many heartbeats counts as stable. If it is lost, the first retry is immediate. */
const STABLE_BEATS = 30;

/** Dependencies of {@link Dialler}. */
export interface DiallerOptions {
	/** Returns uniform random numbers in 0..1. */
	readonly random: () => number;
	readonly isConnected: (peer: string) => boolean;
	readonly connect: (address: PeerAddress) => Promise<void>;
}

interface Target {
	readonly id: string;
	/** One per caller that wants this peer connected, newest first. They are tried in turn, because any may be stale. */
	readonly addresses: PeerAddress[];
	failures: number;
	waitBeats: number;
	connectedBeats: number;
	isDialling: boolean;
}

/** Keeps peers connected, retrying with exponential backoff while a peer does not respond. */
export class Dialler {
	readonly #options: DiallerOptions;
	readonly #targets = new Map<string, Target>();

	constructor(options: DiallerOptions) {
		this.#options = options;
	}

	has(peer: string): boolean {
		return this.#targets.has(peer);
	}

	add(address: PeerAddress): void {
		const { id } = address;
		const addresses = [address, ...(this.#targets.get(id)?.addresses ?? [])];
		const target = { id, addresses, failures: 0, waitBeats: 0, connectedBeats: 0, isDialling: false };
		this.#targets.set(id, target);
		this.#try(target);
	}

	remove(address: PeerAddress): void {
		const addresses = this.#targets.get(address.id)?.addresses ?? [];
		const index = addresses.findIndex(
			(each) => each.ticket === address.ticket && String(each.direct) === String(address.direct),
		);
		addresses.splice(Math.max(0, index), 1);
		if (addresses.length === 0) this.#targets.delete(address.id);
	}

	/** Resets the backoff and dials all peers. Call this when the network has come up. */
	wake(): void {
		for (const target of this.#targets.values()) {
			target.failures = 0;
			target.waitBeats = 0;
			this.#try(target);
		}
	}

	/** Call this once per second. */
	beat(): void {
		for (const target of this.#targets.values()) this.#try(target);
	}

	#try(target: Target): void {
		const { connect, isConnected, random } = this.#options;
		if (isConnected(target.id)) {
			if (++target.connectedBeats === STABLE_BEATS) {
				target.failures = 0;
				target.waitBeats = 0;
			}
			return;
		}
		target.connectedBeats = 0;
		if (target.isDialling || --target.waitBeats >= 0) return;
		target.isDialling = true;
		const address = target.addresses[target.failures % target.addresses.length]!;
		// Add jitter, so that peers that were disconnected together do not reconnect at the same moment.
		target.waitBeats = Math.round(Math.min(2 ** target.failures++, MAX_WAIT_BEATS) * (0.5 + random()));
		connect(address)
			.catch(() => {}) // The attempt is retried, and the dashboard shows the missing peer.
			.finally(() => {
				target.isDialling = false;
			});
	}
}
