import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { hostname } from "node:os";
import path from "node:path";
import { DAY_MS } from "@sensocto/protocol";
import { persistentSecret } from "../../../infrastructure/persistent-secret.ts";
import { createAuthority, createServerCertificate } from "./authority.ts";
import { isAllowed } from "./local-only.ts";

/** The hosts that this machine's certificate covers. */
export interface OwnHosts {
	/** Names and addresses that phones use. A certificate that lacks one of them is reissued. */
	readonly needed: readonly string[];
	/** Additional hosts to include when a certificate is issued. */
	readonly others: readonly string[];
}

/** The server's certificate chain and key as PEM, and the root certificate that phones may install as DER. */
export interface StoredCertificate {
	readonly cert: string;
	readonly key: string;
	readonly root: Buffer;
}

/** Minimum remaining validity. The CA must outlast the certificates that it signs. */
const AUTHORITY_MIN_DAYS_LEFT = 850;
const SERVER_MIN_DAYS_LEFT = 30;

/** Maximum number of names and addresses in one certificate. A laptop joins many networks over time. */
const MAX_HOSTS = 30;

/**
 * Returns this machine's certificate. It is loaded from the data directory and reissued only if it is no longer usable.
 *
 * A new certificate silently disconnects every phone that only accepted the browser's warning about the previous one.
 * So call this only at startup and when the address that phones use has changed. Earlier addresses stay in the
 * certificate, so returning to a network does not require a new one.
 */
export function loadOrCreateCertificate(
	dataDir: string,
	{ needed, others }: OwnHosts,
	now: number,
): StoredCertificate {
	const lasts = ({ certificate }: ParsedCertificate, days: number): boolean =>
		certificate.validToDate.getTime() > now + days * DAY_MS;
	const authority = read(
		persistentSecret(
			path.join(dataDir, "share", "authority.pem"),
			() => createAuthority(`Sensocto on ${hostname()}`, now),
			(text) => {
				const parsed = read(text);
				return parsed !== undefined && lasts(parsed, AUTHORITY_MIN_DAYS_LEFT);
			},
		),
	)!;
	const wanted = needed.filter(isAllowed);
	let earlier: readonly string[] = [];
	const text = persistentSecret(
		path.join(dataDir, "share", "server.pem"),
		() => {
			const hosts = new Set([...wanted, ...others.filter(isAllowed), ...earlier]);
			return createServerCertificate(authority, [...hosts].slice(0, MAX_HOSTS), now);
		},
		(stored) => {
			const parsed = read(stored);
			if (!parsed?.issuer.raw.equals(authority.certificate.raw)) return false;
			earlier = hostsOf(parsed.certificate);
			// A start with a wrong clock may have issued a certificate for the future.
			if (parsed.certificate.validFromDate.getTime() > now) return false;
			return lasts(parsed, SERVER_MIN_DAYS_LEFT) && wanted.every((host) => earlier.includes(host));
		},
	);
	return { cert: text, key: text, root: authority.issuer.raw };
}

interface ParsedCertificate {
	readonly certificate: X509Certificate;
	/** The issuer's certificate. */
	readonly issuer: X509Certificate;
	readonly key: KeyObject;
}

/** Parses a certificate, its issuer's certificate and its key. Returns undefined if they are damaged or do not match. */
function read(text: string): ParsedCertificate | undefined {
	try {
		const [certificate, issuer] = (
			text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
		).map((pem) => new X509Certificate(pem));
		const key = createPrivateKey(text);
		if (certificate === undefined || issuer === undefined) return undefined;
		const isConsistent = certificate.checkPrivateKey(key) && certificate.verify(issuer.publicKey);
		return isConsistent ? { certificate, issuer, key } : undefined;
	} catch {
		// The file is replaced, whatever is wrong with it.
		return undefined;
	}
}

const hostsOf = ({ subjectAltName = "" }: X509Certificate): string[] =>
	subjectAltName.split(", ").map((entry) => entry.replace(/^(DNS|IP Address):/, ""));
