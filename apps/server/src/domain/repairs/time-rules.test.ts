import { afterAll, beforeAll, expect, it } from "vitest";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../infrastructure/database/temporary-database.ts";
import { TIME_RULES } from "./time-rules.ts";

/*
 * Every column that can hold a time needs a decision: a rule in TIME_RULES, or an entry below.
 */

/** Columns with times on the server's clock. They say when something happened, which a wrong device clock does not change. */
const SERVER_TIMES: Record<string, string> = {
	accounts: "access_token_expires_at refresh_token_expires_at",
	attached_recordings: "from_at to_at",
	audit_log: "at",
	blobs: "unreferenced_at",
	commands: "ended_at expires_at",
	computed_sources: "from_ms",
	connectors: "connected_at last_seen_at",
	demo_course: "practised_until started_at",
	erasures: "repeat_at",
	guests: "devices generation_at seen_at",
	history_hours: "expired_at",
	history_packing: "packed_until",
	housekeeping: "confirmed_at jumped_at seen_at upgraded_at",
	nodes: "alive_until started_at",
	outbox: "at",
	owned_connectors: "forgotten_at",
	partition_rewrites: "due_at",
	past_practice_plans: "ended_at set_at",
	practice_plans: "set_at",
	recordings: "from_at pauses phases targets to_at",
	removals: "purge_at",
	restore_journal: "at",
	room_guests: "joined_at practice_grants",
	room_join_requests: "expires_at",
	room_marked_sensors: "first_at last_at",
	room_memberships: "joined_at practice_grants",
	room_sensors: "added_at",
	room_tickets: "expires_at",
	rooms: "deleted_at",
	row_changes: "at",
	sample_edits: "undo_until undone_at",
	sensor_attribute_chunks: "arrived_at",
	sensor_connections: "connected_at disconnected_at",
	sensor_grants: "left_at",
	sensor_offers: "expires_at",
	sensor_pauses: "paused_at resumed_at",
	sensors: "last_seen_at removed_at",
	server_lease: "expires_at",
	server_runs: "alive_at started_at",
	sessions: "expires_at",
	simulator_scenarios: "started_at",
	thresholds: "acknowledged_at ended_at limits_set_at muted_until raised_at rescaling",
	tokens: "expires_at revoked_at warned_at",
	two_factors: "locked_until",
	users: "ban_expires",
	verifications: "expires_at",
	view_links: "expires_at formulas last_opened_at",
	// A fixed range spans several sensors, so it stays when the samples of one are shifted.
	views: "definition",
};

/** Columns with durations, or with times relative to a column that has a rule. */
const RELATIVE: Record<string, string> = {
	formulas: "every_ms",
	history_hours: "span_ms",
	sample_edits: "by_ms",
	sensor_attribute_chunks: "clock_set_ms dt dt_fraction dt_start dt_step",
	sensor_attribute_rollups: "at first_ms gap_from gap_to hi_ms last_ms lo_ms",
	sensor_recipes: "learned_offset_ms",
};

/** Columns that record the times that samples had when they were sent, imported, attached, edited or replaced. */
const RECORDS: Record<string, string> = {
	attached_recordings: "sensors",
	awaited_conversions: "from_at to_at",
	imports: "sensors",
	ingest_sessions: "run_ends",
	replaced_samples: "hour",
	sample_edits: "from_at offer_to_at to_at",
};

/** JSON columns without the times of stored samples. */
const OTHER_JSON: Record<string, string> = {
	audit_log: "changes",
	formulas: "inputs",
	imports: "files problems recipe",
	outbox: "event",
	past_practice_plans: "plan",
	practice_plans: "plan",
	recordings: "sensors",
	room_docs: "leader_record roster",
	room_sensor_types: "settings",
	room_states: "state",
	commands: "control value",
	controls: "chosen declared",
	rooms: "configuration",
	sensor_attribute_chunks: "j",
	sensor_grants: "terms stops",
	sensor_recipes: "recipe chosen sources successors",
	sensor_types: "attributes",
	sensors: "configuration replay",
	simulator_battery_states: "state",
	simulator_track_positions: "state",
	threshold_arrivals: "arrivals",
	thresholds: "deliveries failure notified quiet webhook_headers",
	tokens: "claims",
	user_preferences: "ui_state",
};

/** Columns of dates, intervals or JSON, and numbers that are named like a time. */
const TIME_COLUMNS = `
	select c.relname || '.' || a.attname as name
	from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
	where c.relnamespace = current_schema()::regnamespace and c.relkind in ('r', 'p') and not c.relispartition
		and a.attname not in ('created_at', 'updated_at')
		and (format_type(a.atttypid, null) ~ '^(time|date|interval|json)|range'
			or format_type(a.atttypid, null) ~ '^(smallint|integer|bigint|real|double|numeric)'
				and a.attname ~ '(^|_)(ms|us|ns|at|ts|t[0-9]?|dt|time|times|timestamp|from|to|since|until|start|end)(_|$)')`;

let temporary: TemporaryDatabase;
beforeAll(async () => {
	temporary = await startTemporaryDatabase();
}, 60_000);
afterAll(() => temporary?.stop());

const decided = [
	...Object.keys(TIME_RULES),
	...[SERVER_TIMES, RELATIVE, RECORDS, OTHER_JSON].flatMap((tables) =>
		Object.entries(tables).flatMap(([table, columns]) =>
			columns.split(" ").map((each) => `${table}.${each}`),
		),
	),
];

async function timeColumns(): Promise<string[]> {
	return (await temporary.database.pool.query<{ name: string }>(TIME_COLUMNS)).rows.map(({ name }) => name);
}

const undecided = async (): Promise<string[]> =>
	(await timeColumns()).filter((name) => !decided.includes(name));

it("has a decision for every column that can refer to the time of a sample", async () => {
	expect.soft(await undecided(), "add a rule to TIME_RULES, or list the column in this file").toEqual([]);
	const columns = await timeColumns();
	expect(
		decided.filter((name) => !columns.includes(name)),
		"listed, but no such column",
	).toEqual([]);
});

it("finds a new time column of any type", async () => {
	const before = await undecided();
	await temporary.database.pool.query(
		"create table bookmarks (seen timestamptz, start_ms float8, ranges jsonb, votes int, title text)",
	);
	const added = (await undecided()).filter((name) => !before.includes(name));
	expect(added.sort()).toEqual(["bookmarks.ranges", "bookmarks.seen", "bookmarks.start_ms"]);
});
