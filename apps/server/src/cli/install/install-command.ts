import { isIP } from "node:net";
import path from "node:path";
import { createInterface } from "node:readline/promises";
import { domainToASCII } from "node:url";
import { parseArgs } from "node:util";
import { phraseText } from "@sensocto/protocol";
import { reportText } from "../../infrastructure/upgrades/report-text.ts";
import { publishedReport } from "../../infrastructure/upgrades/upgrade-report.ts";
import { localUrl } from "../../start/greeting.ts";
import { checkCalls } from "../../web/admin/checks/network-checks.ts";
import { Machine } from "./machine.ts";
import { HOME, type Plan } from "./plan.ts";
import { planInstallation } from "./plan-installation.ts";
import { isOwnRelayDown } from "./probe-relay.ts";
import { waitForHttps, waitForServer } from "./wait-for-site.ts";

const USAGE = `Usage: sensocto install HOSTNAME [--dry-run] [--yes] [--no-proxy] [--no-turn]
HOSTNAME is the domain name that points at this machine, such as sensors.example.org.`;

/** The checkout or package. Compiled files are one level deeper, in `dist`. */
const SOURCE = path.resolve(
	import.meta.dirname,
	"../../../../..",
	import.meta.filename.endsWith(".ts") ? "." : "..",
);

/** `sensocto install HOSTNAME`: sets up this machine as a public server. Returns the exit code. */
export async function installCommand(args: readonly string[]): Promise<number> {
	const flag = { type: "boolean", default: false } as const;
	const { positionals, values } = parseArgs({
		args: [...args],
		allowPositionals: true,
		options: { "dry-run": flag, "no-proxy": flag, "no-turn": flag, yes: { ...flag, short: "y" } },
	});
	const hostname = positionals.length === 1 ? readHostname(positionals[0]!) : undefined;
	if (hostname === undefined) {
		console.error(USAGE);
		return 64;
	}
	// npm keeps a flag for itself in `npm run sensocto install HOSTNAME --dry-run`.
	const isDryRun = values["dry-run"] || process.env.npm_config_dry_run === "true";
	if (!isDryRun && process.platform === "linux" && process.getuid?.() !== 0) {
		console.error("sensocto install needs root. Run it with sudo, or add --dry-run to see its plan.");
		return 77;
	}

	const machine = new Machine();
	const withProxy = !values["no-proxy"];
	const options = { hostname, source: SOURCE, withProxy, withTurn: !values["no-turn"] };
	const { config, plan } = await planInstallation(machine, options);
	printPlan(plan);
	if (isDryRun) return 0;
	if (plan.steps.length > 0 && !values.yes && !(await isConfirmed())) {
		console.log("Nothing was changed.");
		return 1;
	}

	applyPlan(plan);
	console.log("Waiting for the server …");
	const local = localUrl(config.host, config.port);
	await waitForServer(machine, local);
	process.stdout.write(reportText(await publishedReport(config.dataDir)));
	if (!withProxy) console.log(`Let your proxy forward ${config.publicOrigin} to ${local}.`);
	const isReachable = !withProxy || (await reportHttps(hostname));
	const isRelayDown = options.withTurn && (await isOwnRelayDown(machine, config));
	const calls = checkCalls({ config, isRelayDown });
	if (calls.status === "warning")
		console.log("Warning:", phraseText(calls.message), phraseText(calls.advice));
	console.log(`The settings are in ${HOME}/.env. Run other commands as \`sudo sensocto …\`.`);
	const asService = [
		"-u",
		"sensocto",
		"--",
		"env",
		`--chdir=${HOME}`,
		`PATH=/usr/local/bin:/usr/bin:${HOME}/node_modules/.bin`,
	];
	console.log(
		machine.run("runuser", ...asService, "node_modules/.bin/sensocto", "admin", "--invite").trimEnd(),
	);
	return isReachable ? 0 : 69;
}

/** Returns a domain name in ASCII, or undefined for any other text. A pasted `https://` and `/` are removed. */
export function readHostname(text: string): string | undefined {
	const name = /^(?:https?:\/\/)?([\p{L}\p{M}\p{N}.-]+?)\.?\/?$/u.exec(text)?.[1] ?? "";
	const ascii = domainToASCII(name);
	const labels = ascii.split(".");
	const isValid = labels.every((label) => /^(?!-)[a-z\d-]{1,63}(?<!-)$/.test(label));
	const isQualified = labels.length > 1 || ascii === "localhost";
	return isValid && isQualified && ascii.length <= 253 && isIP(ascii) === 0 ? ascii : undefined;
}

function printPlan({ hostname, notes, steps }: Plan): void {
	console.log(steps.length > 0 ? `Plan for https://${hostname}:` : `https://${hostname} needs no changes.`);
	for (const [index, { description }] of steps.entries())
		console.log(`${String(index + 1).padStart(4)}. ${description}`);
	console.log("\nNotes:");
	for (const note of notes) console.log(`  - ${note}`);
	console.log();
}

/** Asks a person. A script has no terminal, and has already decided. */
async function isConfirmed(): Promise<boolean> {
	if (!process.stdin.isTTY) return true;
	const terminal = createInterface({ input: process.stdin, output: process.stderr });
	// Ctrl-C and Ctrl-D reject the question.
	const answer = await terminal.question("Continue? [Y/n] ").catch(() => "no");
	terminal.close();
	return /^(?:y|yes|)$/i.test(answer.trim());
}

function applyPlan({ steps }: Plan): void {
	// The services' accounts must be able to enter new folders, whatever root's own umask is.
	process.umask(0o022);
	for (const [index, step] of steps.entries()) {
		console.log(`[${index + 1}/${steps.length}] ${step.description}`);
		try {
			step.apply();
		} catch (cause) {
			throw new Error("The installation is incomplete. Correct this, and run the command again", { cause });
		}
	}
}

/** Prints the state of HTTPS, and returns whether it works. */
async function reportHttps(hostname: string): Promise<boolean> {
	console.log("Waiting for the certificate …");
	const state = await waitForHttps(hostname);
	const messages = {
		trusted: `Sensocto is ready at https://${hostname}`,
		untrusted: `Sensocto is ready at https://${hostname}\nIts certificate is not from a public authority, so browsers show a warning.`,
		unavailable: `The server runs, but HTTPS does not work yet. Check that ${hostname} points at this machine, and that ports 80 and 443 are open. Caddy keeps trying; \`journalctl -u caddy\` shows why it fails.`,
	};
	console.log(`\n${messages[state]}`);
	return state !== "unavailable";
}
