#!/usr/bin/env -S node --max-semi-space-size=16
import path from "node:path";
import { simulateCommand } from "@sensocto/simulator";
import { configWarnings } from "../config.ts";
import { failureText } from "../infrastructure/log/failure-text.ts";
import { version } from "../infrastructure/version.ts";
import { adminCommand } from "./admin-command.ts";
import { adoptFilesCommand, backupCommand, restoreCommand } from "./backup-commands.ts";
import { configurationTable } from "./configuration-table.ts";
import { defaultDataFolder } from "./default-data-folder.ts";
import { doctorCommand } from "./doctor-command.ts";
import { importCommand } from "./import-command.ts";
import { installCommand } from "./install/install-command.ts";
import { peerCommand } from "./peer/peer-command.ts";
import { relayCommand } from "./relay-command.ts";
import { reloadCommand } from "./reload-command.ts";
import { loadSettingsFile } from "./settings-file.ts";
import { tokenCommand } from "./token-command.ts";

const USAGE = `Usage:
  sensocto start [--demo] [--share]                run the server; --demo adds simulated devices, --share lets
                                                   phones and other devices in the local network connect
  sensocto reload                                  switch the running server to the installed code and the
                                                   current .env, without closing its ports (docs/upgrading.md)
  sensocto install HOSTNAME [--dry-run] [--yes] [--no-proxy] [--no-turn]
                                                   set up this Debian or Ubuntu machine as a server with HTTPS
  sensocto simulate FILE --url URL [--duration S] [--token T]
                                                   run a scenario against a server
  sensocto import FILE... [--url URL] [--token T] [--sensor ID] [--zone ZONE]
                                                   import recordings into a running server (docs/files.md)
  sensocto connect [PORT | -] [--sensor ID] [--baud RATE] [--url URL] [--token T]
                                                   stream the numbers that a board prints on a serial port, or
                                                   standard input with -, to a server (docs/boards.md)
  sensocto token create NAME [--days N | --no-expiry] [--commands]
                                                   create an access token (default: no expiry)
  sensocto token keep ID                           remove an access token's expiry
  sensocto token revoke ID                         revoke an access token
  sensocto admin EMAIL                             make a registered user an admin
  sensocto admin --invite                          print a new link for the first admin
  sensocto admin --sign-in                         print a link that signs in the local user of open mode
  sensocto admin EMAIL --reset-password            print a link with which a user chooses a new password
  sensocto admin EMAIL --reset-totp                turn off a user's two-factor authentication
  sensocto doctor [--json]                         check the disk, backups, certificate, calls, email, clock, exposure
                                                   and the age of the bundled Node and PostgreSQL
  sensocto backup FILE [--passphrase-file FILE]    write all data to a file; the server may be running
  sensocto restore FILE [--check | --replace [--drop-unknown] [--exact]] [--passphrase-file FILE]
                                                   verify and restore a backup (docs/backup.md)
  sensocto adopt-files [--delete-unknown]          bind the stored files to this database (docs/file-storage.md)
  sensocto relay [--host ADDRESS] [--port N]       relay traffic between servers that cannot connect directly
  sensocto peer TICKET [--note TEXT] [--json]      print a remote room's shared state as it changes; --note
                                                   adds an annotation; --json prints JSON lines
  sensocto peer TICKET --fetch all|URL|HASH [--output FOLDER]
                                                   download a remote room's files
  sensocto settings                                print the table of settings
  sensocto --version                               print the version

Settings are environment variables, or NAME=value lines in a .env file in the current folder.`;

/** The environment before `.env` was added to it. A reload reads that file again. */
const GIVEN_ENVIRONMENT = { ...process.env };

/** Runs the server in this process. The process exits when the server stops. */
async function startCommand(args: readonly string[]): Promise<number | undefined> {
	const unknown = args.find((word) => word !== "--demo" && word !== "--share");
	if (unknown !== undefined) {
		console.error(
			`Unknown argument for sensocto start: ${unknown}. Settings are environment variables.\n\n${USAGE}`,
		);
		return 64;
	}
	// npm turns the flag of `npm start --share` into a variable instead of passing it on.
	const isNpmShare = process.env.npm_command === "start" && process.env.npm_config_share === "true";
	for (const name of ["port", "host"]) {
		if (process.env.npm_command === "start" && process.env[`npm_config_${name}`] !== undefined)
			console.error(`Warning: --${name} is ignored. Set the variable ${name.toUpperCase()} instead.`);
	}
	const addFlags = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv => {
		if (args.includes("--demo")) env.SIMULATOR_AUTOSTART ??= "demo";
		if (args.includes("--demo") && env.SIMULATOR_AUTOSTART === "demo") env.DEMO_ROOM ??= "true";
		if (args.includes("--share") || isNpmShare) env.SHARE_ENABLED = "true";
		return env;
	};
	addFlags(process.env);
	const { serve } = await import("../serve.ts");
	await serve(() => addFlags(addSettings({ ...GIVEN_ENVIRONMENT })));
	return undefined;
}

/** Adds the settings of `.env` and the default data folder to an environment, and returns it. */
function addSettings(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
	loadSettingsFile(path.resolve(".env"), env);
	// Not sent to the log: LOG_LEVEL must not hide these warnings, and most commands have no log.
	for (const warning of configWarnings(env)) console.error(`Warning: ${warning}`);
	env.DATA_DIR ||= defaultDataFolder();
	return env;
}

const COMMANDS: Readonly<Record<string, (args: readonly string[]) => Promise<number | undefined>>> = {
	start: startCommand,
	reload: reloadCommand,
	install: installCommand,
	simulate: simulateCommand,
	import: importCommand,
	connect: async (args) => (await import("./connect/connect-command.ts")).connectCommand(args),
	token: tokenCommand,
	admin: adminCommand,
	doctor: doctorCommand,
	backup: backupCommand,
	restore: restoreCommand,
	"adopt-files": adoptFilesCommand,
	relay: relayCommand,
	peer: peerCommand,
	settings: async () => void console.log(configurationTable()),
};

/** Whether an error reports an unknown option or a missing option value. */
const isUsageError = (error: unknown): error is Error =>
	error instanceof Error && String((error as NodeJS.ErrnoException).code).startsWith("ERR_PARSE_ARGS_");

const isHelp = (word: string | undefined): boolean => word === "--help" || word === "-h";

const [name, ...args] = process.argv.slice(2);
const command = name !== undefined && Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
if (command !== undefined && (command === simulateCommand || !args.some(isHelp))) {
	addSettings(process.env);
	try {
		process.exitCode = await command(args);
	} catch (error) {
		if (!isUsageError(error)) {
			console.error(failureText(error, /^(?:debug|trace)$/.test(process.env.LOG_LEVEL ?? "")));
			process.exit(1);
		}
		console.error(`${error.message}\n\n${USAGE}`);
		process.exitCode = 64;
	}
} else if (name === "--version") {
	console.log(version());
} else if (command !== undefined || name === undefined || name === "help" || isHelp(name)) {
	console.log(USAGE);
} else {
	console.error(`Unknown command: ${name}\n\n${USAGE}`);
	process.exitCode = 64;
}
