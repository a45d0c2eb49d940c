import type { Config } from "../config.ts";
import { causesOf } from "../infrastructure/log/failure-text.ts";
import { START_COMMAND } from "./greeting.ts";

/** The fields that Node adds to the error of a system call. */
type SystemError = NodeJS.ErrnoException & {
	readonly address?: string;
	readonly hostname?: string;
	readonly port?: number;
};

/** Codes with which the file system refuses to write. */
const NOT_WRITABLE = new Set(["EACCES", "EPERM", "EROFS", "ENOTDIR", "EEXIST"]);

/** Returns the cause and the remedy of an everyday reason why the server cannot start, or undefined for other errors. */
export function startAdvice(error: unknown, config: Config, platform = process.platform): string | undefined {
	const failure = (causesOf(error) as SystemError[]).find(({ syscall }) => syscall !== undefined);
	if (failure === undefined) return undefined;
	const { address, code = "", hostname, path, port, syscall } = failure;
	const isListening = syscall === "listen" || syscall === "bind";
	if (isListening && port !== undefined && (code === "EADDRINUSE" || code === "EACCES")) {
		const setting = otherPort(port, config);
		// The shells of Windows cannot set a variable for one command.
		const remedy = platform === "win32" ? `add ${setting} to the file .env` : `${setting} ${START_COMMAND}`;
		return code === "EADDRINUSE"
			? `Port ${port} is in use. Stop the process that uses it, or choose another port: ${remedy}`
			: `This account may not listen on port ${port}. Choose another port: ${remedy}`;
	}
	const host = isListening ? address : hostname;
	const hostSetting = hostSettingOf(host, config);
	if (hostSetting !== undefined)
		return `${hostSetting}=${host} is not an address of this machine. Correct it, or use 0.0.0.0 for all addresses.`;
	if (NOT_WRITABLE.has(code) && path?.startsWith(config.dataDir))
		return `The server cannot write to ${path} (${code}). DATA_DIR must be a folder that belongs to the account that runs the server.`;
	return undefined;
}

/** Returns a setting that moves the listener on `port` to another port. */
function otherPort(port: number, { settings }: Config): string {
	const alternatives = { SHARE_PORT: 4444, MQTT_TLS_PORT: 8884, MQTT_PORT: 1884, PORT: 4001 };
	const names = Object.keys(alternatives) as (keyof typeof alternatives)[];
	const name = names.find((each) => settings[each] === port) ?? "PORT";
	return `${name}=${alternatives[name] === port ? port + 1 : alternatives[name]}`;
}

function hostSettingOf(host: string | undefined, config: Config): string | undefined {
	if (host === config.host) return "HOST";
	return host === config.settings.SHARE_HOST ? "SHARE_HOST" : undefined;
}
