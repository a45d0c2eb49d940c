import { chmodSync, mkdtempSync, openAsBlob, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { crc32 } from "node:zlib";
import { SeededRng } from "../../packages/testkit/src/seeded-rng.ts";
import { sizeOf } from "../peers/stores.ts";
import { SensoctoServer } from "../sensocto-server.ts";
import { freePort } from "../subject-process.ts";
import type { DataFile, Dataset } from "./datasets.ts";
import { Python } from "./python.ts";

/** Pause between two requests for the state of an import, in ms. */
const POLL_MS = 250;

/** The parameters of a request. */
export type Query = Readonly<Record<string, string | number | boolean>>;

/** An imported file. */
export interface Stored extends DataFile {
	readonly sensor: string;
	readonly attributes: readonly string[];
}

interface ImportState {
	readonly id: string;
	readonly state: string;
	readonly samples: number;
	readonly problems: unknown;
}

/** A server, a Python process and the generated files for the jobs of one size. */
export class Rig implements AsyncDisposable {
	readonly root: string;
	readonly mqttPort: number;
	readonly python: Python;
	/** Also stops the peers that jobs start. */
	readonly cleanup = new AsyncDisposableStack();
	readonly #seed: number;
	readonly #scale: number;
	readonly #folder = mkdtempSync(path.join(tmpdir(), "sensocto-bench-files-"));
	readonly #files = new Map<Dataset, DataFile>();
	/** The sensor of each dataset's latest import. */
	readonly #sensors = new Map<Dataset, string>();
	#server: SensoctoServer | undefined;
	#serial = 0;

	private constructor(root: string, seed: number, scale: number, mqttPort: number) {
		this.root = root;
		this.#seed = seed;
		this.#scale = scale;
		this.mqttPort = mqttPort;
		// The embedded database runs as another user if the benchmark runs as root.
		chmodSync(this.#folder, 0o755);
		this.cleanup.defer(() => rmSync(this.#folder, { recursive: true, force: true }));
		this.cleanup.defer(() => this.#server?.stop());
		this.python = this.cleanup.use(new Python(root, this.#folder));
	}

	/** Starts an empty server. `scale` multiplies the size of each job. */
	static async start(root: string, seed: number, scale: number): Promise<Rig> {
		const rig = new Rig(root, seed, scale, await freePort());
		await rig.replaceServer().catch(async (error) => {
			await rig.cleanup.disposeAsync();
			throw error;
		});
		return rig;
	}

	[Symbol.asyncDispose](): Promise<void> {
		return this.cleanup.disposeAsync();
	}

	get server(): SensoctoServer {
		return this.#server!;
	}

	get url(): string {
		return `http://127.0.0.1:${this.server.port}`;
	}

	/** Replaces the server with an empty one. */
	async replaceServer(): Promise<void> {
		await this.#server?.stop();
		this.#sensors.clear();
		const env = { HOST_SENSOR: "false", MQTT_PORT: String(this.mqttPort) };
		this.#server = await SensoctoServer.start(this.root, env, { readyPath: "/health/live" });
	}

	/** Returns a count at this size, given that at the scale 1. */
	scaled(count: number): number {
		return Math.max(1, Math.round(count * this.#scale));
	}

	/** Returns a number that no earlier call has returned. */
	serial(): number {
		return ++this.#serial;
	}

	/** Returns random numbers that depend only on the seed and on their purpose. */
	rng(purpose: string): SeededRng {
		return new SeededRng(crc32(purpose, this.#seed >>> 0));
	}

	/** Returns a path in the temporary folder. */
	path(name: string): string {
		return path.join(this.#folder, name);
	}

	/** Returns the size of the database's tables and indexes. */
	databaseBytes(): number {
		return sizeOf(this.server.dataDir, /^pg[^/]*\/base\//);
	}

	/** Sends a request. @throws Error if it is rejected */
	async request(route: string, query: Query = {}, init: RequestInit = {}): Promise<Response> {
		const parameters = Object.entries(query).map(
			([name, value]) => [name, String(value)] as [string, string],
		);
		const response = await fetch(`${this.url}${route}?${new URLSearchParams(parameters)}`, init);
		if (!response.ok)
			throw new Error(`${route}: ${response.status} ${(await response.text()).slice(0, 300)}`);
		return response;
	}

	/** Sends a request, and returns the JSON of its response. */
	async json<Body>(route: string, query?: Query, init?: RequestInit): Promise<Body> {
		return (await (await this.request(route, query, init)).json()) as Body;
	}

	/** Returns the file of a dataset, which the first call generates. */
	file(dataset: Dataset): DataFile {
		const { length, name } = dataset;
		if (!this.#files.has(dataset))
			this.#files.set(dataset, dataset.write(this.path(name), this.scaled(length), this.rng(name)));
		return this.#files.get(dataset)!;
	}

	/** Imports a dataset into a new sensor. @throws Error unless all its samples are stored */
	async import(dataset: Dataset): Promise<void> {
		const { path: file, samples } = this.file(dataset);
		const sensor = `${path.parse(file).name}-${this.serial()}`;
		const body = new FormData();
		body.append("file", await openAsBlob(file), dataset.name);
		type Reply = { import: ImportState };
		const query = { sensor, zone: "UTC", wait: 0 };
		let { import: latest } = await this.json<Reply>("/api/imports", query, { method: "POST", body });
		while (latest.state === "waiting" || latest.state === "running") {
			await sleep(POLL_MS);
			latest = (await this.json<Reply>(`/api/imports/${latest.id}`)).import;
		}
		if (latest.state !== "done" || latest.samples !== samples)
			throw new Error(
				`the import is ${latest.state} with ${latest.samples} of ${samples} samples: ${JSON.stringify(latest.problems)}`,
			);
		this.#sensors.set(dataset, sensor);
	}

	/** Returns the latest import of a dataset, and imports it if there is none. */
	async stored(dataset: Dataset): Promise<Stored> {
		if (!this.#sensors.has(dataset)) await this.import(dataset);
		const sensor = this.#sensors.get(dataset)!;
		const head = await this.request("/api/export", { sensors: sensor, format: "ndjson", to: 0 });
		const { signals } = (await head.json()) as { signals: { attribute_id: string }[] };
		return { ...this.file(dataset), sensor, attributes: signals.map((signal) => signal.attribute_id) };
	}
}
