import { execFile } from "node:child_process";
import { existsSync, readFileSync, realpathSync, renameSync, statSync } from "node:fs";
import path from "node:path";
import type { Clock } from "@sensocto/supervision";
import { type FileLock, lockFile } from "../../file-lock.ts";
import { pause, pollUntil } from "../poll-until.ts";
import { CLUSTER_ROLE, freePort, readAccess, writeAccess } from "./cluster-access.ts";
import { CLUSTER, type ClusterLocation, clusterLocation, UnusableClusterError } from "./cluster-location.ts";
import { type ChosenBinaries, type EmbeddedBinaries, embeddedBinaries } from "./embedded-binaries.ts";
import { initCluster, isInitialised } from "./init-cluster.ts";
import { requireRunnable } from "./installed-programs.ts";
import { withLaunchLock } from "./launch-lock.ts";
import { disownPostmaster, isAlive, isPostmasterOf, readPostmaster } from "./postmaster-pid.ts";
import { isResponding } from "./postmaster-probe.ts";
import { recordEmptyFiles, repairCluster } from "./repair-cluster.ts";
import { accountOf, type RunAs } from "./run-as.ts";
import { type BinariesState, runningBinaries } from "./running-binaries.ts";
import { removeOtherRuntimes } from "./runtime-copy.ts";
import { READY_TIMEOUT_MS, startPostmaster } from "./start-postmaster.ts";

const STOP_TIMEOUT_MS = 10_000;
/**
 * Time to wait for the child processes of a killed PostgreSQL main process, in ms. They hold its shared memory until
 * they notice that it has died.
 */
const ORPHAN_TIMEOUT_MS = 10_000;
const ORPHAN_RETRY_MS = 100;
const PORT_ATTEMPTS = 5;
/** Time to wait for another server to release the directory. A server that is being replaced stops well within it. */
const TAKEN_TIMEOUT_MS = 60_000;
const TAKEN_RETRY_MS = 50;
/** A wait for the directory is logged only if it lasts longer than this, in ms. */
const TAKEN_NOTICE_MS = 1_000;
const LOG_LIMIT_BYTES = 16 * 1024 * 1024;

/** A connection to the embedded server. */
export interface EmbeddedConnection {
	host: "127.0.0.1";
	port: number;
	user: string;
	password: string;
	database: "postgres";
}

/** Result of {@link EmbeddedPostgres.start}. */
export interface Launch {
	connection: EmbeddedConnection;
	/** True if this call attached to a server that an earlier process left running. */
	attached: boolean;
	/** True when the cluster was created by this call. */
	created: boolean;
	/** Folder of the binaries with which this call started the server. */
	programs?: string;
	location: ClusterLocation;
}

/** Options of {@link EmbeddedPostgres}. */
export interface EmbeddedOptions extends ChosenBinaries {
	/** Parent directory for clusters whose data directory PostgreSQL's account cannot access. */
	shared?: string;
	/** This server's address, reported to another server that tries to use the directory. */
	address?: string;
}

/**
 * Runs the embedded PostgreSQL as a detached process.
 *
 * 1. The database outlives a crash of this process; the next start attaches to it.
 * 2. A partially initialised cluster is never used.
 * 3. A process id in `postmaster.pid` is trusted only if that process is a postgres running on this directory.
 * 4. The database listens on 127.0.0.1 and requires a password that only this account can read.
 * 5. Commits are durable (`fsync`, `synchronous_commit`).
 * 6. Its processes hold the directory lock. While any of them runs, in any container, no second server starts on the
 *    same files.
 * 7. It does not run from files that npm can replace.
 */
export class EmbeddedPostgres {
	readonly #dataDir: string;
	readonly #clock: Clock;
	readonly #options: EmbeddedOptions;
	#account: RunAs | undefined;
	#location: ClusterLocation | undefined;

	constructor(dataDir: string, clock: Clock, options: EmbeddedOptions = {}) {
		this.#dataDir = path.resolve(dataDir);
		this.#clock = clock;
		this.#options = options;
	}

	/**
	 * Resolves when the server accepts connections, whether it was running, stopped, killed or not yet created.
	 *
	 * If another server uses the directory, for example in another container, waits for it to stop.
	 * @throws Error with that server's address if it keeps running, or with the end of the log if PostgreSQL does not
	 * start
	 */
	async start(): Promise<Launch> {
		const location = this.locate();
		return withLaunchLock(location.cluster, this.#clock, READY_TIMEOUT_MS, () => this.#joinOrStart(location));
	}

	/**
	 * Restarts a running server if its binaries are in one of these states. Its clients reconnect to the same port.
	 *
	 * @returns the folder of the new binaries, or undefined if there was no restart
	 * @throws Error if the new binaries do not run. The server then keeps running.
	 */
	async restartIf(states: readonly BinariesState[]): Promise<string | undefined> {
		const location = this.locate();
		return withLaunchLock(location.cluster, this.#clock, READY_TIMEOUT_MS, async () => {
			if ((await runningPort(location.cluster)) === undefined) return undefined;
			const { folder, postgres } = this.#binaries(location);
			const state = runningBinaries(location.cluster, postgres);
			if (state !== "current") requireRunnable(folder, this.#account);
			if (!states.includes(state)) return undefined;
			await this.stop();
			return (await this.#joinOrStart(location)).programs;
		});
	}

	/** Finds or creates the place for the cluster. @throws UnusableClusterError */
	locate(): ClusterLocation {
		this.#account ??= accountOf(path.join(this.#dataDir, CLUSTER));
		this.#location ??= clusterLocation(this.#dataDir, this.#account, this.#options.shared);
		return this.#location;
	}

	/** The cluster directory; undefined before `start`. */
	get directory(): string | undefined {
		return this.#location?.cluster;
	}

	/** The id of the running server's main process, or `undefined` when it is not running. */
	pid(): number | undefined {
		if (!this.#location || !isInitialised(this.#location.cluster)) return undefined;
		const cluster = realpathSync(this.#location.cluster);
		const postmaster = readPostmaster(cluster);
		return postmaster && isPostmasterOf(postmaster.pid, cluster) ? postmaster.pid : undefined;
	}

	/** Shuts the server down cleanly: clients are disconnected, everything is written. */
	async stop(): Promise<void> {
		const pid = this.pid();
		if (pid === undefined || !this.#location) return;
		const location = this.#location;
		this.#signal(location, pid, "INT");
		if (await pollUntil(this.#clock, () => !isAlive(pid), STOP_TIMEOUT_MS))
			return recordEmptyFiles(location.cluster);
		this.#signal(location, pid, "QUIT");
		await pollUntil(this.#clock, () => !isAlive(pid), STOP_TIMEOUT_MS);
	}

	/**
	 * On Windows, `process.kill` terminates whichever process has the ID. `pg_ctl kill` uses PostgreSQL's signal
	 * emulation, which other programs do not receive. The caller detects a failure by polling.
	 */
	#signal(location: ClusterLocation, pid: number, signal: "INT" | "QUIT"): void {
		if (process.platform !== "win32") process.kill(pid, `SIG${signal}`);
		else
			execFile(
				this.#binaries(location).pgCtl,
				["kill", signal, String(pid)],
				{ windowsHide: true },
				() => {},
			);
	}

	async #joinOrStart(location: ClusterLocation): Promise<Launch> {
		const found = await this.#joinOrLock(location.cluster);
		if (typeof found === "number") return this.#running(location, found, { attached: true, created: false });
		try {
			return await this.#startStopped(location, found);
		} finally {
			found.release();
		}
	}

	/** Returns the port of a server running on this machine, or the directory lock if no server uses the directory. */
	async #joinOrLock(cluster: string): Promise<number | FileLock> {
		const { logger } = this.#options;
		const began = this.#clock.monotonic();
		for (let isNoticed = false; ;) {
			const port = await runningPort(cluster);
			if (port !== undefined) return port;
			// Do not start a second server if a local one is recovering or listens in another network namespace. On Windows a
			// process's command line is not available, so only the lock decides.
			const isHere = process.platform !== "win32" && this.pid() !== undefined;
			const lock = isHere ? undefined : await lockFile(`${cluster}.lock`, this.#onUnlockable);
			if (lock) return lock;
			const waited = this.#clock.monotonic() - began;
			if (waited > (isHere ? READY_TIMEOUT_MS : TAKEN_TIMEOUT_MS))
				throw new Error(
					`${this.#inUse(cluster)}. Stop that one first, or choose another directory: DATA_DIR=…`,
				);
			if (waited > TAKEN_NOTICE_MS && !isNoticed) {
				isNoticed = true;
				logger?.warn({ directory: this.#dataDir }, `${this.#inUse(cluster)}; waiting for it`);
			}
			await pause(this.#clock, TAKEN_RETRY_MS);
		}
	}

	readonly #onUnlockable = (reason: string) =>
		this.#options.logger?.warn(
			{ reason },
			"the data directory cannot be locked: a second server on it, in another container, would destroy the database",
		);

	#inUse(cluster: string): string {
		const server = isInitialised(cluster) ? readAccess(cluster).server : undefined;
		const user = server === undefined ? "another server" : `the server at ${server}`;
		return `The data directory ${this.#dataDir} is in use by ${user}`;
	}

	/** Creates the cluster if necessary and starts its server, which inherits the lock. */
	async #startStopped(location: ClusterLocation, lock: FileLock): Promise<Launch> {
		const created = !isInitialised(location.cluster);
		if (created && existsSync(path.join(location.cluster, "base")))
			throw new UnusableClusterError(
				`The database in ${location.cluster} is incomplete: PG_VERSION is missing. Let the copy or synchronisation finish, or restore a backup with --replace.`,
			);
		const binaries = this.#binaries(location);
		removeOtherRuntimes(location.root, binaries.folder);
		if (created) await initCluster(binaries.initdb, location.cluster, this.#account);
		const cluster = realpathSync(location.cluster);
		if (!created) repairCluster(cluster, this.#account);
		disownPostmaster(cluster);
		const port = await this.#launch(binaries, cluster, location.log, lock);
		const programs = path.dirname(binaries.postgres);
		return this.#running(location, port, { attached: false, created, programs });
	}

	/** Finds the binaries at each start, because a system installation may have been added or removed in the meantime. */
	#binaries({ root }: ClusterLocation): EmbeddedBinaries {
		return embeddedBinaries(root, this.#account, this.#options);
	}

	/** Records the port and this server's address in the access file. */
	async #running(
		location: ClusterLocation,
		port: number,
		how: Pick<Launch, "attached" | "created" | "programs">,
	): Promise<Launch> {
		const { password, ...stored } = readAccess(location.cluster);
		// CLI commands attach without an address of their own.
		const { address: server = stored.server } = this.#options;
		if (port !== stored.port || server !== stored.server)
			await writeAccess(location.cluster, { port, password, server });
		return { connection: connection(password, port), ...how, location };
	}

	async #launch(binaries: EmbeddedBinaries, cluster: string, log: string, lock: FileLock): Promise<number> {
		rotate(log);
		const deadline = this.#clock.monotonic() + ORPHAN_TIMEOUT_MS;
		let { port } = readAccess(cluster);
		for (let attempt = 1; ;) {
			port = await freePort(port);
			const from = statSync(log, { throwIfNoEntry: false })?.size ?? 0;
			const failure = await startPostmaster({
				binaries,
				cluster,
				log,
				port,
				lock,
				account: this.#account,
				clock: this.#clock,
			});
			if (failure === undefined) return port;
			const output = readFileSync(log).subarray(from).toString("utf8");
			const orphaned = /shared memory block|still in use/.test(output) && this.#clock.monotonic() < deadline;
			const portTaken = /could not bind|Address already in use/.test(output) && attempt < PORT_ATTEMPTS;
			if (!orphaned && !portTaken)
				throw new Error(
					`The embedded database did not start (${failure}), see ${log}:\n${output.slice(-2_000).trim()}`,
				);
			if (portTaken) attempt += 1;
			await pause(this.#clock, ORPHAN_RETRY_MS);
		}
	}
}

/** Returns the connection to an embedded server on this port. */
export function connection(password: string, port: number): EmbeddedConnection {
	return { host: "127.0.0.1", port, user: CLUSTER_ROLE, password, database: "postgres" };
}

/** Returns the port of a server that runs on this cluster and responds on the loopback interface. */
async function runningPort(cluster: string): Promise<number | undefined> {
	const found = readPostmaster(cluster);
	const isHere = found?.status === "ready" && isPostmasterOf(found.pid, realpathSync(cluster));
	return isHere && (await isResponding(found.port)) ? found.port : undefined;
}

/** One earlier log is kept, so the log cannot fill the disk over years of restarts. */
function rotate(log: string): void {
	const size = statSync(log, { throwIfNoEntry: false })?.size ?? 0;
	if (size > LOG_LIMIT_BYTES) renameSync(log, `${log}.1`);
}
