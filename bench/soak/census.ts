import { EventEmitter, getEventListeners } from "node:events";
import { appendFileSync } from "node:fs";
import { isMainThread } from "node:worker_threads";

/** What a server process holds after a full garbage collection. */
export interface Census {
	/** Time in ms since 1970. */
	at: number;
	/** In bytes. */
	heapUsed: number;
	/** Pending timers, by delay in ms. */
	timers: Record<string, number>;
	/** Listeners of all live emitters and abort signals, by class and event. */
	listeners: Record<string, number>;
}

/** Private fields of Node's timers. No public API lists timers that do not keep the process alive. */
interface Timer {
	_destroyed: boolean;
	_idleTimeout: number;
}

/** A set that can be iterated, and does not keep its members alive. */
class Population<T extends object> {
	readonly #known = new WeakSet<T>();
	#members: WeakRef<T>[] = [];

	add(member: T): void {
		if (this.#known.has(member)) return;
		this.#known.add(member);
		this.#members.push(new WeakRef(member));
	}

	alive(): T[] {
		this.#members = this.#members.filter((member) => member.deref() !== undefined);
		return this.#members.map((member) => member.deref()!);
	}
}

/** Wraps a method, so that `note` sees the receiver and the result of each call. */
function observe<This, Result>(
	owner: object,
	name: string,
	note: (self: This, result: Result) => void,
): void {
	const apply = (method: () => Result, self: This, args: []): Result => {
		const result = Reflect.apply(method, self, args);
		note(self, result);
		return result;
	};
	Reflect.set(owner, name, new Proxy(Reflect.get(owner, name), { apply }));
}

function tally(names: readonly string[]): Record<string, number> {
	const counts: Record<string, number> = {};
	for (const name of names) counts[name] = (counts[name] ?? 0) + 1;
	return counts;
}

/** Appends a census of this process to a file on every SIGUSR2. Needs `--expose-gc`. */
function takeOnSignal(file: string): void {
	const timers = new Population<Timer>();
	const sources = new Population<EventEmitter | AbortSignal>();
	for (const name of ["setTimeout", "setInterval"])
		observe(globalThis, name, (_, timer: Timer) => timers.add(timer));
	for (const name of ["on", "addListener", "prependListener"])
		observe(EventEmitter.prototype, name, (emitter: EventEmitter) => sources.add(emitter));
	observe(AbortSignal.prototype, "addEventListener", (signal: AbortSignal) => sources.add(signal));
	const listenersOf = (source: EventEmitter | AbortSignal): string[] =>
		(source instanceof AbortSignal
			? getEventListeners(source, "abort").map(() => "abort")
			: EventEmitter.prototype.eventNames
					.call(source)
					.flatMap((event) => getEventListeners(source, event).map(() => event))
		).map((event) => `${source.constructor.name} ${String(event)}`);
	process.on("SIGUSR2", () => {
		gc!();
		const pending = timers.alive().filter((timer) => !timer._destroyed);
		const listeners = tally(sources.alive().flatMap(listenersOf));
		// The first collection could not free the references to what it collected.
		gc!();
		const census: Census = {
			at: Date.now(),
			heapUsed: process.memoryUsage().heapUsed,
			timers: tally(pending.map((timer) => String(timer._idleTimeout))),
			listeners,
		};
		appendFileSync(file, `${JSON.stringify(census)}\n`);
	});
}

// This module is preloaded into the server process.
const { SOAK_CENSUS_FILE: file } = process.env;
if (isMainThread && file !== undefined && process.argv[1]?.endsWith("main.ts")) takeOnSignal(file);
