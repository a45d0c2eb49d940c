import type { Selectable } from "kysely";
import { noDeliveries } from "./alarm-channels.ts";
import type { ThresholdsTable } from "./tables.ts";
import type { Threshold } from "./thresholds.ts";

const date = (ms: number | null | undefined): Date | null => (ms == null ? null : new Date(ms));

/** Returns the columns of a threshold's settings. */
export function choiceColumns(threshold: Threshold) {
	const { above, below, forS, mail, margin, mutedUntil, noDataS, pauseS, quiet, sound, webhook } = threshold;
	return {
		above,
		below,
		margin,
		webhook,
		unit: threshold.unit,
		limits_set_at: new Date(threshold.limitsSetAt),
		rescaling: threshold.rescaling && JSON.stringify(threshold.rescaling),
		webhook_grouped: threshold.webhookGrouped,
		webhook_format: threshold.webhookFormat,
		webhook_body: threshold.webhookBody,
		webhook_headers: threshold.webhookHeaders && JSON.stringify(threshold.webhookHeaders),
		by_sound: sound,
		by_mail: mail,
		mail_on_end: threshold.mailOnEnd,
		quiet: quiet === null ? null : JSON.stringify(quiet),
		muted_until: date(mutedUntil),
		on_offline: threshold.onOffline,
		on_overdue: threshold.onOverdue,
		no_data_s: noDataS,
		for_s: forS,
		pause_s: pauseS,
	};
}

/** Returns the columns of a threshold's last deliveries. */
export function deliveryColumns({ deliveries, failure }: Threshold) {
	return { deliveries: JSON.stringify(deliveries), failure: failure && JSON.stringify(failure) };
}

/** Returns the columns of a threshold's state. */
export function stateColumns(threshold: Threshold) {
	const { alarm, isArmed, last, lastValueAt, notified, obstacle, pending, reason, version } = threshold;
	const details = alarm && {
		at: alarm.at,
		limit: alarm.limit,
		reason: alarm.reason,
		sampleTime: alarm.sampleTime,
		silentSince: alarm.silentSince,
	};
	return {
		state_details: JSON.stringify({ alarm: details, last, lastValueAt, notified, obstacle, reason, version }),
		pending: pending && JSON.stringify(pending),
		state_version: version,
		is_armed: isArmed,
		raised_cause: alarm?.cause ?? "value",
		raised_at: date(alarm?.at),
		raised_value: alarm?.value ?? null,
		raised_state: alarm?.state ?? null,
		raised_late: alarm?.isLate === true,
		ended_at: date(alarm?.endedAt),
		acknowledged_at: date(alarm?.isAcknowledged ? alarm.at : null),
	};
}

/** Reads a row. */
export function thresholdOf(row: Selectable<ThresholdsTable>): Threshold {
	const { above, attribute_id, below, id, margin, muted_until, owner_id, quiet, raised_at, webhook } = row;
	const details = row.state_details;
	const alarm = raised_at && {
		...details?.alarm,
		at: raised_at.getTime(),
		cause: row.raised_cause,
		value: row.raised_value,
		state: row.raised_state,
		isLate: row.raised_late,
		endedAt: row.ended_at?.getTime() ?? null,
		isAcknowledged: row.acknowledged_at !== null,
		// The user was already notified before the restart.
		isSilent: true,
	};
	return {
		id,
		above,
		below,
		margin,
		webhook,
		quiet,
		alarm,
		owner: owner_id,
		sensorId: row.sensor_id,
		attributeId: attribute_id,
		sound: row.by_sound,
		onOffline: row.on_offline,
		onOverdue: row.on_overdue,
		noDataS: row.no_data_s,
		forS: row.for_s,
		pauseS: row.pause_s,
		isArmed: row.is_armed,
		pending: row.pending,
		version: row.state_version,
		failure: row.failure,
		deliveries: { ...noDeliveries(), ...row.deliveries },
		webhookGrouped: row.webhook_grouped,
		webhookFormat: row.webhook_format,
		webhookBody: row.webhook_body,
		webhookHeaders: row.webhook_headers,
		mail: row.by_mail,
		mailOnEnd: row.mail_on_end,
		mutedUntil: muted_until?.getTime() ?? null,
		unit: row.unit,
		limitsSetAt: row.limits_set_at.getTime(),
		rescaling: row.rescaling,
		notified: details?.notified ?? null,
		reason: details?.reason ?? null,
		lastValueAt: details?.lastValueAt ?? null,
		last: details?.last ?? null,
		obstacle: details?.obstacle ?? null,
	};
}
