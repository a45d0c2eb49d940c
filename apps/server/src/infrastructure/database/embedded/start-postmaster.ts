import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import type { Clock } from "@sensocto/supervision";
import type { FileLock } from "../../file-lock.ts";
import { pollUntil } from "../poll-until.ts";
import { asciiPath } from "./ascii-path.ts";
import type { EmbeddedBinaries } from "./embedded-binaries.ts";
import { postgresEnvironment, whenEnded } from "./postgres-process.ts";
import { readPostmaster } from "./postmaster-pid.ts";
import type { RunAs } from "./run-as.ts";

/** Startup timeout in ms. It is long because a large cluster has to replay its write-ahead log after a crash. */
export const READY_TIMEOUT_MS = 120_000;

/** PostgreSQL settings for durable commits, local connections only, and low resource use when idle. */
const SETTINGS = {
	listen_addresses: "127.0.0.1",
	unix_socket_directories: "",
	fsync: "on",
	synchronous_commit: "on",
	full_page_writes: "on",
	shared_buffers: "128MB",
	max_wal_size: "2GB",
	max_connections: "60",
	// A restore creates the partitions of all days in one transaction.
	max_locks_per_transaction: "512",
	timezone: "UTC",
	log_timezone: "UTC",
	jit: "off",
	// Otherwise each connection loads the library from the disk, where a system upgrade may have replaced it.
	shared_preload_libraries: "plpgsql",
};

/** Options of {@link startPostmaster}. */
export interface PostmasterStart {
	readonly binaries: EmbeddedBinaries;
	readonly cluster: string;
	/** File to which the server's output is appended. */
	readonly log: string;
	readonly port: number;
	/** Inherited by all PostgreSQL processes. */
	readonly lock: FileLock;
	readonly account: RunAs | undefined;
	readonly clock: Clock;
	readonly platform?: NodeJS.Platform;
}

/**
 * Starts a cluster's main process, which outlives this process, and waits until it accepts connections.
 *
 * PostgreSQL refuses to run with administrator rights. On Windows, `pg_ctl` drops those rights; on other systems,
 * PostgreSQL runs under a separate account.
 * @returns a description of the failure, or `undefined` once the server is ready
 */
export async function startPostmaster(start: PostmasterStart): Promise<string | undefined> {
	const { clock, cluster, platform = process.platform } = start;
	const child = platform === "win32" ? spawnByControl(start) : spawnDirectly(start);
	child.unref();
	let ended: { reason: string | undefined } | undefined;
	whenEnded(child, (reason) => {
		ended = { reason };
	});
	const isReady = () => {
		const postmaster = readPostmaster(cluster);
		// Ignore the stale pid file of a killed server, into which `disownPostmaster` has written this process's id.
		return postmaster?.status === "ready" && postmaster.pid !== process.pid;
	};
	const hasFailed = () => ended !== undefined && (ended.reason !== undefined || platform !== "win32");
	if (!(await pollUntil(clock, () => hasFailed() || isReady(), READY_TIMEOUT_MS)))
		return `not ready after ${READY_TIMEOUT_MS} ms`;
	return hasFailed() ? (ended?.reason ?? "exited immediately") : undefined;
}

function spawnDirectly({ account, binaries, cluster, lock, log, port }: PostmasterStart): ChildProcess {
	const output = openSync(log, "a", 0o640);
	try {
		return spawn(binaries.postgres, ["-D", cluster, ...options(port)], {
			...account,
			cwd: "/",
			env: postgresEnvironment(),
			detached: true,
			stdio: ["ignore", output, output, lock.fd],
		});
	} finally {
		closeSync(output);
	}
}

function spawnByControl({ account, binaries, cluster, lock, log, port }: PostmasterStart): ChildProcess {
	const server = ["-D", asciiPath(cluster), "-l", asciiPath(log), "-o", options(port).join(" ")];
	return spawn(binaries.pgCtl, ["start", "-w", "-t", String(READY_TIMEOUT_MS / 1_000), ...server], {
		...account,
		env: postgresEnvironment(),
		detached: true,
		windowsHide: true,
		stdio: ["ignore", "ignore", "ignore", lock.fd],
	});
}

function options(port: number): string[] {
	return [
		"-p",
		String(port),
		...Object.entries(SETTINGS).flatMap(([name, value]) => ["-c", `${name}=${value}`]),
	];
}
