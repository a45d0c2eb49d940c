import { HOUR_MS, phrase, SensoctoError } from "@sensocto/protocol";
import type pg from "pg";
import { kyselyOn } from "../../infrastructure/database/kysely-on.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { followShift } from "../../policy/shifted-grants.ts";
import { FOR_EVER } from "../../storage/history/removal/affected-series.ts";
import type { Edit } from "../../storage/history/removal/edit-list.ts";
import { type Shift, targetOf } from "../../storage/history/removal/shift-samples.ts";
import type { GrantStore } from "../rooms/sharing/grant-store.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { movePeriods } from "./clock-corrections.ts";
import { moveRecordings } from "./shifted-recordings.ts";

type Column = { [Table in keyof Schema]: `${Table}.${keyof Schema[Table] & string}` }[keyof Schema];

/** A shift or its undo, in the transaction that has moved the samples. Its range has their old times. */
export interface AppliedShift extends Shift {
	readonly client: pg.ClientBase;
	readonly edit: Edit;
	readonly isUndo: boolean;
	readonly grants: Pick<GrantStore, "rewrite">;
	readonly sensor: Pick<SensorRecord, "clockOffsetMs" | "id" | "isConnected">;
	/** Server time in ms. */
	readonly now: number;
}

/** Updates memory after the transaction has committed. */
type Committed = () => Promise<void>;

/** Moves what refers to the shifted samples, or refuses the shift with a `conflict`. */
type Rule = (shift: AppliedShift) => Promise<Committed | undefined>;

/** `shiftSamples` moves it, or discards it for maintenance to compute again. Expired summaries refuse the shift. */
const WITH_SAMPLES = "with the samples";

/** The node that evaluates an alarm moves the times of the samples that it quotes; see `ThresholdWatch.followShift`. */
const WITH_ANNOUNCEMENT = "with the announcement";

/**
 * Everything that refers to the times of samples, and how it follows a shift. A rule that several columns name runs once.
 *
 * A test compares this list with the database catalogue, and fails for a time column that has not been considered.
 */
export const TIME_RULES = {
	"sensor_attribute_chunks.t0": WITH_SAMPLES,
	"sensor_attribute_chunks.offset_ms": WITH_SAMPLES,
	"sensor_attribute_rollups.t0": WITH_SAMPLES,
	"history_hours.hour": WITH_SAMPLES,
	"history_files.day": WITH_SAMPLES,
	"session_results.results": WITH_SAMPLES,
	"removals.from_at": moveRemovals,
	"removals.to_at": moveRemovals,
	"beat_corrections.from_ms": moveBeatCorrections,
	"beat_corrections.to_ms": moveBeatCorrections,
	"sensors.clock": movePeriods,
	"room_annotations.at": movePeriods,
	"room_annotations.data": movePeriods,
	"recordings.clock_offsets": moveRecordings,
	"sensor_grants.grants": moveGrants,
	"sensors.public_sharing": moveGrants,
	"sensors.link_sharing": moveGrants,
	"sensors.wearers": moveGrants,
	"thresholds.pending": WITH_ANNOUNCEMENT,
	"thresholds.state_details": WITH_ANNOUNCEMENT,
} as const satisfies { readonly [Key in Column]?: Rule | typeof WITH_SAMPLES | typeof WITH_ANNOUNCEMENT };

/** Applies the rules in the shift's transaction. @returns the work to do once it has committed */
export async function applyTimeRules(shift: AppliedShift): Promise<Committed[]> {
	const afterwards: Committed[] = [];
	for (const rule of new Set(Object.values(TIME_RULES))) {
		const committed = typeof rule === "function" ? await rule(shift) : undefined;
		if (committed !== undefined) afterwards.push(committed);
	}
	return afterwards;
}

/**
 * The hidden samples have moved with the visible ones. Each removal names the hours in which its samples now are. A
 * removal of all times keeps its range, by which a restore recognises the deletion of a sensor.
 */
async function moveRemovals({ client, sensor, ...shift }: AppliedShift): Promise<undefined> {
	await client.query(
		`update removals r set (from_at, to_at) = (
			select coalesce(min(hour), r.from_at), coalesce(max(hour) + $4 * interval '1 millisecond', r.to_at)
			from removed_series s join history_hours h on h.series_id = s.kept_as where s.removal_id = r.id)
		where sensor_id = $1 and to_at >= $2 and from_at <= $3 and not (from_at <= 'epoch' and to_at >= $5)`,
		[sensor.id, new Date(shift.fromMs), new Date(shift.toMs), HOUR_MS - 1, new Date(FOR_EVER)],
	);
}

async function moveBeatCorrections({ byMs, client, fromMs, sensor, toMs }: AppliedShift): Promise<undefined> {
	await client.query(
		`update beat_corrections set from_ms = from_ms + $4, to_ms = to_ms + $4
		where sensor_id = $1 and to_ms >= $2 and from_ms < $3`,
		[sensor.id, fromMs, toMs + 1, byMs],
	);
}

/** Grants name times, so a changed grant would also apply to the samples that arrive later at the new times. */
async function moveGrants(shift: AppliedShift): Promise<Committed | undefined> {
	const { byMs, client, fromMs, grants, now, sensor, toMs } = shift;
	const offsetMs = sensor.clockOffsetMs ?? 0;
	const load = await grants.rewrite(sensor.id, kyselyOn(client), (grant) =>
		followShift(grant, { from: fromMs, to: toMs }, byMs, offsetMs),
	);
	if (load === undefined) return undefined;
	const endMs = targetOf(shift).toMs;
	if (endMs > now - Math.min(offsetMs, 0))
		throw new SensoctoError("conflict", {
			received: phrase`the sensor is shared, so its samples cannot be moved into the future`,
		});
	if (sensor.isConnected && endMs > now - offsetMs)
		throw new SensoctoError("conflict", {
			received: phrase`the sensor is shared, and its device has yet to send samples for the new times: correct the device's clock first`,
		});
	return load;
}
