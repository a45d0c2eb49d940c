import { HOUR_MS } from "@sensocto/protocol";
import pg from "pg";
import { PasswordHashing } from "../../apps/server/src/accounts/users/password-hashing.ts";
import { NO_INTERVALS } from "../../apps/server/src/domain/thresholds/usual-interval.ts";
import { embeddedConnection } from "../../apps/server/test/harness/query-database.ts";
import {
	ADMIN,
	GROUP_SIZE,
	GROUPS,
	KINDS,
	PASSWORD,
	PUBLIC_GROUP,
	TOKEN_START,
	WEEKS,
} from "./population.ts";

const SESSION_MS = 180_000;

/** Beats per session of the people who send no requests. Only the number of their rows matters. */
const FEW_BEATS = 16;

const PHASES = JSON.stringify([
	{ name: "Paced breathing", duration_s: SESSION_MS / 1_000, paced: true, pacer_rate: { min: 6, max: 6 } },
]);

/** Each person wears a belt in the group, practises with a phone, and has a thermometer with an alarm. */
const setUp = (people: number, lastHour: string): string => `
	set session_replication_role = replica;
	set maintenance_work_mem = '256MB';
	set work_mem = '256MB';
	create function pg_temp.seeded_id(kind int, n bigint) returns uuid language sql immutable as
		$$ select (lpad(kind::text, 8, '0') || '000070008000' || lpad(to_hex(n), 12, '0'))::uuid $$;
	create temp table person as
		select n, n / ${GROUP_SIZE} as g, n % ${GROUP_SIZE} = 0 as is_host, id,
			pg_temp.seeded_id(${KINDS.room}, n / ${GROUP_SIZE}) as room,
			(substr(hash, 1, 12) || '8' || substr(hash, 13, 3) || '8' || substr(hash, 16, 15))::uuid as practice_room,
			n / ${GROUP_SIZE} in (${Object.values(GROUPS)}) as is_acting,
			case n / ${GROUP_SIZE} when ${GROUPS.veteran} then ${10 * WEEKS} else ${WEEKS} end as weeks
		from generate_series(0, ${people - 1}) n, pg_temp.seeded_id(${KINDS.user}, n) id,
			encode(sha256(('practice ' || id)::bytea), 'hex') hash;
	create temp table device as
		select p.*, kind, 3 * n + k::int as series, kind || '-' || n as sensor,
			case kind when 'belt' then room when 'phone' then practice_room end as shared_with,
			case kind when 'thermometer' then 'temperature' else 'rr' end as signal
		from person p, unnest(array['belt', 'phone', 'thermometer']) with ordinality as kinds (kind, k);
	-- In time order, so that one person's rows are spread over the table.
	create temp table use as
		select d.*, week, week * ${3 * people + 1}::bigint + series as number,
			'${lastHour}'::timestamptz - make_interval(weeks => week, hours => g % 150 + series % 3) as hour
		from device d, generate_series(0, weeks - 1) week
		where kind <> 'thermometer' or week = 0
		order by hour, series;
	analyze person, device, use`;

const accounts = (passwordHash: string): string => `
	insert into users (id, name, email, email_verified, is_public, role)
	select id, 'Person ' || n, 'person' || n || '@example.org', true, is_host,
		case n when ${ADMIN} then 'admin' else 'user' end from person;
	insert into accounts (id, account_id, provider_id, user_id, password)
	select id, id, 'credential', id, '${passwordHash}' from person;
	insert into sessions (id, token, user_id, expires_at)
	select id, md5(id::text), id, now() + interval '1 year' from person;
	insert into tokens (id, token_hash, purpose, subject, owner_id, expires_at)
	select id, sha256(('${TOKEN_START}' || n)::bytea), 'api', 'thermometer', id, now() + interval '1 year' from person;
	insert into user_preferences (user_id) select id from person;
	insert into guests (id, name, key_hashes, network_hash, seen_at, is_remembered)
	select 'guest_' || md5(id::text), 'Guest ' || n, array[sha256(id::text::bytea)], md5(n::text), now(), true
	from person where is_host`;

const ROOMS = `
	insert into rooms (id, name, owner_id, join_code, is_public)
	select room, 'Group ' || g, id, upper(translate(left(md5(id::text), 8), '01', 'xy')), g = ${PUBLIC_GROUP} from person where is_host;
	insert into rooms (id, name, practice_user_id, waiting_room, calls_enabled, media_playback_enabled,
		object_3d_enabled, live_audience, history_audience)
	select practice_room, 'Practice', id, true, false, false, false, 'hosts', 'hosts' from person;
	insert into room_memberships (room_id, user_id, role, practice_grants)
	select room, id, case when is_host then 'owner' else 'member' end, '[{"from": null, "until": null}]'
	from person;
	insert into room_guests (room_id, guest_id, role)
	select room, 'guest_' || md5(id::text), 'member' from person where is_host;
	insert into room_sensors (room_id, sensor_id) select shared_with, sensor from device where shared_with is not null;
	insert into sensor_grants (room_id, sensor_id, owner_id, terms, grants)
	select shared_with, sensor, id, jsonb_build_object('live', audience, 'history', audience, 'isStored', true),
		jsonb_build_array(jsonb_build_object('audience', audience, 'from', null, 'until', null, 'deviceFrom', null,
			'deviceUntil', null))
	from device, lateral (select case kind when 'belt' then 'members' else 'hosts' end as audience) terms
	where shared_with is not null`;

/** The first groups were seen last, so the server lists their sensors although it lists at most 10 000. */
const SENSORS = `
	insert into sensor_types (id, name) select gen_random_uuid(), kind from device group by kind;
	insert into connectors (id, external_id, name, transport)
	select pg_temp.seeded_id(${KINDS.connector}, series), sensor, initcap(kind), 'web' from device;
	insert into sensors (id, external_id, connector_id, name, sensor_type, provenance, owner_id, last_seen_at)
	select pg_temp.seeded_id(${KINDS.sensor}, series), sensor, pg_temp.seeded_id(${KINDS.connector}, series),
		initcap(kind) || ' ' || n, kind, 'real', id, now() - make_interval(hours => 3, mins => g, secs => series % 30)
	from device;
	insert into connector_sensor_types (connector_id, owner_id, sensor_type)
	select connector_id, owner_id, sensor_type from sensors;
	insert into owned_connectors (id, owner_id, connector_id, name, token_id)
	select id, id, 'thermometer-' || n, 'Bedroom', id from person;
	insert into given_names (sensor_id, name) select 'thermometer-' || n, 'Bedroom' from person;
	insert into favorites (user_id, sensor_id) select owner_id, id from sensors where sensor_type = 'belt';
	insert into message_mappings (id, owner_id, topic, path, sensor_id, attribute_id)
	select id, id, 'home', '$.air', 'thermometer-' || n, 'temperature' from person;
	insert into sensor_attributes (id, sensor_id, attribute_id, series_id, attribute_type, value_kind, delivery, provenance)
	overriding system value
	select pg_temp.seeded_id(${KINDS.other}, series), pg_temp.seeded_id(${KINDS.sensor}, series), signal, series,
		signal, 'float4', case signal when 'rr' then 'every' else 'latest' end, 'real'
	from device;
	select setval(pg_get_serial_sequence('sensor_attributes', 'series_id'), max(series)) from device`;

/** Every second alarm has reported that its thermometer is offline. The others only watch their limit. */
const ALARMS = `
	insert into thresholds (id, owner_id, sensor_id, attribute_id, above, margin, on_offline, raised_cause, raised_at)
	select id, id, 'thermometer-' || n, 'temperature', 30, 1, n % 2 = 0,
		case when n % 2 = 0 then 'offline' else 'value' end,
		case when n % 2 = 0 then date_trunc('second', now()) - interval '2 hours' end
	from person;
	insert into threshold_arrivals (threshold_id, sensor_id, arrivals)
	select id, sensor_id, jsonb_build_object('version', ms, 'silentSince', ms, 'knownAt', ms, 'hasArrived', true,
		'intervals', '${JSON.stringify(NO_INTERVALS)}'::jsonb, 'request', null)
	from thresholds, round(extract(epoch from now() - interval '3 hours') * 1000) ms`;

const PARTITIONS = `
	do $$ declare day date; begin
		for day in select current_date - n from generate_series(0, ${7 * WEEKS + 7}) n loop
			execute format('create table if not exists %I partition of sensor_attribute_chunks for values from (%L) to (%L)',
				'sensor_attribute_chunks_p' || to_char(day, 'YYYYMMDD'), day, day + 1);
		end loop;
	end $$`;

function history(): string {
	const { intervals, offsets } = beats();
	const kept = `case when signal <> 'rr' then 1 when is_acting then ${offsets.length} else ${FEW_BEATS} end`;
	return `
		insert into sensor_attribute_chunks (series_id, t0, dt, v, arrived_at, offset_ms)
		select series, hour, ('{${offsets}}'::int[])[1:${kept}],
			case signal when 'rr' then ('{${intervals}}'::float4[])[1:${kept}] else '{21.5}' end, hour, 0
		from use;
		insert into history_hours (series_id, hour, dirty, span_ms) select series, hour, false, ${SESSION_MS} from use;
		insert into sensor_connections (id, sensor_id, connected_at, disconnected_at)
		select pg_temp.seeded_id(${KINDS.other}, number), pg_temp.seeded_id(${KINDS.sensor}, series), hour,
			hour + interval '${SESSION_MS} ms'
		from use`;
}

/** The id of a group's session is made from the week and the group, so that the last one has the group's number. */
const sessions = (people: number): string => `
	insert into recordings (id, owner_id, room_id, name, from_at, to_at, sensors, phases, clock_offsets)
	select pg_temp.seeded_id(${KINDS.practice}, number), null, practice_room, 'Practice', hour,
		hour + interval '${SESSION_MS} ms', jsonb_build_array(sensor), '${PHASES}', jsonb_build_object(sensor, 0)
	from use where kind = 'phone';
	insert into recordings (id, owner_id, room_id, name, from_at, to_at, sensors, phases, clock_offsets)
	select pg_temp.seeded_id(${KINDS.session}, week * ${people} + g), pg_temp.seeded_id(${KINDS.user}, min(n)), room,
		'Session', hour, hour + interval '${SESSION_MS} ms', jsonb_agg(sensor order by n), '${PHASES}',
		jsonb_object_agg(sensor, 0)
	from use where kind = 'belt' group by hour, week, g, room order by hour;
	insert into room_annotations (id, room_id, author_id, author_name, sensor_id, type, at, data)
	select pg_temp.seeded_id(${KINDS.other}, number), room, id, 'Person ' || n, sensor, 'note', hour + interval '1 minute',
		'{"text": "Calm"}'
	from use where kind = 'belt' and is_host;
	insert into room_marked_sensors (room_id, sensor_id, first_at, last_at)
	select room, sensor, min(hour), max(hour) + interval '1 minute' from use where kind = 'belt' group by room, sensor`;

/** The host reads each session's signals, and each practice starts with sharing the phone. */
const AUDIT = `
	insert into audit_log (id, at, actor_id, actor, action, entity, entity_id, changes, sensor_owner)
	select (lpad(to_hex((extract(epoch from hour) * 1000)::bigint), 12, '0') || '70008000' || lpad(to_hex(number), 12, '0'))::uuid,
		hour, case when is_read then pg_temp.seeded_id(${KINDS.user}, g * ${GROUP_SIZE}) else id end, 'Person ' || n,
		case when is_read then 'read history' else 'add a sensor' end,
		case when is_read then 'sensors' else 'rooms' end,
		case when is_read then sensor else practice_room::text end,
		case when is_read then '{}' else jsonb_build_object('sensor', sensor) end,
		case when is_read then id::text end
	from use, lateral (select kind <> 'phone' as is_read) entry`;

/** Fills the database of a new server with a year of use. The server must be restarted to load it. */
export async function seed(dataDir: string, people: number): Promise<void> {
	const lastHour = new Date((Math.floor(Date.now() / HOUR_MS) - 3) * HOUR_MS).toISOString();
	const steps = [
		setUp(people, lastHour),
		accounts(await new PasswordHashing().hash(PASSWORD)),
		SENSORS,
		ROOMS,
		ALARMS,
		PARTITIONS,
		history(),
		sessions(people),
		AUDIT,
		// A parallel worker exits with its query, and its CPU time could not be read any more.
		"alter system set max_parallel_workers_per_gather = 0",
		"vacuum (analyze, freeze)",
		"checkpoint",
	];
	const client = new pg.Client(embeddedConnection(dataDir));
	await client.connect();
	try {
		for (const step of steps) await client.query(step);
	} finally {
		await client.end();
	}
}

/** Returns one session's beats in ms, which follow 6 breaths per minute. */
function beats(): { offsets: number[]; intervals: number[] } {
	const offsets: number[] = [];
	const intervals: number[] = [];
	for (let ms = 0; ms < SESSION_MS; ms += intervals.at(-1)!) {
		offsets.push(ms);
		intervals.push(Math.round(900 + 70 * Math.sin((2 * Math.PI * ms) / 10_000) + 15 * Math.sin(ms / 1_100)));
	}
	return { offsets, intervals };
}
