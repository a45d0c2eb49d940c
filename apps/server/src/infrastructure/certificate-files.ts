import { createPrivateKey, X509Certificate } from "node:crypto";
import { createSecureContext, type Server } from "node:tls";
import type { Scope } from "@sensocto/supervision";
import type { Logger } from "pino";
import { DiskProcess } from "./disk-process.ts";

/** Interval between checks for a renewed certificate, in ms. */
const RENEWAL_CHECK_MS = 5_000;
/** Timeout for reading a file, in ms. */
const READ_TIMEOUT_MS = 10_000;

const disk = new DiskProcess(READ_TIMEOUT_MS);

/** Paths of the operator's PEM files. They may be the same file. */
export interface CertificateFiles {
	readonly certificate: string;
	readonly key: string;
}

/** A certificate chain and its private key, as PEM. */
export interface KeyPair {
	readonly cert: string;
	readonly key: string;
}

/** Reads one of the operator's PEM files, which may be on a network disk. */
export function readPemFile(file: string): Promise<string> {
	return disk.call("readFile", file, "utf8");
}

/** Reads a certificate and its key. @throws Error that names the file which cannot be used */
export async function readCertificate(files: CertificateFiles): Promise<KeyPair> {
	const cert = await readPem(files.certificate, "certificate", (text) => {
		createSecureContext({ cert: text });
		return new X509Certificate(text);
	});
	const key = await readPem(files.key, "private key", createPrivateKey);
	if (!cert.parsed.checkPrivateKey(key.parsed))
		throw new Error(`The key in ${files.key} does not belong to the certificate in ${files.certificate}`);
	return { cert: cert.text, key: key.text };
}

/**
 * Serves the files' certificate to new connections whenever it changes. Open connections are not affected.
 *
 * It compares contents, because renewal tools replace files, links or whole folders. While the files are unusable, as
 * between writing the key and the certificate, the server continues with the previous pair.
 *
 * @param initial the pair with which the server was created
 */
export function followCertificate(
	scope: Scope,
	server: Pick<Server, "setSecureContext">,
	files: CertificateFiles,
	initial: KeyPair,
	log: Pick<Logger, "info" | "warn">,
): void {
	let served = initial;
	let reported: string | undefined;
	scope.every(RENEWAL_CHECK_MS, async () => {
		try {
			const pair = await readCertificate(files);
			reported = undefined;
			if (pair.cert === served.cert) return;
			server.setSecureContext(pair);
			served = pair;
			const { validToDate } = new X509Certificate(pair.cert);
			log.info({ file: files.certificate, expires: validToDate }, "serving the renewed certificate");
		} catch (error) {
			const { message } = error as Error;
			if (message !== reported) log.warn({ err: error }, "still serving the previous certificate");
			reported = message;
		}
	});
}

async function readPem<T>(
	file: string,
	kind: string,
	parse: (text: string) => T,
): Promise<{ text: string; parsed: T }> {
	try {
		const text = await readPemFile(file);
		return { text, parsed: parse(text) };
	} catch (cause) {
		throw new Error(`Cannot read a ${kind} in PEM format from ${file}`, { cause });
	}
}
