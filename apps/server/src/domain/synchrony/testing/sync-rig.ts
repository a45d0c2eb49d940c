import { type SynchronyKind, type SynchronyUpdate, typeOfAttribute } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock, SeededRng } from "@sensocto/testkit";
import { type SynchronyReading, Wires } from "../../../bio/wires.ts";
import type { Overview, Signal } from "../../reading/signal.ts";
import type { Attribute } from "../../samples/attribute.ts";
import { AttributeStore } from "../../samples/attribute-store.ts";
import { Registry } from "../../sensor-index/registry.ts";
import { SensorRecord } from "../../sensor-index/sensor-record.ts";
import { SyncComputer } from "../sync-computer.ts";
import { SynchronyWatches } from "../synchrony-watches.ts";

/** A test sensor: its attribute, and its signal as a function of seconds since the rig started. */
interface Source {
	readonly attribute: Attribute;
	readonly record: SensorRecord;
	readonly stepMs: number;
	signal: (seconds: number) => number | undefined;
}

/** A supervised SyncComputer with a fake clock and test sensors. */
export class SyncRig {
	readonly clock = new FakeClock();
	readonly registry = new Registry<SensorRecord>();
	readonly watches = new SynchronyWatches();
	readonly wires = new Wires();
	readonly updates: SynchronyUpdate[] = [];
	readonly carried: SynchronyReading[] = [];
	readonly rng = new SeededRng(18);
	readonly #sources: Source[] = [];
	readonly #startedAt = this.clock.now();
	readonly #supervisor: Supervisor;
	computer!: SyncComputer;
	/** Stub for history queries. */
	stored: (signal: Pick<Signal, "attributeId" | "sensorId">) => Overview | undefined = () => undefined;

	constructor() {
		this.wires.synchrony.consume("test", (reading) => this.carried.push(reading));
		const create = (): SyncComputer => {
			const { clock, registry, rng, watches, wires } = this;
			this.computer = new SyncComputer({
				clock,
				registry,
				watches,
				wires,
				opener: {
					openLive: (_who, sensorId, attributeId) =>
						({ overview: async () => this.stored({ attributeId, sensorId }) }) as unknown as Signal,
				},
				random: () => rng.next(),
			});
			return this.computer;
		};
		this.#supervisor = new Supervisor("rig", { strategy: "one_for_one", clock: this.clock }, [
			{ id: "SyncComputer", create },
		]);
	}

	start(): Promise<void> {
		return this.#supervisor.start();
	}

	stop(): Promise<void> {
		return this.#supervisor.stop();
	}

	/** The newest update. */
	get last(): SynchronyUpdate {
		return this.updates.at(-1)!;
	}

	/** Subscribes to a group and collects its updates in {@link updates}. */
	watch(kind: SynchronyKind = "respiration", sensors: readonly string[] | null = null): () => void {
		return this.watches.watch(kind, sensors, (json) => this.updates.push(JSON.parse(json)))!;
	}

	/** Adds an online sensor that produces a sample every `stepMs`, unless `signal` returns undefined. */
	add(id: string, type: string, stepMs: number, signal: Source["signal"]): Source {
		const record = this.registry.register(id, () => new SensorRecord(id, this.registry.size, IDENTITY));
		record.status = "online";
		record.store = new AttributeStore();
		const attribute = record.store.define(
			type,
			typeOfAttribute({ attribute_id: type, attribute_type: type }),
			{
				unit: null,
				displayName: null,
				samplingRateHz: 1_000 / stepMs,
				provenance: "real",
				derivedFrom: null,
			},
		);
		const source = { attribute, record, stepMs, signal };
		this.#sources.push(source);
		return source;
	}

	/** Advances the clock. Sensors send their samples once per second. */
	async run(seconds: number): Promise<void> {
		for (let second = 0; second < seconds; second++) {
			await this.clock.advance(1_000);
			const now = this.clock.now();
			for (const { attribute, record, signal, stepMs } of this.#sources) {
				for (let at = now - 1_000; at < now; at += stepMs) {
					const value = signal((at - this.#startedAt) / 1_000);
					if (value !== undefined) attribute.append(at - (record.clockOffsetMs ?? 0), value, now);
				}
			}
		}
	}
}

const IDENTITY = {
	name: "Belt",
	type: "belt",
	connectorId: "c",
	connectorName: "C",
	connectorType: null,
	provenance: "real",
	source: null,
} as const;
