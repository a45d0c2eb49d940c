import { systemClock } from "@sensocto/supervision";
import type { Logger } from "pino";
import { Application } from "../application.ts";
import type { Config } from "../config.ts";
import { coalescingClock } from "../infrastructure/idle-timers.ts";
import { Listeners, type ListeningSocket } from "../infrastructure/listeners.ts";
import { greet } from "../start/greet.ts";
import type { Replaceable } from "./replace-server.ts";

/** Exit status of a server that has lost accepted samples (`EX_IOERR`). */
export const SAMPLES_LOST = 74;

/** The server that runs in this process. Each start creates a new application. */
export class LocalServer implements Replaceable {
	readonly #config: Config;
	readonly #log: Logger;
	readonly #onGiveUp: (error: Error) => void;
	#application: Application | undefined;
	#listeners = new Listeners();
	#hasHandedOver = false;

	constructor(config: Config, log: Logger, onGiveUp: (error: Error) => void) {
		this.#config = config;
		this.#log = log;
		this.#onGiveUp = onGiveUp;
	}

	/** Whether the application is stopping or has stopped for a reload. Errors of its unfinished work are then harmless. */
	get hasHandedOver(): boolean {
		return this.#hasHandedOver;
	}

	/** The sockets that accept connections. */
	get sockets(): ListeningSocket[] {
		return this.#listeners.sockets;
	}

	async start(sockets: readonly ListeningSocket[]): Promise<void> {
		this.#hasHandedOver = false;
		process.off("uncaughtException", this.#logLateError);
		this.#listeners = new Listeners(sockets);
		this.#application = new Application({
			config: this.#config,
			clock: coalescingClock(systemClock),
			log: this.#log,
			random: Math.random,
			onGiveUp: this.#onGiveUp,
			listeners: this.#listeners,
		});
		await (sockets.length === 0 ? this.#application.start() : this.#application.takeOver());
	}

	/** Prints where the server can be reached. */
	async greet(): Promise<void> {
		if (this.#application !== undefined) await greet(this.#application, this.#config, this.#log);
	}

	lendSockets<T>(receive: (sockets: readonly ListeningSocket[]) => Promise<T>): Promise<T> {
		return receive(this.sockets);
	}

	async handOver(): Promise<void> {
		this.#hasHandedOver = true;
		await this.#application?.handOver();
		this.#reportLostSamples();
		this.#application = undefined;
		this.#listeners = new Listeners();
		process.on("uncaughtException", this.#logLateError);
	}

	/** Stops without draining. The embedded database keeps running, as after a crash, and the next start attaches to it. */
	async abandon(): Promise<number> {
		await this.#application?.stop({ keepsDatabase: true });
		return 0;
	}

	async stop(): Promise<number> {
		await this.#application?.drain();
		await this.#application?.stop();
		return this.#reportLostSamples();
	}

	/** Logs the samples that the stopped application could not store. Returns the resulting exit status. */
	#reportLostSamples(): number {
		const samples = this.#application?.lostSamples ?? 0;
		if (samples === 0) return 0;
		this.#log.fatal(
			{ samples },
			`${samples} samples are lost: neither the database nor the disk could store them`,
		);
		return SAMPLES_LOST;
	}

	readonly #logLateError = (error: Error): void =>
		this.#log.warn({ err: error }, "error in the replaced server");
}
