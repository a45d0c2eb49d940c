import type { Clock } from "@sensocto/supervision";
import type { Registry } from "../../domain/sensor-index/registry.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import { withTimeout } from "../../infrastructure/or-aborted.ts";

/** A board requests its recipe every 2 s. One that is silent for this long, in ms, is not waited for. */
const PATIENCE_MS = 5_000;

/** By attribute ID: the device time of the last sample that a board has read with its previous recipe, in ms. */
export type SentUntil = Readonly<Record<string, number>>;

/** Dependencies of {@link BoardSwitches}. */
export interface BoardSwitchesContext {
	readonly clock: Clock;
	readonly peers: Pick<Peers, "callAll" | "on">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
}

/** A board applies its recipe itself, some time after a change. Only the board knows where the old scale ends. */
export class BoardSwitches {
	readonly #context: BoardSwitchesContext;
	readonly #boards = new WeakMap<
		SensorRecord,
		{ requestedAt: number; next: PromiseWithResolvers<SentUntil> }
	>();

	constructor(context: BoardSwitchesContext) {
		this.#context = context;
		context.peers.on<string>("board.switch", (sensorId) => this.#nextHere(sensorId));
	}

	/** Records a board's request for its recipe, and its report if it has switched to a new one. */
	requested(record: SensorRecord, sentUntil: SentUntil | undefined): void {
		const before = this.#boards.get(record)?.next;
		if (sentUntil !== undefined) before?.resolve(sentUntil);
		const next = before && sentUntil === undefined ? before : Promise.withResolvers<SentUntil>();
		this.#boards.set(record, { next, requestedAt: this.#context.clock.now() });
	}

	/** Waits for the next report of a sensor's board, on any node. The result is empty without one. */
	async next(sensorId: string): Promise<SentUntil> {
		const [here, elsewhere] = await Promise.all([
			this.#nextHere(sensorId),
			this.#context.peers.callAll<SentUntil>("board.switch", sensorId, PATIENCE_MS),
		]);
		return Object.assign({}, here, ...elsewhere);
	}

	async #nextHere(sensorId: string): Promise<SentUntil> {
		const { clock, registry } = this.#context;
		const record = registry.lookup(sensorId);
		const board = record?.devices.size ? this.#boards.get(record) : undefined;
		if (board === undefined || clock.now() - board.requestedAt > PATIENCE_MS) return {};
		return withTimeout(clock, PATIENCE_MS, () => board.next.promise).catch(() => ({}));
	}
}
