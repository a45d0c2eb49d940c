import { readFile, rename, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { Check } from "@sensocto/protocol/schemas";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { isAlive } from "../../../infrastructure/database/embedded/postmaster-pid.ts";
import type { Config } from "../../../part.ts";
import { fetchCertificate } from "./certificate-check.ts";
import type { Observations, ServedCertificate } from "./finding.ts";
import { runChecks } from "./run-checks.ts";

const PUBLISH_MS = 10_000;
const FILE = "checks.json";

/** Dependencies of {@link ServerChecks}. */
export interface ServerChecksContext {
	readonly clock: Clock;
	readonly config: Config;
	readonly observe: () => Omit<Observations, "config" | "now">;
	/** Whether this is the one process that writes the results to `DATA_DIR`. */
	readonly isPublisher: () => boolean;
}

/**
 * Runs the checks of a running server. It also writes the results to `DATA_DIR`, where `sensocto doctor` reads them
 * without a token and without the database.
 */
export class ServerChecks implements Worker {
	readonly #context: ServerChecksContext;
	readonly #file: string;
	#published = "";
	#publishing: Promise<void> | undefined;
	#certificate: ServedCertificate | undefined;
	#staleAt = 0;
	#fetchAt = Number.NEGATIVE_INFINITY;

	constructor(context: ServerChecksContext) {
		this.#context = context;
		this.#file = path.join(context.config.dataDir, FILE);
	}

	async start(scope: Scope): Promise<void> {
		const publish = (): Promise<void> => {
			// On a full disk, the file stays as it is, and `sensocto doctor` finds the cause itself.
			this.#publishing = this.#publish().catch(() => {});
			return this.#publishing;
		};
		await publish();
		scope.every(PUBLISH_MS, publish);
	}

	async stop(): Promise<void> {
		await this.#publishing;
		if (this.#published !== "") await rm(this.#file, { force: true });
		this.#published = "";
	}

	/**
	 * Returns the current results.
	 * @param host the `Host` of an admin's request. The server connects to `PUBLIC_URL` only once it is known to be in use.
	 */
	run(host?: string): Promise<Check[]> {
		const { clock, config, observe } = this.#context;
		if (host !== undefined && config.publicOrigin === `https://${host}` && clock.monotonic() >= this.#fetchAt)
			void this.#fetchCertificate(config.publicOrigin);
		const publicCertificate = clock.monotonic() < this.#staleAt ? this.#certificate : undefined;
		return runChecks({ ...observe(), config, now: clock.now(), publicCertificate });
	}

	async #fetchCertificate(origin: string): Promise<void> {
		const { clock } = this.#context;
		this.#fetchAt = clock.monotonic() + MINUTE_MS;
		const certificate = await fetchCertificate(origin);
		// The admin's browser has just connected, so a failure means that the server cannot reach its own public address.
		this.#certificate = "failure" in certificate ? undefined : certificate;
		this.#fetchAt = clock.monotonic() + HOUR_MS;
		// Without further visits, the result would outlive the certificate's renewal.
		this.#staleAt = this.#fetchAt + HOUR_MS;
	}

	async #publish(): Promise<void> {
		if (!this.#context.isPublisher()) return;
		const text = JSON.stringify({ pid: process.pid, checks: await this.run() });
		if (text === this.#published) return;
		await writeFile(`${this.#file}.${process.pid}`, text, { mode: 0o600 });
		await rename(`${this.#file}.${process.pid}`, this.#file);
		this.#published = text;
	}
}

/** Returns the results of the server that runs on `dataDir`, or undefined if there is none. */
export async function publishedChecks(dataDir: string): Promise<Check[] | undefined> {
	try {
		const { checks, pid } = JSON.parse(await readFile(path.join(dataDir, FILE), "utf8"));
		return pid !== process.pid && isAlive(pid) ? checks : undefined;
	} catch {
		// The file is missing, or a power cut has left it empty.
		return undefined;
	}
}
