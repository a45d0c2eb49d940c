import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { isIP } from "node:net";
import { connect } from "node:tls";
import { DAY_MS, phrase } from "@sensocto/protocol";
import { readPemFile } from "../../../infrastructure/certificate-files.ts";
import { isLoopback } from "../../../infrastructure/network-addresses.ts";
import {
	error,
	type Finding,
	notice,
	type Observations,
	ok,
	type ServedCertificate,
	timeText,
	warning,
} from "./finding.ts";

const WARN_MS = 14 * DAY_MS;
const CONNECT_MS = 5_000;

/** Checks the certificate files and the certificate at `PUBLIC_URL`, and that remote users have HTTPS at all. */
export async function checkCertificate({ config, now, publicCertificate }: Observations): Promise<Finding> {
	const { host, publicOrigin, settings } = config;
	const files = [
		settings.SHARE_ENABLED ? settings.SHARE_CERTIFICATE : undefined,
		settings.MQTT_TLS_PORT === undefined ? undefined : settings.MQTT_TLS_CERTIFICATE,
	];
	const findings: Finding[] = [];
	for (const file of files)
		if (file !== undefined) findings.push(judge(file, await readCertificate(file), now));
	if (publicOrigin !== undefined && publicCertificate !== undefined)
		findings.push(judge(publicOrigin, publicCertificate, now));
	const advice = phrase`Put the server behind a reverse proxy with HTTPS, and set PUBLIC_URL to its address.`;
	if (publicOrigin?.startsWith("http:") && !isLoopback(new URL(publicOrigin).hostname))
		findings.push(
			warning(phrase`${publicOrigin} is not encrypted, and phones cannot act as sensors there.`, advice),
		);
	const worst =
		findings.find(({ status }) => status === "error") ?? findings.find(({ status }) => status !== "ok");
	if (findings.length > 0) return worst ?? findings[0]!;
	if (publicOrigin?.startsWith("https:"))
		return notice(
			phrase`The certificate of ${publicOrigin} has not been checked.`,
			phrase`Open the dashboard at that address, or run sensocto doctor.`,
		);
	if (settings.SHARE_ENABLED) return ok(phrase`The server renews its own certificate for the local network.`);
	if (isLoopback(host)) return ok(phrase`The server listens only on this machine, and needs no certificate.`);
	return notice(phrase`Other machines can connect without encryption.`, advice);
}

/** Connects to an HTTPS origin as a browser would, and returns its certificate. */
export async function fetchCertificate(origin: string): Promise<ServedCertificate> {
	const { hostname, port } = new URL(origin);
	const host = hostname.replace(/^\[|\]$/g, "");
	const socket = connect({ host, port: Number(port || 443), ...(isIP(host) === 0 && { servername: host }) });
	try {
		await once(socket, "secureConnect", { signal: AbortSignal.timeout(CONNECT_MS) });
		return validityOf(socket.getPeerX509Certificate()!);
	} catch (cause) {
		const { code, message, name } = cause as NodeJS.ErrnoException;
		return { failure: name === "AbortError" ? "ETIMEDOUT" : message || String(code) };
	} finally {
		socket.destroy();
	}
}

async function readCertificate(file: string): Promise<ServedCertificate> {
	try {
		return validityOf(new X509Certificate(await readPemFile(file)));
	} catch (cause) {
		return { failure: (cause as Error).message };
	}
}

function validityOf({ validFromDate, validToDate }: X509Certificate): ServedCertificate {
	return { validFrom: validFromDate.getTime(), validTo: validToDate.getTime() };
}

function judge(source: string, certificate: ServedCertificate, now: number): Finding {
	if ("failure" in certificate)
		return warning(
			phrase`The certificate of ${source} could not be verified: ${certificate.failure}`,
			phrase`Check that it exists, is reachable from the server, has not expired and matches the host name.`,
		);
	const { validFrom, validTo } = certificate;
	const end = timeText(validTo);
	const advice = phrase`Renew it. If the renewal is automatic, check the log of that program.`;
	if (validTo < now) return error(phrase`The certificate of ${source} expired at ${end}.`, advice);
	if (validFrom > now)
		return error(phrase`The certificate of ${source} is not valid yet.`, phrase`Check the server's clock.`);
	// Short-lived certificates are renewed when about a third of their lifetime is left.
	if (validTo - now < Math.min(WARN_MS, (validTo - validFrom) / 4))
		return warning(phrase`The certificate of ${source} expires at ${end}.`, advice);
	return ok(phrase`The certificate of ${source} expires at ${end}.`);
}
