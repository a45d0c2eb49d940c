import { SensoctoSocket, SensorStream } from "@sensocto/client";
import { pacerAt, roomTopic, type SharedPacer } from "@sensocto/protocol";

/** A guest's credential. */
export interface GroupGuest {
	readonly id: string;
	readonly token: string;
	/** The `Set-Cookie` header that signs a browser in as this guest. */
	readonly cookie: string;
}

/** The attributes that a phone on the belly with a chest strap sends, apart from an ECG. */
const ATTRIBUTES = {
	respiration: { attribute_type: "respiration", sampling_rate: 10 },
	rr: { attribute_type: "rr", sampling_rate: 1 },
	heartrate: { attribute_type: "heartrate", sampling_rate: 1 },
	breath_quality: { attribute_type: "signal_quality", sampling_rate: 1 },
	strap_quality: { attribute_type: "signal_quality", sampling_rate: 1 },
};

const SAMPLE_MS = 100;
const TICK_MS = 10;

/** Sends a JSON request, and fails unless it succeeds. */
export async function post(url: string, body: object, token?: string): Promise<Response> {
	const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
	const response = await fetch(url, { method: "POST", headers, body: JSON.stringify(body) });
	if (!response.ok) throw new Error(`POST ${url}: ${response.status} ${await response.text()}`);
	return response;
}

/** A guest who is present in a room, and whose breath and heart follow its pacer. Each has their own connection. */
export class Breather {
	readonly guest: GroupGuest;
	/** Replaces the breathing curve: returns its value from 0 to 100 at a time in ms. */
	curve: ((at: number) => number) | undefined;
	readonly #socket: SensoctoSocket;
	readonly #index: number;
	#pacer: SharedPacer | undefined;
	#stream: SensorStream | undefined;
	#timer: NodeJS.Timeout | undefined;

	/** Joins the room as a new guest. */
	static async join(
		base: string,
		room: { id: string; join_code: string },
		name: string,
		index: number,
	): Promise<Breather> {
		const response = await post(`${base}/api/auth/guest`, { name });
		const { token, user } = (await response.json()) as { token: string; user: { id: string } };
		await post(`${base}/api/rooms/join`, { code: room.join_code }, token);
		const breather = new Breather(
			base,
			{ id: user.id, token, cookie: response.headers.getSetCookie()[0]! },
			index,
		);
		const channel = breather.#socket.channel(roomTopic(room.id), { live: true });
		channel.on("pacer", (pacer) => (breather.#pacer = pacer as SharedPacer));
		await channel.join();
		return breather;
	}

	private constructor(base: string, guest: GroupGuest, index: number) {
		this.guest = guest;
		this.#index = index;
		this.#socket = new SensoctoSocket(base, { params: { token: guest.token } });
		this.#socket.connect();
	}

	/** Starts sending signals to a room, beginning with those of the last `pastMs`. */
	async share(roomId: string, pastMs = 0): Promise<void> {
		const id = `phone-${this.#index}-${roomId.slice(-12)}`;
		const stream = new SensorStream(this.#socket, {
			sensorId: id,
			sensorName: `Phone ${this.#index}`,
			sensorType: "phone",
			connectorId: id,
			connectorName: id,
			connectorType: "test",
			provenance: "real",
			attributes: ATTRIBUTES,
			roomId,
		});
		this.#stream = stream;
		await stream.open();
		let at = Date.now() - pastMs;
		let beatAt = at;
		let count = 0;
		this.#timer = setInterval(() => {
			for (; at <= Date.now(); at += SAMPLE_MS) {
				stream.record("respiration", this.curve?.(at) ?? Math.round(50 + 45 * this.#wave(at)), at);
				if (count++ % (1_000 / SAMPLE_MS) > 0) continue;
				stream.record("heartrate", Math.round(this.#heartRate(at)), at);
				stream.record("breath_quality", 100, at);
				stream.record("strap_quality", 100, at);
			}
			for (;;) {
				const intervalMs = Math.round(60_000 / this.#heartRate(beatAt));
				if (beatAt + intervalMs > Date.now()) break;
				beatAt += intervalMs;
				stream.record("rr", intervalMs, beatAt);
			}
		}, TICK_MS);
	}

	async [Symbol.asyncDispose](): Promise<void> {
		clearInterval(this.#timer);
		await this.#stream?.close();
		await this.#socket.close();
	}

	/** Returns the breath from -1 to 1. Each person lags behind the pacer by a different time. */
	#wave(at: number): number {
		const lagged = at - ((this.#index * 370) % 1_100);
		const phase = (this.#pacer && pacerAt(this.#pacer, lagged)?.phase) ?? lagged / (4_000 + 90 * this.#index);
		return -Math.cos(2 * Math.PI * phase);
	}

	#heartRate(at: number): number {
		const index = this.#index;
		const drift = Math.sin(at / 2_900 + index) + Math.sin(at / 710 + 2 * index);
		return (
			58 + ((index * 7) % 19) + (8 - (index % 4) * 2) * this.#wave(at) + (0.6 + (index % 4) * 0.5) * drift
		);
	}
}
