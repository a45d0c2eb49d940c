import { phrase, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type pg from "pg";
import type { UpgradeGate } from "../../infrastructure/database/upgrade-gate.ts";
import { followShift } from "../../policy/shifted-grants.ts";
import { kyselyOn } from "../../storage/backup/long-transaction.ts";
import type { RemovalRange } from "../../storage/history/removal/move-samples.ts";
import type { ChangedSamples, ValueRange } from "../../storage/history/removal/move-values.ts";
import type { Removal, RemovalRequest, Removals } from "../../storage/history/removal/removals.ts";
import type { Shift } from "../../storage/history/removal/shift-samples.ts";
import type { GrantStore } from "../rooms/sharing/grant-store.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Sources } from "../sensor-index/sources.ts";
import type { SensorRemovals } from "../sensors/removal/sensor-removals.ts";

/** Maximum number of repairs that run or wait on one node. */
const MAX_PENDING = 8;

/** Dependencies of {@link SampleRepairs}. */
export interface SampleRepairsContext {
	readonly clock: Clock;
	readonly gate: Pick<UpgradeGate, "isOpen" | "require">;
	readonly grants: Pick<GrantStore, "rewrite">;
	readonly ownership: Pick<Ownership, "reload">;
	readonly removals: Pick<Removals, "removeValues" | "shift">;
	readonly sensors: Pick<SensorRemovals, "find" | "samplesChanged">;
	readonly sources: Pick<Sources, "deleted">;
}

/** Repairs stored samples. Repairs run one at a time, because each occupies a connection of the history writers. */
export class SampleRepairs {
	readonly #context: SampleRepairsContext;
	#last: Promise<unknown> = Promise.resolve();
	#pending = 0;

	constructor(context: SampleRepairsContext) {
		this.#context = context;
	}

	/** Hides the samples with certain values, as a removal that can be undone. @throws SensoctoError `conflict` if none matches */
	markMissing(request: RemovalRequest, values: ValueRange): Promise<Removal & ChangedSamples> {
		const { removals, sensors, sources } = this.#context;
		return this.#enqueue(async () => {
			const record = await sensors.find(request.sensorId);
			const removal = await removals.removeValues(request, values);
			await sensors.samplesChanged(record, removal);
			const { attributeId, fromMs, sensorId, toMs } = removal;
			sources.deleted({ sensorId, attributeId, fromMs, toMs, offsetMs: record.clockOffsetMs ?? 0, values });
			return removal;
		});
	}

	/**
	 * Shifts samples together with their grants and beat corrections, in one transaction.
	 *
	 * @returns the samples' new times
	 * @throws SensoctoError `conflict`
	 */
	shift(shift: Shift): Promise<ChangedSamples> {
		const { grants, ownership, removals, sensors } = this.#context;
		const { byMs, sensorId } = shift;
		return this.#enqueue(async () => {
			const record = await sensors.find(sensorId);
			const offsetMs = record.clockOffsetMs ?? 0;
			let loadGrants: (() => Promise<void>) | undefined;
			const source = await removals.shift(shift, async (client, { fromMs, toMs }) => {
				await client.query(
					`update beat_corrections set from_ms = from_ms + $4, to_ms = to_ms + $4
					where sensor_id = $1 and to_ms >= $2 and from_ms < $3`,
					[sensorId, fromMs, toMs + 1, byMs],
				);
				loadGrants = await grants.rewrite(sensorId, kyselyOn(client), (grant) =>
					followShift(grant, { from: fromMs, to: toMs }, byMs, offsetMs),
				);
				if (loadGrants !== undefined)
					await this.#requireNoOtherSamples(client, { ...shift, fromMs, toMs }, offsetMs);
			});
			await Promise.all([loadGrants?.(), ownership.reload([sensorId])]);
			await sensors.samplesChanged(record, { sensorId, attributeId: null, ...spanOf(source, byMs) });
			return { ...source, fromMs: source.fromMs + byMs, toMs: source.toMs + byMs };
		});
	}

	/** Grants name times. A changed grant would also apply to the samples that arrive or are restored at those times. */
	async #requireNoOtherSamples(client: pg.ClientBase, shift: Shift, offsetMs: number): Promise<void> {
		const nowMs = this.#context.clock.now();
		if (shift.toMs + shift.byMs > nowMs - Math.min(offsetMs, 0))
			throw new SensoctoError("conflict", {
				received: phrase`the sensor is shared, so its samples cannot be moved into the future`,
			});
		const { fromMs, toMs } = spanOf(shift, shift.byMs);
		const { rowCount } = await client.query(
			"select from removals where sensor_id = $1 and to_at >= $2 and from_at <= $3 and purge_at > $4",
			[shift.sensorId, new Date(fromMs), new Date(toMs), new Date(nowMs)],
		);
		if (rowCount !== 0)
			throw new SensoctoError("conflict", {
				received: phrase`the sensor is shared, and deleted samples at these times can still be restored: try again in ten minutes`,
			});
	}

	async #enqueue<T>(repair: () => Promise<T>): Promise<T> {
		if (this.#pending >= MAX_PENDING) throw new SensoctoError("storage_busy");
		this.#pending++;
		const result = this.#last.then(repair).finally(() => this.#pending--);
		this.#last = Promise.allSettled([result]);
		return result;
	}
}

/** Returns the times from the earlier to the later position of a shifted range. */
function spanOf({ fromMs, toMs }: RemovalRange, byMs: number): RemovalRange {
	return { fromMs: fromMs + Math.min(byMs, 0), toMs: toMs + Math.max(byMs, 0) };
}
