import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseEnv } from "node:util";
import { afterEach, beforeEach, expect, it } from "vitest";
import { readHostname } from "./install-command.ts";
import { Machine } from "./machine.ts";
import { type InstallOptions, planInstallation } from "./plan-installation.ts";

// These tests check the decisions. e2e/calls/installed-server.extended.spec.ts runs the result under systemd.

const ENV = "/opt/sensocto/.env";
const CADDYFILE = "/etc/caddy/Caddyfile";
const TURN = "/etc/sensocto/turnserver.conf";
const PROGRAM = "/opt/sensocto/node_modules/sensocto";

/** A folder as the root file system. Programs are recorded, and only keep track of packages and services. */
class TestMachine extends Machine {
	readonly changes: string[] = [];
	readonly present = new Set<string>();
	readonly ports = new Set<number>();
	address: string | undefined = "203.0.113.5";
	own = ["203.0.113.5"];
	failing: string | undefined;
	/** The server's unit, as `systemctl show` reports it. */
	properties: Record<string, string> = {};

	write(file: string, content: string): void {
		fs.mkdirSync(path.dirname(this.at(file)), { recursive: true });
		fs.writeFileSync(this.at(file), content);
	}

	override run(program: string, ...args: string[]): string {
		const [command, name] = [[program, ...args].join(" "), args.at(-1)];
		const answer = (fact: string, text = "") => {
			if (!this.present.has(fact)) throw new Error(fact);
			return text;
		};
		const stock = createHash("md5").update("stock").digest("hex");
		if (program === "dpkg-query") return answer(`package ${name}`, `install ok installed ${stock}`);
		if (program === "id") return answer("account");
		if (program === "ufw") return answer("ufw");
		if (/is-active|is-enabled/.test(command)) return answer(`service ${name}`);
		if (args[1] === "--value") return this.properties[args[2]!.replace("--property=", "")] ?? "";
		if (args[0] === "show") return answer("mask", "masked");
		if (this.failing !== undefined && command.startsWith(this.failing)) throw new Error("refused");
		this.changes.push(command);
		if (program === "apt-get") for (const each of args) this.present.add(`package ${each}`);
		if (program === "apt-get" && this.read(CADDYFILE) === undefined) this.write(CADDYFILE, ":80 {\n}\n");
		if (program === "useradd") this.present.add("account");
		if (args[0] === "mask") this.present.add("mask");
		if (/restart/.test(command)) this.present.add(`service ${name}`);
		return "";
	}

	override isListening = (port: number) => this.ports.has(port);
	override addresses = () => this.own;
	override resolve = async () => this.address;
}

let folder: string;
let machine: TestMachine;

/** Writes a package into a project, with one dependency beside it and another version of that one inside it. */
function writePackage(version: string): void {
	const write = (name: string, manifest: object) =>
		machine.write(`/project/node_modules/${name}/package.json`, JSON.stringify(manifest));
	const files = ["bin", "deploy", "!deploy/.env", "dist"];
	write("sensocto", {
		version,
		files,
		dependencies: { a: "1", b: "2" },
		optionalDependencies: { absent: "1" },
	});
	write("sensocto/node_modules/b", { version: "2" });
	write("a", { dependencies: { b: "1" } });
	write("b", { version: "1" });
	write("unrelated", {});
	for (const file of ["bin/sensocto.mjs", "dist/apps/server/src/cli/sensocto.js", "deploy/.env"])
		machine.write(`/project/node_modules/sensocto/${file}`, "");
	const deploy = path.join(import.meta.dirname, "../../../../../deploy");
	fs.cpSync(deploy, machine.at("/project/node_modules/sensocto/deploy"), { recursive: true });
}

beforeEach(() => {
	folder = fs.mkdtempSync(path.join(tmpdir(), "sensocto-install-"));
	machine = new TestMachine(folder);
	machine.write("/etc/debian_version", "13");
	machine.write("/run/systemd/system", "");
	writePackage("1.2.0");
});
afterEach(() => fs.rmSync(folder, { recursive: true, force: true }));

async function plan(options: Partial<InstallOptions> = {}) {
	const source = machine.at("/project/node_modules/sensocto");
	const defaults = { hostname: "clinic.example", source, withProxy: true, withTurn: true };
	return (await planInstallation(machine, { ...defaults, ...options })).plan;
}

async function install(options?: Partial<InstallOptions>) {
	const made = await plan(options);
	for (const step of made.steps) step.apply();
	return made;
}

const settings = () => parseEnv(machine.read(ENV)!);

it("changes nothing while it plans, and nothing in a second run", async () => {
	const before = fs.readdirSync(folder, { recursive: true });
	await plan();
	expect([fs.readdirSync(folder, { recursive: true }), machine.changes]).toEqual([before, []]);
	await install();
	expect((await plan()).steps).toEqual([]);
});

it("gives the server and the relay one private secret, and never starts an open relay", async () => {
	await install();
	expect(settings()).toMatchObject({ PUBLIC_URL: "https://clinic.example", CALL_HOST: "0.0.0.0" });
	expect(machine.read(TURN)).toContain(`static-auth-secret=${settings().TURN_SECRET}\n`);
	expect(machine.read(TURN)).not.toMatch(/^external-ip/m);
	expect([ENV, TURN].map((file) => fs.statSync(machine.at(file)).mode & 0o777)).toEqual([0o640, 0o640]);
	expect(machine.changes.join("\n")).toMatch(/mask coturn[\s\S]*install .*coturn/);
});

it("copies the program with the dependencies that it resolves, and replaces it only with a newer one", async () => {
	await install();
	expect(fs.readdirSync(machine.at(`${PROGRAM}/..`))).toEqual([".bin", "a", "b", "sensocto"]);
	expect(machine.read(`${PROGRAM}/node_modules/b/package.json`)).toContain('"2"');
	expect(machine.read(`${PROGRAM}/deploy/.env`)).toBeUndefined();
	writePackage("1.10.0");
	expect((await install()).steps.at(-1)?.description).toBe("Restart the service sensocto");
	writePackage("1.9.0");
	await expect(plan()).rejects.toThrow("1.10.0, which is newer");
});

it("takes a file that is newer than the build for a change only in a checkout", async () => {
	const writeLater = (name: string) => {
		const file = `/project/node_modules/sensocto/apps/server/src/${name}`;
		machine.write(file, "");
		fs.utimesSync(machine.at(file), new Date(), new Date(Date.now() + 60_000));
	};
	writeLater("bio/novelty/README.md");
	expect((await plan()).steps).not.toEqual([]);
	writeLater("cli/sensocto.ts");
	await expect(plan()).rejects.toThrow("no current build");
});

it("makes the operator's writable paths optional, in the last file that has any", async () => {
	await install();
	const [disks, limits] = ["disks", "limits"].map(
		(name) => `/etc/systemd/system/sensocto.service.d/${name}.conf`,
	);
	const own = '[Service]\nReadWritePaths=/mnt/backup "/mnt/my files" -/srv';
	const optional = '-/mnt/backup "-/mnt/my files" -/srv';
	machine.write(disks, own);
	machine.write(limits, "[Service]\nMemoryMax=2G");
	machine.properties = { DropInPaths: `${disks} ${limits}`, ReadWritePaths: own.split("=")[1] };
	expect((await install()).steps.at(-1)?.description).toBe("Restart the service sensocto");
	expect(machine.read(disks)).toBe(`${own}\n[Service]\nReadWritePaths=\nReadWritePaths=${optional}\n`);
	machine.properties.ReadWritePaths = optional;
	expect((await plan()).steps).toEqual([]);
});

it("corrects a mistyped host name and keeps the secrets", async () => {
	await install({ hostname: "clinik.example" });
	const { SECRET_KEY_BASE, TURN_SECRET } = settings();
	await install();
	expect(settings()).toMatchObject({ SECRET_KEY_BASE, TURN_SECRET, PUBLIC_URL: "https://clinic.example" });
	expect([ENV, TURN, "/etc/sensocto/Caddyfile"].map((file) => machine.read(file)).join()).not.toContain(
		"clinik",
	);
});

it("keeps every file that the operator has edited", async () => {
	await install();
	const files = [ENV, TURN, CADDYFILE, "/etc/sensocto/Caddyfile", "/etc/systemd/system/sensocto.service"];
	for (const file of files)
		machine.write(file, `${machine.read(file)!.replace("SIGNUP=invite", "")}# mine\n`);
	const again = await plan();
	expect(again.steps).toEqual([]);
	expect(again.notes.filter((note) => note.includes("your changes"))).toHaveLength(3);
	await expect(plan({ hostname: "other.example" })).rejects.toThrow("first change PUBLIC_URL");
});

it("lets a new server remember guests, but adds no such setting to an edited file", async () => {
	await install();
	expect(settings().GUEST_REMEMBER_DAYS).toBe("90");
	machine.write(ENV, machine.read(ENV)!.replace("GUEST_REMEMBER_DAYS=90\n", ""));
	await install();
	expect(settings().GUEST_REMEMBER_DAYS).toBeUndefined();
});

it("completes settings that were there before, and follows their port", async () => {
	const own = `PORT=4100\nSECRET_KEY_BASE=${"s".repeat(32)}`;
	machine.write(ENV, own);
	await install();
	expect(machine.read(ENV)!.startsWith(`${own}\n`)).toBe(true);
	expect(settings()).toMatchObject({ HOST: "127.0.0.1", SECRET_KEY_BASE: "s".repeat(32) });
	expect(machine.read("/etc/sensocto/Caddyfile")).not.toContain(":4000");
});

it("restores Caddy's configuration if it rejects the site, and completes the installation later", async () => {
	machine.write(CADDYFILE, "blog.example {\n}");
	machine.failing = "caddy adapt";
	await expect(install()).rejects.toThrow("as it was");
	expect(machine.read(CADDYFILE)).toBe("blog.example {\n}");
	machine.failing = undefined;
	expect((await install()).steps).toHaveLength(1);
	expect(machine.read(CADDYFILE)).toMatch(
		/^\{\n[\s\S]*request>uri delete[\s\S]*\n\}\n\nblog.example \{\n\}\nimport \/etc\/sensocto\/Caddyfile\n$/,
	);
});

it("adds the log filter to the global options of an existing installation, once", async () => {
	machine.write(CADDYFILE, "# Mine\n{\n\temail me@example.org\n}\nimport /etc/sensocto/Caddyfile\n");
	await install();
	expect((await install()).steps).toEqual([]);
	expect(machine.read(CADDYFILE)).toMatch(
		/^# Mine\n\{\n[\s\S]*request>uri delete[\s\S]*\temail me@example.org\n\}\nimport \S+\n$/,
	);
	expect(machine.read("/etc/sensocto/Caddyfile")).not.toMatch(/^\{/m);
});

it("leaves the operator's own site and relay alone", async () => {
	machine.write(CADDYFILE, "https://clinic.example {\n}\n");
	machine.write("/etc/turnserver.conf", "realm=mine");
	machine.present.add("package coturn");
	expect((await install()).notes.join()).toMatch(/No relay.*already has a site/);
	expect(machine.read(CADDYFILE)).not.toContain("import");
	expect(machine.changes.join()).not.toMatch(/coturn|sensocto-turn/);
	expect(settings()).not.toHaveProperty("TURN_URLS");
});

it("tells the relay its public address behind NAT, and keeps it when DNS fails", async () => {
	machine.own = ["10.0.0.5"];
	expect((await install()).notes.join()).toContain("forwards it to 10.0.0.5");
	expect(machine.read(TURN)).toMatch(/^external-ip=203\.0\.113\.5\/10\.0\.0\.5$/m);
	machine.address = undefined;
	expect((await plan()).steps).toEqual([]);
});

it.each<[string, () => unknown]>([
	["port 443", () => machine.ports.add(443)],
	["port 4000", () => machine.ports.add(4000)],
	["AUTH_MODE=required", () => machine.write(ENV, "AUTH_MODE=open")],
	["Debian or Ubuntu", () => fs.rmSync(machine.at("/run/systemd/system"))],
	["npm ci", () => fs.rmSync(machine.at("/project/node_modules/sensocto/dist"), { recursive: true })],
])("refuses before any change, and mentions %s", async (advice, prepare) => {
	prepare();
	await expect(plan()).rejects.toThrow(advice);
});

it("accepts only domain names, because they become part of configuration files", () => {
	const valid = ["Clinic.Example.", "https://clinic.example/", "übung.example"];
	expect(valid.map(readHostname)).toEqual(["clinic.example", "clinic.example", "xn--bung-zra.example"]);
	const invalid = [
		"",
		"clinic",
		"192.0.2.1",
		"a.example:8443",
		"a.example/b",
		"a.example\n}",
		"-a.example",
		"a..b",
	];
	expect(invalid.filter((text) => readHostname(text) !== undefined)).toEqual([]);
});
