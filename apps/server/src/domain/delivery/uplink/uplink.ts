import type { Viewer } from "../viewers/viewer.ts";
import type { Flow } from "./uplink-account.ts";

/** Unused bandwidth is saved for up to this long, so that batches and seeds within the limit pass unchanged. */
const BURST_MS = 2_000;

/** A flush may overdraw the balance by the bandwidth of this many ms, so that an occasional large batch stays whole. */
const OVERDRAFT_MS = 3_000;

/** Fraction of the bandwidth that repays an overdraft. The flows share the rest. */
const REPAID_SHARE = 0.1;

/** Time constant for smoothing the weight of the competing flows, in ms. */
const SMOOTHING_MS = 1_000;

/**
 * Accounts for the bytes that a node sends to its viewers.
 *
 * Invariants:
 * 1. Each sent byte is charged once: to the common balance (a token bucket), or to a flow if its viewer is rationed.
 * 2. The bandwidth pays the flows' debts in proportion to their weights (generalised processor sharing). Whatever they
 *    do not need goes to the balance.
 * 3. A debt outlives its viewer, so reconnecting gains no bandwidth.
 */
export class Uplink {
	/** The viewers whose traffic counts. Other nodes of a cluster are not among them. */
	readonly viewers = new Set<Viewer>();
	/** Whether the viewers are rationed. */
	isFull = false;
	/** Bytes charged since startup. */
	sentBytes = 0;
	readonly #debtors = new Set<Flow>();
	#bytesPerMs = Number.POSITIVE_INFINITY;
	#balance = Number.POSITIVE_INFINITY;
	#debtorsWeight = 0;
	/** The smoothed weight of the debtors. */
	#competingWeight = 0;
	#at = 0;

	/** Whether more has been sent than the limit allows. */
	get isOverdrawn(): boolean {
		return this.#balance < 0;
	}

	/** Whether the saved bandwidth is at its maximum. */
	get isRested(): boolean {
		return this.#balance >= this.#bytesPerMs * BURST_MS;
	}

	/** The limit, or Infinity if there is none. */
	get bytesPerMs(): number {
		return this.#bytesPerMs;
	}

	get isLimited(): boolean {
		return Number.isFinite(this.#bytesPerMs);
	}

	/** Returns whether a frame of this size stays within the permitted overdraft. */
	affords(bytes: number): boolean {
		return bytes <= this.#balance + this.#bytesPerMs * OVERDRAFT_MS;
	}

	/** Sets the limit, or removes it. A new limit starts without debts. */
	limit(bytesPerSecond = Number.POSITIVE_INFINITY): void {
		if (bytesPerSecond / 1_000 === this.#bytesPerMs) return;
		this.chargeAll();
		this.#bytesPerMs = bytesPerSecond / 1_000;
		this.#balance = this.#bytesPerMs * BURST_MS;
		for (const flow of this.#debtors) flow.debt = 0;
		this.#debtors.clear();
		this.#debtorsWeight = 0;
	}

	/** Starts sharing. Until their activity is known, all viewers are assumed to compete. */
	fill(): void {
		this.isFull = true;
		this.#competingWeight = 0;
		for (const { account } of this.viewers) this.#competingWeight += account.ordinary.weight;
	}

	/** Charges the bytes that a viewer's sink has sent since the last call, and returns their number. */
	charge({ account, isRationed, sink }: Viewer, flow: Flow = account.feeds): number {
		const bytes = (sink.sentBytes ?? 0) - account.chargedBytes;
		if (bytes === 0) return 0;
		account.chargedBytes += bytes;
		this.sentBytes += bytes;
		if (isRationed && this.isLimited) {
			if (flow.debt === 0) this.#debtorsWeight += flow.weight;
			flow.debt += bytes;
			this.#debtors.add(flow);
		} else this.#balance -= bytes;
		return bytes;
	}

	chargeAll(): void {
		for (const viewer of this.viewers) this.charge(viewer);
	}

	/** Returns the bandwidth that a flow can expect, in bytes per ms. */
	shareOf({ weight }: Flow): number {
		return (this.#bytesPerMs * weight) / (Math.max(this.#competingWeight, this.#debtorsWeight) + weight);
	}

	/** Distributes the bandwidth of the time since the last call, and returns that time. Times are monotonic, in ms. */
	advance(at: number): number {
		const elapsedMs = at - this.#at;
		this.#at = at;
		if (!this.isLimited) return elapsedMs;
		const income = this.#bytesPerMs * elapsedMs;
		const repaid = this.isOverdrawn ? income * REPAID_SHARE : 0;
		const unused = this.#payDebts(income - repaid, at, elapsedMs);
		this.#balance = Math.min(this.#balance + repaid + unused, this.#bytesPerMs * BURST_MS);
		return elapsedMs;
	}

	/** Returns the bytes that no flow needed. */
	#payDebts(bytes: number, at: number, elapsedMs: number): number {
		const flows = [...this.#debtors].sort((a, b) => a.debt / a.weight - b.debt / b.weight);
		let weight = this.#debtorsWeight;
		let left = bytes;
		for (const flow of flows) {
			const paid = Math.min(flow.debt, (left * flow.weight) / weight);
			left -= paid;
			weight -= flow.weight;
			flow.debt -= paid;
			if (flow.debt > 0) continue;
			flow.paidAt = at;
			this.#debtors.delete(flow);
			this.#debtorsWeight -= flow.weight;
		}
		this.#competingWeight +=
			(this.#debtorsWeight - this.#competingWeight) * Math.min(1, elapsedMs / SMOOTHING_MS);
		return left;
	}
}
