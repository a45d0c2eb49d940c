import type { Logger } from "pino";
import type { Config } from "./config.ts";
import { NewerDataError } from "./infrastructure/database/migrate.ts";
import { DatabaseInUseError } from "./infrastructure/database/server-lease.ts";
import { NatsMissingError } from "./multi-process/local-nats.ts";
import { WorkerStartError } from "./multi-process/worker-processes.ts";
import { StoreMismatchError } from "./storage/blobs/store-binding.ts";

/** Prints why the server could not start, and returns the exit status. */
export function reportStartFailure(error: unknown, config: Config, log: Logger): number {
	const refusal = knownFailure(error);
	if (refusal !== undefined) {
		console.error(refusal.message);
		return refusal.exitCode;
	}
	log.fatal({ err: error }, "the server could not start");
	const port = takenPort(error);
	if (port !== undefined) {
		const { MQTT_PORT, MQTT_TLS_PORT, SHARE_PORT } = config.settings;
		const others = new Map([
			[SHARE_PORT, "SHARE_PORT=4444"],
			[MQTT_TLS_PORT, "MQTT_TLS_PORT=8884"],
			[MQTT_PORT, "MQTT_PORT=1884"],
		]);
		const other = others.get(port) ?? "PORT=4001";
		console.error(
			`Port ${port} is in use. Stop the process that uses it, or choose another port: ${other} npm start`,
		);
	} else if (process.connected) console.error(causes(error).join("\n"));
	return 70;
}

/** Returns the messages of an error and its causes, for a parent process, which does not read the log. */
function causes(error: unknown): string[] {
	if (!(error instanceof Error)) return error === undefined ? [] : [String(error)];
	return [error.message, ...causes(error.cause).filter((cause) => !error.message.includes(cause))];
}

/** Returns the port if the error is `EADDRINUSE`. Supervisors may have wrapped the error. */
function takenPort(error: unknown): number | undefined {
	if (!(error instanceof Error)) return undefined;
	const { code, port } = error as NodeJS.ErrnoException & { readonly port?: number };
	return code === "EADDRINUSE" ? port : takenPort(error.cause);
}

/** Returns the exit code of an error that needs no stack trace. Supervisors may have wrapped the error. */
function knownFailure(error: unknown): { readonly message: string; readonly exitCode: number } | undefined {
	if (error instanceof WorkerStartError) return error;
	if (error instanceof NewerDataError || error instanceof StoreMismatchError)
		return { message: error.message, exitCode: 65 };
	if (error instanceof DatabaseInUseError || error instanceof NatsMissingError)
		return { message: error.message, exitCode: 69 };
	return error instanceof Error ? knownFailure(error.cause) : undefined;
}
