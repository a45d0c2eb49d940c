import { statSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { HOUR_MS } from "@sensocto/protocol";
import type { Check } from "@sensocto/protocol/schemas";
import { readExposureRecord } from "../accounts/exposure/exposure-record.ts";
import { type Config, ConfigError, readConfig } from "../config.ts";
import { runtimesInUse } from "../infrastructure/bundled-runtimes.ts";
import { missingDataDisk } from "../infrastructure/data-disk.ts";
import { createPool } from "../infrastructure/database/create-pool.ts";
import { CLUSTER } from "../infrastructure/database/embedded/cluster-location.ts";
import { externalConnection } from "../infrastructure/database/external-connection.ts";
import { reportText } from "../infrastructure/upgrades/report-text.ts";
import { publishedReport } from "../infrastructure/upgrades/upgrade-report.ts";
import { inspectBackups } from "../storage/backup/backup-watch.ts";
import { fetchCertificate } from "../web/admin/checks/certificate-check.ts";
import type { Observations } from "../web/admin/checks/finding.ts";
import { runChecks } from "../web/admin/checks/run-checks.ts";
import { publishedChecks } from "../web/admin/checks/server-checks.ts";
import { Machine } from "./install/machine.ts";
import { isOwnRelayDown } from "./install/probe-relay.ts";

const TIMEOUT_MS = 5_000;

/** `sensocto doctor`. Changes nothing. Returns the exit code: 1 for an error, 2 for warnings only. */
export async function doctorCommand(args: readonly string[]): Promise<number> {
	const { values } = parseArgs({ args: [...args], options: { json: { type: "boolean" } } });
	let config: Config;
	try {
		config = readConfig(process.env);
	} catch (error) {
		if (!(error instanceof ConfigError)) throw error;
		console.error(error.message);
		return 78;
	}
	const [own, published, changes] = await Promise.all([
		observe(config).then(runChecks),
		publishedChecks(config.dataDir),
		publishedReport(config.dataDir),
	]);
	const checks = own.map((check) => merge(check, published));
	console.log(
		values.json ? JSON.stringify({ checks, upgrade_report: changes }) : checks.map(linesOf).join("\n"),
	);
	if (!values.json) process.stdout.write(reportText(changes, Number.POSITIVE_INFINITY));
	if (checks.some(({ status }) => status === "error")) return 1;
	return checks.some(({ status }) => status === "warning") ? 2 : 0;
}

/** Prefers the running server's result, which knows more, unless this command has found a worse problem. */
function merge(own: Check, published: readonly Check[] = []): Check {
	const server = published.find(({ id }) => id === own.id);
	if (server === undefined) return own;
	// The server does not know the certificate of its proxy until an admin has visited it.
	if (own.id === "certificate" && server.status === "notice") return own;
	const severity = ({ status }: Check): number => ["warning", "error"].indexOf(status);
	return severity(own) > severity(server) ? own : server;
}

function linesOf({ advice, id, message, status }: Check): string {
	const start = `${status.padEnd(9)}${id.padEnd(13)}`;
	return advice === null ? start + message : `${start}${message}\n${" ".repeat(start.length)}${advice}`;
}

async function observe(config: Config): Promise<Observations> {
	const { dataDir, databaseUrl, publicOrigin, settings } = config;
	const now = Date.now();
	const [missingDisk, isRelayDown, backups, database, mailFailure, publicCertificate] = await Promise.all([
		missingDataDisk(config),
		isOwnRelayDown(new Machine(), config),
		inspectBackups(config, Date.now).then((state) => ({ ...state, folder_error: state.problem })),
		databaseUrl === undefined ? observeEmbedded(dataDir, now) : observeExternal(databaseUrl),
		settings.SMTP_URL === undefined ? undefined : signInToMailServer(settings.SMTP_URL),
		publicOrigin?.startsWith("https:") ? fetchCertificate(publicOrigin) : undefined,
	]);
	const runtimes = () => runtimesInUse(config);
	return {
		config,
		now,
		missingDisk,
		isRelayDown,
		backups,
		exposure: readExposureRecord(config),
		runtimes,
		mailFailure,
		publicCertificate,
		...database,
	};
}

/** Reads the time of the last run from a file, so that a stopped database is not started. */
function observeEmbedded(dataDir: string, now: number): Partial<Observations> {
	try {
		const { mtimeMs } = statSync(path.join(dataDir, CLUSTER, "global", "pg_control"));
		return mtimeMs > now + HOUR_MS ? { lastRunAt: mtimeMs } : {};
	} catch (error) {
		const { code, message } = error as NodeJS.ErrnoException;
		return code === "ENOENT" ? {} : { databaseFailure: message };
	}
}

async function observeExternal(url: string): Promise<Partial<Observations>> {
	try {
		const pool = createPool({ ...(await externalConnection(url)), query_timeout: TIMEOUT_MS }, 1, () => {});
		const { rows } = await pool
			.query<{ at: Date }>("select clock_timestamp() as at")
			.finally(() => pool.end());
		return { clockSkewMs: Date.now() - rows[0]!.at.getTime() };
	} catch (error) {
		const { code, message } = error as NodeJS.ErrnoException;
		return { databaseFailure: message || code };
	}
}

/** Connects and authenticates, but sends nothing. Returns the reason if that fails. */
async function signInToMailServer(url: string): Promise<string | undefined> {
	const { createTransport } = await import("nodemailer");
	const withTimeouts = new URL(url);
	for (const name of ["connectionTimeout", "greetingTimeout", "socketTimeout"])
		withTimeouts.searchParams.set(name, String(TIMEOUT_MS));
	return createTransport(withTimeouts.href)
		.verify()
		.then(
			() => undefined,
			(error: Error) => error.message,
		);
}
