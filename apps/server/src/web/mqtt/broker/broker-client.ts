import { backoffMs } from "@sensocto/protocol";
import type { Release, Scope, Worker } from "@sensocto/supervision";
import { withTimeout } from "../../../infrastructure/or-aborted.ts";
import type { Identity } from "../../../policy/identity.ts";
import type { MqttOutlet } from "../mqtt-outlet.ts";
import { BrokerSession, type BrokerSessionContext } from "./broker-session.ts";
import { connectToBroker, reasonOf } from "./connect-to-broker.ts";
import type { InstallationIds } from "./installation-id.ts";
import { isForbidden } from "./is-forbidden.ts";
import { type AnnouncedSensors, stateRoot } from "./retained-states.ts";

const RECONNECT = { firstMs: 1_000, maxMs: 30_000 };

const REFRESH_MS = 1_000;

/**
 * RabbitMQ and AWS IoT close the connection after a request that is not permitted. If this many connections in a row end
 * with their first use of retained messages, the next one does without them.
 */
const MAX_UNCONFIRMED = 2;

/** Time for which the last messages may take to reach the broker, in ms. */
const FLUSH_MS = 5_000;

/** Time for which a stop waits for the last acknowledgements and the disconnection, in ms. */
const DISCONNECT_MS = 2_000;

/** Time for which a connection stays open after a message could not be stored, in ms. Messages with QoS 0 still arrive. */
const REDELIVERY_MS = 5_000;

/** Passed to the library's callback, which then sends no acknowledgement of its own and reads the next message. */
const ACKNOWLEDGED_LATER = new Error("the session acknowledges the message");

/** Dependencies and settings of {@link BrokerClient}. */
export interface BrokerClientContext extends BrokerSessionContext {
	readonly url: string;
	/** Returns the identity with which the connection feeds and reads sensors, or null if its token is invalid. */
	identify(): Promise<Identity | null>;
	installationIds(): Promise<InstallationIds>;
	onDeleted(listener: () => void): Release;
	/** Calls `end` when the token becomes invalid. Returns a function that stops watching. */
	whileValid(who: Identity, end: () => void): Release;
}

/**
 * Keeps a connection to an existing broker, with MQTT 3.1.1, which every broker supports.
 *
 * Invariants:
 * 1. An unreachable broker or an invalid token never crashes the worker. Each attempt checks the token again.
 * 2. Messages are handled one at a time, and acknowledged once they are stored.
 * 3. The session is persistent, so the broker queues messages while the server is disconnected. All nodes share it.
 */
export class BrokerClient implements Worker {
	readonly #context: BrokerClientContext;
	readonly #announced: AnnouncedSensors = new Map();
	#ids: InstallationIds | undefined;
	#session: BrokerSession | undefined;
	#isStopping = false;
	#retries = 0;
	#unconfirmed = 0;
	#lastProblem: string | undefined;

	constructor(context: BrokerClientContext) {
		this.#context = context;
	}

	get isConnected(): boolean {
		return this.#session !== undefined;
	}

	/** The outlet of the connection, while there is one. */
	get outlets(): MqttOutlet[] {
		return this.#session === undefined ? [] : [this.#session.outlet];
	}

	/** The reason why the last connection has failed or ended. Undefined while connected. */
	get problem(): string | undefined {
		return this.#lastProblem;
	}

	start(scope: Scope): void {
		scope.run(() => this.#attempt(scope));
		scope.every(REFRESH_MS, () => this.#session?.refresh());
		scope.defer(this.#context.onDeleted(() => this.#forgetHistory()));
	}

	/** Delivers the last acknowledgements, because the broker would send their messages again. */
	async stop(): Promise<void> {
		const { clock } = this.#context;
		const session = this.#session;
		this.#isStopping = true;
		if (session !== undefined)
			await withTimeout(clock, DISCONNECT_MS, () => session.finish()).catch(() => {});
	}

	#forgetHistory(): void {
		for (const signals of this.#announced.values())
			for (const state of signals.values()) state.forgetHistory();
	}

	async #attempt(scope: Scope): Promise<void> {
		const { log, url } = this.#context;
		const reason = await this.#connect(scope).catch((error: Error) => error.message);
		if (scope.signal.aborted || this.#isStopping) return;
		if (reason !== this.#lastProblem)
			log.warn({ broker: new URL(url).host, reason }, "not connected to the MQTT broker; retrying");
		this.#lastProblem = reason;
		scope.after(backoffMs(RECONNECT, this.#retries++), () => this.#attempt(scope));
	}

	/** A broker drops a forbidden message unnoticed, or closes the connection over which the devices' messages arrive. */
	async #areStatesForbidden({ installation }: InstallationIds, scope: Scope): Promise<boolean> {
		const { discoveryPrefix, log, published, url } = this.#context;
		if (discoveryPrefix === null || published.length === 0) return false;
		const root = stateRoot(discoveryPrefix, installation);
		if (!(await isForbidden(url, `${root}/-/-/json`, scope))) return false;
		log.warn(
			{ filter: `${root}/#` },
			"the MQTT broker forbids the topics of retained states; Home Assistant's entities stay unavailable until the account may write them",
		);
		return true;
	}

	/** Runs one connection. Resolves with the reason for its end. */
	async #connect(scope: Scope): Promise<string> {
		const { filters, identify, log, url, whileValid } = this.#context;
		const identity = await identify();
		if (identity === null) return INVALID_TOKEN;
		this.#ids ??= await this.#context.installationIds();
		const lasting = { announced: this.#announced, ...this.#ids };
		const areStatesForbidden = await this.#areStatesForbidden(this.#ids, scope);
		if (scope.signal.aborted) return "";
		// A server that reads nothing needs no session, and deletes an earlier one.
		const clean = filters.length === 0;
		const client = await connectToBroker(url, { clean, clientId: `sensocto${this.#ids.instance}` });
		const { promise: ended, resolve } = Promise.withResolvers<string>();
		let session: BrokerSession | undefined;
		// The library reports the connection only after it has started to pass on queued messages.
		const started = Promise.withResolvers<void>();
		const end = (reason: string): void => {
			resolve(reason);
			started.resolve();
			session?.close();
			client.end(true);
		};
		const fail = (error: unknown): void => {
			log.error({ err: error }, "the connection to the MQTT broker failed");
			end("an internal error");
		};
		// A broker sends an unacknowledged message again only on the next connection.
		const requestRedelivery = (): void =>
			void releases.push(scope.after(REDELIVERY_MS, () => end("a message could not be stored")));
		client.on("error", (error) => end(reasonOf(error)));
		client.once("close", () => end("the connection was closed"));
		client.once("connect", ({ sessionPresent }) => {
			started.resolve();
			const retains = this.#unconfirmed < MAX_UNCONFIRMED;
			if (!retains) log.warn("the MQTT broker seems to forbid retained states; continuing without them");
			try {
				this.#session = session = new BrokerSession(
					this.#context,
					client,
					identity,
					{ ...lasting, areStatesForbidden },
					{ isResumed: sessionPresent, requestRedelivery },
					retains && !areStatesForbidden,
				);
				session.start();
			} catch (error) {
				return fail(error);
			}
			this.#retries = 0;
			this.#lastProblem = undefined;
			log.info({ broker: new URL(url).host }, "connected to the MQTT broker");
		});
		client.handleMessage = (packet, done) =>
			void started.promise.then(() => session?.receive(packet)).then(() => done(ACKNOWLEDGED_LATER));
		const revocation =
			identity.kind === "open" ? "the server has closed its connections without a token" : INVALID_TOKEN;
		const revoke = (): void => {
			resolve(revocation);
			session?.withdraw();
			client.end(session === undefined);
			scope.after(FLUSH_MS, () => void client.stream.destroy());
		};
		const releases = [whileValid(identity, revoke), scope.defer(() => end(""))];
		try {
			return await ended;
		} finally {
			this.#session = undefined;
			this.#unconfirmed = session?.isUnconfirmed ? this.#unconfirmed + 1 : 0;
			for (const release of releases) release();
		}
	}
}

const INVALID_TOKEN = "MQTT_BROKER_TOKEN is invalid, expired or revoked";
