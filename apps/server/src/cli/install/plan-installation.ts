import { existsSync } from "node:fs";
import { parseEnv } from "node:util";
import type { Config } from "../../config.ts";
import { localUrl } from "../../start/greeting.ts";
import type { Machine } from "./machine.ts";
import { Plan } from "./plan.ts";
import { planProgram } from "./plan-program.ts";
import { planProxy, requireProxyPorts } from "./plan-proxy.ts";
import { planSettings, SETTINGS_FILE } from "./plan-settings.ts";
import { hasOwnRelay, otherRelay, planMask, planTurn } from "./plan-turn.ts";
import { planWritablePaths } from "./plan-writable-paths.ts";

const UNIT = "/etc/systemd/system/sensocto.service";

/** A new cloud machine often installs updates for some minutes. An existing configuration file is kept. */
const APT = ["--yes", "-o", "DPkg::Lock::Timeout=600", "-o", "Dpkg::Options::=--force-confold"];

/** The operator's choices. */
export interface InstallOptions {
	readonly hostname: string;
	/** The checkout or package to install. */
	readonly source: string;
	readonly withProxy: boolean;
	readonly withTurn: boolean;
}

/**
 * Compares a machine with a complete installation. It changes nothing.
 *
 * @returns the plan, and the configuration that the server will have
 * @throws Error with advice if the installation cannot succeed
 */
export async function planInstallation(
	machine: Machine,
	{ hostname, source, withProxy, withTurn }: InstallOptions,
): Promise<{ readonly plan: Plan; readonly config: Config }> {
	if (!existsSync(machine.at("/etc/debian_version")) || !existsSync(machine.at("/run/systemd/system")))
		throw new Error(
			"sensocto install needs Debian or Ubuntu with systemd. For other systems, see docs/deployment.md.",
		);
	const plan = new Plan(machine, hostname, source);
	const existing = parseEnv(machine.read(SETTINGS_FILE) ?? "");
	const isInstalled = machine.read(UNIT) !== undefined;
	if (withProxy) requireProxyPorts(plan);
	const obstacle = withTurn ? otherRelay(plan, existing.TURN_URLS) : undefined;
	if (obstacle !== undefined)
		plan.notes.push(
			`No relay for calls is set up, because ${obstacle}. TURN_URLS and TURN_SECRET select yours.`,
		);
	const addsTurn = withTurn && obstacle === undefined;

	if (addsTurn) planMask(plan);
	planPackages(plan, [...(withProxy ? ["ca-certificates", "caddy"] : []), ...(addsTurn ? ["coturn"] : [])]);
	planAccount(plan);
	const hasNewProgram = planProgram(plan);
	const hasTurn = addsTurn || hasOwnRelay(plan);
	const { config, hasChanges } = planSettings(plan, existing, { hasTurn, isInstalled });
	// Caddy would publish the other program, which may be a demo without sign-in.
	if (machine.isListening(config.port) && !machine.isActive("sensocto"))
		throw new Error(`Another program uses port ${config.port}. Stop it, or set PORT in ${SETTINGS_FILE}.`);
	plan.addFile({ path: "/usr/local/sbin/sensocto", content: plan.template("sensocto.sh"), mode: 0o755 });
	const hasNewUnit = plan.addFile({ path: UNIT, content: plan.template("sensocto.service") });
	const hasNewPaths = planWritablePaths(plan, UNIT);
	plan.addService("sensocto", hasNewProgram || hasChanges || hasNewUnit || hasNewPaths);

	const address = await machine.resolve(hostname);
	if (address === undefined)
		plan.notes.push(
			`${hostname} has no IPv4 address yet. Point its A record at this machine, and then run this command again.`,
		);
	if (addsTurn) planTurn(plan, config.settings.TURN_SECRET!, config.settings.PUBLIC_IP ?? address);
	if (withProxy) planProxy(plan, new URL(localUrl(config.host, config.port)).host);
	noteFirewall(plan, config, hasTurn);
	return { plan, config };
}

function planPackages(plan: Plan, names: readonly string[]): void {
	const { machine } = plan;
	const missing = names.filter((name) => !machine.hasPackage(name));
	if (missing.length === 0) return;
	plan.add(`Install with apt: ${missing.join(", ")}`, () => {
		// An unrelated repository may be unreachable. The installation fails if one that it needs is.
		machine.attempt("apt-get", ...APT, "update");
		machine.run("apt-get", ...APT, "install", "--no-install-recommends", ...missing);
	});
}

function planAccount(plan: Plan): void {
	const { machine } = plan;
	if (machine.attempt("id", "sensocto") !== undefined) return;
	const home = ["--home-dir", "/var/lib/sensocto", "--shell", "/usr/sbin/nologin"];
	plan.add("Create the system account sensocto", () =>
		machine.run("useradd", "--system", "--user-group", ...home, "sensocto"),
	);
}

function noteFirewall(plan: Plan, { port, settings }: Config, hasTurn: boolean): void {
	const stun = settings.STUN_PORT ?? port;
	const tcp = hasTurn ? "80,443,3478" : "80,443";
	const udp = hasTurn ? `3478,${stun},49152:65535` : String(stun);
	const remedy = plan.machine.attempt("ufw", "status")?.includes("Status: active")
		? `ufw is active: ufw allow ${tcp}/tcp && ufw allow ${udp}/udp`
		: "Check your provider's firewall.";
	plan.notes.push(`These ports must be open: TCP ${tcp} and UDP ${udp.replace(":", "-")}. ${remedy}`);
}
