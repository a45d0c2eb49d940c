import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { availableParallelism, cpus } from "node:os";

/** Interval between two measurements of the idle CPU time, in ms. */
const INTERVAL_MS = 1_000;

/** A further file starts after an interval in which at least this fraction of one core was idle. */
const MIN_IDLE_CORES = 0.4;

/**
 * Decides when test files start, in their order of arrival.
 *
 * Some files compute, and others wait for a server's timers. Any fixed number of workers would leave cores idle at one
 * time and overload them at another.
 */
export class FileAdmission {
	readonly #minRunning: number;
	/** The functions that start the waiting files. */
	readonly #waiting = new Set<() => void>();
	#running = 0;
	#hasJustStarted = false;

	/** @param minRunning the number of files that run however busy the machine is */
	constructor(minRunning: number) {
		this.#minRunning = minRunning;
	}

	/** Calls `start` when a file may run. Returns a function that reports the end of the file. */
	request(start: () => void): () => void {
		this.#waiting.add(start);
		this.#fill();
		return () => {
			if (!this.#waiting.delete(start)) this.#running -= 1;
			this.#fill();
		};
	}

	/** Takes the mean number of idle cores since the last call. */
	observe(idleCores: number): void {
		// The measurement does not yet show the load of a file that started during its interval.
		const isRepresentative = !this.#hasJustStarted;
		if (isRepresentative && idleCores >= MIN_IDLE_CORES) this.#startNext();
		this.#hasJustStarted = false;
	}

	#fill(): void {
		if (this.#running < this.#minRunning) this.#startNext();
	}

	#startNext(): void {
		const [start] = this.#waiting;
		if (start === undefined) return;
		this.#waiting.delete(start);
		this.#running += 1;
		this.#hasJustStarted = true;
		start();
	}
}

/** Global setup for Vitest. Each file opens a connection, starts when it receives a byte, and closes it at its end. */
export async function setup(): Promise<() => void> {
	const admission = new FileAdmission(Math.ceil(1.5 * availableParallelism()));
	const server = createServer((socket) => {
		socket.on("error", () => {}); // A worker has been killed, and `close` follows.
		socket.unref().resume();
		socket.on(
			"close",
			admission.request(() => socket.write("1")),
		);
	});
	await once(server.listen(0, "127.0.0.1"), "listening");
	process.env.TEST_ADMISSION_PORT = String((server.address() as AddressInfo).port);
	let before = { at: performance.now(), idleMs: idleMs() };
	const timer = setInterval(() => {
		const now = { at: performance.now(), idleMs: idleMs() };
		// A container sees all cores of its host, but may use only some.
		const otherCores = cpus().length - availableParallelism();
		admission.observe((now.idleMs - before.idleMs) / (now.at - before.at) - otherCores);
		before = now;
	}, INTERVAL_MS);
	return () => {
		clearInterval(timer);
		server.close();
	};
}

/** Returns the time that all cores have spent idle or on background processes. */
function idleMs(): number {
	return cpus().reduce((sum, { times }) => sum + times.idle + times.nice, 0);
}
