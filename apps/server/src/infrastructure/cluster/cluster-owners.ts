import { SensoctoError } from "@sensocto/protocol";
import type { Clock, Release } from "@sensocto/supervision";
import { SingleFlight } from "../single-flight.ts";
import type { Data } from "./bus.ts";
import type { Membership } from "./membership.ts";
import type { Holder, NodeRows } from "./node-rows.ts";
import { OwnerSessions } from "./owner-sessions.ts";
import type { CallHandler, Claim, Fence, Owners } from "./owners.ts";
import type { Peers } from "./peers.ts";
import { type ClaimNotice, RemoteClaims } from "./remote-claims.ts";
import { Starters } from "./starters.ts";

/** How long `ensure` waits for an unreachable owner to return or be declared dead, in ms. Clients wait 10 s for a join. */
const TAKEOVER_MS = 8_000;
const RETRY_MS = 250;

/** A claim that this node holds. */
interface Held {
	readonly node: string;
	readonly epoch: number;
	/** Settles when the start has succeeded or failed. */
	readonly started: PromiseWithResolvers<void>;
	/** Settles when the row has been deleted. */
	readonly ended: PromiseWithResolvers<void>;
	state: "starting" | "running" | "releasing";
	answer?: CallHandler;
	resign?: (() => void) | undefined;
}

/** Dependencies of {@link ClusterOwners}. */
export interface ClusterOwnersContext {
	readonly clock: Clock;
	readonly membership: Pick<Membership, "onGone">;
	readonly peers: Peers;
	readonly rows: Pick<NodeRows, "claim" | "release">;
}

/**
 * Implements {@link Owners} for a cluster. A claim is a database row that is valid as long as its node's lease. Calls
 * to an owner on another node are sent over the link to that node.
 */
export class ClusterOwners implements Owners {
	readonly #context: ClusterOwnersContext;
	readonly #held = new Map<string, Held>();
	readonly #remote: RemoteClaims;
	readonly #sessions: OwnerSessions;
	readonly #starters = new Starters();
	readonly #ensuring = new SingleFlight<string, string | undefined>();
	/** Nodes that are shutting down and no longer start resources. May include this node. */
	readonly draining = new Set<string>();

	constructor(context: ClusterOwnersContext) {
		const { clock, membership, peers } = context;
		this.#context = context;
		this.#remote = new RemoteClaims(peers, clock);
		// Errors are ignored: if the resource has stopped in the meantime, there is no session left to close.
		this.#sessions = new OwnerSessions(
			peers,
			(name, leave) => void this.#answer(name, leave).catch(() => {}),
		);
		peers.on<{ name: string; request: Data }>("owners.call", ({ name, request }) =>
			this.#answer(name, request),
		);
		peers.on<string>("owners.start", (name) => {
			// A draining node rejects the request, because forwarding it to another node could form a cycle.
			if (this.draining.has(peers.id)) throw new SensoctoError("unavailable");
			return this.ensure(name);
		});
		peers.on("owners.draining", (_, node) => this.draining.add(node));
		peers.onLink((node, isOpen) => {
			if (!isOpen) return;
			peers.send(
				node,
				"claims.all",
				Array.from(this.#held, ([name, held]) => noticeOf(name, held)),
			);
			if (this.draining.has(peers.id)) peers.send(node, "owners.draining", null);
		});
		membership.onGone((node) => {
			this.draining.delete(node);
			this.#remote.forget(node);
			for (const held of [...this.#held.values()]) if (held.node === node) held.resign?.();
		});
	}

	/** Names of the resources that this node owns. */
	get names(): string[] {
		return [...this.#held.keys()];
	}

	owns(name: string): boolean {
		return this.#held.get(name)?.state === "running";
	}

	/** Returns the other node that owns a resource, even if it is unreachable. */
	nodeOf(name: string): string | undefined {
		return this.#isHere(name) ? undefined : this.#remote.get(name)?.node;
	}

	provide(kind: string, start: (id: string) => Promise<void>): Release {
		return this.#starters.add(kind, start);
	}

	async ensure(name: string, node?: string): Promise<string | undefined> {
		if (this.owns(name)) return undefined;
		const ensuring = this.#ensuring.running(name);
		if (ensuring !== undefined) return ensuring;
		const owner = this.#reachableOwner(name);
		if (owner !== undefined) return owner;
		return this.#ensuring.run(name, () => this.#findOrStart(name, node));
	}

	async claim(
		name: string,
		open: (epoch: number) => CallHandler,
		resign?: () => void,
	): Promise<Claim | undefined> {
		const { peers } = this.#context;
		const held = this.#held.get(name) ?? (await this.#acquire(name));
		if (held?.state !== "starting") return undefined;
		Object.assign(held, { state: "running", answer: open(held.epoch), resign });
		held.started.resolve();
		// The node began to drain or lost its lease during the start.
		if (held.node !== peers.id || this.#successor() !== undefined) queueMicrotask(() => resign?.());
		return { release: (stored) => this.#release(name, held, stored) };
	}

	async find(name: string): Promise<number | undefined> {
		if (this.#isHere(name)) return this.#held.get(name)!.epoch;
		const remote = this.#remote.get(name);
		return remote?.isReleasing === false ? remote.epoch : undefined;
	}

	call(name: string, request: Data): Promise<unknown> {
		const owner = this.#isHere(name) ? undefined : this.#reachableOwner(name);
		if (owner === undefined) return this.#answer(name, request);
		return this.#context.peers.call(owner, "owners.call", { name, request });
	}

	session(name: string, leave: Data, onLost: () => void): Release {
		const node = this.nodeOf(name);
		return node === undefined ? () => {} : this.#sessions.begin(node, name, leave, onLost);
	}

	fence(name: string): Fence {
		// Without a claim, return 0. No claim has that epoch, so the fenced write is rejected.
		return this.#held.get(name)?.epoch ?? 0;
	}

	/** From now on, resources that are needed here are started on other nodes. */
	stopStarting(): void {
		const { peers } = this.#context;
		this.draining.add(peers.id);
		peers.broadcast("owners.draining", null);
	}

	/** Stops all resources of this node so that others can take over. The last node keeps them until it stops. */
	async handOver(): Promise<void> {
		if (this.#successor() === undefined) return;
		const all = [...this.#held.values()];
		for (const held of all) held.resign?.();
		await Promise.all(all.map(({ ended }) => ended.promise));
	}

	/** If this node is draining, returns a random node that is not. */
	#successor(): string | undefined {
		const { peers } = this.#context;
		if (!this.draining.has(peers.id)) return undefined;
		const serving = peers.linked.filter((node) => !this.draining.has(node));
		return serving[Math.floor(Math.random() * serving.length)];
	}

	#isHere(name: string): boolean {
		return (this.#held.get(name)?.state ?? "releasing") !== "releasing";
	}

	#reachableOwner(name: string): string | undefined {
		const remote = this.#remote.get(name);
		return remote?.isReleasing === false && this.#context.peers.isLinked(remote.node)
			? remote.node
			: undefined;
	}

	async #findOrStart(name: string, preferred: string | undefined): Promise<string | undefined> {
		const { clock, peers } = this.#context;
		const deadline = clock.monotonic() + TAKEOVER_MS;
		while (clock.monotonic() < deadline) {
			if (this.owns(name)) return undefined;
			const owner = this.#reachableOwner(name);
			if (owner !== undefined) return owner;
			if (!this.#held.has(name) && this.#remote.get(name) === undefined) {
				const isPossible =
					preferred !== undefined && peers.isLinked(preferred) && !this.draining.has(preferred);
				const node = isPossible ? preferred : this.#successor();
				if (node === undefined) await this.#start(name);
				else await peers.call(node, "owners.start", name, TAKEOVER_MS).catch(retryIfUnavailable);
				if (this.owns(name) || this.#reachableOwner(name) !== undefined) continue;
			}
			await this.#remote.changed(name, RETRY_MS);
		}
		throw new SensoctoError("unavailable");
	}

	/**
	 * Claims a resource and then starts it. State that was loaded before the claim could miss the previous owner's last
	 * write.
	 */
	async #start(name: string): Promise<void> {
		const start = this.#starters.of(name);
		const held = await this.#acquire(name);
		if (held === undefined) return;
		try {
			await start();
		} finally {
			if (held.state === "starting") {
				// Not awaited, because deleting the claim's row is retried for as long as the database is down.
				void this.#release(name, held);
				await this.#context.peers.callAll("claims.one", noticeOf(name, held));
			}
		}
	}

	async #acquire(name: string): Promise<Held | undefined> {
		const { peers, rows } = this.#context;
		const node = peers.id;
		const holder = await rows.claim(name, node).catch((cause: unknown) => {
			throw new SensoctoError("storage_unavailable", undefined, { cause });
		});
		if (holder?.node !== node) return void this.#noteUnlinked(name, holder);
		const [started, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
		const held: Held = { node, epoch: holder.epoch, state: "starting", started, ended };
		this.#held.set(name, held);
		await peers.callAll("claims.one", noticeOf(name, held));
		return held;
	}

	/**
	 * Records a claim whose holder has no link to this node; linked holders announce their claims themselves. The entry
	 * remains until the holder is linked or declared dead.
	 */
	#noteUnlinked(name: string, holder: Holder | undefined): void {
		if (holder !== undefined && !this.#context.peers.isLinked(holder.node))
			this.#remote.update(holder.node, { name, epoch: holder.epoch, state: "held" });
	}

	async #release(name: string, held: Held, stored?: Promise<unknown>): Promise<void> {
		const { clock, peers, rows } = this.#context;
		if (held.state === "releasing") return held.ended.promise;
		held.state = "releasing";
		held.started.resolve();
		peers.broadcast("claims.one", noticeOf(name, held));
		await stored?.catch(() => {});
		// Retry until the claim's row is deleted. If this node dies first, its claims are deleted together with its own
		// row.
		while (
			!(await rows.release(held.epoch).then(
				() => true,
				() => false,
			))
		)
			await new Promise<void>((resolve) => clock.setTimeout(resolve, 4 * RETRY_MS));
		this.#held.delete(name);
		const notice: ClaimNotice = { name, epoch: held.epoch, state: "released" };
		this.#remote.update(held.node, notice);
		await peers.callAll("claims.one", notice);
		held.ended.resolve();
	}

	async #answer(name: string, request: Data): Promise<unknown> {
		const held = this.#held.get(name);
		if (held?.state === "starting") await held.started.promise;
		if (held?.state !== "running") throw new SensoctoError("unavailable");
		return held.answer!(request);
	}
}

function retryIfUnavailable(error: SensoctoError): void {
	if (error.code !== "unavailable") throw error;
}

const noticeOf = (name: string, { epoch, state }: Held): ClaimNotice => ({
	name,
	epoch,
	state: state === "releasing" ? "releasing" : "held",
});
