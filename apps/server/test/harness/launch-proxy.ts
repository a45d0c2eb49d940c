import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { findProgram, freePort, launchProcess, waitUntil } from "@sensocto/testkit";

/** The directory with the deployment files. */
export const DEPLOY: string = path.join(import.meta.dirname, "../../../../deploy");

/** The executable of a proxy that has a configuration in `deploy`. */
export type ProxyProgram = "nginx" | "caddy" | "haproxy";

/** A certificate and its private key, as PEM. */
export interface Certificate {
	readonly cert: string;
	readonly key: string;
}

/** A running reverse proxy. */
export interface ReverseProxy {
	readonly url: string;
	/** URL of the plain HTTP port. */
	readonly plainUrl: string;
	/** Returns everything that the proxy has logged. */
	logs(): string;
	stop(): Promise<void>;
}

/** The values that replace a configuration's placeholders. */
interface Site {
	readonly directory: string;
	/** File with the certificate and its key. */
	readonly pem: string;
	readonly http: number;
	readonly https: number;
	readonly servers: readonly number[];
}

/** Creates a self-signed certificate for `localhost`. */
export function localhostCertificate(): Certificate {
	const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout -";
	const subject = "-subj /CN=localhost -addext subjectAltName=DNS:localhost";
	const pem = execFileSync("openssl", `req -x509 -days 1 ${key} ${subject}`.split(" "), { stdio: "pipe" });
	const [privateKey = "", cert = ""] = pem.toString().split(/(?=-----BEGIN CERTIFICATE)/);
	return { cert, key: privateKey };
}

/**
 * Starts a proxy on loopback with its configuration from `deploy`. Only addresses, paths and the account are changed.
 * This process must trust the certificate.
 * @param servers ports of the Sensocto servers; only HAProxy uses more than the first
 */
export async function launchProxy(
	program: ProxyProgram,
	servers: readonly number[],
	{ cert, key }: Certificate,
): Promise<ReverseProxy> {
	const directory = mkdtempSync(path.join(tmpdir(), `${program}-`));
	const pem = path.join(directory, "site.pem");
	const site = { directory, pem, servers, http: await freePort(), https: await freePort() };
	writeFileSync(pem, cert + key);
	const url = `https://localhost:${site.https}`;
	const running = await run(program, directory, PROGRAMS[program].configure(site), url);
	return { url, plainUrl: `http://localhost:${site.http}`, ...running };
}

/** Starts nginx on loopback with only `proxy_pass`. It then replaces `Host`, and sends no forwarding headers. */
export async function launchBareNginx(serverPort: number): Promise<Omit<ReverseProxy, "plainUrl">> {
	const directory = mkdtempSync(path.join(tmpdir(), "nginx-"));
	const address = `127.0.0.1:${await freePort()}`;
	const site = `server { listen ${address}; access_log off; location / { proxy_pass http://127.0.0.1:${serverPort}; } }`;
	const url = `http://${address}`;
	return { url, ...(await run("nginx", directory, nginxWith(site, directory), url)) };
}

/** Starts a proxy and waits until it forwards requests. Stopping it removes its directory. */
async function run(program: ProxyProgram, directory: string, configuration: string, url: string) {
	const executable = findProgram(program);
	if (executable === undefined) throw new Error(`${program} is not installed`);
	const file = path.join(directory, "config");
	writeFileSync(file, configuration);
	const env = { XDG_CONFIG_HOME: directory, XDG_DATA_HOME: directory };
	const proxy = await launchProcess(executable, [...PROGRAMS[program].args, file], { env });
	const stop = async () => {
		await proxy.stop(2_000);
		rmSync(directory, { recursive: true, force: true });
	};
	const isUp = async () => (await fetch(`${url}/health/live`).catch(() => undefined))?.ok;
	await waitUntil(isUp, { what: program }).catch(async (cause) => {
		await stop();
		throw new Error(`${program} does not forward requests:\n${proxy.output}`, { cause });
	});
	const log = path.join(directory, "sensocto.log");
	return { stop, logs: () => proxy.output + (existsSync(log) ? readFileSync(log, "utf8") : "") };
}

const PROGRAMS = {
	nginx: { configure: nginx, args: ["-e", "stderr", "-c"] },
	caddy: { configure: caddy, args: ["run", "--adapter", "caddyfile", "--config"] },
	haproxy: { configure: haproxy, args: ["-db", "-f"] },
};

/** Reads a file from `deploy`. Throws if a text to replace is missing, so that no public address remains unnoticed. */
function adapt(name: string, replacements: readonly (readonly [string | RegExp, string])[]): string {
	return replacements.reduce(
		(text, [from, to]) => {
			const changed = text.replaceAll(from, to);
			if (changed === text) throw new Error(`${name} does not contain ${from}`);
			return changed;
		},
		readFileSync(path.join(DEPLOY, name), "utf8"),
	);
}

function nginx({ directory, http, https, pem, servers }: Site): string {
	const site = adapt("nginx.conf", [
		["127.0.0.1:4000", `127.0.0.1:${servers[0]}`],
		[/listen \[::\].*/g, ""],
		["/var/log/nginx", directory],
		["listen 80", `listen 127.0.0.1:${http}`],
		["listen 443", `listen 127.0.0.1:${https}`],
		["sensocto.example", "localhost"],
		[/\/etc\/ssl\/sensocto\/\w+\.pem/g, pem],
	]);
	return nginxWith(site, directory);
}

function nginxWith(site: string, directory: string): string {
	const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
		.map((kind) => `${kind}_temp_path ${directory}/${kind};`)
		.join("\n");
	return `daemon off; master_process off; pid ${directory}/pid; events {} http { ${temporary}\n${site} }`;
}

/** The global options keep Caddy away from certificate authorities and the system's trust store. */
function caddy({ http, https, pem, servers }: Site): string {
	const options = ["admin off", "local_certs", "skip_install_trust", "ocsp_stapling off"];
	const ports = ["default_bind 127.0.0.1", `http_port ${http}`, `https_port ${https}`];
	return adapt("Caddyfile", [
		[/^\{$/gm, ["{", ...options, ...ports].join("\n")],
		["127.0.0.1:4000", `127.0.0.1:${servers[0]}`],
		["sensocto.example {", `localhost {\ntls ${pem} ${pem}`],
	]);
}

function haproxy({ http, https, pem, servers }: Site): string {
	const nodes = servers.map((port, index) => `server node${index + 1} 127.0.0.1:${port}\n`).join("");
	return adapt("haproxy.cfg", [
		[/user haproxy\s+group haproxy/g, "maxconn 200"],
		[/resolvers system(\s+parse-resolv-conf)?/g, ""],
		["bind :80", `bind 127.0.0.1:${http}`],
		["bind :443", `bind 127.0.0.1:${https}`],
		["/etc/ssl/sensocto/sensocto.pem", pem],
		[/(?: +server node.*\n)+/g, nodes],
	]);
}
