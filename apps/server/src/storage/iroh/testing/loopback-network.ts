import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { findProgram } from "@sensocto/testkit";
import type { LaunchProgram } from "../endpoint/endpoint-process.ts";

/** A non-root user is mapped to root inside a user namespace. */
const isRoot = process.getuid?.() === 0;
const UNSHARE = isRoot ? ["--net"] : ["--map-root-user", "--net"];
const ENTER = isRoot ? ["--net"] : ["--user", "--preserve-credentials", "--net"];

const FAMILIES = ["-4", "-6"] as const;

type Family = (typeof FAMILIES)[number];

/** Returns the reason why a network namespace cannot be created here, or undefined if it can. */
export function networkProblem(): string | undefined {
	if (process.platform !== "linux") return "network namespaces are Linux's";
	for (const program of ["unshare", "nsenter", "ip"])
		if (findProgram(program) === undefined) return `the program ${program} is not installed`;
	const { status, stderr } = spawnSync(
		findProgram("unshare")!,
		[...UNSHARE, "ip", "link", "set", "lo", "up"],
		{
			encoding: "utf8",
		},
	);
	return status === 0 ? undefined : `unshare: ${stderr.trim()}`;
}

/**
 * A network namespace that has only a loopback interface.
 *
 * An endpoint requests a port mapping from any router that it finds. Here there is none, so tests reach only each other.
 */
export class LoopbackNetwork {
	/** The process that keeps the namespace alive. It exits with this process. */
	readonly #keeper: ChildProcess;
	readonly #forwarders: {
		readonly listener: Server;
		readonly folder: string;
	}[] = [];
	readonly #pipes: ChildProcess[] = [];
	/** The routing rules of the current partition. */
	readonly #rules: { readonly family: Family; readonly priority: number }[] = [];

	private constructor(keeper: ChildProcess) {
		this.#keeper = keeper;
	}

	static async open(): Promise<LoopbackNetwork> {
		const keep = ["sh", "-c", "ip link set lo up && echo up && exec cat"];
		const keeper = spawn(findProgram("unshare")!, [...UNSHARE, ...keep], {
			stdio: ["pipe", "pipe", "inherit"],
		});
		await once(keeper.stdout, "data");
		return new LoopbackNetwork(keeper);
	}

	/** Returns the command that runs a program inside the namespace. */
	command(program: string, ...args: readonly string[]): [string, string[]] {
		return [findProgram("nsenter")!, ["--target", String(this.#keeper.pid), ...ENTER, program, ...args]];
	}

	/** Starts an endpoint process inside the namespace. */
	readonly launch: LaunchProgram = (program, lockFd) =>
		spawn(...this.command(process.execPath, program), {
			stdio: ["ignore", "ignore", "pipe", "pipe", lockFd],
		});

	/**
	 * Simulates a network partition between all nodes by blocking UDP. Databases and web servers stay reachable.
	 * @param except Pairs of IPv4 ports that still reach each other.
	 */
	partition(except: readonly (readonly [number, number])[] = []): void {
		this.heal();
		for (const [a, b] of except)
			for (const ports of [`sport ${a} dport ${b}`, `sport ${b} dport ${a}`])
				this.#addRule("-4", 1, `ipproto udp ${ports} lookup local`);
		for (const family of FAMILIES) {
			// The rule for local addresses has the highest priority. Lower it, so that the blocking rule can come first.
			this.#addRule(family, 3, "lookup local");
			this.#addRule(family, 2, "ipproto udp unreachable");
			this.#ip(family, "rule del pref 0");
		}
	}

	/** Undoes {@link partition}. */
	heal(): void {
		if (this.#rules.length === 0) return;
		for (const family of FAMILIES) this.#ip(family, "rule add pref 0 lookup local");
		for (const { family, priority } of this.#rules.splice(0)) this.#ip(family, `rule del pref ${priority}`);
	}

	#addRule(family: Family, priority: number, rule: string): void {
		this.#ip(family, `rule add pref ${priority} ${rule}`);
		this.#rules.push({ family, priority });
	}

	#ip(family: Family, command: string): void {
		const { status, stderr } = spawnSync(...this.command(findProgram("ip")!, family, ...command.split(" ")), {
			encoding: "utf8",
		});
		if (status !== 0) throw new Error(`ip ${family} ${command}: ${stderr}`);
	}

	/**
	 * Forwards a port from outside to the same port inside the namespace, through a Unix socket.
	 * @param from Another namespace that gets the port too.
	 */
	async forward(port: number, from?: LoopbackNetwork): Promise<void> {
		const folder = mkdtempSync(path.join(tmpdir(), "sensocto-forward-"));
		const socket = path.join(folder, "socket");
		await this.#pipe({ path: socket }, { host: "127.0.0.1", port });
		if (from !== undefined) await from.#pipe({ host: "127.0.0.1", port }, { path: socket });
		const listener = createServer((outer) => {
			const inner = connect(socket);
			inner.on("error", () => {}).on("close", () => outer.destroy());
			outer.on("error", () => {}).on("close", () => inner.destroy());
			outer.pipe(inner).pipe(outer);
		});
		await once(listener.listen(port, "127.0.0.1"), "listening");
		this.#forwarders.push({ listener, folder });
	}

	async #pipe(listen: object, target: object): Promise<void> {
		const program = `require("net").createServer({ noDelay: true }, (a) => {
			const b = require("net").connect(${JSON.stringify(target)}).setNoDelay();
			for (const [from, to] of [[a, b], [b, a]]) from.on("error", () => {}).on("close", () => to.destroy()).pipe(to);
		}).listen(${JSON.stringify(listen)}, () => console.log("up"))`;
		const inside = spawn(...this.command(process.execPath, "-e", program), {
			stdio: ["ignore", "pipe", "inherit"],
		});
		this.#pipes.push(inside);
		await once(inside.stdout, "data");
	}

	async close(): Promise<void> {
		for (const inside of this.#pipes) {
			inside.kill();
			await once(inside, "close");
		}
		for (const { listener, folder } of this.#forwarders) {
			listener.close();
			rmSync(folder, { recursive: true });
		}
		this.#keeper.stdin?.end();
		await once(this.#keeper, "close");
	}
}
