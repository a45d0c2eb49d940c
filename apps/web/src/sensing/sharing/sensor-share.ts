import {
	type AttributeDescription,
	DurableStream,
	type SensoctoSocket,
	type SensorIdentity,
} from "@sensocto/client";
import { type JsonValue, SensoctoError } from "@sensocto/protocol";
import { ApiError } from "../../api/api-error.ts";
import { type Charge, sendingRate, Thinning } from "./sending-rate.ts";
import { DESCRIPTIONS, type SharedAttribute, THINNED } from "./shared-attributes.ts";

/** Samples kept while there is no connection: ten minutes of all of a phone's movement at a calm rate, and more. */
const BUFFER_SAMPLES = 60_000;

/** Who the sensor is for others. */
export interface ShareIdentity {
	readonly id: string;
	readonly name: string;
	/** Room that it is in while it is connected. */
	readonly roomId: string | undefined;
}

/**
 * This device as a sensor of the server.
 *
 * 1. It is there while at least one attribute is shared, and only shared attributes leave the page.
 * 2. Whatever was recorded while there was no connection follows, once and in order.
 * 3. How much it sends of its own movement follows from who looks, how busy the server is, and the battery.
 */
export class SensorShare {
	readonly #socket: SensoctoSocket;
	readonly #identity: () => ShareIdentity;
	readonly #problem: (text: string) => void;
	readonly #attributes: Record<string, AttributeDescription> = {};
	readonly #thinnings = new Map<string, Thinning>();
	#stream: DurableStream | undefined;
	#charge: Charge | undefined;
	#rateHz = 10;
	#unwatch: (() => void) | undefined;
	/** Leaving and coming back follow one another. */
	#turn: Promise<unknown> = Promise.resolve();

	/**
	 * @param identity is asked whenever the sensor joins.
	 * @param problem gets why nothing can be shared, in words; "" once it can.
	 */
	constructor(socket: SensoctoSocket, identity: () => ShareIdentity, problem: (text: string) => void) {
		this.#socket = socket;
		this.#identity = identity;
		this.#problem = problem;
	}

	/** The stream underneath, for what it counts; undefined while nothing is shared. */
	get stream(): DurableStream | undefined {
		return this.#stream;
	}

	/** Samples a second that are sent of each of the phone's movements. */
	get rateHz(): number {
		return this.#rateHz;
	}

	/** Takes the battery's charge. */
	setCharge(charge: Charge): void {
		this.#charge = charge;
		this.#pace();
	}

	/** The sensor has another name or room: others see it at once. */
	renew(): void {
		if (this.#stream === undefined) return;
		this.#close();
		this.#open();
	}

	/** From now on these attributes are sent. */
	add(attributes: readonly SharedAttribute[]): void {
		for (const attribute of attributes) {
			this.#attributes[attribute] = { ...DESCRIPTIONS[attribute] };
			this.#thinnings.set(attribute, new Thinning());
		}
		this.#pace();
		if (this.#stream === undefined) this.#open();
		else for (const attribute of attributes) this.#register(attribute);
	}

	/** From now on these are sent no longer; without any, the sensor leaves. */
	remove(attributes: readonly SharedAttribute[]): void {
		const stream = this.#stream;
		stream?.flush();
		for (const attribute of attributes) {
			delete this.#attributes[attribute];
			this.#update({ action: "unregister", attribute_id: attribute });
		}
		if (Object.keys(this.#attributes).length === 0) this.#close();
	}

	/** Takes one sample; drops it unless its attribute is shared. */
	record(attribute: string, payload: JsonValue, timeMs: number): void {
		if (this.#stream === undefined || this.#attributes[attribute] === undefined) return;
		if (THINNED.has(attribute) && !this.#thinnings.get(attribute)!.takes(timeMs, this.#rateHz)) return;
		this.#stream.record(attribute, payload, Math.round(timeMs));
	}

	/** Ends the sharing of everything at once; resolves when the server knows. */
	stop(): Promise<unknown> {
		for (const attribute of Object.keys(this.#attributes)) delete this.#attributes[attribute];
		this.#close();
		return this.#turn;
	}

	#open(): void {
		const { id, name, roomId } = this.#identity();
		const identity: SensorIdentity = {
			sensorId: id,
			sensorName: name,
			sensorType: "phone",
			connectorId: id,
			connectorName: name,
			connectorType: "browser",
			attributes: this.#attributes,
			provenance: "real",
			...(roomId === undefined ? {} : { roomId }),
		};
		const stream = new DurableStream(this.#socket, identity, { bufferSamples: BUFFER_SAMPLES });
		this.#stream = stream;
		this.#unwatch = this.#socket.watch();
		stream.onConfig(() => this.#pace());
		stream.onProblem((error) => stream.failure && failed(error));
		const failed = (error: unknown): void => {
			if (this.#stream !== stream || (error instanceof SensoctoError && error.code === "timeout")) return;
			this.#problem(ApiError.from(error).message);
		};
		this.#turn = this.#turn.then(async () => {
			if (this.#stream !== stream) return;
			// Without a connection it opens later; what follows must not wait for that.
			stream.open().then(() => this.#problem(""), failed);
		});
	}

	#close(): void {
		const stream = this.#stream;
		this.#stream = undefined;
		if (stream !== undefined) this.#turn = this.#turn.then(() => stream.close()).finally(this.#unwatch);
	}

	/** Sends as much as is wanted now, and tells how much that is: else silence would be taken for a fault, or none. */
	#pace(): void {
		const config = this.#stream?.config ?? { attention_level: "none", paused: false };
		this.#rateHz = sendingRate(config, this.#charge);
		for (const [attribute, description] of Object.entries(this.#attributes)) {
			if (!THINNED.has(attribute) || description.sampling_rate === this.#rateHz) continue;
			description.sampling_rate = this.#rateHz;
			this.#register(attribute);
		}
	}

	#register(attribute: string): void {
		this.#update({ action: "register", attribute_id: attribute, metadata: this.#attributes[attribute] });
	}

	/** A join tells all attributes; what changes between two joins is told by itself. */
	#update(change: object): void {
		if (this.#stream?.channel.state === "joined") this.#stream.channel.send("update_attributes", change);
	}
}
