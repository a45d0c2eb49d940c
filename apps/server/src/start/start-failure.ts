import type { Logger } from "pino";
import type { Config } from "../config.ts";
import { UnusableClusterError } from "../infrastructure/database/embedded/cluster-location.ts";
import { NewerDataError } from "../infrastructure/database/migrate.ts";
import { DatabaseInUseError } from "../infrastructure/database/server-lease.ts";
import { failureText } from "../infrastructure/log/failure-text.ts";
import { REPORTED_ELSEWHERE } from "../infrastructure/log/text-log.ts";
import { StoreMismatchError } from "../storage/blobs/store-binding.ts";
import { startAdvice } from "./start-advice.ts";
import { NatsMissingError, WorkerStartError } from "./start-errors.ts";

/** Prints why the server could not start, and returns the exit status. */
export function reportStartFailure(error: unknown, config: Config, log: Logger): number {
	const refusal = knownFailure(error);
	if (refusal !== undefined) {
		console.error(refusal.message);
		return refusal.exitCode;
	}
	const advice = startAdvice(error, config);
	// A parent process reads only the error output.
	const isLogRead = !process.connected && log.isLevelEnabled("fatal");
	const message = advice ?? (isLogRead ? undefined : failureText(error));
	// For a person, the message replaces the log entry. A program that reads the log gets both.
	log.fatal({ err: error, ...(message !== undefined && REPORTED_ELSEWHERE) }, "the server could not start");
	if (message !== undefined) console.error(message);
	return 70;
}

/** Returns the exit code of an error that needs no stack trace. Supervisors may have wrapped the error. */
function knownFailure(error: unknown): { readonly message: string; readonly exitCode: number } | undefined {
	if (error instanceof WorkerStartError) return error;
	if (
		error instanceof NewerDataError ||
		error instanceof StoreMismatchError ||
		error instanceof UnusableClusterError
	)
		return { message: error.message, exitCode: 65 };
	if (error instanceof DatabaseInUseError || error instanceof NatsMissingError)
		return { message: error.message, exitCode: 69 };
	return error instanceof Error ? knownFailure(error.cause) : undefined;
}
