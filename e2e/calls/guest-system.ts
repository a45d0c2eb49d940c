import { type ChildProcess, execFile } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, readFileSync, realpathSync, symlinkSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { findProgram, waitUntil } from "@sensocto/testkit";
import type { LabHosts } from "./lab-hosts.ts";

/** A minimal Debian with systemd, whose apt cache has Caddy and coturn. `.ci/run --extended` creates it. */
export const GUEST_TEMPLATE: string = process.env.GUEST_TEMPLATE ?? "/opt/sensocto-guest";

/** A copy of the template that runs under its own systemd in the network lab. It has Node and npx. */
export class GuestSystem {
	/** The guest's root file system, as seen from outside. */
	readonly root: string;
	readonly #container: ChildProcess;
	readonly #init: string;

	static async boot(lab: LabHosts, name: string, address: string): Promise<GuestSystem> {
		const root = path.join(lab.folder, name);
		await promisify(execFile)("cp", ["-a", GUEST_TEMPLATE, root]);
		mkdirSync(path.join(root, "usr/local/bin"), { recursive: true });
		copyFileSync(process.execPath, path.join(root, "usr/local/bin/node"));
		const npm = path.resolve(realpathSync(findProgram("npm")!), "../..");
		symlinkSync("/opt/npm/bin/npx-cli.js", path.join(root, "usr/local/bin/npx"));
		const container = lab.spawn("systemd-nspawn", [
			...["--directory", root, "--boot", "--private-network", `--bind-ro=${npm}:/opt/npm`],
			...["--register=no", "--keep-unit", "--link-journal=no", "--resolv-conf=off", "--console=passive"],
		]);
		const read = (file: string) => readFileSync(`/proc/${file}`, "utf8").trim();
		const findInit = () =>
			read(`${container.pid}/task/${container.pid}/children`)
				.split(" ")
				.find((pid) => pid !== "" && read(`${pid}/comm`) === "systemd");
		await waitUntil(findInit, { what: "the guest's systemd", timeoutMs: 90_000 });
		const guest = new GuestSystem(root, container, findInit()!);
		lab.run(
			`ip link add ${name} type veth peer name eth0 netns ${guest.#init}; ip link set ${name} master lab0 up`,
		);
		await guest.run(`ip link set eth0 up; ip address add ${address}/24 dev eth0; ip route add default dev eth0
			timeout 90 sh -c 'until systemctl is-active multi-user.target; do sleep 0.2; done'`);
		return guest;
	}

	private constructor(root: string, container: ChildProcess, init: string) {
		this.root = root;
		this.#container = container;
		this.#init = init;
	}

	/** Runs a shell command as the guest's root, and returns its output. Rejects if it fails. */
	async run(command: string): Promise<string> {
		const env = { HOME: "/root", PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin" };
		const args = ["--all", "--target", this.#init, "sh", "-ec", command];
		return (await promisify(execFile)("nsenter", args, { env })).stdout;
	}

	async powerOff(): Promise<void> {
		if (this.#container.kill("SIGTERM")) await once(this.#container, "exit");
	}
}
