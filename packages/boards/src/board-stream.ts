import { type AttributeDescription, DurableStream, type SensoctoSocket } from "@sensocto/client";
import type { Recipe } from "@sensocto/formats";
import { attributeIdOf } from "@sensocto/formats/boards";
import { type CommandValue, SensoctoError } from "@sensocto/protocol";
import type { DeviceRecipe } from "@sensocto/protocol/schemas";
import {
	type BoardOutput,
	BoardReader,
	type BoardReaderOptions,
	type BoardSample,
	type BoardSignal,
} from "./board-reader.ts";
import { commandLine, printedAs } from "./command-line.ts";
import { NotificationLines, type Packet } from "./notification-lines.ts";

/** Options of a {@link BoardStream}. */
export interface BoardStreamOptions extends BoardReaderOptions {
	readonly sensorId: string;
	readonly sensorName: string;
	/** The kind of client, such as `cli`. */
	readonly connectorType: string;
	readonly bearerToken?: string | undefined;
	/** Writes a command's line to the board. If it rejects, the command is refused with the error's message. */
	readonly send: (line: Uint8Array<ArrayBuffer>) => Promise<void>;
}

/** Time between two releases of samples, in ms. */
const ADVANCE_MS = 50;

/** Time between two requests for the owner's corrections, in ms. */
const SYNC_MS = 2_000;

/** The longest wait of a command for the board's first value, in ms. Opening the port restarts an Uno, which then reads nothing. */
const START_MS = 3_000;

/** Number of samples that are kept while the server is unreachable. */
const BUFFER_SAMPLES = 200_000;

/** A rate is declared again if it has changed by this fraction, and the previous declaration is this old. */
const RATE_CHANGE = { fraction: 0.01, afterMs: 5_000 } as const;

/**
 * Streams what a board prints to a sensor, as numbered batches.
 *
 * 1. The sensor's recipe is loaded before the first line is read, so a signal keeps its name in every connection.
 * 2. New signals are added to the stored recipe, and the owner's corrections apply within two seconds.
 * 3. After a correction, it reports each signal's last sample in the old scale, so that the server can convert all of those.
 * 4. A command arrives in the recipe's scale, and is written as `name=value` in the board's.
 *
 * @example
 * const board = new BoardStream(socket, { sensorId: "uno", sensorName: "Uno", connectorType: "cli", send }, show);
 * await board.open();
 * for await (const bytes of port) board.write(bytes);
 * await board.finish();
 * await board.close();
 */
export class BoardStream {
	/** Reports the progress of the delivery, and its problems. */
	readonly stream: DurableStream;
	readonly #socket: SensoctoSocket;
	readonly #reader: BoardReader;
	readonly #notifications = new NotificationLines();
	readonly #onOutput: (output: BoardOutput) => void;
	/** The stream sends these declarations whenever it joins. */
	readonly #attributes: Record<string, AttributeDescription> = Object.create(null);
	readonly #declaredAtMs = new Map<string, number>();
	/** The time of each attribute's last sample. */
	readonly #sentUntil = new Map<string, number>();
	readonly #sendLine: BoardStreamOptions["send"];
	/** Whether the board has printed a value since the input last broke off. */
	#isRunning = false;
	#stored: DeviceRecipe;
	#timer: unknown;
	#advancedAtMs = 0;
	#syncedAtMs = 0;

	/** @param socket The connection to use. The stream neither opens nor closes it. */
	constructor(socket: SensoctoSocket, options: BoardStreamOptions, onOutput: (output: BoardOutput) => void) {
		const { bearerToken = "", connectorType, sensorId, sensorName } = options;
		const names = { sensorId, sensorName, connectorId: sensorId, connectorName: sensorName };
		const kind = { sensorType: "board", connectorType, provenance: "real" } as const;
		const identity = { ...names, ...kind, bearerToken, attributes: this.#attributes };
		this.stream = new DurableStream(socket, identity, { bufferSamples: BUFFER_SAMPLES });
		this.#socket = socket;
		this.#reader = new BoardReader(options);
		this.#onOutput = onOutput;
		this.#sendLine = options.send;
		this.stream.onCommand("*", (value, attributeId) => this.#command(attributeId, value));
		this.#stored = { sensor_id: sensorId, recipe: { version: 1 }, units: {}, connections: 0 };
	}

	/** The sensor's ID on the server. It differs from the requested one if another user owns that. */
	get sensorId(): string {
		return this.#stored.sensor_id;
	}

	/** Whether another connection was feeding the sensor when its recipe was last loaded. */
	get isShared(): boolean {
		return this.#stored.connections > 1;
	}

	/** The signals that the board has printed, in their order. */
	get signals(): BoardSignal[] {
		return this.#reader.signals;
	}

	/** The columns of the sensor's recipe that belong to a board, and its time. */
	get recipe(): Recipe {
		return this.#reader.recipe;
	}

	/** Whether the latest input is not text. */
	get isNoisy(): boolean {
		return this.#reader.isNoisy;
	}

	/**
	 * Joins the sensor and loads its recipe. Call it before {@link write}.
	 *
	 * @throws SensoctoError (as rejection) if the server rejects the sensor.
	 */
	async open(): Promise<void> {
		await this.stream.open();
		await this.syncRecipe();
		this.#schedule();
	}

	/** Reads bytes that have just arrived. */
	write(bytes: Uint8Array): void {
		this.#read([{ bytes, arrivalMs: this.#socket.clock.now() }]);
	}

	/** Reads a Bluetooth notification that has just arrived. It counts as a line if the board sends no line breaks. */
	writeNotification(bytes: Uint8Array): void {
		this.#read(this.#notifications.push({ bytes, arrivalMs: this.#socket.clock.now() }));
	}

	/** Sends the remaining samples, because the input has broken off. The next line counts as cut. */
	interrupt(): void {
		this.#read(this.#notifications.interrupt());
		this.#handle(this.#reader.interrupt(this.#socket.clock.now()));
		this.#isRunning = false;
		this.stream.flush();
	}

	/**
	 * Adds the new signals to the stored recipe, and loads the owner's corrections.
	 *
	 * @throws SensoctoError (as rejection) if the server does not reply.
	 */
	async syncRecipe(): Promise<void> {
		this.#syncedAtMs = this.#socket.clock.now();
		const stored = this.#stored.recipe.columns ?? {};
		const added = Object.entries(this.recipe.columns ?? {}).filter(
			([field]) => !Object.hasOwn(stored, field) || stored[field]?.pattern === undefined,
		);
		const reply = await this.stream.channel.push("recipe", { columns: Object.fromEntries(added) });
		this.#stored = reply as DeviceRecipe;
		this.#reader.useRecipe(this.#stored.recipe);
		const isCorrected = Object.entries(stored).some(
			([field, column]) => JSON.stringify(column) !== JSON.stringify(this.#stored.recipe.columns?.[field]),
		);
		if (!isCorrected) return;
		this.stream.flush();
		// Without the report, the server uses the last sample that it had at the time of the correction.
		await this.stream.channel
			.push("recipe", { sent_until: Object.fromEntries(this.#sentUntil) })
			.catch(() => {});
	}

	/**
	 * Resolves once the server has stored every sample, however long that takes.
	 *
	 * @throws SensoctoError (as rejection) if the stream fails.
	 */
	async finish(): Promise<void> {
		this.interrupt();
		await this.stream.drained();
		await this.#syncIfJoined();
	}

	/** Waits up to 5 s for the remaining samples to be stored, and leaves the sensor. */
	async close(): Promise<void> {
		this.#socket.clock.clearTimeout(this.#timer);
		this.interrupt();
		await this.stream.close();
	}

	async #command(attributeId: string, value: CommandValue): Promise<void> {
		const { clock } = this.#socket;
		for (const untilMs = clock.now() + START_MS; !this.#isRunning && clock.now() < untilMs;)
			await new Promise<void>((resolve) => clock.setTimeout(resolve, ADVANCE_MS));
		if (!this.#isRunning && this.isNoisy) throw new Error("The board's output is unreadable.");
		const columns = Object.entries(this.recipe.columns ?? {});
		const [field, column] = columns.find(([each]) => attributeIdOf(each) === attributeId) ?? [];
		if (field === undefined || column === undefined)
			throw new Error("The board has not printed this signal.");
		const printed = printedAs(value, column);
		this.#reader.expect(field, Number(printed));
		await this.#sendLine(commandLine(field, printed));
	}

	#read(packets: readonly Packet[]): void {
		for (const { arrivalMs, bytes } of packets) this.#handle(this.#reader.read(bytes, arrivalMs));
		// A browser delays the timers of a tab in the background.
		const isLate = this.#socket.clock.now() - this.#advancedAtMs > 2 * ADVANCE_MS;
		if (isLate && packets.length > 0) this.#advance();
	}

	#schedule(): void {
		this.#timer = this.#socket.clock.setTimeout(() => {
			this.#schedule();
			this.#advance();
		}, ADVANCE_MS);
	}

	#advance(): void {
		this.#advancedAtMs = this.#socket.clock.now();
		this.#handle(this.#reader.advance(this.#advancedAtMs));
		if (this.#advancedAtMs - this.#syncedAtMs >= SYNC_MS) void this.#syncIfJoined();
	}

	async #syncIfJoined(): Promise<void> {
		if (this.stream.channel.state === "joined") await this.syncRecipe().catch(this.#ignoreOutage);
	}

	/** The next request or join repeats one that an outage has interrupted. */
	readonly #ignoreOutage = (error: unknown): void => {
		const isOutage =
			error instanceof SensoctoError && ["timeout", "disconnected", "not_joined"].includes(error.code);
		if (!isOutage) this.#socket.report(error);
	};

	#handle(output: BoardOutput): void {
		this.#isRunning ||= output.lines.some((line) => !line.isMessage);
		if (output.hasNewSignals) void this.#syncIfJoined();
		if (output.samples.length > 0) this.#send(output.samples);
		const { hasNewSignals, lines, problems, samples } = output;
		if (hasNewSignals || lines.length + problems.length + samples.length > 0) this.#onOutput(output);
	}

	#send(samples: readonly BoardSample[]): void {
		const byField = Map.groupBy(samples, ({ field }) => field);
		for (const signal of this.signals) {
			const own = byField.get(signal.field);
			if (own === undefined) continue;
			this.#declare(signal);
			for (const { timeMs, value } of own) this.stream.record(signal.attributeId, value, timeMs);
			this.#sentUntil.set(signal.attributeId, own.at(-1)!.timeMs);
		}
	}

	#declare({ attributeId, field, rateHz, type, unit }: BoardSignal): void {
		const before = this.#attributes[attributeId];
		const nowMs = this.#socket.clock.now();
		// The server ignores a rate of 0.
		const rate = rateHz ?? 0;
		const hasNewRate = Math.abs(rate - (before?.sampling_rate ?? 0)) > RATE_CHANGE.fraction * rate;
		const isDue = nowMs - (this.#declaredAtMs.get(attributeId) ?? 0) >= RATE_CHANGE.afterMs;
		const metadata = { suggested_type: type, sampling_rate: rate, display_name: field, unit: unit ?? "" };
		if (before?.suggested_type === type && before.unit === metadata.unit && !(hasNewRate && isDue)) return;
		// The samples so far are in the previous unit.
		if (before !== undefined && before.unit !== metadata.unit) this.stream.flush();
		this.#attributes[attributeId] = metadata;
		this.#declaredAtMs.set(attributeId, nowMs);
		const update = { action: "register", attribute_id: attributeId, metadata };
		const { channel } = this.stream;
		// A join that is under way lacks the attribute. A push waits for it, and precedes the batches.
		if (!channel.send("update_attributes", update))
			channel.push("update_attributes", update).catch(this.#ignoreOutage);
	}
}
