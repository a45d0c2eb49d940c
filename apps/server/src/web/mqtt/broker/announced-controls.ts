import { type Control, isRecord, isSwitchedOn, readNumber } from "@sensocto/protocol";
import type { SignalName } from "../../../domain/controls/control-requests.ts";
import { controlOf } from "../../../domain/controls/controls.ts";
import type { LastValue, LiveValues, Subscriber } from "../../live-values/live-values.ts";
import { parseValue } from "../../payloads/parse-text.ts";
import type { MqttControls } from "../mqtt-outlet.ts";
import { valueTopic } from "../value-topics.ts";
import { DISCOVERY_NODE, deviceOf, idOf } from "./discovery.ts";

/** The root of the announced controls' topics. They differ from the devices' command topics, which other programs use too. */
export const CONTROL_ROOT = "sensocto-control";

const COMPONENTS = { switch: "switch", number: "number", choice: "select", button: "button" } as const;

/** The state that Home Assistant shows as unknown. */
const UNKNOWN = "None";

/** The smallest step that Home Assistant accepts. */
const MIN_STEP = 0.001;

/** Dependencies and settings of {@link AnnouncedControls}. */
export interface AnnouncedControlsContext extends Omit<Subscriber, "receive"> {
	readonly controls: Pick<MqttControls, "controls">;
	/** Home Assistant's discovery prefix. */
	readonly prefix: string;
	/** Differs in a copy of the server, which therefore carries out none of this one's commands. */
	readonly instance: string;
	/** Returns whether the connection's token may send commands to a sensor. */
	mayCommand(sensorId: string): boolean;
	liveValues(subscriber: Subscriber): LiveValues;
	/** Publishes a retained message. An empty one clears its topic. */
	retain(topic: string, payload: string): void;
	/** Called before the first announcement, with the filter of all command topics. */
	subscribe(filter: string): void;
}

/**
 * Announces controls to Home Assistant during one connection to a broker.
 *
 * Invariant: the broker retains the announcement and the reported state of each control that its owner announces, and
 * for which the connection may send commands.
 */
export class AnnouncedControls {
	readonly #context: AnnouncedControlsContext;
	readonly #root: string;
	/** The payloads that the broker retains, by topic. */
	readonly #retained = new Map<string, string>();
	#byCommandTopic = new Map<string, SignalName>();
	#values: LiveValues | undefined;
	/** The JSON of the signals that {@link #values} follows. */
	#selection = "[]";
	#isClosed = false;

	constructor(context: AnnouncedControlsContext) {
		this.#context = context;
		this.#root = `${CONTROL_ROOT}/${context.instance}`;
	}

	/** Returns the signal whose announced command topic this is. */
	signalOf(topic: string): SignalName | undefined {
		const signal = this.#byCommandTopic.get(topic);
		const { controls } = this.#context.controls;
		return signal && controls.find(signal.sensorId, signal.attribute)?.is_announced ? signal : undefined;
	}

	/** Takes over an announcement of an earlier connection, so that the next update corrects or clears it. */
	adopt(topic: string, payload: string): void {
		const config = parseValue(payload);
		if (!isRecord(config) || this.#retained.has(topic) || !topic.endsWith("/config")) return;
		if (!String(config.command_topic).startsWith(`${this.#root}/`)) return;
		this.#retained.set(topic, payload);
		const stateTopic = String(config.command_topic).replace(/\/set$/, "/state");
		if (!this.#retained.has(stateTopic)) this.#retained.set(stateTopic, "?");
	}

	/** Makes the broker's messages equal to the announced controls and their states. */
	update(): void {
		if (this.#isClosed) return;
		const { controls, mayCommand, prefix } = this.#context;
		const rows = controls.controls.announced().filter(({ sensor_id }) => mayCommand(sensor_id));
		this.#select(rows.map((row) => ({ sensorId: row.sensor_id, attributeId: row.attribute_id })));
		const messages = new Map<string, string>();
		this.#byCommandTopic = new Map();
		for (const [sensorId, own] of Map.groupBy(rows, (row) => row.sensor_id))
			for (const signal of this.#values?.lastValues(sensorId) ?? []) {
				const { attributeId, attributeName, sensorName } = signal;
				const control = controlOf(own.find((row) => row.attribute_id === attributeId));
				if (control === undefined) continue;
				const base = valueTopic(this.#root, sensorId, attributeId);
				const id = idOf([sensorId, attributeId, control.kind, "control"]);
				const config = {
					name: attributeName ?? attributeId,
					unique_id: `sensocto_${id}`,
					command_topic: `${base}/set`,
					...(control.kind !== "button" && { state_topic: `${base}/state` }),
					...optionsOf(control, signal),
					...deviceOf(sensorId, sensorName),
				};
				messages.set(
					`${prefix}/${COMPONENTS[control.kind]}/${DISCOVERY_NODE}/${id}/config`,
					JSON.stringify(config),
				);
				if (control.kind !== "button")
					messages.set(`${base}/state`, stateOf(control, signal.samples[0]?.value));
				this.#byCommandTopic.set(config.command_topic, { sensorId, attribute: attributeId });
			}
		this.#publish(messages);
	}

	/** Clears every message. */
	clearAll(): void {
		this.#publish(new Map());
	}

	close(): void {
		this.#isClosed = true;
		this.#values?.close();
	}

	#select(selectors: readonly { sensorId: string; attributeId: string }[]): void {
		const selection = JSON.stringify(selectors);
		if (selection === this.#selection) return;
		this.#selection = selection;
		if (this.#values === undefined) {
			this.#context.subscribe(`${this.#root}/+/+/set`);
			const receive = (): number => {
				queueMicrotask(() => this.update());
				return 0;
			};
			this.#values = this.#context.liveValues({ ...this.#context, receive });
		}
		this.#values.select(selectors);
	}

	#publish(messages: ReadonlyMap<string, string>): void {
		for (const topic of new Set([...this.#retained.keys(), ...messages.keys()])) {
			const payload = messages.get(topic);
			if (payload !== this.#retained.get(topic)) this.#context.retain(topic, payload ?? "");
			if (payload === undefined) this.#retained.delete(topic);
			else this.#retained.set(topic, payload);
		}
	}
}

function optionsOf(control: Control, { samples }: LastValue): object {
	switch (control.kind) {
		case "switch":
			return { payload_on: "true", payload_off: "false" };
		case "button":
			return { payload_press: "true" };
		case "choice":
			return { options: control.choices };
		case "number": {
			const { max, min, step = 10 ** Math.floor(Math.log10((max - min) / 100)) } = control;
			return { min, max, step: Math.max(MIN_STEP, step), unit_of_measurement: samples[0]?.unit };
		}
	}
}

/** Returns a reported value in the form of a command's payload. */
function stateOf(control: Control, reported: unknown): string {
	const value = isRecord(reported) ? Object.values(reported)[0] : reported;
	if (control.kind === "choice") return control.choices.find((choice) => choice === String(value)) ?? UNKNOWN;
	return String((control.kind === "number" ? readNumber(value) : isSwitchedOn(value)) ?? UNKNOWN);
}
