import { spawnSync } from "node:child_process";
import { lookup, Resolver } from "node:dns/promises";
import { readFileSync } from "node:fs";
import path from "node:path";
import { networkAddresses } from "../../infrastructure/network-addresses.ts";

const DNS_TIMEOUT_MS = 3_000;

/** The state of a listening socket in `/proc/net/tcp`. */
const LISTEN = "0A";

/** The machine that is being set up. Tests use a folder as its root, and replace its programs and network. */
export class Machine {
	readonly #root: string;

	constructor(root = "/") {
		this.#root = root;
	}

	/** Returns where one of the machine's absolute paths is. */
	at(file: string): string {
		return path.join(this.#root, file);
	}

	/** Returns a file's text, or undefined if the file does not exist. */
	read(file: string): string | undefined {
		try {
			return readFileSync(this.at(file), "utf8");
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
			throw error;
		}
	}

	/** Runs a program and returns its output. @throws Error with the end of its messages if it fails */
	run(program: string, ...args: string[]): string {
		const { error, status, stderr, stdout } = spawnSync(program, args, {
			cwd: "/",
			encoding: "utf8",
			env: environment(),
			stdio: ["ignore", "pipe", "pipe"],
		});
		if (status === 0) return stdout;
		const reason = error?.message ?? (stderr.trim() || stdout.trim()).slice(-2_000);
		throw new Error(`\`${[program, ...args].join(" ")}\` failed:\n${reason}`);
	}

	/** Like {@link run}, but returns undefined if the program fails. */
	attempt(program: string, ...args: string[]): string | undefined {
		try {
			return this.run(program, ...args);
		} catch {
			return undefined; // The caller only asks whether it succeeds.
		}
	}

	hasPackage(name: string): boolean {
		return this.attempt("dpkg-query", "--status", name)?.includes(" ok installed") ?? false;
	}

	isActive(service: string): boolean {
		return this.attempt("systemctl", "is-active", service) !== undefined;
	}

	/** Whether a service is running now, and starts with the machine. */
	isRunning(service: string): boolean {
		return this.isActive(service) && this.attempt("systemctl", "is-enabled", service) !== undefined;
	}

	/** Whether a program listens on a TCP port. Unlike a trial bind, this needs no privileges. */
	isListening(port: number): boolean {
		const sockets = ["tcp", "tcp6"].flatMap((table) => this.read(`/proc/net/${table}`)?.split("\n") ?? []);
		return sockets.some((line) => {
			const [, local = "", , state] = line.trim().split(/\s+/);
			return state === LISTEN && Number.parseInt(local.split(":")[1]!, 16) === port;
		});
	}

	/** Returns the machine's own IPv4 addresses. */
	addresses(): string[] {
		return networkAddresses();
	}

	/** Returns a name's IPv4 address. DNS comes first, because `/etc/hosts` often maps the machine's name to loopback. */
	async resolve(hostname: string): Promise<string | undefined> {
		if (/(?:^|\.)localhost$/.test(hostname)) return "127.0.0.1";
		const resolver = new Resolver({ timeout: DNS_TIMEOUT_MS, tries: 2 });
		const [address] = await resolver.resolve4(hostname).catch(() => []);
		return address ?? (await lookup(hostname, 4).catch(() => undefined))?.address;
	}
}

/** Returns the environment for other programs. It omits this process's settings, which are not the service's. */
function environment(): NodeJS.ProcessEnv {
	const proxies = Object.entries(process.env).filter(([name]) => /^(?:https?|no)_proxy$/i.test(name));
	return {
		...Object.fromEntries(proxies),
		DEBIAN_FRONTEND: "noninteractive",
		HOME: process.env.HOME,
		LC_ALL: "C.UTF-8",
		PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
	};
}
