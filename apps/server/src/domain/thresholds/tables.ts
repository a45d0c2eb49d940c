import type { SwitchState } from "@sensocto/protocol";
import type { AlarmCause, QuietHours, Threshold, WebhookFormat } from "@sensocto/protocol/schemas";
import type { ColumnType, Generated } from "kysely";
import type { Stamped } from "../../infrastructure/database/schema.ts";
import type { Alarm, AlarmState, Crossing, SignalFacts } from "./alarm-state.ts";
import type { Rescaling } from "./rescaled-limits.ts";
import type { ArrivalsRow } from "./shared-arrivals.ts";

declare module "../../infrastructure/database/schema.ts" {
	interface Schema {
		thresholds: ThresholdsTable;
		threshold_arrivals: ArrivalsRow;
	}
}

/** User-defined thresholds and the state of their alarms. */
export interface ThresholdsTable extends Stamped {
	id: string;
	owner_id: string;
	/** The sensor's id on the wire; empty after the sensor was purged. */
	sensor_id: string;
	attribute_id: string;
	above: number | null;
	below: number | null;
	margin: number;
	by_sound: Generated<boolean>;
	by_mail: Generated<boolean>;
	mail_on_end: Generated<boolean>;
	webhook: string | null;
	webhook_grouped: Generated<boolean>;
	webhook_format: Generated<WebhookFormat>;
	webhook_body: string | null;
	webhook_headers: ColumnType<Record<string, string> | null, string | null | undefined, string | null>;
	quiet: ColumnType<QuietHours | null, string | null, string | null>;
	muted_until: Date | null;
	raised_at: Date | null;
	raised_value: number | null;
	ended_at: Date | null;
	acknowledged_at: Date | null;
	on_offline: Generated<boolean>;
	on_overdue: boolean | null;
	no_data_s: number | null;
	for_s: number | null;
	pause_s: Generated<number>;
	/** Whether the sensor has been online since the threshold was created or last reported it offline. */
	is_armed: Generated<boolean>;
	raised_cause: Generated<AlarmCause>;
	pending: ColumnType<Crossing | null, string | null | undefined, string | null>;
	state_version: Generated<number>;
	state_details: ColumnType<StateDetails | null, never, string | null>;
	unit: string | null;
	limits_set_at: Generated<Date>;
	rescaling: ColumnType<Rescaling | null, string | null | undefined, string | null>;
	raised_late: Generated<boolean>;
	raised_state: SwitchState | null;
	deliveries: ColumnType<Partial<Threshold["deliveries"]>, never, string>;
	failure: ColumnType<Threshold["failure"], string | null | undefined, string | null>;
}

/** The parts of the state that have no column. Null before the first change. */
interface StateDetails
	extends Pick<AlarmState, "lastValueAt" | "notified" | "reason" | "version">,
		SignalFacts {
	readonly alarm: Pick<Alarm, "at" | "limit" | "reason" | "sampleTime" | "silentSince"> | null;
}
