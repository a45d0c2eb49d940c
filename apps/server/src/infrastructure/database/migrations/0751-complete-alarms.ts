import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/** A quoted sample. */
interface Quote {
	readonly at: number;
	readonly value: number | null;
	readonly state?: string | null;
	readonly sampleTime?: number;
}

/** The columns of `thresholds` that an alarm's state depends on. */
interface Row {
	readonly id: string;
	readonly raised_at: Date | null;
	readonly raised_cause: string;
	readonly raised_value: number | null;
	readonly raised_state: string | null;
	readonly raised_late: boolean;
	readonly ended_at: Date | null;
	readonly acknowledged_at: Date | null;
	readonly muted_until: Date | null;
	readonly quiet: { readonly from: string; readonly to: string; readonly time_zone: string } | null;
	readonly pending: Quote | null;
	readonly state_version: number;
	readonly state_details: {
		readonly version?: number;
		readonly alarm?: { readonly at: number } | null;
		readonly notified?: { readonly at: number } | null;
		readonly reason?: string | null;
		readonly lastValueAt?: number | null;
		readonly obstacle?: unknown;
		readonly last?: Quote | null;
	} | null;
}

/**
 * Stores what was added to old alarm states whenever they were loaded.
 *
 * Version 1.1 did not update `state_details`, and notified an alarm at its start or never. Versions up to 1.3 stored
 * neither the facts of a state, nor the time of the limits, nor the intervals that begin at zero.
 */
export const completeAlarmsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		// The first statement locks the table, so a running node stores no state in between.
		await sql`
			alter table thresholds alter column limits_set_at set default now();
			update thresholds set limits_set_at = created_at where limits_set_at is null;
			alter table thresholds alter column limits_set_at set not null;
			update threshold_arrivals set arrivals = jsonb_set(arrivals, '{intervals}',
				'{"isAtZero": false, "zeroRepeats": 0, "zeroRests": 0}'::jsonb || (arrivals -> 'intervals'))
			where not arrivals -> 'intervals' ?& array['isAtZero', 'zeroRepeats', 'zeroRests']`.execute(db);
		const { rows } = await sql<Row>`select * from thresholds`.execute(db);
		const completed = JSON.stringify(rows.map((row) => ({ id: row.id, details: detailsOf(row) })));
		await sql`
			update thresholds t set state_details = c.details
			from jsonb_to_recordset(${completed}::jsonb) as c (id uuid, details jsonb)
			where t.id = c.id and t.state_details is distinct from c.details`.execute(db);
	},
};

function detailsOf(row: Row): object {
	const { pending, raised_at, state_details: stored, state_version: version } = row;
	const alarm = stored?.alarm && stored.alarm.at === raised_at?.getTime() ? stored.alarm : null;
	const isCurrent = stored?.version === version;
	if (isCurrent && stored.obstacle !== undefined) return { ...stored, alarm };

	const active = activeAlarm(row, alarm);
	const isNotified = active && (active.at === stored?.notified?.at || !isSilenced(row, active.at));
	const notified = isCurrent ? (stored.notified ?? null) : isNotified ? active : null;
	const reason = (isCurrent && stored.reason) || null;
	const obstacle = reason === null || reason === "overdue" ? null : { reason, since: version };
	const quote = obstacle === null ? (pending ?? active) : null;
	const last = quote && {
		at: quote.at,
		sampleTime: quote.sampleTime,
		state: quote.state ?? null,
		value: quote.value,
	};
	return { alarm, last, lastValueAt: stored?.lastValueAt ?? null, notified, obstacle, reason, version };
}

function activeAlarm(row: Row, details: object | null): Quote | null {
	if (row.raised_at === null || row.ended_at !== null) return null;
	const alarm = {
		...details,
		at: row.raised_at.getTime(),
		cause: row.raised_cause,
		value: row.raised_value,
		state: row.raised_state,
		isLate: row.raised_late,
		endedAt: null,
		isAcknowledged: row.acknowledged_at !== null,
		isSilent: true,
	};
	return alarm;
}

function isSilenced({ muted_until, quiet }: Row, at: number): boolean {
	if ((muted_until?.getTime() ?? 0) > at) return true;
	if (quiet === null) return false;
	try {
		const { from, time_zone: timeZone, to } = quiet;
		const time = new Date(at).toLocaleTimeString("en-GB", { timeZone, timeStyle: "short" });
		return from <= to ? time >= from && time < to : time >= from || time < to;
	} catch {
		// The time zone is unknown.
		return false;
	}
}
