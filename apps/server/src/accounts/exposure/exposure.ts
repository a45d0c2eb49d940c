import { ListenerSet } from "@sensocto/protocol";
import type { Clock, Release, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { proximityOf } from "../../infrastructure/at-this-machine.ts";
import type { Bus } from "../../infrastructure/cluster/bus.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import { openTo } from "../open-mode.ts";
import {
	type ExposureConfig,
	type ExposureRecord,
	exposureFile,
	readExposureRecord,
	writeExposureRecord,
} from "./exposure-record.ts";
import { type ObservedRequest, proxiedOriginOf } from "./proxied-page.ts";

const TOPIC = "exposure";

/** Dependencies of {@link Exposure}. */
export interface ExposureContext {
	readonly bus: Bus;
	readonly clock: Clock;
	readonly config: ExposureConfig;
	readonly log: Pick<Logger, "warn">;
	readonly retries: Pick<Retries, "run">;
}

/**
 * Ends the default open mode when a request shows that visitors of a proxy look like local programs.
 *
 * Invariants:
 * 1. Only a request that would get full access without a token can close the server.
 * 2. The server is closed before it authenticates that request, and the other nodes follow.
 * 3. Only the operator opens it again, by deleting the record and restarting it.
 */
export class Exposure implements Worker {
	readonly #context: ExposureContext;
	readonly #listeners = new ListenerSet<[record: ExposureRecord]>();
	/** False if every client needs a credential anyway, or if the operator has opened the server to all. */
	readonly #canClose: boolean;
	#record: ExposureRecord | undefined;

	constructor(context: ExposureContext) {
		const open = openTo(context.config);
		this.#context = context;
		this.#canClose = open.length > 0 && !open.includes("foreign");
	}

	/** The reason why the server is closed. Undefined while it is not. */
	get record(): ExposureRecord | undefined {
		return this.#record;
	}

	/** Whether the server has stopped trusting callers because of where they seem to be. */
	get isClosed(): boolean {
		return this.#record !== undefined;
	}

	start(scope: Scope): void {
		const { bus, config } = this.#context;
		this.#record ??= readExposureRecord(config);
		scope.defer(bus.subscribe(TOPIC, (message) => this.#close((message as { origin: string }).origin)));
	}

	/** Closes the server if a request reveals a proxy. */
	observe(request: ObservedRequest): void {
		if (!this.#canClose || this.isClosed) return;
		const origin = proxiedOriginOf(request);
		if (origin === undefined) return;
		const { bus, config } = this.#context;
		if (!openTo(config).includes(proximityOf(request))) return;
		this.#close(origin);
		bus.publish(TOPIC, { origin });
	}

	/** Calls a listener when the server closes. Returns a function that removes the listener. */
	onClose(listener: (record: ExposureRecord) => void): Release {
		return this.#listeners.add(listener);
	}

	#close(origin: string): void {
		if (!this.#canClose || this.isClosed) return;
		const { clock, config, log, retries } = this.#context;
		const record = { origin, file: exposureFile(config) };
		this.#record = record;
		log.warn(
			{ origin },
			"the server is exposed through a proxy, and now requires credentials; run `sensocto doctor`",
		);
		void retries.run("store that the server is exposed", async () =>
			writeExposureRecord(record, clock.now()),
		);
		this.#listeners.emit(record);
	}
}
