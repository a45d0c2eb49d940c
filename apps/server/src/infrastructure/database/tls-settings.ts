import { existsSync, readdirSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import type { ConnectionOptions, SecureVersion } from "node:tls";

/** TLS options of a connection; `false` disables TLS. */
export type Tls = ConnectionOptions | false;

/** Values of `sslmode`. The last one is specific to node-postgres. */
const MODES = ["disable", "allow", "prefer", "require", "verify-ca", "verify-full", "no-verify"] as const;
type Mode = (typeof MODES)[number];

const VERSIONS: readonly SecureVersion[] = ["TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"];

/** Returns a parameter of the URL, or else its environment variable, such as `PGSSLMODE` for `sslmode`. */
export function settingOf(
	parameters: ReadonlyMap<string, string>,
	env: Readonly<Record<string, string | undefined>>,
	name: string,
): string | undefined {
	return parameters.get(name) || env[`PG${name.replaceAll("_", "").toUpperCase()}`] || undefined;
}

/**
 * Returns the TLS settings that `sslmode` and related parameters allow, in order of preference, as libpq does:
 * https://www.postgresql.org/docs/current/libpq-ssl.html
 *
 * `prefer` (the default) and `require` encrypt without verifying the server, unless `sslrootcert` names a certificate
 * authority. Without one, `verify-ca` and `verify-full` trust the public authorities. Anyone can get a certificate from
 * those, so both modes then also verify the host name.
 * @param parameters the URL's parameters; missing ones come from the environment (`PGSSLMODE` and others) or from the
 * files in `~/.postgresql`
 * @throws Error for an unknown mode or version, an unreadable file, or a revocation list that would have no effect
 */
export function tlsChoices(
	parameters: ReadonlyMap<string, string>,
	env: Readonly<Record<string, string | undefined>>,
	home = homedir(),
): Tls[] {
	const setting = (name: string) => settingOf(parameters, env, name);
	const file = (name: string, defaultName: string) =>
		setting(name) ?? existing(path.join(home, ".postgresql", defaultName));
	const rootFile = file("sslrootcert", "root.crt");
	const mode = readMode(
		setting("sslmode") ?? (setting("requiressl") === "1" ? "require" : modeOfSsl(parameters.get("ssl"))),
		rootFile,
		setting("sslnegotiation"),
	);
	if (mode === "disable") return [false];
	const certificate = setting("sslcertmode") === "disable" ? undefined : file("sslcert", "postgresql.crt");
	const key = file("sslkey", "postgresql.key");
	const passphrase = setting("sslpassword");
	const [minVersion, maxVersion] = ["ssl_min_protocol_version", "ssl_max_protocol_version"].map((name) =>
		readVersion(name, setting(name)),
	);
	const tls: ConnectionOptions = {
		...identityCheck(mode, rootFile),
		...(certificate !== undefined && key !== undefined && { cert: read(certificate), key: read(key) }),
		...(passphrase !== undefined && { passphrase }),
		...(minVersion !== undefined && { minVersion }),
		...(maxVersion !== undefined && { maxVersion }),
	};
	const directory = setting("sslcrldir");
	if (tls.rejectUnauthorized !== false)
		checkRevocations(
			tls,
			directory === undefined ? file("sslcrl", "root.crl") : setting("sslcrl"),
			directory,
		);
	else if ((setting("sslcrl") ?? directory) !== undefined)
		throw new Error("sslcrl and sslcrldir need a verified certificate; set sslmode=verify-full");
	if (mode === "allow") return [false, tls];
	return mode === "prefer" ? [tls, false] : [tls];
}

function readMode(
	given: string | undefined,
	rootFile: string | undefined,
	negotiation: string | undefined,
): Mode {
	const mode =
		given ?? (rootFile === "system" ? "verify-full" : negotiation === "direct" ? "require" : "prefer");
	const known = MODES.find((each) => each === mode);
	if (known) return known;
	throw new Error(`sslmode=${mode}: expected ${MODES.slice(0, -1).join(", ")}`);
}

function readVersion(name: string, given: string | undefined): SecureVersion | undefined {
	const known = VERSIONS.find((each) => each.toLowerCase() === given?.toLowerCase());
	if (given === undefined || known) return known;
	throw new Error(`${name}=${given}: expected ${VERSIONS.join(", ")}`);
}

/** Adds the revocation lists. They are read for each connection, because they expire and are replaced while the server runs. */
function checkRevocations(
	tls: ConnectionOptions,
	file: string | undefined,
	directory: string | undefined,
): void {
	if (file === undefined && directory === undefined) return;
	const readLists = (): string[] => {
		// `openssl rehash` names the lists in a directory.
		const hashed = (directory ? readdirSync(directory) : []).filter((name) =>
			/^[\da-f]{8}\.r\d+$/.test(name),
		);
		const files = [...(file ? [file] : []), ...hashed.map((name) => path.join(directory!, name))];
		// Node reads only the first list of a text.
		const lists = files.flatMap(
			(each) => read(each).match(/-----BEGIN X509 CRL[\s\S]+?END X509 CRL-----/g) ?? [],
		);
		if (lists.length > 0) return lists;
		throw new Error(`${file ?? directory} contains no certificate revocation list in PEM format`);
	};
	let lists = readLists();
	const get = (): string[] => {
		try {
			lists = readLists();
		} catch {
			// The driver would not catch the error. The last lists apply until they expire.
		}
		return lists;
	};
	Object.defineProperty(tls, "crl", { get, enumerable: true });
}

/** Drivers for other languages use `ssl` instead of `sslmode`. */
function modeOfSsl(ssl: string | undefined): string | undefined {
	if (ssl === undefined) return undefined;
	if (ssl === "true" || ssl === "1") return "require";
	return ssl === "false" || ssl === "0" ? "disable" : ssl;
}

function identityCheck(mode: Mode, rootFile: string | undefined): ConnectionOptions {
	const isOptional = mode !== "verify-ca" && mode !== "verify-full";
	if (rootFile === "system") return {};
	if (mode === "no-verify" || rootFile === undefined || (isOptional && !existsSync(rootFile)))
		return isOptional ? { rejectUnauthorized: false } : {};
	const ca = read(rootFile);
	return mode === "verify-full" ? { ca } : { ca, checkServerIdentity: () => undefined };
}

function existing(file: string): string | undefined {
	return existsSync(file) ? file : undefined;
}

function read(file: string): string {
	try {
		return readFileSync(file, "utf8");
	} catch (cause) {
		throw new Error(`the database TLS file ${file} cannot be read`, { cause });
	}
}
