/** `nats-server` is not installed. */
export class NatsMissingError extends Error {}

/** A worker exited before it was ready, and has printed why. */
export class WorkerStartError extends Error {
	readonly exitCode: number;

	constructor(exitCode: number) {
		super("a worker process could not start");
		this.exitCode = exitCode;
	}
}
