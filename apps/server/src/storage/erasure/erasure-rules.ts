import type pg from "pg";
import { recordingsWith } from "../../infrastructure/database/recordings-with.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { UUID } from "../../infrastructure/database/uuid-v7.ts";

type Column = { [Table in keyof Schema]: `${Table}.${keyof Schema[Table] & string}` }[keyof Schema];

/**
 * How each column is erased, in order. `$1` is an array of ids. Every statement must be idempotent.
 *
 * A column needs a rule if it refers to a person or a sensor, and no foreign key deletes its row. A test compares the
 * rules with the database catalogue, and fails for a column that has not been considered.
 */
type Rules = { readonly [Key in Column]?: string };

/** Deletes the rows in which the column has one of the ids. */
const DELETE = "delete";

/** The name that replaces a person's name in the audit log. */
export const DELETED_USER = "deleted user";

/** Guests' ids are no UUIDs. A cast of `users.id` to text would bypass its index. */
const UUIDS = `array(select id::uuid from unnest($1::text[]) id where id ~ '${UUID.source}')`;
const IS_ERASED = `id = any(${UUIDS})`;
const USERS = `array(select id from users where ${IS_ERASED})`;
const EMAILS = `array(select lower(email) from users where ${IS_ERASED} and email_verified)`;

const RECORDINGS = recordingsWith("$1");

/** Also deletes connectors that no sensor uses, because the earlier names of a device are stored as such rows. */
const UNUSED_CONNECTORS = `
	with gone as (
		delete from connectors where id in (
			select id from connectors c
			where not exists (select from sensors where connector_id = c.id and external_id <> all($1))
			for update skip locked
		) returning id::text
	)
	update audit_log set changes = '{}' where entity = 'connectors' and entity_id in (select id from gone)`;

/** The rules for each kind of subject. */
export const ERASURE_RULES = {
	/** A purged sensor. The rules run in the transaction that deletes its row, so its id is free only afterwards. */
	sensor: {
		"given_names.sensor_id": DELETE,
		"beat_corrections.sensor_id": DELETE,
		"sensor_recipes.sensor_id": DELETE,
		"controls.sensor_id": DELETE,
		"commands.sensor_id": DELETE,
		"awaited_conversions.sensor_id": DELETE,
		"sensor_offers.sensor_id": DELETE,
		// The threshold remains, so that its owner learns that it is no longer checked. See `Thresholds.forget`.
		"thresholds.sensor_id": `update thresholds set sensor_id = '', attribute_id = '', unit = null, is_armed = false,
				rescaling = null, on_offline = on_offline or no_data_s is not null, no_data_s = null,
				raised_at = case when state_details #>> '{notified,reason}' is not null then raised_at end,
				state_details = case when state_details #>> '{notified,reason}' is not null then state_details - 'last' end,
				raised_value = null, raised_state = null, pending = null, state_version = state_version + 1
			where sensor_id = any($1)`,
		"threshold_arrivals.sensor_id": DELETE,
		// The formula remains, and must not read a later sensor with the same id. See `FormulaStore.forget`.
		"formulas.inputs": `update formulas set inputs = (
				select jsonb_agg(case when input ->> 'sensorId' = any($1)
					then input || '{"sensorId": "", "attributeId": "", "field": null, "unit": null}' else input end order by n)
				from jsonb_array_elements(inputs) with ordinality as each (input, n))
			where jsonb_path_query_array(inputs, '$[*].sensorId') ?| $1`,
		// A later sensor with the same id must not appear in a view. The first overlay takes the place of a purged signal.
		"views.definition": `update views set definition = jsonb_set(definition, '{lanes}', (
				select coalesce(jsonb_agg(jsonb_strip_nulls(
					lane - case when lane ->> 'sensor_id' = any($1) then '{title,min,max,span,hidden}'
						when jsonb_path_query_array(lane, '$.**.sensor_id') ?| $1 then '{title}' else '{}' end::text[]
						|| (kept -> 0) || jsonb_build_object('overlays', nullif(kept - 0, '[]'))) order by n), '[]')
				from jsonb_array_elements(definition -> 'lanes') with ordinality as lanes (lane, n), lateral (
					select jsonb_agg(jsonb_build_object('sensor_id', id -> 'sensor_id', 'attribute_id', id -> 'attribute_id') order by m) kept
					from jsonb_array_elements(jsonb_build_array(lane) || coalesce(lane -> 'overlays', '[]')) with ordinality as ids (id, m)
					where id ->> 'sensor_id' <> all($1)) signals
				where kept is not null))
			where jsonb_path_query_array(definition, '$.**.sensor_id') ?| $1`,
		"room_sensors.sensor_id": DELETE,
		"sensor_grants.sensor_id": DELETE,
		"practice_plans.sensor_id": DELETE,
		"past_practice_plans.sensor_id": DELETE,
		"computed_sources.sensor_id": DELETE,
		"computed_sources.source_ids": `update computed_sources
			set source_ids = array(select case when id = any($1) then '' else id end from unnest(source_ids) id)
			where source_ids && $1`,
		"room_marked_sensors.sensor_id": DELETE,
		"annotation_sensors.sensor_id": DELETE,
		"room_annotations.sensor_id": DELETE,
		"removals.sensor_id": "update removals set purge_at = 'epoch' where sensor_id = any($1)",
		// An entry with original values remains until `purgeOriginals` has deleted them.
		"sample_edits.sensor_id": `with gone as (delete from sample_edits where sensor_id = any($1) and kept_as is null)
			update sample_edits set sensor_id = '', attribute_id = null, undo_until = 'epoch'
			where sensor_id = any($1) and kept_as is not null`,
		// The deletion of the sensor has removed these files already, unless the server has failed since.
		"attached_recordings.sensors": `delete from blob_refs f using attached_recordings r
			where f.room_id = r.room_id and f.name = r.source and jsonb_path_query_array(r.sensors, '$[*].sensor_id') ?| $1`,
		"session_results.results": `delete from session_results where session_id = any(${RECORDINGS})`,
		// A session outlives its room only for its participants.
		"recordings.room_id": `delete from recordings r where id = any(${RECORDINGS}) and room_id is not null
			and not exists (select from rooms where id = r.room_id) and not exists (
				select from jsonb_array_elements_text(r.sensors - $1::text[]) worn join sensors s on s.external_id = worn
				where s.provenance <> 'simulated')`,
		// A recording has offsets only for its sensors, so this rule comes before the next.
		"recordings.clock_offsets": `update recordings set clock_offsets = clock_offsets - $1::text[]
			where id = any(${RECORDINGS})`,
		"recordings.sensors": `update recordings set sensors = sensors - $1::text[] where id = any(${RECORDINGS})`,
		// A mapping names the id that the device sends, without the per-user suffix.
		"message_mappings.sensor_id": `delete from message_mappings m using sensors s
			where s.external_id = any($1) and m.owner_id is not distinct from s.owner_id and s.guest_id is null
				and m.sensor_id in (s.external_id, regexp_replace(s.external_id, '~[0-9a-f]{10}$', ''))`,
		"announcements.sensor_id": `delete from announcements a using sensors s
			where s.external_id = any($1) and a.owner is not distinct from coalesce(s.owner_id::text, s.guest_id)
				and a.sensor_id in (s.external_id, regexp_replace(s.external_id, '~[0-9a-f]{10}$', ''))`,
		"imports.sensors": `update imports set files = '[]', problems = '[]', recipe = null, recipe_key = null, sensors =
				(select coalesce(jsonb_agg(s), '[]') from jsonb_array_elements(sensors) s where s ->> 'sensor_id' <> all($1))
			where jsonb_path_query_array(sensors, '$[*].sensor_id') ?| $1`,
		"bio_states.subject": `delete from bio_states
			where module in ('NoveltyDetector', 'PredictiveLoadBalancer') and subject = any($1)`,
		"outbox.event": `update outbox set event = '{"kind": "changed"}' where event ->> 'sensorId' = any($1)`,
		// The id of an entry for a read is derived from the sensor's id, and would suppress the next sensor's entry.
		"audit_log.entity_id": `update audit_log set entity_id = null, changes = '{}', sensor_owner = null,
				id = (left(id::text, 24) || right(gen_random_uuid()::text, 12))::uuid
			where entity = 'sensors' and entity_id = any($1)`,
		// The first two conditions are those of an index.
		"audit_log.changes": `update audit_log set changes = '{}'
			where changes ?| array['sensor', 'sensor_id', 'sensors', 'other', 'take']
				and jsonb_path_query_array(changes, '$.*[*]') ?| $1 and exists (
				select from jsonb_each(changes) where key in ('sensor', 'sensor_id', 'sensors', 'other', 'id') and value ?| $1)`,
		"owned_connectors.connector_id": `delete from owned_connectors o
			where connector_id = any(array(
				select c.external_id from sensors s join connectors c on c.id = s.connector_id where s.external_id = any($1)
			)) and (select bool_and(s.external_id = any($1)) from sensors s join connectors c on c.id = s.connector_id
				where c.external_id = o.connector_id and s.owner_id is not distinct from o.owner_id)`,
		"connectors.name": UNUSED_CONNECTORS,
		// A type that no admin has defined is text from a device.
		"sensor_types.name": `delete from sensor_types where id in (
			select id from sensor_types t where title is null and allowed_attributes = '{}' and attributes = '[]'
				and not exists (select from sensors where sensor_type = t.name and external_id <> all($1))
			for update skip locked)`,
	},

	/** A sensor that a deleted account has transferred, and that still refers to the account's device. */
	transferred: {
		"sensors.connector_id": "update sensors set connector_id = null where external_id = any($1)",
	},

	/** The sensors of an erased person. They lose their names, and deleted samples can no longer be restored. */
	device: {
		"sensors.name": `update sensors set mac_address = null, reported_mac_address = null, source = null,
			name = '${DELETED_USER}' where external_id = any($1)`,
		"upgrade_report.sensor_id": DELETE,
		"given_names.name": "update given_names set name = null where sensor_id = any($1)",
		"connectors.name": UNUSED_CONNECTORS,
		"removals.purge_at": "update removals set purge_at = 'epoch' where sensor_id = any($1)",
		"sample_edits.undo_until":
			"update sample_edits set undo_until = 'epoch' where sensor_id = any($1) and undo_until is not null",
	},

	/** A person who has deleted their data. The first pass runs while the account and its rooms still exist. */
	person: {
		"audit_log.actor": `update audit_log set actor = '${DELETED_USER}', changes = '{}'
			where actor_id = any(${USERS}) or actor_guest_id = any($1)`,
		"recordings.pauses":
			"update recordings set pauses = pauses - $1::text[] where pauses <> '{}' and pauses ?| $1",
		"recordings.targets":
			"update recordings set targets = targets - $1::text[] where targets <> '{}' and targets ?| $1",
		// The sessions that the person has hosted belong to their rooms. A trigger removes the person's id from them.
		"recordings.owner_id": `delete from recordings where owner_id = any(${UUIDS}) and room_id is null`,
		"room_join_requests.person_id": DELETE,
		"room_annotations.author_id": DELETE,
		"blob_refs.uploader_id": DELETE,
		"imported_recordings.owner": DELETE,
		"imports.owner": DELETE,
		"announcements.owner": DELETE,
		"sensor_offers.email": `delete from sensor_offers where lower(email) = any(${EMAILS})`,
		"tokens.subject": `delete from tokens
			where purpose = 'invitation' and subject = any(${EMAILS})
				or purpose in ('device_link', 'phone_code', 'phone_key') and subject = any($1)`,
		"verifications.value": `delete from verifications where value = any($1)
			or exists (select from unnest(${EMAILS}) email where strpos(lower(value), to_json(email)::text) > 0)`,
		// Each part of the union has an index. The last two repeat the condition of theirs.
		"audit_log.changes": `update audit_log set changes = '{}' where changes <> '{}' and id = any(array(
			select id from audit_log where entity = 'users' and entity_id = any($1)
			union all select id from audit_log
				where entity = 'rooms' and entity_id = any(array(select id::text from rooms where owner_id = any(${USERS})))
			union all select id from audit_log where actor = '${DELETED_USER}' and changes <> '{}' and actor_id is null
			union all select id from audit_log where changes ? 'email' and lower(changes ->> 'email') = any(${EMAILS})))`,
	},
} as const satisfies Record<string, Rules>;

/** Applies the rules for one kind of subject to these ids. */
export async function applyErasureRules(
	database: pg.Pool | pg.ClientBase,
	subject: keyof typeof ERASURE_RULES,
	ids: readonly string[],
): Promise<void> {
	for (const [key, rule] of Object.entries<string>(ERASURE_RULES[subject])) {
		const [table, column] = key.split(".");
		await database.query(rule === DELETE ? `delete from ${table} where ${column} = any($1)` : rule, [ids]);
	}
}
