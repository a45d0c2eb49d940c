import type { Logger } from "pino";
import type { Config } from "../config.ts";
import { version } from "../infrastructure/version.ts";
import type { Environment } from "../setting-names.ts";
import { listenForReloads, type ReloadResult } from "./control-socket.ts";
import { ReloadError, RollbackError } from "./replace-server.ts";

/** Settings that determine which processes run and which data they share. */
const FIXED_SETTINGS = ["DATA_DIR", "DATABASE_URL", "NATS_URL", "WEB_CONCURRENCY"];
/** Workers serve side by side during a reload, so they must also agree on the secret. */
const FIXED_WORKER_SETTINGS = [...FIXED_SETTINGS, "SECRET_KEY_BASE"];

/** Dependencies of {@link Reloads}. */
export interface ReloadsContext {
	readonly config: Config;
	readonly log: Logger;
	readonly server: { reload(environment: Environment, signal: AbortSignal): Promise<void> };
	readonly readEnvironment: () => Environment;
	/** Called if neither the new nor the previous code is serving. */
	readonly onGiveUp: (error: Error) => void;
}

/** Handles the requests of `sensocto reload` in the started process, one at a time. */
export class Reloads {
	readonly #context: ReloadsContext;
	readonly #closing = new AbortController();
	#running: Promise<void> | undefined;

	constructor(context: ReloadsContext) {
		this.#context = context;
	}

	get isRunning(): boolean {
		return this.#running !== undefined;
	}

	/** Starts to accept requests. The server also runs if that fails, for example on a full disk. */
	async listen(): Promise<void> {
		const { config, log } = this.#context;
		try {
			await listenForReloads(config.dataDir, (respond) => this.#handle(respond));
		} catch (error) {
			log.warn({ err: error }, "failed to open the control socket; `sensocto reload` is unavailable");
		}
	}

	/** Refuses further requests, cancels a reload that is still loading, and waits for one that is switching over. */
	async close(): Promise<void> {
		this.#closing.abort(new Error("The server is stopping."));
		await this.#running;
	}

	#handle(respond: (result: ReloadResult) => Promise<void>): void {
		if (this.#closing.signal.aborted) void respond({ ok: false, message: "The server is stopping." });
		else if (this.isRunning) void respond({ ok: false, message: "Another reload is in progress." });
		else
			this.#running = this.#reload(respond).finally(() => {
				this.#running = undefined;
			});
	}

	async #reload(respond: (result: ReloadResult) => Promise<void>): Promise<void> {
		const { log, onGiveUp, server } = this.#context;
		const began = performance.now();
		log.info("reloading");
		try {
			await server.reload(this.#environment(), this.#closing.signal);
			const reloaded = { version: version(), ms: Math.round(performance.now() - began) };
			log.info(reloaded, "reloaded");
			await respond({ ok: true, ...reloaded });
		} catch (error) {
			const { message } = error as Error;
			log.error({ reason: message }, "the reload failed");
			const isDown = error instanceof RollbackError;
			const outcome = isDown ? "The server has stopped." : "The previous code is still running.";
			await respond({ ok: false, message: `${message}\n\n${outcome}` });
			if (isDown) onGiveUp(error);
		}
	}

	/** @throws ReloadError if a setting has changed that needs a restart */
	#environment(): Environment {
		const { config, readEnvironment } = this.#context;
		const environment = readEnvironment();
		const fixed = config.settings.WEB_CONCURRENCY > 1 ? FIXED_WORKER_SETTINGS : FIXED_SETTINGS;
		const changed = fixed.filter((name) => (environment[name] ?? "") !== (process.env[name] ?? ""));
		if (changed.length > 0) throw new ReloadError(`A change of ${changed.join(" or ")} needs a restart.`);
		return environment;
	}
}
