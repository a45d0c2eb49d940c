import { setTimeout as sleep } from "node:timers/promises";
import { SensoctoSocket, SensorStream, ViewerSession } from "@sensocto/client";
import { SeededRng } from "@sensocto/testkit";
import type { ShownLevel } from "../load/attention/gaze-leases.ts";
import { type AgeReport, ShownAges } from "../load/attention/shown-ages.ts";

/** The signals of each sensor, with their rates in Hz. */
const RATES_HZ = { eeg: 250, temperature: 5 } as const;

/** Probability that a temperature is an outlier, which gives the novelty detector something to report. */
const OUTLIER_CHANCE = 0.005;

const RECORD_MS = 20;
const ACK_MS = 250;
const OBSERVE_MS = 50;

const sensorId = (index: number): string => `bed-${index}`;

/** Connects sensors with a waveform and a slow number. Returns a function that disconnects them. */
export async function startSensors(url: string, count: number): Promise<() => Promise<void>> {
	const socket = new SensoctoSocket(url);
	const random = new SeededRng(1);
	const attributes = {
		eeg: { attribute_type: "eeg", sampling_rate: RATES_HZ.eeg },
		temperature: { attribute_type: "temperature", sampling_rate: RATES_HZ.temperature },
	};
	const streams = Array.from({ length: count }, (_, index) => {
		const id = sensorId(index);
		const connector = { connectorId: "ward", connectorName: "Ward", connectorType: "typescript" };
		return new SensorStream(socket, {
			sensorId: id,
			sensorName: id,
			sensorType: "eeg",
			attributes,
			provenance: "simulated",
			...connector,
		});
	});
	socket.connect();
	await Promise.all(streams.map((stream) => stream.open()));
	const start = Date.now();
	let n = 0;
	const timer = setInterval(() => {
		for (let time = start; time < Date.now(); n++) {
			time = start + (1_000 * n) / RATES_HZ.eeg;
			for (const stream of streams) {
				stream.record("eeg", Math.round(300 * random.normal()) / 10, time);
				if (n % (RATES_HZ.eeg / RATES_HZ.temperature) !== 0) continue;
				const outlier = random.chance(OUTLIER_CHANCE) ? 3 : 0;
				stream.record("temperature", Math.round(3_700 + 5 * random.normal()) / 100 + outlier, time);
			}
		}
	}, RECORD_MS);
	return async () => {
		clearInterval(timer);
		await Promise.all(streams.map((stream) => stream.close()));
		await socket.close();
	};
}

/** What the viewers have received during a measurement. */
export interface Reception extends AgeReport {
	/** Received samples as a fraction of those recorded in the same time. */
	readonly completeness: Record<ShownLevel, number>;
}

/** One viewer's streams, by `sensor/attribute`. */
interface Screen {
	readonly shown: Map<string, ShownLevel>;
	readonly newest: Map<string, number>;
}

/** Viewers that show all sensors and acknowledge their frames. Each focuses on the waveform of another sensor. */
export class WardViewers {
	readonly #connections: { socket: SensoctoSocket; session: ViewerSession<"columns"> }[] = [];
	readonly #timers: NodeJS.Timeout[] = [];
	readonly #screens: Screen[] = [];
	readonly #expectedHz: Record<ShownLevel, number> = { high: 0, medium: 0 };
	#received: Record<ShownLevel, number> = { high: 0, medium: 0 };

	static async open(url: string, viewers: number, sensors: number): Promise<WardViewers> {
		const opened = new WardViewers();
		await Promise.all(Array.from({ length: viewers }, (_, index) => opened.#add(url, index, sensors)));
		return opened;
	}

	async measure(durationMs: number): Promise<Reception> {
		const ages = new ShownAges();
		const start = Date.now();
		this.#received = { high: 0, medium: 0 };
		while (Date.now() < start + durationMs) {
			this.#screens.forEach(({ newest, shown }, index) => {
				ages.observe(index, shown, (stream) => newest.get(stream), Date.now(), true);
			});
			await sleep(OBSERVE_MS);
		}
		const share = (level: ShownLevel): number =>
			(1_000 * this.#received[level]) / (Date.now() - start) / this.#expectedHz[level];
		return { ...ages.report(), completeness: { high: share("high"), medium: share("medium") } };
	}

	close(): void {
		for (const timer of this.#timers) clearInterval(timer);
		for (const { session, socket } of this.#connections) {
			// The reply may be queued behind many seconds of samples, so the socket does not wait for it.
			session.close().catch(() => {});
			void socket.close();
		}
	}

	async #add(url: string, index: number, sensors: number): Promise<void> {
		const socket = new SensoctoSocket(url);
		const session = new ViewerSession(socket, { viewId: `screen-${index}`, encoding: "columns" });
		const screen: Screen = { shown: new Map(), newest: new Map() };
		const ids = Array.from({ length: sensors }, (_, sensor) => sensorId(sensor));
		for (const id of ids) {
			for (const [attribute, rateHz] of Object.entries(RATES_HZ)) {
				const level = id === ids[index] && attribute === "eeg" ? "high" : "medium";
				screen.shown.set(`${id}/${attribute}`, level);
				this.#expectedHz[level] += rateHz;
			}
		}
		let last: { seq: number; at: number } | undefined;
		session.onBatch(({ columns, seq }) => {
			last = { seq, at: performance.now() };
			for (const [id, attributes] of Object.entries(columns)) {
				for (const [attribute, { dt, t0 }] of Object.entries(attributes)) {
					screen.newest.set(`${id}/${attribute}`, t0 + dt.at(-1)!);
					this.#received[screen.shown.get(`${id}/${attribute}`)!] += dt.length;
				}
			}
		});
		const acknowledge = (): void => {
			if (last !== undefined) session.ack(last.seq, 0, performance.now() - last.at);
			last = undefined;
		};
		this.#connections.push({ socket, session });
		this.#screens.push(screen);
		this.#timers.push(setInterval(acknowledge, ACK_MS));
		socket.connect();
		await session.open();
		session.attention({ add: [{ sensor_id: ids[index]!, attribute_id: "eeg", kind: "focus" }] });
		await session.subscribe(ids.map((sensor_id) => ({ sensor_id })));
	}
}
