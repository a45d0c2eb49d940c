import { SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { CircuitBreaker } from "../circuit-breaker.ts";

/** Options of {@link databaseBreaker}. */
export interface DatabaseBreakerOptions {
	/** Name of the dependency. Default: `database`. */
	readonly name?: "database" | "database replica";
	readonly clock: Clock;
	/** Uniform numbers in 0..1. */
	readonly random: () => number;
	readonly logger: { warn(fields: object, message: string): void };
}

/** Creates a database's circuit breaker. It rejects calls with `storage_unavailable` and the retry delay in seconds. */
export function databaseBreaker({
	clock,
	logger,
	name = "database",
	random,
}: DatabaseBreakerOptions): CircuitBreaker {
	return new CircuitBreaker({
		name,
		clock,
		random,
		probeRetryMs: 5_000,
		refused: (retryMs) =>
			new SensoctoError("storage_unavailable", { retry_after: Math.ceil(retryMs / 1_000) }),
		onChange: (state, failures) =>
			logger.warn({ state, failures }, `circuit breaker of the ${name} changed state`),
	});
}
