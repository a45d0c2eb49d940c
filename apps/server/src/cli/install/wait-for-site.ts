import { get } from "node:https";
import type { TLSSocket } from "node:tls";
import { systemClock } from "@sensocto/supervision";
import { pause } from "../../infrastructure/database/poll-until.ts";
import type { Machine } from "./machine.ts";

/** The first start creates the database, and an upgrade migrates it. */
const START_TIMEOUT_MS = 300_000;
const CERTIFICATE_TIMEOUT_MS = 90_000;
const REQUEST_TIMEOUT_MS = 5_000;
const RETRY_MS = 1_000;

/** Waits until the service serves requests. @throws Error with the end of its log if it exits or takes too long */
export async function waitForServer(machine: Machine, url: string): Promise<void> {
	const deadline = systemClock.monotonic() + START_TIMEOUT_MS;
	while (machine.isActive("sensocto") && systemClock.monotonic() < deadline) {
		const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
		const response = await fetch(`${url}/health/serving`, { signal }).catch(() => undefined);
		if (response?.ok) return;
		await pause(systemClock, RETRY_MS);
	}
	const log = machine.attempt("journalctl", "--unit=sensocto", "--lines=10", "--output=cat") ?? "";
	throw new Error(`The server did not start. The end of \`journalctl -u sensocto\`:\n${log.trim()}`);
}

/** Waits until this machine's proxy forwards HTTPS requests, and returns what kind of certificate it has. */
export async function waitForHttps(hostname: string): Promise<"trusted" | "untrusted" | "unavailable"> {
	const deadline = systemClock.monotonic() + CERTIFICATE_TIMEOUT_MS;
	while (systemClock.monotonic() < deadline) {
		const isTrusted = await probe(hostname);
		if (isTrusted !== undefined) return isTrusted ? "trusted" : "untrusted";
		await pause(systemClock, RETRY_MS);
	}
	return "unavailable";
}

/** Connects over loopback, because a machine behind NAT often cannot reach its own public address. */
function probe(hostname: string): Promise<boolean | undefined> {
	return new Promise((resolve) => {
		const options = {
			agent: false,
			headers: { host: hostname },
			rejectUnauthorized: false,
			servername: hostname,
			signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
		};
		get("https://127.0.0.1/health/serving", options, (response) => {
			resolve(response.statusCode === 200 ? (response.socket as TLSSocket).authorized : undefined);
			response.destroy();
		}).on("error", () => resolve(undefined));
	});
}
