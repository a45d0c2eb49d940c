import {
	type AttributeDescription,
	DurableStream,
	type SensoctoSocket,
	type SensorIdentity,
} from "@sensocto/client";
import type { RoomAudience } from "@sensocto/protocol";
import { type JsonValue, SensoctoError } from "@sensocto/protocol";
import { ApiError } from "../../../api/api-error.ts";
import { type Charge, Downsampler, sendingRate } from "./sending-rate.ts";
import { DESCRIPTIONS, DOWNSAMPLED, type SharedAttribute } from "./shared-attributes.ts";
import { keepUnsent } from "./unsent-samples.ts";

/** Samples buffered while offline: more than ten minutes of all motion attributes at a low rate. */
const BUFFER_SAMPLES = 60_000;

/** Receives the message and the cause if sharing fails, and "" once it works. */
type ProblemListener = (text: string, cause?: unknown) => void;

/** The sensor's public identity. */
export interface ShareIdentity {
	readonly id: string;
	readonly name: string;
	/** The room that the sensor joins. */
	readonly roomId: string | undefined;
	/** The room's settings that the user has seen. */
	readonly audience?: RoomAudience | undefined;
	/** The credential for this sensor, if the socket has none. */
	readonly bearerToken?: string;
	/** If set, the unsent samples survive the stream and the page, and `sendBacklogs` sends them for this owner. */
	readonly owner?: string | undefined;
}

/**
 * Streams this device's samples to the server as a sensor.
 *
 * 1. The sensor is connected while at least one attribute is shared. Only shared attributes leave the device.
 * 2. Samples recorded while offline are sent later, exactly once and in order.
 * 3. The motion sample rate depends on viewer attention, server load and battery level.
 */
export class SensorShare {
	readonly #socket: SensoctoSocket;
	readonly #identity: () => ShareIdentity;
	readonly #problem: ProblemListener;
	readonly #attributes: Record<string, AttributeDescription> = {};
	readonly #thinnings = new Map<string, Downsampler>();
	readonly #declaredRates = new Map<SharedAttribute, number>();
	#stream: DurableStream | undefined;
	#charge: Charge | undefined;
	#rateHz = 10;
	#unwatch: (() => void) | undefined;
	#leaveUnsent: (() => void) | undefined;
	/** Serialises leaving and rejoining. */
	#turn: Promise<unknown> = Promise.resolve();

	/**
	 * @param identity called whenever the sensor joins
	 */
	constructor(socket: SensoctoSocket, identity: () => ShareIdentity, problem: ProblemListener) {
		this.#socket = socket;
		this.#identity = identity;
		this.#problem = problem;
	}

	/** The underlying stream, for its statistics; undefined while nothing is shared. */
	get stream(): DurableStream | undefined {
		return this.#stream;
	}

	/** Current sample rate of each motion attribute, in Hz. */
	get rateHz(): number {
		return this.#rateHz;
	}

	/** Updates the battery level. */
	setCharge(charge: Charge): void {
		this.#charge = charge;
		this.#pace();
	}

	/** Applies a changed name or room immediately. */
	renew(): void {
		if (this.#stream === undefined) return;
		this.#close();
		this.#open();
	}

	/** Sets the sampling rate that {@link add} declares for an attribute. Sends nothing. */
	declareRate(attribute: SharedAttribute, rateHz: number): void {
		this.#declaredRates.set(attribute, rateHz);
	}

	/** Returns an attribute's metadata, with the sampling rate that its source has declared. */
	describe(attribute: SharedAttribute) {
		const description = DESCRIPTIONS[attribute];
		return { ...description, sampling_rate: this.#declaredRates.get(attribute) ?? description.sampling_rate };
	}

	/** Starts sending these attributes. */
	add(attributes: readonly SharedAttribute[]): void {
		for (const attribute of attributes) {
			this.#attributes[attribute] = this.describe(attribute);
			this.#thinnings.set(attribute, new Downsampler());
		}
		this.#pace();
		if (this.#stream === undefined) this.#open();
		else for (const attribute of attributes) this.#register(attribute);
	}

	/** Stops sending these attributes. The sensor leaves when none remain. */
	remove(attributes: readonly SharedAttribute[]): void {
		const stream = this.#stream;
		stream?.flush();
		for (const attribute of attributes) {
			delete this.#attributes[attribute];
			this.#update({ action: "unregister", attribute_id: attribute });
		}
		if (Object.keys(this.#attributes).length === 0) this.#close();
	}

	/** Records a sample, or drops it if its attribute is not shared. */
	record(attribute: string, payload: JsonValue, timeMs: number): void {
		if (this.#stream === undefined || this.#attributes[attribute] === undefined) return;
		if (DOWNSAMPLED.has(attribute) && !this.#thinnings.get(attribute)!.takes(timeMs, this.#rateHz)) return;
		this.#stream.record(attribute, payload, Math.round(timeMs));
	}

	/** Sends the samples so far without waiting for the batch window. */
	flush(): void {
		this.#stream?.flush();
	}

	/** Stops all sharing immediately. Resolves once the server has been notified. */
	stop(): Promise<unknown> {
		for (const attribute of Object.keys(this.#attributes)) delete this.#attributes[attribute];
		this.#close();
		return this.#turn;
	}

	#open(): void {
		const { audience, bearerToken, id, name, owner, roomId } = this.#identity();
		const identity: SensorIdentity = {
			sensorId: id,
			sensorName: name,
			sensorType: "phone",
			connectorId: id,
			connectorName: name,
			connectorType: "browser",
			attributes: this.#attributes,
			provenance: "real",
			...(bearerToken === undefined ? {} : { bearerToken }),
			...(roomId === undefined ? {} : { roomId }),
			...(audience === undefined ? {} : { audience }),
		};
		// The samples are in server time already, so this device's clock would mislead the server.
		const options = { bufferSamples: BUFFER_SAMPLES, deviceTime: null };
		const stream = new DurableStream(this.#socket, identity, options);
		this.#stream = stream;
		this.#unwatch = this.#socket.watch();
		this.#leaveUnsent = owner === undefined ? undefined : keepUnsent(stream, owner);
		stream.onConfig(() => this.#pace());
		stream.onProblem((error) => stream.failure && failed(error));
		const failed = (error: unknown): void => {
			if (this.#stream !== stream || (error instanceof SensoctoError && error.code === "timeout")) return;
			this.#problem(ApiError.from(error).message, error);
		};
		// The stream keeps trying to rejoin after its credential was revoked, and would look healthy meanwhile.
		let isRefused = false;
		stream.channel.onRefused((error) => {
			if (error.code !== "unauthorized") return;
			isRefused = true;
			failed(error);
		});
		stream.channel.onJoin(() => {
			if (isRefused) this.#problem("");
			isRefused = false;
		});
		this.#turn = this.#turn.then(async () => {
			if (this.#stream !== stream) return;
			// Not awaited: while offline, the stream opens later, and subsequent steps must not block on it.
			stream.open().then(() => this.#problem(""), failed);
		});
	}

	#close(): void {
		const stream = this.#stream;
		this.#stream = undefined;
		if (stream === undefined) return;
		const closed = this.#turn.then(() => stream.close());
		this.#turn = closed.finally(this.#unwatch).finally(this.#leaveUnsent);
	}

	/** Updates the send rate and reports it to the server, which needs it to distinguish a low rate from a fault. */
	#pace(): void {
		const config = this.#stream?.config ?? { attention_level: "none", paused: false };
		this.#rateHz = sendingRate(config, this.#charge);
		for (const [attribute, description] of Object.entries(this.#attributes)) {
			if (!DOWNSAMPLED.has(attribute) || description.sampling_rate === this.#rateHz) continue;
			description.sampling_rate = this.#rateHz;
			this.#register(attribute);
		}
	}

	#register(attribute: string): void {
		this.#update({ action: "register", attribute_id: attribute, metadata: this.#attributes[attribute] });
	}

	/** Sends a change of the attributes. If a join is in flight, the channel sends it afterwards, before any samples. */
	#update(change: object): void {
		this.#stream?.channel.push("update_attributes", change).catch(() => {
			// The next join sends all attributes.
		});
	}
}
