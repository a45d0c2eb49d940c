import type { CommandMessage } from "@sensocto/formats/messages";
import type { Clock } from "@sensocto/supervision";
import type { Command } from "../../domain/controls/command.ts";
import type { Outlet } from "../../domain/controls/commands.ts";
import type { ControlsPart } from "../../domain/controls/part.ts";
import { commandMessage } from "./command-topics.ts";

/** The parts of the controls that MQTT uses. */
export type MqttControls = Omit<ControlsPart, "outletSources">;

/** Dependencies of an {@link MqttOutlet}. */
export interface MqttOutletContext {
	readonly clock: Pick<Clock, "monotonic">;
	readonly controls: MqttControls;
	/** Returns whether the peer gets the commands of a sensor. */
	serves(sensorId: string): boolean;
	isSubscribed(topic: string): boolean;
	/** Publishes with QoS 0 and without the retain flag, because a broker would deliver anything else after its expiry. */
	publish(message: CommandMessage): void;
}

/** Time before the first repetition of a command, in ms. It doubles each time, so that a device's replies cause no loop. */
const FIRST_REPEAT_MS = 250;

/** Sends commands over one MQTT connection. */
export class MqttOutlet implements Outlet {
	readonly #context: MqttOutletContext;
	/** The last command that was sent to each signal, by sensor id and attribute id. */
	readonly #sent = new Map<string, Map<string, { id: string; count: number; at: number }>>();

	constructor(context: MqttOutletContext) {
		this.#context = context;
	}

	reaches(command: Command): boolean {
		const { controls, isSubscribed, serves } = this.#context;
		return serves(command.sensorId) && isSubscribed(commandMessage(controls, command).topic);
	}

	send(command: Command): void {
		const { clock, controls, publish } = this.#context;
		const { attributeId, id, sensorId } = command;
		for (const each of this.#sent.keys()) if (!controls.commands.has(each)) this.#sent.delete(each);
		const signals = this.#sent.get(sensorId) ?? new Map();
		const last = signals.get(attributeId);
		const count = last?.id === id ? last.count + 1 : 0;
		this.#sent.set(sensorId, signals.set(attributeId, { id, count, at: clock.monotonic() }));
		publish(commandMessage(controls, command));
	}

	/** Repeats a sensor's waiting commands after a message from its device, which may have been asleep behind a broker. */
	deviceIsAwake(sensorId: string): void {
		const { clock, controls } = this.#context;
		controls.commands.repeat(sensorId, this, ({ attributeId, id }) => {
			const last = this.#sent.get(sensorId)?.get(attributeId);
			return last?.id !== id || clock.monotonic() - last.at >= FIRST_REPEAT_MS * 2 ** last.count;
		});
	}
}
