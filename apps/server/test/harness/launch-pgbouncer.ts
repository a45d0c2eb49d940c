import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { findProgram, freePort, launchProcess } from "@sensocto/testkit";
import { runAs } from "../../src/infrastructure/database/embedded/run-as.ts";

/** Path of PgBouncer, or undefined if it is not installed. */
export const PGBOUNCER: string | undefined = findProgram("pgbouncer");

/** A running PgBouncer. */
export interface PgBouncer {
	readonly port: number;
	stop(): Promise<void>;
}

/**
 * Starts PgBouncer in transaction mode on the loopback interface.
 * @param databasePort port of a PostgreSQL server on 127.0.0.1
 * @param passwords the password of each role that may connect
 * @param settings further lines of the `[pgbouncer]` section
 */
export async function launchPgBouncer(
	databasePort: number,
	passwords: Readonly<Record<string, string>>,
	settings: readonly string[] = [],
): Promise<PgBouncer> {
	if (PGBOUNCER === undefined) throw new Error("pgbouncer is not installed");
	const directory = mkdtempSync(path.join(tmpdir(), "pgbouncer-"));
	chmodSync(directory, 0o755); // PgBouncer refuses to run as root.
	const [users, config] = [path.join(directory, "users"), path.join(directory, "pgbouncer.ini")];
	const port = await freePort();
	const entries = Object.entries(passwords).map(([role, password]) => `"${role}" "${password}"\n`);
	writeFileSync(users, entries.join(""));
	const lines = [
		"[databases]",
		`* = host=127.0.0.1 port=${databasePort}`,
		"[pgbouncer]",
		"listen_addr = 127.0.0.1",
		`listen_port = ${port}`,
		"unix_socket_dir =",
		"auth_type = scram-sha-256",
		`auth_file = ${users}`,
		"pool_mode = transaction",
		"default_pool_size = 5",
		// Consecutive transactions of a client get different server connections, which exposes session state.
		"server_round_robin = 1",
		...settings,
	];
	writeFileSync(config, `${lines.join("\n")}\n`);
	const pooler = await launchProcess(PGBOUNCER, [config], { account: runAs() });
	await pooler.waitForOutput(/process up/);
	return {
		port,
		stop: async () => {
			// Newer versions wait for their clients on SIGTERM.
			pooler.kill();
			await pooler.exited;
			rmSync(directory, { recursive: true, force: true });
		},
	};
}
