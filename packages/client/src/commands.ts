import { CONTROL_LIMITS, type CommandValue, isRecord, readAttributeName } from "@sensocto/protocol";
import type { Channel } from "./channel.ts";
import type { ClientClock } from "./client-clock.ts";
import type { SensorIdentity } from "./sensor-identity.ts";

/** Carries out a command. If it throws or rejects, the command is refused, with the error's message as the reason. */
export type CommandHandler = (value: CommandValue, attributeId: string) => unknown;

/** Time after a command for which its signal's samples bypass the batch window, unless one confirms it sooner. In ms. */
const REPORT_MS = 60_000;

interface Command {
	readonly id: string;
	readonly value: CommandValue;
	readonly receivedAtMs: number;
	isReported?: true;
	refusal?: string;
}

/** The commands of one attribute. */
interface Slot {
	latest: Command;
	isBusy: boolean;
}

/**
 * Passes a sensor's commands to their handlers.
 *
 * 1. An attribute's commands run one at a time. Of those that arrive meanwhile, only the newest runs.
 * 2. The server repeats a waiting command after a reconnection. It runs again only if it is known to set a state, which
 *    then is reported again. A button therefore never acts twice.
 * 3. A command without a handler is ignored, because another connection of the sensor may have one.
 */
export class Commands {
	readonly #channel: Channel;
	readonly #clock: ClientClock;
	readonly #identity: SensorIdentity;
	readonly #handlers = new Map<string, CommandHandler>();
	readonly #slots = new Map<string, Slot>();

	constructor(channel: Channel, clock: ClientClock, identity: SensorIdentity) {
		this.#channel = channel;
		this.#clock = clock;
		this.#identity = identity;
		channel.on("command", (payload) => this.#received(payload));
	}

	/** Sets the handler of an attribute, or with `*` that of all others. Returns a function that removes it. */
	handle(name: string, handler: CommandHandler): () => void {
		const key = name === "*" ? name : (readAttributeName(name)?.id ?? name);
		this.#handlers.set(key, handler);
		return () => void (this.#handlers.get(key) === handler && this.#handlers.delete(key));
	}

	/** Takes note of a recorded sample. Returns whether the server may be waiting for it. */
	recorded(attributeId: string, payload: unknown): boolean {
		const command = this.#slots.get(attributeId)?.latest;
		if (command === undefined || command.isReported || command.refusal !== undefined) return false;
		if (payload === command.value || Number(payload) === Number(command.value)) command.isReported = true;
		return this.#clock.now() - command.receivedAtMs < REPORT_MS;
	}

	/** Returns whether an attribute has a handler. */
	handles(attributeId: string): boolean {
		return this.#handlerOf(attributeId) !== undefined;
	}

	#handlerOf(attributeId: string): CommandHandler | undefined {
		return this.#handlers.get(attributeId) ?? this.#handlers.get("*");
	}

	#received(payload: unknown): void {
		const { attribute_id: attributeId, id, value } = isRecord(payload) ? payload : {};
		if (typeof id !== "string" || typeof attributeId !== "string" || !this.handles(attributeId)) return;
		const slot = this.#slots.get(attributeId);
		if (slot?.latest.id === id) {
			if (slot.latest.refusal !== undefined) return this.#sendRefusal(slot.latest);
			const kind = this.#identity.attributes[attributeId]?.control?.kind ?? "button";
			if (kind === "button" || slot.isBusy) return;
		}
		const latest = { id, value: value as CommandValue, receivedAtMs: this.#clock.now() };
		const next = Object.assign(slot ?? { isBusy: false }, { latest });
		this.#slots.set(attributeId, next);
		if (!next.isBusy) void this.#run(attributeId, next);
	}

	async #run(attributeId: string, slot: Slot): Promise<void> {
		slot.isBusy = true;
		for (let command: Command | undefined; command !== slot.latest;) {
			command = slot.latest;
			try {
				const result = this.#handlerOf(attributeId)?.(command.value, attributeId);
				// A synchronous handler gets every command, also those that arrive in the same task.
				if (result instanceof Promise) await result;
			} catch (error) {
				const message = error instanceof Error ? error.message : String(error);
				command.refusal = message.slice(0, CONTROL_LIMITS.reasonLength);
				this.#sendRefusal(command);
			}
		}
		slot.isBusy = false;
	}

	#sendRefusal({ id, refusal }: Command): void {
		this.#channel.send("command_refused", { id, ...(refusal && { reason: refusal }) });
	}
}
