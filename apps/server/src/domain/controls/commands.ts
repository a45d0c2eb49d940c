import { type AttributeType, CONTROL_LIMITS } from "@sensocto/protocol";
import type { Clock, Release, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import { KeyedQueue } from "../../infrastructure/keyed-queue.ts";
import { PendingWrites } from "../../infrastructure/pending-writes.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import { SetIndex } from "../../infrastructure/set-index.ts";
import type { Sample } from "../samples/attribute.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import { type Command, type CommandEvent, hasValue, step } from "./command.ts";
import type { CommandStore } from "./command-store.ts";

/** A way to a device: a channel, an MQTT connection, or the response to one request. */
export interface Outlet {
	/** Returns whether the device would receive the command now. */
	reaches(command: Command): boolean;
	send(command: Command): void;
}

/** Dependencies of {@link Commands}. */
export interface CommandsContext {
	readonly clock: Clock;
	readonly log: Pick<Logger, "info" | "warn">;
	readonly retries: Pick<Retries, "run">;
	readonly store: CommandStore;
	/** A sensor has a watcher only while a command waits, so other sensors cost nothing. */
	readonly watchers: Map<string, readonly SensorWatcher[]>;
	/** Returns this node's outlets that may lead to a sensor's device, the most likely first. */
	outletsOf(sensorId: string): Iterable<Outlet>;
	/** Returns whether the signal's present control accepts a command. */
	isAccepted(command: Command): boolean;
	/** Returns the device time in ms of a signal's newest sample. */
	newestTime(sensorId: string, attributeId: string): number;
	/** Called after the end of a command has been stored. */
	ended(): void;
}

/** A waiting command, as this node knows it. */
interface Waiting {
	command: Command;
	readonly sentTo: WeakSet<Outlet>;
	cancelTimer?: Release | undefined;
}

interface WaitingSensor {
	readonly byAttribute: Map<string, Waiting>;
	readonly watcher: SensorWatcher;
	/** Number of messages being ingested whose samples are older than their times show. */
	backlogs: number;
}

/**
 * Delivers commands, and passes their events to the state machine.
 *
 * 1. The store decides. A command is stored before it is sent, each later delivery consults the store, and only stored states
 *    are reported. Every node may therefore offer every command to its own outlets.
 * 2. A command that has ended on this node is not sent from it, even while the store is unavailable.
 * 3. An outlet gets a command once, unless {@link repeat} is called.
 */
export class Commands implements Worker {
	/** The final events that are not stored yet, by command id. */
	readonly unsaved: PendingWrites<string, CommandEvent>;
	readonly #context: CommandsContext;
	readonly #sensors = new Map<string, WaitingSensor>();
	/** Keeps a sensor's commands in order, and a reload from undoing a newer change. */
	readonly #queue = new KeyedQueue<string>();
	readonly #readers = new SetIndex<string, () => void>();
	#scope: Scope | undefined;

	constructor(context: CommandsContext) {
		this.#context = context;
		this.unsaved = new PendingWrites({
			name: "Command states",
			log: context.log,
			delayMs: 0,
			write: async (batch) => {
				for (const [id, event] of batch) {
					const result = await context.store.apply(id, event);
					if (result !== undefined) this.#wakeReaders(result.command.sensorId);
				}
				context.ended();
			},
		});
	}

	async start(scope: Scope): Promise<void> {
		this.#scope = scope;
		this.unsaved.start(scope);
		for (const command of await this.#context.store.waiting()) this.#remember(command);
	}

	stop(): Promise<void> {
		return this.unsaved.stop();
	}

	/** Returns whether a command waits for a sensor's device. */
	has(sensorId: string): boolean {
		return this.#sensors.has(sensorId);
	}

	/** Stores a command, and starts its delivery. @throws SensoctoError `storage_unavailable` */
	async add(command: Command): Promise<void> {
		await this.#queue.run(command.sensorId, async () => {
			await this.#flush();
			await this.#context.store.add(command);
			this.#remember(command);
			// If the delivery waited, a report in transit could confirm the command while the device carries out the previous one.
			const waiting = this.#waitingOf(command.sensorId).find((each) => each.command === command);
			const result = step(command, { type: "device is reachable", now: this.#context.clock.now() });
			if (waiting !== undefined && result.sends && result.command === command)
				this.#send(waiting, this.#context.outletsOf(command.sensorId));
		});
		this.#wakeReaders(command.sensorId);
		this.offer(command.sensorId);
	}

	/** Returns a command, unless it is unknown or has ended too long ago. It waits for a final state until `signal` aborts. */
	async read(sensorId: string, id: string, signal?: AbortSignal): Promise<Command | undefined> {
		const { clock, store } = this.#context;
		let change = Promise.withResolvers<void>();
		const wake = (): void => change.resolve();
		this.#readers.add(sensorId, wake);
		signal?.addEventListener("abort", wake);
		try {
			for (;;) {
				await this.#flush();
				const now = clock.now();
				const { command } = (await store.apply(id, { type: "time passes", now })) ?? {};
				if (command?.sensorId !== sensorId || now - (command.endedAt ?? now) > CONTROL_LIMITS.keptMs)
					return undefined;
				if (command.state !== "waiting" || signal?.aborted !== false) return command;
				await change.promise;
				change = Promise.withResolvers();
			}
		} finally {
			this.#readers.delete(sensorId, wake);
			signal?.removeEventListener("abort", wake);
		}
	}

	/** Ends a sensor's waiting commands that pass a test. */
	refuse(sensorId: string, test: (command: Command) => boolean, reason: string | null): void {
		const now = this.#context.clock.now();
		for (const waiting of this.#waitingOf(sensorId))
			if (test(waiting.command)) this.#handle(waiting, { type: "refusal", now, reason });
	}

	/** Delivers a sensor's waiting commands in the background. Call it when an outlet has opened. */
	offer(sensorId: string): void {
		const { outletsOf, retries } = this.#context;
		if (this.has(sensorId))
			void retries.run(`deliver the commands of sensor ${sensorId}`, () =>
				this.deliver(sensorId, () => outletsOf(sensorId)),
			);
	}

	/** Like {@link offer}, for every command that an outlet reaches. */
	offerTo(outlet: Outlet): void {
		for (const id of this.#sensors.keys())
			if (this.#waitingOf(id).some((waiting) => isOpenFor(outlet, waiting))) this.offer(id);
	}

	/** Lets an outlet that can lose messages send a sensor's commands again, if they pass a test. */
	repeat(sensorId: string, outlet: Outlet, test: (command: Command) => boolean): void {
		const due = this.#waitingOf(sensorId).filter(({ command }) => test(command));
		for (const { sentTo } of due) sentTo.delete(outlet);
		if (due.length > 0) this.offer(sensorId);
	}

	/** Sends a sensor's waiting commands to the outlets that reach its device. A button goes to the first only. */
	deliver(sensorId: string, outlets: () => Iterable<Outlet>): Promise<void> {
		const { clock, store } = this.#context;
		return this.#queue.run(sensorId, async () => {
			for (const waiting of this.#waitingOf(sensorId)) {
				if (waiting.command.isSpent || this.#targetsOf(waiting, outlets()).length === 0) continue;
				const result = await store.apply(waiting.command.id, {
					type: "device is reachable",
					now: clock.now(),
				});
				if (result?.command.state === "waiting") waiting.command = result.command;
				else this.#forget(waiting);
				// The command may have ended while the store was busy.
				this.#handle(waiting, { type: "time passes", now: clock.now() });
				if (result?.sends) this.#send(waiting, outlets());
			}
		});
	}

	/** Ingests samples that confirm nothing, because their times do not show their age. */
	async asBacklog<Result>(sensorId: string, ingest: () => Promise<Result>): Promise<Result> {
		const sensor = this.#sensors.get(sensorId);
		if (sensor === undefined) return ingest();
		sensor.backlogs++;
		try {
			return await ingest();
		} finally {
			sensor.backlogs--;
		}
	}

	/** Reloads the commands of a sensor that another node or the database has changed. */
	async reload(sensorId: string): Promise<void> {
		await this.#queue.run(sensorId, async () => {
			const stored = await this.#context.store.waiting(sensorId);
			for (const command of stored) this.#remember(command);
			for (const waiting of this.#waitingOf(sensorId))
				if (!stored.some(({ id }) => id === waiting.command.id)) this.#forget(waiting);
		});
		this.#wakeReaders(sensorId);
		this.offer(sensorId);
	}

	#targetsOf(waiting: Waiting, outlets: Iterable<Outlet>): Outlet[] {
		const isDue = this.#isWaiting(waiting) && this.#context.isAccepted(waiting.command);
		return isDue ? [...outlets].filter((outlet) => isOpenFor(outlet, waiting)) : [];
	}

	#send(waiting: Waiting, outlets: Iterable<Outlet>): void {
		for (const outlet of this.#targetsOf(waiting, outlets).slice(
			0,
			waiting.command.isSpent ? 1 : undefined,
		)) {
			waiting.sentTo.add(outlet);
			outlet.send(waiting.command);
		}
	}

	async #flush(): Promise<void> {
		if (this.unsaved.size > 0) await this.unsaved.flush();
	}

	#waitingOf(sensorId: string): Waiting[] {
		return [...(this.#sensors.get(sensorId)?.byAttribute.values() ?? [])];
	}

	#isWaiting(waiting: Waiting): boolean {
		const { attributeId, sensorId } = waiting.command;
		return this.#sensors.get(sensorId)?.byAttribute.get(attributeId) === waiting;
	}

	#wakeReaders(sensorId: string): void {
		for (const wake of this.#readers.get(sensorId)) wake();
	}

	#handle(waiting: Waiting, event: CommandEvent): void {
		if (!this.#isWaiting(waiting) || step(waiting.command, event).command.state === "waiting") return;
		this.#forget(waiting);
		this.unsaved.mark(waiting.command.id, event);
	}

	#remember(command: Command): void {
		const { attributeId, id, sensorId } = command;
		if (this.unsaved.has(id)) return;
		const { byAttribute } = getOrInsert(this.#sensors, sensorId, () => this.#watch(sensorId));
		const known = byAttribute.get(attributeId);
		known?.cancelTimer?.();
		const waiting: Waiting = known?.command.id === id ? known : { command, sentTo: new WeakSet() };
		waiting.command = command;
		byAttribute.set(attributeId, waiting);
		this.#planExpiry(waiting);
	}

	#planExpiry(waiting: Waiting): void {
		const { clock } = this.#context;
		waiting.cancelTimer = this.#scope?.after(Math.max(0, waiting.command.expiresAt - clock.now()), () => {
			this.#handle(waiting, { type: "time passes", now: clock.now() });
			// Timers do not follow the clock when it is set.
			if (this.#isWaiting(waiting)) this.#planExpiry(waiting);
		});
	}

	#forget(waiting: Waiting): void {
		if (!this.#isWaiting(waiting)) return;
		const { watchers } = this.#context;
		const { attributeId, sensorId } = waiting.command;
		const { byAttribute, watcher } = this.#sensors.get(sensorId)!;
		waiting.cancelTimer?.();
		byAttribute.delete(attributeId);
		if (byAttribute.size > 0) return;
		this.#sensors.delete(sensorId);
		const others = watchers.get(sensorId)!.filter((each) => each !== watcher);
		if (others.length > 0) watchers.set(sensorId, others);
		else watchers.delete(sensorId);
	}

	#watch(sensorId: string): WaitingSensor {
		const { clock, newestTime, watchers } = this.#context;
		const sample: SensorWatcher["sample"] = (attributeId, time, type, stored, offsetMs = 0) => {
			const waiting = sensor.byAttribute.get(attributeId);
			if (waiting === undefined || sensor.backlogs > 0) return;
			const value = plainValue(type, stored, waiting.command);
			if (!hasValue(waiting.command, value)) return;
			// The rest of the frame may have a newer sample.
			queueMicrotask(() => {
				const isNewest = time >= newestTime(sensorId, attributeId);
				this.#handle(waiting, { type: "sample", now: clock.now(), value, at: time + offsetMs, isNewest });
			});
		};
		const sensor: WaitingSensor = { byAttribute: new Map(), watcher: { sample }, backlogs: 0 };
		watchers.set(sensorId, [...(watchers.get(sensorId) ?? []), sensor.watcher]);
		return sensor;
	}
}

const isOpenFor = (outlet: Outlet, { command, sentTo }: Waiting): boolean =>
	!sentTo.has(outlet) && outlet.reaches(command);

/** Returns a structured sample, or else the number or the named state of the first component. */
function plainValue({ fields, shape }: AttributeType, sample: Sample, { control }: Command): unknown {
	if (shape === "structured") return sample;
	const number = (sample instanceof Float64Array ? sample[0] : sample) as number;
	return control.kind === "number" ? number : (fields[0]?.states?.[number] ?? number);
}
