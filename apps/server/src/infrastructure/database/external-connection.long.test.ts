import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, chownSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { TLSSocket } from "node:tls";
import { findProgram, type LaunchedService, launchPostgres } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { createPool } from "./create-pool.ts";
import { embeddedBinaries } from "./embedded/embedded-binaries.ts";
import { runAs } from "./embedded/run-as.ts";
import { externalConnection } from "./external-connection.ts";

const openssl = findProgram("openssl");
/** The account that `launchPostgres` uses when the tests run as root. */
const NOBODY = 65_534;

const keyOf = (certificate: string): string => certificate.replace(/crt$/, "key");

/** Creates a certificate, which is self-signed unless it has an issuer. */
function makeCertificate(directory: string, name: string, issuer?: string): string {
	const [certificate, key] = [path.join(directory, `${name}.crt`), path.join(directory, `${name}.key`)];
	const subject = ["-subj", `/CN=${name}`, "-addext", `subjectAltName=DNS:${name}`, "-days", "2"];
	if (issuer !== undefined) subject.push("-CA", issuer, "-CAkey", keyOf(issuer));
	const made = spawnSync(
		openssl!,
		["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", key, "-out", certificate, ...subject],
		{ encoding: "utf8" },
	);
	if (made.status !== 0) throw new Error(made.stderr);
	chmodSync(key, 0o600);
	if (process.getuid?.() === 0) chownSync(key, NOBODY, NOBODY);
	return certificate;
}

/** Returns a revocation list of an authority, which is empty or lists one certificate. */
function revocationList(certificate: string, revoked?: string): string {
	const [config, index] = [`${certificate}.cnf`, `${certificate}.index`];
	writeFileSync(index, "");
	writeFileSync(
		config,
		`[ca]\ndefault_ca=own\n[own]\ndatabase=${index}\ndefault_md=sha256\ndefault_crl_days=1\n`,
	);
	const signer = ["-config", config, "-cert", certificate, "-keyfile", keyOf(certificate)];
	const run = (...args: string[]) =>
		execFileSync(openssl!, ["ca", ...signer, ...args], { stdio: "pipe" }).toString();
	if (revoked !== undefined) run("-revoke", revoked);
	return run("-gencrl");
}

describe.skipIf(openssl === undefined)("connections to an external database by URL", () => {
	const directory = mkdtempSync(path.join(tmpdir(), "sensocto-tls-"));
	let encrypted: LaunchedService;
	let plain: LaunchedService;
	let authority: string;
	let stranger: string;

	beforeAll(async () => {
		chmodSync(directory, 0o755);
		authority = makeCertificate(directory, "localhost");
		stranger = makeCertificate(directory, "stranger");
		const rules = path.join(directory, "hba.conf");
		writeFileSync(
			rules,
			"host all clear all password\nhost all hashed all md5\nhost all lab all scram-sha-256\nhostssl all tls_only all trust\nhostnossl all tls_only all reject\nhost all all all trust\n",
		);
		const binaries = path.dirname(embeddedBinaries(directory, runAs()).postgres);
		const tls = [
			"ssl=on",
			`ssl_cert_file=${authority}`,
			`ssl_key_file=${path.join(directory, "localhost.key")}`,
		];
		[encrypted, plain] = await Promise.all([
			launchPostgres({ binaries, settings: [...tls, `hba_file=${rules}`] }),
			launchPostgres({ binaries }),
		]);
		await query(encrypted.url, "create role tls_only login; create role lab login password 'p@ss'");
		await query(
			encrypted.url,
			"set password_encryption = md5; create role hashed login password 'p@ss'; create role clear login password 'p@ss'",
		);
	});
	afterAll(async () => {
		await Promise.all([encrypted?.stop(), plain?.stop()]);
		rmSync(directory, { recursive: true, force: true });
	});

	async function query(url: string, text: string): Promise<unknown[]> {
		const pool = createPool(await externalConnection(url), 1, () => {});
		try {
			return (await pool.query(text)).rows;
		} finally {
			await pool.end();
		}
	}

	/** Returns whether the connection for a URL is encrypted, or why connecting failed. */
	async function outcome(url: string): Promise<boolean | string> {
		try {
			const [row] = await query(url, "select ssl from pg_stat_ssl where pid = pg_backend_pid()");
			return (row as { ssl: boolean }).ssl;
		} catch (error) {
			return (error as Error).message;
		}
	}

	const named = (url: string) => url.replace("127.0.0.1", "localhost");

	it.each([
		["", true],
		["?sslmode=disable", false],
		["?sslmode=allow", false],
		["?sslmode=prefer", true],
		["?sslmode=require", true],
		["?sslmode=no-verify", true],
		["?ssl=true", true],
		["?sslmode=require&sslnegotiation=direct", true],
		["?sslmode=verify-ca&sslrootcert=AUTHORITY", true],
		["?sslmode=require&sslrootcert=AUTHORITY", true],
		["?sslmode=require&sslrootcert=/nowhere/root.crt", true],
		["?sslmode=require&sslrootcert=STRANGER", expect.stringContaining("certificate")],
		["?sslmode=verify-ca&sslrootcert=STRANGER", expect.stringContaining("certificate")],
		[
			"?sslmode=verify-full&sslrootcert=AUTHORITY",
			expect.stringContaining("IP: 127.0.0.1 is not in the cert"),
		],
		["?sslmode=verify-full", expect.stringContaining("certificate")],
		["?sslmode=verify-full&sslrootcert=/nowhere/root.crt", expect.stringContaining("/nowhere/root.crt")],
		["?sslmode=strict", expect.stringContaining("expected disable, allow")],
		["?sslmode=require&ssl_min_protocol_version=TLSv2", expect.stringContaining("expected TLSv1, ")],
		["?sslmode=require&sslcrl=AUTHORITY", expect.stringContaining("need a verified certificate")],
		["?sslrootcert=AUTHORITY&sslcrl=AUTHORITY", expect.stringContaining("no certificate revocation list")],
		["?sslrootcert=AUTHORITY&sslcrl=/nowhere/root.crl", expect.stringContaining("/nowhere/root.crl")],
		["?gssencmode=disable&sslcertmode=allow&sslsni=1&target_session_attrs=read-write", true],
		["?gssencmode=require", expect.stringContaining("gssencmode=require is not supported")],
		["?requirepeer=postgres", expect.stringContaining("requirepeer=postgres is not supported")],
		["?sslcertmode=require", expect.stringContaining("sslcertmode=require is not supported")],
		["?service=lab", expect.stringContaining("service is not supported")],
	])("with a TLS server, %s: %s", async (parameters, expected) => {
		const files = parameters.replaceAll("AUTHORITY", authority).replace("STRANGER", stranger);
		expect(await outcome(encrypted.url + files)).toEqual(expected);
	});

	it("verifies the host name for verify-full", async () => {
		const url = `${named(encrypted.url)}?sslmode=verify-full&sslrootcert=${authority}`;
		expect(await outcome(url)).toBe(true);
	});

	it.each(["sslcrl", "sslcrldir"])(
		"rejects a certificate once %s revokes it, without a restart",
		async (name) => {
			const lists = path.join(directory, name);
			mkdirSync(lists);
			const file = path.join(lists, "lists.pem");
			// OpenSSL does not check the revocation of a self-signed certificate.
			const issued = makeCertificate(lists, "localhost", stranger);
			const server = await launchPostgres({
				binaries: path.dirname(embeddedBinaries(directory, runAs()).postgres),
				settings: ["ssl=on", `ssl_cert_file=${issued}`, `ssl_key_file=${keyOf(issued)}`],
			});
			onTestFinished(() => server.stop());
			writeFileSync(file, revocationList(stranger));
			execFileSync(openssl!, ["rehash", lists]);
			const url = `${named(server.url)}?sslmode=verify-full&sslrootcert=${stranger}&${name}=${name === "sslcrl" ? file : lists}`;
			expect(await outcome(url)).toBe(true);
			const pool = createPool(await externalConnection(url), 1, () => {});
			onTestFinished(() => pool.end());
			writeFileSync(file, revocationList(authority) + revocationList(stranger, issued));
			await expect(pool.query("select")).rejects.toThrow("certificate revoked");
		},
	);

	it("keeps to the TLS versions of the URL and the environment, and to requiressl", async () => {
		const version = "select version from pg_stat_ssl where pid = pg_backend_pid()";
		const url = `${encrypted.url}?sslmode=require&ssl_max_protocol_version=tlsv1.2`;
		expect(await query(url, version)).toEqual([{ version: "TLSv1.2" }]);
		vi.stubEnv("PGSSLMINPROTOCOLVERSION", "TLSv1.3");
		onTestFinished(() => void vi.unstubAllEnvs());
		expect(await outcome(url)).toMatch(/protocol/);
		expect(await query(`${encrypted.url}?sslmode=require`, version)).toEqual([{ version: "TLSv1.3" }]);
		expect(await outcome(`${plain.url}?requiressl=1`)).toMatch(/does not support SSL/);
	});

	it("authenticates with channel binding", async () => {
		const url = `${encrypted.url.replace("postgres@", "lab:p%40ss@")}?sslmode=require&channel_binding=require`;
		expect(await outcome(url)).toBe(true);
		expect(await outcome(url.replace("p%40ss", "wrong"))).toMatch(/password authentication failed/);
	});

	const as = (user: string) => encrypted.url.replace("postgres@", `${user}:p%40ss@`);
	const psql = findProgram("psql");

	it.each([
		["lab", "channel_binding=require", true],
		["lab", "channel_binding=require&sslmode=allow", true],
		["lab", "channel_binding=prefer&sslmode=disable", false],
		["lab", "channel_binding=require&sslmode=disable", /needs TLS, which sslmode=disable/],
		["lab", "channel_binding=required", /expected disable, prefer or require/],
		["lab", "channel_binding=", /expected disable, prefer or require/],
		["clear", "channel_binding=prefer", true],
		["clear", "channel_binding=require", /channel binding is required.*cleartext password/],
		["hashed", "channel_binding=require", /channel binding is required.*MD5/],
		["postgres", "channel_binding=require", /channel binding is required.*skipped authentication/],
		["lab", "require_auth=scram-sha-256", true],
		["hashed", "require_auth=md5,none", true],
		["postgres", "require_auth=!password", true],
		["clear", "require_auth=!password,!md5", /cleartext password, which require_auth/],
		["postgres", "require_auth=scram-sha-256", /skipped authentication, which require_auth/],
		["lab", "require_auth=md5,!password", /expected a list/],
	])("for the role %s with %s: %s", async (user, parameters, expected) => {
		const url = `${as(user)}?${parameters}`;
		const isAccepted = typeof expected === "boolean";
		expect(await outcome(url)).toEqual(isAccepted ? expected : expect.stringMatching(expected));
		// psql gives up before it tries TLS for `allow`, and knows `require_auth` from version 16.
		if (psql === undefined || parameters.includes("allow")) return;
		const { status, stderr } = spawnSync(psql, ["-Xw", url, "-c", "select"], { encoding: "utf8" });
		if (!stderr.includes("invalid URI query parameter")) expect(status === 0, stderr).toBe(isAccepted);
	});

	it("reads PGCHANNELBINDING, unless the URL overrides it", async () => {
		vi.stubEnv("PGCHANNELBINDING", "require");
		onTestFinished(() => void vi.unstubAllEnvs());
		expect(await outcome(as("clear"))).toMatch(/channel binding is required/);
		expect(await outcome(plain.url)).toMatch(/does not support SSL/);
		expect(await outcome(`postgres:///db?host=${directory}`)).toMatch(/needs TLS, which a Unix socket/);
		expect(await outcome(`${as("clear")}?channel_binding=disable`)).toBe(true);
	});

	const message = (type: string, body: Buffer) => {
		const head = Buffer.from(`${type}0000`);
		head.writeInt32BE(body.length + 4, 1);
		return Buffer.concat([head, body]);
	};
	const request = (code: number, data = "") =>
		message("R", Buffer.from([0, 0, 0, code, ...Buffer.from(data)]));
	const ready = message("Z", Buffer.from("I"));
	const accept = Buffer.concat([request(0), ready]);
	const bound = request(10, "SCRAM-SHA-256-PLUS\0\0");
	const challenge = (first: string) => request(11, `r=${/r=(.*)$/.exec(first)![1]}x,s=c2FsdA==,i=4096`);

	it.each<[string, (Buffer | typeof challenge)[], RegExp]>([
		["requests a cleartext password", [request(3)], /cleartext/],
		["requests an MD5 hash", [request(5, "salt")], /MD5/],
		["offers SCRAM without binding", [request(10, "SCRAM-SHA-256\0\0")], /requested SCRAM-SHA-256 instead/],
		["accepts any client", [Buffer.concat([accept, request(3)])], /skipped authentication/],
		["is ready without authentication", [ready], /skipped authentication/],
		["switches from SCRAM to cleartext", [bound, request(3)], /cleartext/],
		["omits its signature", [bound, challenge, accept], /did not complete SCRAM/],
		[
			"sends a wrong signature",
			[bound, challenge, Buffer.concat([request(12, "v=AAAA"), accept])],
			/signature/,
		],
	])("with channel_binding=require, sends nothing more to a server that %s", async (_, replies, expected) => {
		const [cert, key] = [readFileSync(stranger), readFileSync(stranger.replace(/crt$/, "key"))];
		const received: string[] = [];
		const server = createServer((socket) =>
			socket.once("data", () => {
				socket.write("S");
				const secure = new TLSSocket(socket, { isServer: true, cert, key }).on("error", () => {});
				secure.on("data", (data) => {
					const reply = replies[received.push(String(data)) - 1] ?? Buffer.alloc(0);
					secure.write(typeof reply === "function" ? reply(String(data)) : reply);
				});
			}),
		);
		await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
		const { port } = server.address() as AddressInfo;
		const result = await outcome(`postgres://lab:secret@127.0.0.1:${port}/db?channel_binding=require`);
		// Completes only when the client has closed its connection.
		await new Promise((resolve) => server.close(resolve));
		expect(result).toMatch(expected);
		expect(received).toHaveLength(replies.length);
		expect(received.join()).not.toContain("secret");
	});

	it("uses TLS for allow if the server requires it, and reports the server's error if no attempt works", async () => {
		const insisting = encrypted.url.replace("postgres@", "tls_only@");
		expect(await outcome(`${insisting}?sslmode=allow`)).toBe(true);
		expect(await outcome(insisting.replace("tls_only", "nobody"))).toMatch(/role "nobody" does not exist/);
	});

	it("connects without TLS if the server lacks it, unless TLS is required", async () => {
		expect(await outcome(plain.url)).toBe(false);
		expect(await outcome(`${plain.url}?sslmode=prefer`)).toBe(false);
		expect(await outcome(`${plain.url}?sslmode=require`)).toMatch(/does not support SSL/);
	});
});
