import { HOUR_MS } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { Job } from "../../infrastructure/job.ts";
import { SingleFlight } from "../../infrastructure/single-flight.ts";
import { BlobExchange, type BlobExchangeOptions } from "./blob-exchange.ts";
import type { Blob, BlobFiles } from "./blob-files.ts";
import type { BlobStore } from "./blob-store.ts";
import type { NodeExchange } from "./node-exchange.ts";
import { FileCache } from "./shared/file-cache.ts";
import type { SharedFiles } from "./shared/shared-files.ts";

/** Interval at which shared storage is checked and the cache is reduced to its limit, in ms. */
const CACHE_MS = 60_000;

/** Dependencies of {@link BlobStorageWorker}. */
export interface BlobWorkerOptions extends BlobExchangeOptions {
	readonly clock: Clock;
	readonly log: {
		debug(fields: object, message: string): void;
		warn(fields: object, message: string): void;
	};
	readonly store: BlobStore;
	/** Start time of the first process that uses the folder, if that is another process. */
	readonly startedAt?: number | undefined;
	readonly files: BlobFiles;
	readonly nodes: NodeExchange;
	readonly shared: SharedFiles | undefined;
	/** Size limit of the local files if there is shared storage. */
	readonly limitBytes: number;
}

/** Serves stored files to other servers, fetches their files on demand and deletes unreferenced files. */
export class BlobStorageWorker implements Worker {
	readonly #options: BlobWorkerOptions;
	readonly #exchange: BlobExchange;
	readonly #garbage: Job;
	readonly #maintenance: Job;
	/** Running downloads, by hash. */
	readonly #fetching = new SingleFlight<string, boolean>();
	#firstStart: number | undefined;
	/** Undefined without shared storage. */
	readonly cache: FileCache | undefined;

	constructor(options: BlobWorkerOptions) {
		const { shared } = options;
		this.#options = options;
		this.#exchange = new BlobExchange(options);
		this.#garbage = new Job({ name: "Delete unreferenced files", everyMs: HOUR_MS, ...options });
		this.#maintenance = new Job({ name: "Upload and evict cached files", everyMs: CACHE_MS, ...options });
		this.cache = shared && new FileCache({ ...options, shared });
	}

	get jobs(): Job[] {
		return this.cache === undefined ? [this.#garbage] : [this.#garbage, this.#maintenance];
	}

	async start(scope: Scope): Promise<void> {
		const { clock, files, nodes, store } = this.#options;
		// Remove only incomplete files from before the first start. If this worker was restarted, newer ones belong to
		// uploads that are still in progress.
		this.#firstStart ??= this.#options.startedAt ?? clock.now();
		await files.open(this.#firstStart);
		this.#exchange.start(scope);
		nodes.start(scope);
		this.#garbage.start(scope, () => store.collectGarbage());
		const { cache } = this;
		if (cache === undefined) return;
		const maintain = () => cache.maintain(scope.signal);
		this.#maintenance.start(scope, maintain);
		// Run maintenance now to report wrong settings early. Startup does not wait for it, because live data needs no
		// files.
		void this.#maintenance.run(maintain);
	}

	/**
	 * Ensures that a file is on this server. Open it within a minute, or call this again.
	 *
	 * @returns false if neither shared storage nor a reachable server has it
	 * @throws SensoctoError `file_storage_unavailable`
	 */
	async obtain(blob: Blob): Promise<boolean> {
		const { hash } = blob;
		await this.cache?.use(hash);
		if (await this.#options.files.has(hash)) return true;
		const isFetched = await this.#fetching.run(hash, () => this.#fetch(blob));
		if (!isFetched) return false;
		// Renew the file's protection from eviction, which may have expired during the download.
		await this.cache?.use(hash);
		return true;
	}

	async #fetch(blob: Blob): Promise<boolean> {
		if (await this.#options.shared?.download(blob)) return true;
		if (!(await this.#options.nodes.fetch(blob)) && !(await this.#exchange.fetch(blob))) return false;
		this.cache?.addedLocally();
		return true;
	}
}
