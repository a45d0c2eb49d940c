import { type SensoctoSocket, type SensorIdentity, SensorStream } from "@sensocto/client";
import type { CommandValue } from "@sensocto/protocol";
import type { EventWindow } from "../events/event-window.ts";
import { isRegular } from "../scenario/generator-params.ts";
import type { ScenarioConnector, ScenarioSensor } from "../scenario/scenario.ts";
import type { AttributeSource } from "./attribute-source.ts";
import { PersistentJoin } from "./persistent-join.ts";
import { Toggle } from "./toggle.ts";

/** `refused`: the server rejected the sensor, which retries periodically. */
export type SensorStatus = "offline" | "online" | "refused";

export interface SensorServerOptions {
	socket: SensoctoSocket;
	connector: ScenarioConnector;
	sensor: ScenarioSensor;
	sources: readonly AttributeSource[];
	/** Time windows in which the scenario's timeline disconnects the sensor. */
	disconnections: readonly EventWindow[];
	token: string;
}

/**
 * A simulated sensor, which samples its attributes and streams them like a real device.
 *
 * The server's config (window, batch size, pause) affects the delivery of samples, but never their generation.
 */
export class SensorServer {
	readonly #stream: SensorStream;
	readonly #sources: readonly AttributeSource[];
	readonly #disconnections: readonly EventWindow[];
	readonly #join: PersistentJoin;
	readonly #presence: Toggle;
	/** Whether the sensor's connector is switched on. */
	#wanted = false;
	#isPaused = false;

	constructor({ connector, disconnections, sensor, socket, sources, token }: SensorServerOptions) {
		this.#stream = new SensorStream(socket, identityOf(connector, sensor, sources, token));
		for (const source of sources)
			if (source.control)
				this.#stream.onCommand(source.id, (value) => this.#command(source, value, socket.clock.now()));
		this.#sources = sources;
		this.#disconnections = disconnections;
		this.#join = new PersistentJoin(socket.clock, () => this.#stream.open());
		this.#presence = new Toggle(
			() => this.#join.start(),
			() => {
				this.#join.stop();
				// Simulated samples are not worth delaying a disconnection or a shutdown.
				return this.#stream.close(0);
			},
			(error) => socket.report(error),
		);
	}

	get id(): string {
		return this.#stream.identity.sensorId;
	}

	get status(): SensorStatus {
		if (this.#stream.channel.state === "joined") return "online";
		return this.#join.refusal ? "refused" : "offline";
	}

	get sentSamples(): number {
		return this.#stream.sentSamples;
	}

	/** Joins the server, unless the timeline currently disconnects the sensor. */
	start(nowMs: number): void {
		this.#wanted = true;
		this.#evaluate(nowMs);
	}

	/** Sends the samples that are due. */
	tick(nowMs: number): void {
		this.#isPaused = false;
		if (this.#disconnections.length > 0) this.#evaluate(nowMs);
		for (const source of this.#sources) {
			source.due(nowMs, (payload, timestampMs, event) =>
				this.#stream.record(source.id, payload, timestampMs, event),
			);
		}
	}

	/** Skips the samples that are due. */
	skip(nowMs: number): void {
		this.#isPaused = true;
		for (const source of this.#sources) source.skip(nowMs);
	}

	/** Sends the buffered samples and leaves the channel. */
	stop(): Promise<void> {
		this.#wanted = false;
		return this.#presence.set(false);
	}

	/** Returns the state to persist across restarts, by attribute ID. */
	states(nowMs: number): Record<string, unknown> {
		const states = this.#sources.map((source) => [source.id, source.state(nowMs)] as const);
		return Object.fromEntries(states.filter(([, state]) => state !== undefined));
	}

	#command(source: AttributeSource, value: CommandValue, nowMs: number): void {
		if (this.#isPaused) throw new Error("The simulation is paused.");
		// The samples that are due precede the command.
		this.tick(nowMs);
		this.#stream.record(source.id, source.command(value, nowMs), nowMs);
	}

	#evaluate(nowMs: number): void {
		const isDisconnected = this.#disconnections.some((window) => window.secondsActive(nowMs) !== undefined);
		void this.#presence.set(this.#wanted && !isDisconnected);
	}
}

function identityOf(
	connector: ScenarioConnector,
	sensor: ScenarioSensor,
	sources: readonly AttributeSource[],
	token: string,
): SensorIdentity {
	const controls = new Map(sources.flatMap(({ control, id }) => (control ? [[id, { control }]] : [])));
	return {
		sensorId: sensor.id,
		sensorName: sensor.name,
		sensorType: sensor.type,
		connectorId: connector.id,
		connectorName: connector.name,
		connectorType: connector.type,
		provenance: sensor.provenance,
		...(sensor.source === undefined ? {} : { source: sensor.source }),
		bearerToken: token,
		attributes: Object.fromEntries(
			sensor.attributes.map(({ displayName, generator, id, rateHz, type, unit }) => [
				id,
				{
					attribute_type: type,
					// Event-driven attributes have no rate. If the rate is 0, the server uses the attribute type's default.
					sampling_rate: isRegular(generator.name) ? rateHz : 0,
					...(unit === undefined ? {} : { unit }),
					...(displayName === undefined ? {} : { display_name: displayName }),
					...controls.get(id),
				},
			]),
		),
	};
}
