import { rmSync, writeFileSync } from "node:fs";
import type { Plan } from "./plan.ts";

const MAIN = "/etc/caddy/Caddyfile";
const SITE = "/etc/sensocto/Caddyfile";
const IMPORT = `import ${SITE}`;
/** The block of global options, which has no address. */
const OPTIONS_BLOCK = /^\{\n([\s\S]*?)^\}\n+/m;
/** The global option that keeps URLs out of the log. */
const LOG_OPTION = "log sensocto";

/** @throws Error if another web server has the ports that Caddy needs */
export function requireProxyPorts({ machine }: Plan): void {
	const taken = [80, 443].find((port) => machine.isListening(port));
	if (taken !== undefined && !machine.isActive("caddy"))
		throw new Error(
			`Another program uses port ${taken}, which Caddy needs for HTTPS. Stop it, or add --no-proxy and let it forward requests to Sensocto.`,
		);
}

/**
 * Plans Caddy's site. It has a file of its own, so the main file keeps its other sites. The main file gets the
 * import, and the global options, which Caddy accepts only in its first block.
 *
 * @param upstream the server's address and port
 */
export function planProxy(plan: Plan, upstream: string): void {
	const { files, hostname, machine } = plan;
	const directives = (machine.read(MAIN) ?? "").replaceAll(/#.*/g, "");
	const isImported = directives.includes(IMPORT);
	const names = directives.split(/[\s,{]+/).map((word) => word.replace(/^https:\/\/|:443$/g, ""));
	if (!isImported && names.includes(hostname)) {
		plan.notes.push(`${MAIN} already has a site for ${hostname}. It must forward requests to ${upstream}.`);
		plan.addService("caddy", false);
		return;
	}
	const template = plan.template("Caddyfile").replaceAll("127.0.0.1:4000", upstream);
	const [block, options] = OPTIONS_BLOCK.exec(template)!;
	const site = { path: SITE, content: template.slice(block.length) };
	const hasOptions = directives.includes(LOG_OPTION);
	const isNeeded = plan.needs(site);
	if (!isNeeded && isImported && hasOptions && machine.isRunning("caddy")) return;
	const changes = [
		...(isNeeded ? [`write ${SITE}`] : []),
		...(isImported ? [] : [`append "${IMPORT}" to ${MAIN}`]),
		...(hasOptions
			? []
			: [`add the option "${LOG_OPTION}" to ${MAIN}, which keeps URLs out of Caddy's error log`]),
		"load the configuration",
	];
	plan.add(`Let Caddy serve https://${hostname}: ${changes.join(", ")}`, () => {
		const [main, previous] = [machine.read(MAIN) ?? "", machine.read(SITE)];
		try {
			if (isNeeded) files.write(site);
			const withImport = isImported ? main : `${main}\n${IMPORT}\n`;
			writeFileSync(machine.at(MAIN), hasOptions ? withImport : withOptions(withImport, options!));
			machine.run("caddy", "adapt", "--config", MAIN);
			machine.run("systemctl", "enable", "caddy");
			machine.run("systemctl", "reload-or-restart", "caddy");
		} catch (cause) {
			// A configuration that Caddy rejects would take the operator's other sites down at its next start.
			writeFileSync(machine.at(MAIN), main);
			if (previous === undefined) rmSync(machine.at(SITE), { force: true });
			else if (isNeeded) files.write({ path: SITE, content: previous });
			throw new Error("Caddy did not accept the site, so its configuration is as it was", { cause });
		}
	});
}

/** Adds global options to a Caddyfile's block for them, or starts the file with such a block. */
function withOptions(caddyfile: string, options: string): string {
	const opening = /^[ \t]*\{[ \t]*(#.*)?\r?\n/m;
	return opening.test(caddyfile)
		? caddyfile.replace(opening, (line) => line + options)
		: `{\n${options}}\n\n${caddyfile}`;
}
