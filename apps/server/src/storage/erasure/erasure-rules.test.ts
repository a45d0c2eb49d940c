import { afterAll, beforeAll, expect, it } from "vitest";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../infrastructure/database/temporary-database.ts";
import { applyErasureRules, ERASURE_RULES } from "./erasure-rules.ts";

/*
 * Every column that can hold a name or an id needs a decision: a rule in ERASURE_RULES, a foreign key, or an entry below.
 */

/** Columns that describe only the person or sensor with which their row is deleted. */
const DELETED_WITH_ROW: Record<string, string> = {
	accounts: "account_id provider_id issuer access_token refresh_token id_token scope password",
	beat_corrections: "attribute_id",
	announcements: "id entities source",
	attached_recordings: "room_id source recording_id name author_id author_name",
	awaited_conversions: "attribute_id",
	bio_states: "state",
	blob_refs: "name",
	commands: "attribute_id control value state reason",
	controls: "attribute_id chosen declared device_unit state_topic field",
	connector_sensor_types: "sensor_type",
	connectors: "external_id connector_type",
	sensor_recipes: "recipe chosen sources successors",
	formulas: "name expression unit",
	given_names: "attribute_id color unit attribute_type",
	guests: "id name devices former_names key_hashes network_hash replaced_key_hashes restricted_to",
	imported_recordings: "fingerprint",
	imports: "files problems recipe recipe_key",
	ingest_sessions: "run_ends session",
	message_mappings: "topic path attribute_id unit",
	owned_connectors: "name",
	past_practice_plans: "plan",
	practice_plans: "plan",
	recordings: "name phases",
	removals: "attribute_id deletion_id",
	room_annotations: "data author_name shared_in",
	room_guests: "guest_id blocked_code practice_grants",
	room_memberships: "practice_grants",
	room_departures: "blocked_code",
	room_join_requests: "name",
	rooms: "name description join_code configuration",
	sample_edits: "attribute_id recording_ids",
	sensor_attribute_chunks: "j",
	sensor_attributes: "attribute_id attribute_type unit display_name derived_from",
	sensors:
		"external_id sensor_type mac_address reported_mac_address configuration source guest_id replay public_sharing link_sharing wearers",
	session_results: "variant fingerprint source_hours",
	sessions: "token ip_address user_agent impersonated_by",
	threshold_arrivals: "arrivals",
	thresholds:
		"attribute_id webhook quiet raised_cause raised_state pending failure notified webhook_format webhook_body webhook_headers deliveries unit state_details rescaling",
	tokens: "token_hash claims parent",
	two_factors: "secret backup_codes",
	upgrade_report: "kind attribute_id detail setting",
	user_preferences: "ui_state last_path",
	users: "name former_names email image ban_reason time_zone guest_ids",
	verifications: "id identifier",
	view_links: "key_hash formulas",
	views: "name",
};

/** Columns whose content comes from a room document, and which `Erasure` clears through that document. */
const IN_DOCUMENTS: Record<string, string> = {
	playlist_items: "id surface kind title source",
	room_doc_changes: "change",
	room_docs: "snapshot leader_record",
	room_states: "state",
};

/** Columns with no name, address or sensor id that could be shown to anyone. */
const IMPERSONAL: Record<string, string> = {
	// The ids of people are random, and are never used again.
	audit_log: "action entity actor_guest_id sensor_owner",
	sensors: "former_owner_ids clock",
	erasures: "subject_ids sensor_row_ids",
	restore_journal: "source subject_id room_id",
	room_tickets: "signature issuer_id parent",
	sensor_grants: "owner_id terms grants stops",
	// The keys of changed rows, for the caches of other nodes. They are deleted after a day.
	row_changes: "source key",
	annotation_sensors: "room_id annotation_id",
	bio_states: "module",
	blobs: "hash",
	claims: "name",
	cluster_values: "name value",
	history_spills: "segment_id",
	history_writers: "writer_id",
	kysely_migration: "name timestamp version",
	nodes: "id version address fingerprint gate",
	outbox: "topic subject",
	partition_rewrites: "name",
	room_doc_changes: "hash",
	room_docs: "doc_id heads secret ticket roster peer_list",
	room_sensor_types: "sensor_type settings",
	room_simulations: "scenario",
	room_states: "surface",
	sensor_types: "title allowed_attributes attributes",
	server_lease: "holder address machine",
	simulator_battery_states: "sensor_id attribute_id state",
	simulator_connectors: "connector_id",
	simulator_scenarios: "name yaml",
	simulator_track_positions: "sensor_id attribute_id state",
	store_identity: "previous_id",
};

/** Columns of text, JSON, bytes or UUIDs, except foreign keys, enumerations and a row's own UUID. */
const FREE_COLUMNS = `
	select c.relname || '.' || a.attname as name
	from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
	where c.relnamespace = current_schema()::regnamespace and c.relkind in ('r', 'p') and not c.relispartition
		and format_type(a.atttypid, null) ~ '^(text|character|json|bytea|uuid|inet|citext)'
		and not (a.attname = 'id' and a.atttypid = 'uuid'::regtype)
		and not exists (
			select from pg_constraint k where k.conrelid = c.oid and k.conkey = array[a.attnum]
				and (k.contype = 'f' or k.contype = 'c' and pg_get_constraintdef(k.oid) like '%= ANY (ARRAY[%')
		)`;

let temporary: TemporaryDatabase;
beforeAll(async () => {
	temporary = await startTemporaryDatabase();
}, 60_000);
afterAll(() => temporary?.stop());

const names = async (query: string): Promise<string[]> =>
	(await temporary.database.pool.query<{ name: string }>(query)).rows.map(({ name }) => name);

it("has a decision for every column that can refer to a person or a sensor", async () => {
	const listed = [DELETED_WITH_ROW, IN_DOCUMENTS, IMPERSONAL].flatMap((tables) =>
		Object.entries(tables).flatMap(([table, columns]) =>
			columns.split(" ").map((each) => `${table}.${each}`),
		),
	);
	const ruled = Object.values(ERASURE_RULES).flatMap((rules) => Object.keys(rules));
	const columns = await names(FREE_COLUMNS);
	const undeclared = columns.filter((name) => !listed.includes(name) && !ruled.includes(name));
	expect.soft(undeclared, "add a rule to ERASURE_RULES, or list the column in this file").toEqual([]);
	expect(
		listed.filter((name) => !columns.includes(name)),
		"listed, but no such column",
	).toEqual([]);
});

it("has no foreign key that prevents the deletion of a person or a sensor", async () => {
	const blocking = await names(`select conname as name from pg_constraint where contype = 'f'
		and confrelid = any('{users,guests,sensors,connectors,rooms}'::regclass[]) and confdeltype not in ('c', 'n')`);
	expect(blocking).toEqual([]);
});

it.each(Object.keys(ERASURE_RULES) as (keyof typeof ERASURE_RULES)[])(
	"has rules for a %s that match the schema",
	async (subject) => {
		await expect(applyErasureRules(temporary.database.pool, subject, ["a", 'b"'])).resolves.toBeUndefined();
	},
);
