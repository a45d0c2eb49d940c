import { randomBytes } from "node:crypto";
import { appendFileSync } from "node:fs";
import { parseEnv } from "node:util";
import { type Config, readConfig } from "../../config.ts";
import { HOME, type Plan } from "./plan.ts";
import { turnUrls } from "./plan-turn.ts";

export const SETTINGS_FILE = `${HOME}/.env`;

/** The only settings that are added to a server that is already installed. Its operator may have removed the others. */
const ESSENTIAL = new Set(["PUBLIC_URL", "SECRET_KEY_BASE", "CALL_HOST", "TURN_URLS", "TURN_SECRET"]);

/** Settings by name. */
export type Settings = Readonly<Record<string, string | undefined>>;

/**
 * Plans the service's settings file. Existing secrets are kept.
 *
 * @returns the configuration that the server will have, and whether the file changes
 * @throws Error if the operator's settings do not fit a public server with this host name
 */
export function planSettings(
	plan: Plan,
	existing: Settings,
	{ hasTurn, isInstalled }: { readonly hasTurn: boolean; readonly isInstalled: boolean },
): { readonly config: Config; readonly hasChanges: boolean } {
	const { files, hostname, machine } = plan;
	const secret = (name: string): string => existing[name] || randomBytes(32).toString("hex");
	const own = {
		SECRET_KEY_BASE: secret("SECRET_KEY_BASE"),
		...(hasTurn && { TURN_URLS: turnUrls(hostname), TURN_SECRET: secret("TURN_SECRET") }),
	};
	const content = plan.template("sensocto.env") + linesOf(Object.entries(own));
	const supplied = parseEnv(content);
	if (!existing.SECRET_KEY_BASE && isInstalled)
		plan.notes.push(
			`${SETTINGS_FILE} gets a new SECRET_KEY_BASE. That signs out all users and invalidates their two-factor codes. Restore the file first if you have a copy.`,
		);
	if (!files.isOperators(SETTINGS_FILE)) {
		const hasChanges = plan.addFile({ path: SETTINGS_FILE, content, mode: 0o640, group: "sensocto" });
		return { config: readConfig(supplied), hasChanges };
	}

	const missing = Object.entries(supplied).filter(
		([name]) => !existing[name] && (!isInstalled || ESSENTIAL.has(name)),
	);
	const config = readConfig({ NODE_ENV: "production", ...existing, ...Object.fromEntries(missing) });
	if (config.authMode !== "required")
		throw new Error(`${SETTINGS_FILE} gives every visitor full access. Set AUTH_MODE=required in it.`);
	if (new URL(config.publicOrigin!).hostname !== hostname)
		throw new Error(
			`${SETTINGS_FILE} is for ${config.publicOrigin}. To move the server to ${hostname}, first change PUBLIC_URL and TURN_URLS in it.`,
		);
	const file = machine.at(SETTINGS_FILE);
	if (missing.length > 0)
		plan.add(`Append ${missing.map(([name]) => name).join(", ")} to your ${SETTINGS_FILE}`, () =>
			appendFileSync(file, `\n${linesOf(missing)}`),
		);
	if (!isInstalled)
		plan.add(`Make ${SETTINGS_FILE} readable only by root and the service`, () => {
			machine.run("chgrp", "sensocto", file);
			machine.run("chmod", "640", file);
		});
	return { config, hasChanges: missing.length > 0 };
}

function linesOf(settings: readonly (readonly [string, string | undefined])[]): string {
	return settings.map(([name, value]) => `${name}=${value}\n`).join("");
}
