import {
	CONTROL_LIMITS,
	type Control,
	MINUTE_MS,
	phrase,
	readAttributeName,
	readCommandValue,
	SensoctoError,
	type SensorSummary,
	uuidV7,
} from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { AttemptCounter } from "../../infrastructure/attempt-counter.ts";
import type { UpgradeGate } from "../../infrastructure/database/upgrade-gate.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { LastSamples } from "../thresholds/stored-interval.ts";
import type { Command } from "./command.ts";
import type { Commands } from "./commands.ts";
import { type Choice, type Controls, controlOf } from "./controls.ts";
import { UsualIntervals } from "./usual-interval.ts";

/** The connector of the sensors that `/write` feeds. */
export const WRITE_CONNECTOR = "InfluxDB line protocol";

/** Commands per second for one sensor: enough for five dragged sliders. */
const SENSOR_RATE = 5 * CONTROL_LIMITS.commandsPerSecond;

/** Number of its device's usual intervals for which a command waits by default. */
const WAITED_INTERVALS = 3;

/** Dependencies of {@link ControlRequests}. */
export interface ControlRequestsContext {
	readonly audit: Pick<AuditLog, "record">;
	readonly clock: Clock;
	readonly commands: Commands;
	readonly controls: Controls;
	readonly gate: Pick<UpgradeGate, "require">;
	readonly ownership: Pick<Ownership, "resource" | "store">;
	/** Returns a sensor, also one that has been evicted. @throws SensoctoError `sensor_not_found` */
	findSensor(sensorId: string): Promise<SensorRecord>;
	summarise(record: SensorRecord): SensorSummary;
	openSignal(who: Identity, sensorId: string, attributeId: string): LastSamples;
}

/** A signal, by the actual id of its sensor, and by its id or the name that its device gave it. */
export interface SignalName {
	readonly sensorId: string;
	readonly attribute: string;
}

/** A request for a command. */
export interface CommandRequest extends SignalName {
	/** Returns the value. A transport without types needs the control to parse it. */
	valueFor(control: Control): unknown;
	readonly expiresInMs?: number | undefined;
	/** The way in, for the audit log. */
	readonly via: "HTTP" | "MQTT" | "Home Assistant";
}

/** Returns the id of a signal. */
export const attributeIdOf = ({ attribute }: SignalName): string => readAttributeName(attribute)?.id ?? "";

/** Checks and carries out the requests of users and programs, from every transport. */
export class ControlRequests {
	readonly #context: ControlRequestsContext;
	readonly #intervals: UsualIntervals;
	readonly #rate: AttemptCounter;

	constructor(context: ControlRequestsContext) {
		this.#context = context;
		this.#intervals = new UsualIntervals(context.clock);
		this.#rate = new AttemptCounter(context.clock, SENSOR_RATE, 1_000);
	}

	/** Sets or removes a control, and ends a waiting command that no longer fits. @throws SensoctoError */
	async choose(who: Identity, signal: SignalName, choice: Choice): Promise<void> {
		const { commands, controls, ownership, summarise } = this.#context;
		const record = await this.#sensor(who, signal);
		const attributeId = attributeIdOf(signal);
		if (controls.find(record.id, attributeId) === undefined) {
			const attribute = summarise(record).attributes.find((each) => each.attribute_id === attributeId);
			if (attribute === undefined)
				throw new SensoctoError("attribute_not_found", { attribute_id: signal.attribute });
			if (choice.chosen !== null && attribute.derived_from !== null)
				throw new SensoctoError("not_a_control", { received: phrase`the server computes it` });
		}
		if (choice.chosen !== null) requireReplies(record);
		await ownership.store(record.id);
		await controls.choose(record.id, attributeId, choice);
		const isObsolete = (command: Command): boolean =>
			command.attributeId === attributeId && !isAccepted(controls, command);
		commands.refuse(record.id, isObsolete, "The owner has changed the control.");
		await commands.unsaved.tryFlush();
	}

	/** Stores a command and starts its delivery. @throws SensoctoError */
	async command(who: Identity, request: CommandRequest): Promise<Command> {
		const { audit, clock, commands, controls, ownership } = this.#context;
		const record = await this.#sensor(who, request);
		const { id: sensorId } = record;
		const attributeId = attributeIdOf(request);
		requireReplies(record);
		const control = controlOf(controls.find(sensorId, attributeId));
		if (control === undefined)
			throw new SensoctoError("not_a_control", { received: phrase`it has no control` });
		const value = readCommandValue(control, request.valueFor(control));
		if (value === undefined) throw new SensoctoError("invalid_command", { accepted: describe(control) });
		this.#limitRate(sensorId);
		const waitMs = await this.#waitMs(who, record, control, request.expiresInMs);
		// After a restart, the command needs its sensor and its control.
		await ownership.store(sensorId);
		if (controls.unsaved.has(sensorId)) await controls.unsaved.flush();
		this.#authorise(who, sensorId);
		const createdAt = Math.floor(clock.now());
		const command: Command = {
			id: uuidV7(createdAt),
			sensorId,
			attributeId,
			control,
			value,
			createdAt,
			expiresAt: createdAt + Math.ceil(waitMs),
			state: "waiting",
			isSpent: false,
			endedAt: null,
			reason: null,
		};
		await commands.add(command);
		const changes = { attribute: attributeId, value, command: command.id, via: request.via };
		audit.record(who, { action: "send a command", entity: "sensors", entityId: sensorId, changes });
		return command;
	}

	#sensor(who: Identity, { sensorId }: SignalName): Promise<SensorRecord> {
		this.#authorise(who, sensorId);
		this.#context.gate.require("Controls");
		return this.#context.findSensor(sensorId);
	}

	#authorise(who: Identity, sensorId: string): void {
		const sensor = this.#context.ownership.resource(sensorId);
		if (may(who, "command", sensor)) return;
		if (who.kind === "token" && may({ ...who, mayCommand: true }, "command", sensor))
			throw new SensoctoError("token_cannot_command");
		if (may(who, "see", sensor) || who.kind === "anonymous") throw new SensoctoError("forbidden");
		throw new SensoctoError("sensor_not_found", { sensor_id: sensorId });
	}

	#limitRate(sensorId: string): void {
		if (this.#rate.retryAfter(sensorId) > 0)
			throw new SensoctoError("rate_limited", {
				limit: `${SENSOR_RATE} commands per second`,
				retry_after: 1,
			});
		this.#rate.count(sensorId);
	}

	async #waitMs(
		who: Identity,
		record: SensorRecord,
		{ kind }: Control,
		requestedMs?: number,
	): Promise<number> {
		if (kind === "button") return Math.min(requestedMs ?? Number.POSITIVE_INFINITY, CONTROL_LIMITS.buttonMs);
		if (requestedMs !== undefined) return requestedMs;
		const { openSignal, summarise } = this.#context;
		const usualMs = await this.#intervals.of(record, summarise(record), (id) =>
			openSignal(who, record.id, id),
		);
		return Math.min(Math.max(MINUTE_MS, WAITED_INTERVALS * usualMs), CONTROL_LIMITS.expiresInS * 1_000);
	}
}

/** Returns whether a signal's present control accepts a command. */
export function isAccepted(controls: Controls, command: Command): boolean {
	const control = controlOf(controls.find(command.sensorId, command.attributeId));
	return control?.kind === command.control.kind && readCommandValue(control, command.value) !== undefined;
}

function requireReplies({ identity }: SensorRecord): void {
	if (identity.connectorName === WRITE_CONNECTOR)
		throw new SensoctoError("not_a_control", {
			received: phrase`its device sends to /write, whose responses have no body`,
		});
}

function describe(control: Control) {
	switch (control.kind) {
		case "switch":
			return phrase`true or false`;
		case "button":
			return phrase`true, or no value`;
		case "choice":
			return control.choices.map((choice) => JSON.stringify(choice)).join(", ");
		case "number": {
			const { max, min, step } = control;
			return step === undefined
				? phrase`numbers from ${min} to ${max}`
				: phrase`numbers from ${min} to ${max} in steps of ${step}`;
		}
	}
}
