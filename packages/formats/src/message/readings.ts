import type { JsonPath, SensoctoError } from "@sensocto/protocol";
import { PAYLOAD_LIMITS, tooLarge } from "./payload-limits.ts";
import { MAX_NOTES, SensorReadings } from "./sensor-readings.ts";
import { type KnownAttributes, NEW_SENSOR, type SetupOf } from "./sensor-setup.ts";

/** A field that was not stored. */
export interface SkippedField {
	readonly path: JsonPath;
	readonly value: unknown;
}

/** Collects everything that is read from one message. */
export class Readings {
	/** Server time in ms. */
	readonly arrived: number;
	readonly known: KnownAttributes;
	readonly setupOf: SetupOf;
	/** The MQTT topic, or the path of the URL. */
	readonly topic: string;
	/** The time that a recipe has given to the row that is being read. Null is the arrival time. */
	rowTime: number | null | undefined;
	/** Sentences that report guesses to the sender. */
	readonly notes = new Set<string>();
	/** Fields that may be readings, but could not be interpreted. */
	readonly unread: SkippedField[] = [];
	/** Secrets and envelope fields. */
	readonly ignored: SkippedField[] = [];
	/** The reason why a part of the message was rejected. The sender receives it after the rest has been stored. */
	problem: SensoctoError | undefined;
	/** Whether only its content suggests that the message is a report. Mappings and announcements take precedence. */
	isGuessed = false;
	/** Whether the message is a table. Its newest row may be old, so it does not show the zone of its device. */
	isTable = false;
	readonly #sensors = new Map<string, SensorReadings>();

	constructor(arrived: number, known: KnownAttributes, setupOf: SetupOf = () => NEW_SENSOR, topic = "") {
		this.setupOf = setupOf;
		this.topic = topic;
		this.arrived = arrived;
		this.known = known;
	}

	/** The sensors for which the message has something, in the order of their first occurrence. */
	get sensors(): SensorReadings[] {
		return [...this.#sensors.values()].filter(({ isEmpty }) => !isEmpty);
	}

	/** Returns a sensor's part of the message. @throws SensoctoError `unreadable_data` if there are too many */
	sensor(id: string): SensorReadings {
		let sensor = this.#sensors.get(id);
		if (sensor === undefined) {
			// The addressed sensor comes first. It does not count if it is only a gateway.
			const gateways = this.#sensors.values().next().value?.isEmpty ? 1 : 0;
			if (this.#sensors.size - gateways >= PAYLOAD_LIMITS.sensors)
				throw tooLarge(`a message for more than ${PAYLOAD_LIMITS.sensors} sensors`);
			sensor = new SensorReadings(id, this);
			this.#sensors.set(id, sensor);
		}
		return sensor;
	}

	/** Returns the sensor of a device that sends through a gateway. Without a gateway, the device is the sensor. */
	device(gateway: string, device: string): SensorReadings {
		if (gateway === "" || gateway === device) return this.sensor(device);
		const sensor = this.sensor(`${gateway}/${device}`);
		sensor.gateway = gateway;
		sensor.name ??= device;
		return sensor;
	}

	/** Returns the time that the recipe has given to the current row, or else `time`. */
	timeOr(time: unknown): unknown {
		return this.rowTime === undefined ? time : (this.rowTime ?? undefined);
	}

	/** Records a field that is not stored. */
	skip(reason: "ignored" | "unread", path: JsonPath, value?: unknown): void {
		if (this[reason].length < PAYLOAD_LIMITS.listedFields) this[reason].push({ path, value });
	}

	/** Reports a guess. */
	note(sentence: string): void {
		if (this.notes.size < MAX_NOTES) this.notes.add(sentence);
	}
}
