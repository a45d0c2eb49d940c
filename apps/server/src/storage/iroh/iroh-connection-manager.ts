import path from "node:path";
import type { NodeIdentity, OpenLink, PeerAddress, PeerNetwork } from "@sensocto/peer";
import { backoffMs, ListenerSet } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { type FileLock, lockFile } from "../../infrastructure/file-lock.ts";
import { type EndpointHealth, NO_IROH } from "./endpoint/endpoint-messages.ts";
import {
	type EndpointExit,
	EndpointProcess,
	type LaunchProgram,
	launchProgram,
} from "./endpoint/endpoint-process.ts";
import { loadOrCreateIdentity } from "./node-identity.ts";
import { loadSocketAddress, saveSocketAddress } from "./saved-socket-address.ts";

const HEALTH_MS = 30_000;
/** Delay before the first health check, in ms. A reachable relay is connected by then. */
const FIRST_HEALTH_MS = 3_000;
/** Delay before restarting the endpoint. A successful health check resets it. */
const RESTART = { firstMs: 5_000, maxMs: 320_000 };

/** Dependencies and settings of {@link IrohConnectionManager}. */
export interface IrohOptions {
	readonly clock: Clock;
	readonly log: {
		debug(fields: object, message: string): void;
		info(fields: object, message: string): void;
		warn(fields: object, message: string): void;
		error(fields: object, message: string): void;
	};
	readonly isOn: boolean;
	/** The folder that contains the node's key. */
	readonly folder: string;
	/** `host:port`, see `EndpointStart`. */
	readonly bind: readonly string[];
	readonly protocols: readonly string[];
	readonly relays: readonly string[];
	readonly relayToken?: string | undefined;
	readonly launch?: LaunchProgram;
}

/** The state of the Iroh node. */
export type IrohState =
	| { readonly kind: "off" }
	/** Iroh is not available on this machine. */
	| { readonly kind: "missing"; readonly reason: string }
	| { readonly kind: "starting" }
	| {
			readonly kind: "up";
			readonly id: string;
			readonly ticket: string;
			/** Direct addresses, as `host:port`. */
			readonly addresses: readonly string[];
	  }
	| { readonly kind: "down"; readonly reason: string };

/**
 * Owns this server's Iroh node, which runs in a separate process.
 *
 * 1. The node keeps its id across restarts.
 * 2. Nothing waits for the node. Without it, rooms work through this server only.
 * 3. The node's process holds the lock on the key, so only one of the servers sharing a data directory runs the node.
 * 4. If that process exits, this worker does not crash. The links close, and the process is restarted after a delay.
 */
export class IrohConnectionManager implements Worker, PeerNetwork {
	readonly #options: IrohOptions;
	readonly #acceptors = new Map<string, OpenLink>();
	readonly #upListeners = new ListenerSet();
	#state: IrohState = { kind: "off" };
	#endpoint: EndpointProcess | undefined;
	#health: EndpointHealth | undefined;
	/** The address that the node last listened on. */
	#socket: string | undefined;
	#failures = 0;
	#sharedIdentity: NodeIdentity | undefined;
	#restarts = 0;

	constructor(options: IrohOptions) {
		this.#options = options;
	}

	get state(): IrohState {
		return this.#state;
	}

	get id(): string | undefined {
		return this.#state.kind === "up" ? this.#state.id : undefined;
	}

	/** The node's key and id. Available even while the node is down. */
	get identity(): NodeIdentity {
		const { clock, folder, log } = this.#options;
		return this.#sharedIdentity ?? loadOrCreateIdentity(path.join(folder, "identity"), clock.now(), log);
	}

	/** The result of the last health check, or undefined while the node is down. */
	get health(): EndpointHealth | undefined {
		return this.#health;
	}

	/** Number of times the node has been restarted. */
	get restarts(): number {
		return this.#restarts;
	}

	/** The node's process id, while it is running. */
	get pid(): number | undefined {
		return this.#endpoint?.pid;
	}

	/**
	 * Adopts the Iroh identity that the whole cluster shares. The first server to start contributes its own identity, so
	 * that its existing tickets stay valid.
	 */
	async shareIdentity(shared: (initial: string) => Promise<string>): Promise<void> {
		this.#sharedIdentity = JSON.parse(await shared(JSON.stringify(this.identity))) as NodeIdentity;
	}

	start(scope: Scope): void {
		if (!this.#options.isOn) return;
		this.#socket = loadSocketAddress(this.#options);
		// Once the scope is closed, the exit of the process no longer counts as a failure.
		scope.defer(() => this.#endpoint?.stop());
		scope.defer(() => {
			this.#state = { kind: "off" };
		});
		scope.run(this.#run(scope));
		scope.every(HEALTH_MS, async () => {
			if (await this.#check()) this.#failures = 0;
		});
	}

	connect(address: PeerAddress, protocol: string, open: OpenLink): Promise<void> {
		if (this.#state.kind !== "up" || this.#endpoint === undefined)
			return Promise.reject(new Error("the Iroh node is not running"));
		return this.#endpoint.connect({ address, protocol }, open);
	}

	/** Returns the IP address of a directly connected peer, or undefined if it is connected through a relay. */
	async hostOf(peer: string): Promise<string | undefined> {
		await this.#check();
		const path = this.#health?.paths.find((each) => each.peer === peer && !each.isRelay);
		return path?.address.replace(/:\d+$/, "");
	}

	accept(protocol: string, open: OpenLink): () => void {
		this.#acceptors.set(protocol, open);
		return () => {
			if (this.#acceptors.get(protocol) === open) this.#acceptors.delete(protocol);
		};
	}

	onUp(listener: () => void): () => void {
		return this.#upListeners.add(listener);
	}

	/** Runs the node and restarts it whenever it exits. */
	async #run(scope: Scope): Promise<void> {
		const { log } = this.#options;
		while (!scope.signal.aborted) {
			this.#state = { kind: "starting" };
			const end = await this.#runOnce(scope).catch((error: Error) => ({ code: null, reason: error.message }));
			this.#endpoint = undefined;
			this.#health = undefined;
			if (scope.signal.aborted) return;
			if (end.code === NO_IROH) {
				this.#state = { kind: "missing", reason: end.reason };
				log.warn(
					{ reason: end.reason },
					"Iroh is not available on this machine: rooms work through this server only",
				);
				return;
			}
			this.#state = { kind: "down", reason: end.reason };
			const delayMs = backoffMs(RESTART, this.#failures++);
			log.warn({ reason: end.reason, delayMs }, "the Iroh node has exited and will be restarted");
			await new Promise<void>((resolve) => void scope.after(delayMs, resolve));
			this.#restarts++;
			log.debug({ event: "sensocto.iroh.connection.reconnect" }, "restarting the Iroh node");
		}
	}

	async #runOnce(scope: Scope): Promise<EndpointExit> {
		const { bind: configured, launch = launchProgram, log, protocols, relays, relayToken } = this.#options;
		const { secretKey } = this.identity;
		const lock = await this.#lock();
		const [first, ...others] = configured;
		const bind = [this.#socket ?? first ?? "", ...others];
		// Try the previous address only once, because another process may have taken its port. The next attempt uses the
		// configured address.
		this.#socket = undefined;
		const accept = (protocol: string) => this.#acceptors.get(protocol);
		let endpoint: EndpointProcess;
		try {
			const context = { accept, lockFd: lock.fd, launch, scope };
			endpoint = new EndpointProcess({ bind, protocols, relays, relayToken, secretKey }, context);
		} finally {
			lock.release();
		}
		this.#endpoint = endpoint;
		scope.run(
			endpoint.ready.then(({ addresses, id, socket, ticket }) => {
				this.#state = { kind: "up", id, ticket, addresses };
				this.#socket = socket;
				saveSocketAddress(this.#options, socket);
				log.info({ id }, "other nodes can connect over Iroh");
				this.#upListeners.emit();
				scope.after(FIRST_HEALTH_MS, () => this.#check());
			}),
		);
		return endpoint.ended;
	}

	async #lock(): Promise<FileLock> {
		const { folder, log } = this.#options;
		const lock = await lockFile(path.join(folder, "lock"), (reason) =>
			log.warn({ reason }, "the key of the Iroh node cannot be locked: a second server would use it, too"),
		);
		if (lock === undefined) throw new Error("another server with this data directory is running the node");
		return lock;
	}

	/** Runs a health check. Returns whether the node responded. */
	async #check(): Promise<boolean> {
		if (this.#state.kind !== "up" || this.#endpoint === undefined) return false;
		const endpoint = this.#endpoint;
		const before = this.#health;
		const health = await Promise.race([endpoint.check(), endpoint.ended.then(() => undefined)]);
		if (health === undefined) return false;
		this.#health = health;
		const { log } = this.#options;
		log.debug({ event: "sensocto.iroh.connection.health_check", ...health }, "checked the Iroh node");
		if (health.relay !== before?.relay) {
			if (health.relay === true) log.info({}, "the Iroh relay is connected");
			else if (health.relay === false)
				log.warn({}, "no Iroh relay can be reached: only direct connections work");
		}
		return true;
	}
}
